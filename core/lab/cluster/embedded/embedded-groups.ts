import { comparePartitions, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { Broker } from '#core/broker/broker.ts';
import { CONSUMER_PROTOCOL_TYPE } from '#core/coordinator/group/classic/classic-group.ts';
import { readEmbeddedAssignment } from '#core/coordinator/group/embedded-protocol.ts';
import type { NamedPartitions } from '#core/coordinator/group/group-descriptions.ts';
import { GroupError } from '#core/coordinator/group/group-result.ts';
import type { GroupPartitionView, GroupView } from '#core/lab-api/views/group-views.ts';

type Membership = Pick<GroupView, 'assignor' | 'members'>;

/** Describes the groups that the broker has loaded, sorted by group ID. */
export function describeGroups(broker: Broker): GroupView[] {
  return broker.groups
    .list()
    .groups.flatMap(({ groupId, type, state }) => {
      const membership = (type === 'classic' ? describeClassicMembers : describeConsumerMembers)(
        broker,
        groupId,
      );
      if (membership === undefined) return [];
      const assigned = membership.members.flatMap(({ assignment }) => assignment ?? []);
      return {
        groupId,
        type,
        state,
        ...membership,
        partitions: describePartitions(broker, groupId, assigned),
      };
    })
    .sort((a, b) => a.groupId.localeCompare(b.groupId));
}

function describeClassicMembers({ groups }: Broker, groupId: string): Membership | undefined {
  const { group } = groups.describe(groupId);
  if (group === undefined) return undefined;
  return {
    assignor: group.protocol || null,
    members: group.members.map(({ memberId, groupInstanceId, clientId, assignment }) => ({
      memberId,
      instanceId: groupInstanceId,
      clientId,
      assignment: group.protocolType === CONSUMER_PROTOCOL_TYPE ? parseAssignment(assignment) : null,
      targetAssignment: null,
    })),
  };
}

function parseAssignment(bytes: Buffer): TopicPartition[] | null {
  if (bytes.length === 0) return [];
  const topics = readEmbeddedAssignment(bytes)?.assignedPartitions;
  return topics ? flatten(topics.map(({ topic, partitions }) => ({ topicName: topic, partitions }))) : null;
}

function describeConsumerMembers({ groups }: Broker, groupId: string): Membership | undefined {
  const group = groups.describeConsumerGroup(groupId);
  if (group instanceof GroupError) return undefined;
  return {
    assignor: group.assignorName,
    members: group.members.map(({ memberId, instanceId, clientId, assignment, targetAssignment }) => ({
      memberId,
      instanceId,
      clientId,
      assignment: flatten(assignment),
      targetAssignment: flatten(targetAssignment),
    })),
  };
}

function describePartitions(
  broker: Broker,
  groupId: string,
  assigned: readonly TopicPartition[],
): GroupPartitionView[] {
  const { committed = [], pending = [] } = broker.groups.describeOffsets(groupId) ?? {};
  const committedOffsets = new Map(committed.map((stored) => [partitionName(stored), stored.entry.offset]));
  const partitions = new Map(
    [...assigned, ...committed, ...pending].map((each) => [partitionName(each), each]),
  );
  return [...partitions]
    .map(([name, { topic, partition }]) => {
      // A client can commit −1, which Kafka treats as no offset.
      const offset = committedOffsets.get(name) ?? -1;
      const highWatermark = broker.topics.log({ topic, partition })?.highWatermark ?? null;
      return {
        topic,
        partition,
        committedOffset: offset < 0 ? null : offset,
        pendingOffsets: pending
          .filter((stored) => stored.topic === topic && stored.partition === partition)
          .map(({ entry, producerId }) => ({ offset: entry.offset, producerId })),
        highWatermark,
        lag: offset < 0 || highWatermark === null ? null : highWatermark - offset,
      };
    })
    .sort(comparePartitions);
}

function flatten(topics: readonly Omit<NamedPartitions, 'topicId'>[]): TopicPartition[] {
  return topics
    .flatMap(({ topicName: topic, partitions }) => partitions.map((partition) => ({ topic, partition })))
    .sort(comparePartitions);
}
