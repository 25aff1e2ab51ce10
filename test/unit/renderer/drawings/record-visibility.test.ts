import { expect, it } from 'vitest';
import { determineVisibility } from '../../../../renderer/drawings/record-visibility.ts';
import { batch } from './view-builders.ts';

it.each([
  ['open', null, 'aboveLso'],
  ['committed', 1, 'markerAboveHw'],
] as const)(
  'explains a hidden record that is %s and has its marker at %s',
  (verdict, markerOffset, expected) => {
    const partition = { logStartOffset: 0, lastStableOffset: 0, highWatermark: 1, logEndOffset: 2 };
    expect(determineVisibility(batch(0, { verdict, markerOffset }), 0, partition)).toBe(expected);
  },
);
