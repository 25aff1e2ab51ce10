import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { javaStringHash, toHashMapOrder } from '#core/base/java-hash.ts';
import type { Assignment } from '#core/coordinator/group/consumer/assignment.ts';
import type { MemberSpec } from '#core/coordinator/group/consumer/assignors/assignor.ts';
import { SERVER_ASSIGNORS } from '#core/coordinator/group/consumer/assignors/server-assignors.ts';

/** Partitions by index into `topics`, in Java's HashMap iteration order. */
type RecordedAssignment = readonly (readonly [topic: number, partitions: readonly number[]])[];

interface RecordedMember {
  readonly id: string;
  readonly instance: string | null;
  readonly reads: readonly number[];
  readonly had: RecordedAssignment;
  readonly gets: RecordedAssignment;
}

/** A group and the assignment that Kafka computed for it. */
interface RecordedGroup {
  readonly assignor: 'uniform' | 'range';
  readonly homogeneous: boolean;
  readonly topics: { readonly [id: string]: number };
  readonly members: readonly RecordedMember[];
}

const FIXTURE = new URL('../../../../../../fixtures/groups/assignors.json', import.meta.url);
const GROUPS = JSON.parse(fs.readFileSync(FIXTURE, 'utf8')) as RecordedGroup[];

function runAssignor({ assignor, homogeneous, topics, members }: RecordedGroup): unknown {
  const topicIds = Object.keys(topics);
  const getTopicId = (topic: number): string => topicIds[topic] as string;
  const assigned = new Set<string>();
  const views = toHashMapOrder(members, ({ id }) => javaStringHash(id)).map((member): MemberSpec => {
    const target = new Map(member.had.map(([topic, had]) => [getTopicId(topic), new Set(had)]));
    for (const [topicId, partitions] of target)
      for (const partition of partitions) assigned.add(`${topicId} ${partition}`);
    const subscribedTopicIds = member.reads.map(getTopicId);
    return { memberId: member.id, instanceId: member.instance, subscribedTopicIds, target };
  });
  const targets = SERVER_ASSIGNORS[assignor]?.({
    members: views,
    isHomogeneous: homogeneous,
    partitionCount: (topicId) => topics[topicId] as number,
    isAssigned: (topicId, partition) => assigned.has(`${topicId} ${partition}`),
  });
  return members.map(({ id }) => [id, toRecordedAssignment(targets?.get(id) ?? new Map(), topicIds)]);
}

/** Sorts topics and partitions, so that comparisons ignore map order. */
function sortAssignment(assignment: RecordedAssignment): RecordedAssignment {
  return [...assignment]
    .map(([topic, partitions]) => [topic, [...partitions].sort((a, b) => a - b)] as const)
    .sort(([a], [b]) => a - b);
}

function toRecordedAssignment(assignment: Assignment, topicIds: readonly string[]): RecordedAssignment {
  return sortAssignment(
    [...assignment].map(([topicId, partitions]) => [topicIds.indexOf(topicId), [...partitions]]),
  );
}

describe('server-side assignors', () => {
  test.each(GROUPS.map((group, index) => ({ name: `${index}: ${group.assignor}`, group })))(
    'match Kafka 4.3.1 for group $name',
    ({ group }) => {
      expect(runAssignor(group)).toEqual(group.members.map(({ id, gets }) => [id, sortAssignment(gets)]));
    },
  );
});
