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
        store.live.value.isOffsetsTopicMissing
          ? t('source.lacksTopic', { topic: '__consumer_offsets', kind: source.kind })
          : undefined,
    },
    // A heartbeat can change an assignment without changing the group's state.
    views: [
      {
        view: store.live,

        // Keep loading the view while the Groups area is unavailable, to detect when it becomes available.
        get area() {
          return store.live.value.isOffsetsTopicMissing ? undefined : 'groups';
        },

        followsSource: true,
        invalidatedBy: ['group', 'log', 'topic', 'frame', 'idle'],
      },
    ],
  };
};
