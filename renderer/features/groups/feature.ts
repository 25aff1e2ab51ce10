import Users from '@lucide/svelte/icons/users';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import GroupsScreen from './GroupsScreen.svelte';
import { GroupsStore } from './groups-store.svelte.ts';

/** Registers the Groups area. */
export const createGroupsFeature: FeatureFactory = ({ session }) => {
  const store = new GroupsStore(session);
  return {
    area: { id: 'groups', icon: Users, screen: withProps(GroupsScreen, { store }) },
    // A heartbeat can change an assignment without changing the group's state.
    views: [{ view: store.live, area: 'groups', invalidatedBy: ['group', 'log', 'topic', 'frame'] }],
  };
};
