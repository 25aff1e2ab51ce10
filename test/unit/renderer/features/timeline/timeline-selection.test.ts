import { expect, it } from 'vitest';
import { findSelectedItem } from '../../../../../renderer/features/timeline/timeline-selection.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';

it('finds the timeline item of a selected request, batch or rejected write', async () => {
  const { calls } = await ReplayLab.playDemo('pause', 2);
  const { value: items } = await calls['timeline.read']({ sinceSeq: 0 });
  for (const item of items) {
    if (item.kind === 'frame') expect(findSelectedItem(items, item)).toBe(item);
    if (item.kind === 'append')
      expect(findSelectedItem(items, { ...item, kind: 'batch', offset: item.baseOffset })).toBe(item);
    if (item.kind === 'rejection')
      expect(
        findSelectedItem(items, { kind: 'rejectedWrite', topic: 'demo-orders', partition: 0, id: item.seq }),
      ).toBe(item);
  }
  expect(new Set(items.map(({ kind }) => kind))).toEqual(
    new Set(['process', 'frame', 'append', 'rejection']),
  );
});
