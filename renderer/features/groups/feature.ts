import Users from '@lucide/svelte/icons/users';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import GroupsScreen from './GroupsScreen.svelte';
import { GroupsStore } from './groups-store.svelte.ts';

/** Registers the Groups area. */
export const createGroupsFeature: FeatureFactory = ({ session, source }, { t }) => {
  const store = new GroupsStore(session, source);
  return {
    area: {
      id: 'groups',
      icon: Users,
      screen: withProps(GroupsScreen, { store }),
      whyUnavailable: () =>
        store.wasOffsetsTopicMissing && store.live.value.isOffsetsTopicMissing
          ? t('source.lacksTopic', { topic: '__consumer_offsets', kind: source.kind })
          : undefined,
    },
    // A heartbeat can change an assignment without changing the group's state.
    views: [
      { view: store.live, followsSource: true, invalidatedBy: ['group', 'log', 'topic', 'frame', 'idle'] },
    ],
    onSourceChanged: () => (store.wasOffsetsTopicMissing = false),
  };
};
