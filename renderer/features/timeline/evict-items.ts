import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';

const PROCESS_ITEMS_MAX = 1000;

/** Returns the newest `count` items, and earlier process states, without which a long-running process has an empty row. */
export function evictItems(items: readonly TimelineItem[], count: number): readonly TimelineItem[] {
  const states = items.slice(0, -count).filter(({ kind }) => kind === 'process');
  return states.slice(-PROCESS_ITEMS_MAX).concat(items.slice(-count));
}
