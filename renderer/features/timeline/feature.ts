import PanelBottom from '@lucide/svelte/icons/panel-bottom';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import ClusterEvent from './inspector/ClusterEvent.svelte';
import { findAdjacentItem, toSelection } from './timeline-selection.ts';

/** Registers the timeline, which is docked below every area. */
export const createTimelineFeature: FeatureFactory = (
  { timeline, selection, settings, layout, panels },
  { t },
) => {
  const toggleFolded = () => settings.foldTimeline(!layout.isTimelineFolded);

  function selectAdjacent(step: -1 | 1): void {
    const item = findAdjacentItem(timeline.items, selection.current, step);
    if (item !== null) selection.select(toSelection(item));
  }

  return {
    inspector: { clusterEvent: ({ item }) => withProps(ClusterEvent, { item }) },
    onSourceChanged: () => void timeline.reload(),
    onEvents: () => timeline.invalidate(),
    commands: () => [{ title: t('palette.foldTimeline'), hint: '`', icon: PanelBottom, run: toggleFolded }],
    shortcuts: [
      { description: 'keys.eventBefore', keys: { '[': () => selectAdjacent(-1) } },
      { description: 'keys.eventAfter', keys: { ']': () => selectAdjacent(1) } },
      { description: 'keys.timeline', keys: { '`': toggleFolded } },
      { description: 'keys.events', keys: { 'Shift T': () => (panels.isEventList = !panels.isEventList) } },
    ],
  };
};
