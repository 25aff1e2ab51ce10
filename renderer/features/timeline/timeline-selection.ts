/** Maps between timeline items and the selection. */
import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import type { SelectedItem } from '../../app/selection/selection-store.svelte.ts';

/** Returns the selection for a timeline item. */
export function toSelection(item: TimelineItem): SelectedItem {
  switch (item.kind) {
    case 'process':
      return { kind: 'process', process: item.process };
    case 'frame':
      return { kind: 'frame', frame: item.frame };
    case 'state':
      return { kind: 'state', state: item };
    case 'cluster':
    case 'fault':
      return { kind: 'clusterEvent', item };
    case 'append': {
      const { topic, partition, baseOffset } = item;
      if (item.mark === 'rejected') return { kind: 'rejectedWrite', topic, partition, id: item.seq };
      return { kind: 'batch', topic, partition, baseOffset, offset: baseOffset };
    }
  }
}

function matchesSelection(selected: SelectedItem, item: TimelineItem): boolean {
  switch (selected.kind) {
    case 'frame':
      return item.kind === 'frame' && item.frame.frame === selected.frame.frame;
    case 'state':
      return item.id === selected.state.id;
    case 'clusterEvent':
      return item.id === selected.item.id;
    case 'batch':
      return (
        item.kind === 'append' &&
        item.mark !== 'rejected' &&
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
