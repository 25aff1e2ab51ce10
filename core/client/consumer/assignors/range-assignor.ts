import type { Assignment, Assignor } from './assignor.ts';
import { compareMembers, compareStrings } from './assignor.ts';

/**
 * Assigns each subscriber a contiguous range of each topic's partitions, in `compareMembers` order. If the partitions
 * do not divide evenly, the first members get one extra. Rack awareness is not implemented.
 * @see Kafka's `RangeAssignor`
 */
export const rangeAssignor: Assignor = {
  name: 'range',
  assign(members, partitionCounts) {
    const assignment: Assignment = new Map(members.map(({ memberId }) => [memberId, []]));
    for (const [topic, count] of [...partitionCounts].sort(([a], [b]) => compareStrings(a, b))) {
      const subscribers = members.filter(({ topics }) => topics.includes(topic)).sort(compareMembers);
      if (subscribers.length === 0) continue;
      const partitionsPerMember = Math.floor(count / subscribers.length);
      const membersWithExtraPartition = count % subscribers.length;
      let partition = 0;
      for (const [index, { memberId }] of subscribers.entries()) {
        const share = partitionsPerMember + (index < membersWithExtraPartition ? 1 : 0);
        const assigned = assignment.get(memberId);
        for (let i = 0; i < share; i++) assigned?.push({ topic, partition: partition++ });
      }
    }
    return assignment;
  },
};
