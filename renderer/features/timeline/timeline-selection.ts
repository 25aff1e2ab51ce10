import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import type { SelectedItem } from '../../app/selection/selection-store.svelte.ts';

function matchesSelection(selected: SelectedItem, item: TimelineItem): boolean {
  switch (selected.kind) {
    case 'frame':
      return item.kind === 'frame' && item.frame.frame === selected.frame.frame;
    case 'batch':
      return (
        item.kind === 'append' &&
        item.topic === selected.topic &&
        item.partition === selected.partition &&
        item.baseOffset === selected.baseOffset
      );
    case 'rejectedWrite':
      return item.seq === selected.id;
    default:
      return false;
  }
}

/** Returns the timeline item for a selection, or null if there is none. */
export function findSelectedItem(
  items: readonly TimelineItem[],
  selected: SelectedItem | null,
): TimelineItem | null {
  if (selected === null) return null;
  return items.findLast((item) => matchesSelection(selected, item)) ?? null;
}
