import { loadViews } from '../../app/connection/live-view.svelte.ts';
import type { FeatureFactory } from '../../app/feature.ts';
import { findSelectedItem } from './timeline-selection.ts';

/** Registers the timeline, which is docked below the areas that have no steps of their own. */
export const createTimelineFeature: FeatureFactory = ({ timeline, slider, cursor, selection, source }) => ({
  onLoaded: (isFirstLoad) => (isFirstLoad ? undefined : timeline.reload()),
  onSourceChanged: () => void timeline.reload(),
  onMoved() {
    if (selection.current === null) return;
    // Deselect what has not happened yet.
    const seq = findSelectedItem(timeline.items, selection.current)?.seq ?? 0;
    if (seq > (cursor.target ?? Infinity)) selection.clear();
  },
  onEvents({ isIdle }) {
    if (!isIdle && source.isLive) timeline.view.invalidate();
  },
  shortcuts: [
    {
      description: 'keys.momentBefore',
      keys: { '[': () => loadViews(timeline.view).then(() => slider.back()) },
      isRepeatable: true,
    },
    {
      description: 'keys.momentAfter',
      keys: { ']': () => loadViews(timeline.view).then(() => slider.next()) },
      isRepeatable: true,
    },
  ],
});
