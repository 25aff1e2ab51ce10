import type { Broker } from '#core/broker/broker.ts';
import { GroupError } from '#core/coordinator/group/group-result.ts';
import type { GroupView } from '#core/lab-api/views/group-views.ts';
import { toGroupView } from '../../groups/group-views.ts';

/** Describes the groups that the broker has loaded, sorted by group ID. */
export function describeGroups({ groups, partitions }: Broker): GroupView[] {
  return groups
    .list()
    .groups.flatMap(({ groupId, type }) => {
      const group =
        type === 'classic' ? groups.describe(groupId).group : groups.describeConsumerGroup(groupId);
      if (group === undefined || group instanceof GroupError) return [];
      const offsets = groups.describeOffsets(groupId) ?? { committed: [], pending: [] };
      return toGroupView(group, offsets, (partition) => partitions.log(partition)?.highWatermark);
    })
    .sort((a, b) => a.groupId.localeCompare(b.groupId));
}
