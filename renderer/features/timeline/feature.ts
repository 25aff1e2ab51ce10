import type { FeatureFactory } from '../../app/feature.ts';
import { findSelectedItem } from './timeline-selection.ts';

/** Registers the timeline, which is docked below every area. */
export const createTimelineFeature: FeatureFactory = ({ timeline, slider, cursor, selection }) => ({
  onSourceChanged: () => void timeline.reload(),
  onMoved() {
    // Deselect what has not happened yet.
    const seq = findSelectedItem(timeline.items, selection.current)?.seq ?? 0;
    if (seq > (cursor.target ?? Infinity)) selection.clear();
  },
  onEvents({ isIdle }) {
    if (!isIdle) timeline.invalidate();
  },
  shortcuts: [
    { description: 'keys.momentBefore', keys: { '[': () => slider.back() }, isRepeatable: true },
    { description: 'keys.momentAfter', keys: { ']': () => slider.next() }, isRepeatable: true },
  ],
});
