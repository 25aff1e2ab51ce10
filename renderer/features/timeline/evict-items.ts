import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';

const PROCESS_ITEMS_MAX = 1000;

/** Keeps the newest `count` items. Older process states are also kept, because a recorded process's panel lists them. */
export function evictItems(items: readonly TimelineItem[], count: number): readonly TimelineItem[] {
  const states = items.slice(0, -count).filter(({ kind }) => kind === 'process');
  return states.slice(-PROCESS_ITEMS_MAX).concat(items.slice(-count));
}
