import type { Assignment, Assignor, GroupMember } from './assignor.ts';
import { compareMembers, compareStrings } from './assignor.ts';

/**
 * Assigns all partitions, sorted by topic and number, to the sorted members in round-robin order. Skips members that
 * are not subscribed to the partition's topic.
 * @see Kafka's `RoundRobinAssignor`
 */
export const roundRobinAssignor: Assignor = {
  name: 'roundrobin',
  assign(members, partitionCounts) {
    const assignment: Assignment = new Map(members.map(({ memberId }) => [memberId, []]));
    const sorted = members.toSorted(compareMembers);
    let index = 0;
    for (const [topic, count] of [...partitionCounts].sort(([a], [b]) => compareStrings(a, b))) {
      if (!members.some(({ topics }) => topics.includes(topic))) continue;
      for (let partition = 0; partition < count; partition++) {
        while (!memberAt(sorted, index).topics.includes(topic)) index++;
        assignment.get(memberAt(sorted, index++).memberId)?.push({ topic, partition });
      }
    }
    return assignment;
  },
};

function memberAt(members: readonly GroupMember[], index: number): GroupMember {
  return members[index % members.length] as GroupMember;
}
