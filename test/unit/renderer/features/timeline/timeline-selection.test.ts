import { expect, it } from 'vitest';
import { findSelectedItem } from '../../../../../renderer/features/timeline/timeline-selection.ts';
import { buildZombieRun } from '../../../../support/lab/zombie-run.ts';
import { buildTimelineItems } from '../../../../support/lab/zombie-views.ts';

const items = buildTimelineItems({ run: buildZombieRun(2), step: 6, startedAtMs: 0 });

it('finds the timeline item of a selected request, batch or rejected write', () => {
  const found = new Set<string>();
  for (const item of items) {
    if (item.kind === 'frame')
      expect(findSelectedItem(items, { kind: 'frame', frame: item.frame })).toBe(item);
    if (item.kind !== 'append') continue;
    const { topic, partition, baseOffset, seq } = item;
    const selected =
      item.mark === 'rejected'
        ? ({ kind: 'rejectedWrite', topic, partition, id: seq } as const)
        : ({ kind: 'batch', topic, partition, baseOffset, offset: baseOffset } as const);
    expect(findSelectedItem(items, selected)).toBe(item);
    found.add(selected.kind);
  }
  expect(found).toEqual(new Set(['batch', 'rejectedWrite']));
});
