import { describe, expect, it } from 'vitest';
import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import {
  findAdjacentItem,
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

  it('steps to the next event, or to the last event when nothing is selected', () => {
    const appends = items.flatMap((item, i) => (item.kind === 'append' ? [i] : []));
    const [from = 0, to = 0] = appends;
    const first = items[from] ?? null;
    const second = items[to] ?? null;
    const between = items.slice(from, to);
    const walked = between.reduce<TimelineItem | null>(
      (item) => item && findAdjacentItem(items, toSelection(item), 1),
      first,
    );
    expect(walked?.id).toBe(second?.id);
    expect(findAdjacentItem(items, null, 1)).toBe(items.at(-1));
  });

  it('selects a rejected write as a rejection, not as a batch', () => {
    const rejected = items.find((item) => item.kind === 'append' && item.mark === 'rejected');
    expect(rejected && toSelection(rejected).kind).toBe('rejectedWrite');
  });
});
