import PanelBottom from '@lucide/svelte/icons/panel-bottom';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import ClusterEvent from './inspector/ClusterEvent.svelte';
import { findSelectedItem } from './timeline-selection.ts';

/** Registers the timeline, which is docked below every area. */
export const createTimelineFeature: FeatureFactory = (
  { timeline, slider, cursor, selection, settings, layout, panels },
  { t },
) => {
  const toggleFolded = () => settings.foldTimeline(!layout.isTimelineFolded);

  return {
    inspector: { clusterEvent: ({ item }) => withProps(ClusterEvent, { item }) },
    onSourceChanged: () => void timeline.reload(),
    onMoved() {
      // Deselect what has not happened yet.
      const seq = findSelectedItem(timeline.items, selection.current)?.seq ?? 0;
      if (seq > (cursor.target ?? Infinity)) selection.clear();
    },
    onEvents: () => timeline.invalidate(),
    commands: () => [{ title: t('palette.foldTimeline'), hint: '`', icon: PanelBottom, run: toggleFolded }],
    shortcuts: [
      { description: 'keys.momentBefore', keys: { '[': () => slider.back() } },
      { description: 'keys.momentAfter', keys: { ']': () => slider.next() } },
      { description: 'keys.timeline', keys: { '`': toggleFolded } },
      { description: 'keys.events', keys: { 'Shift T': () => (panels.isEventList = !panels.isEventList) } },
    ],
  };
};
