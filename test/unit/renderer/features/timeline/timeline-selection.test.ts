import { describe, expect, it } from 'vitest';
import {
  findSelectedItem,
  toSelection,
} from '../../../../../renderer/features/timeline/timeline-selection.ts';
import { buildZombieRun } from '../../../../support/lab/zombie-run.ts';
import { buildTimelineItems } from '../../../../support/lab/zombie-views.ts';

const items = buildTimelineItems({ run: buildZombieRun(2), step: 6, startedAtMs: 0 });

describe('timeline selection', () => {
  it('maps an item to a selection and back', () => {
    const linked = items.filter((item) => item.kind !== 'process');
    expect(linked.map((item) => findSelectedItem(items, toSelection(item))?.id)).toEqual(
      linked.map((item) => item.id),
    );
  });

  it('selects a rejected write as a rejection, not as a batch', () => {
    const rejected = items.find((item) => item.kind === 'append' && item.mark === 'rejected');
    expect(rejected && toSelection(rejected).kind).toBe('rejectedWrite');
  });
});
