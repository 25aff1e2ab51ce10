import { expect, it } from 'vitest';
import { drawMoments } from '../../../../../renderer/features/timeline/timeline-strip.ts';

it('draws faults and outcomes apart from ordinary moments, and equal marks on one pixel once', () => {
  const moments = [
    { name: 'stored', seq: 100, isFault: false },
    { name: 'stored', seq: 101, isFault: false },
    { name: 'ackLost', seq: 200, isFault: true },
    { name: 'committed', seq: 300, isFault: false },
  ] as const;
  expect(drawMoments(moments, { start: 0, end: 1000, width: 100 })).toEqual([
    { colour: 'text-3', d: 'M10 14m0-3v6' },
    { colour: 'status-open', d: 'M20 14v-6l-3-5h6l-3 5' },
    { colour: 'status-committed', d: 'M30 14m0-7v14' },
  ]);
});
