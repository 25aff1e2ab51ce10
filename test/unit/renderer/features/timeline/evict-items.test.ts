import { expect, it } from 'vitest';
import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import { evictItems } from '../../../../../renderer/features/timeline/evict-items.ts';

it('evicts the oldest timeline items except process states', () => {
  const items = ['frame', 'process', 'append', 'process', 'frame'].map(
    (kind, seq) => ({ kind, seq }) as TimelineItem,
  );
  expect(evictItems(items, 2).map(({ seq }) => seq)).toEqual([1, 3, 4]);
  expect(evictItems(items, 9)).toEqual(items);
});
