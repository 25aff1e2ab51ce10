import { comparePartitions, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { CONSUMER_PROTOCOL_TYPE } from '#core/coordinator/group/classic/classic-group.ts';
import { readEmbeddedAssignment, readSubscribedTopics } from '#core/coordinator/group/embedded-protocol.ts';
import type {
  ConsumerGroupDescription,
  NamedPartitions,
} from '#core/coordinator/group/group-descriptions.ts';
import type { GroupDescription } from '#core/coordinator/group/group-requests.ts';
import type { GroupPartitionView, GroupView } from '#core/lab-api/views/group-views.ts';

type Membership = Pick<GroupView, 'type' | 'assignor' | 'members'>;
type HighWatermarkLookup = (partition: TopicPartition) => number | undefined;

type GroupOffset = TopicPartition & { readonly entry: { readonly offset: number } };

/** A group of either protocol, as its coordinator describes it. */
export type DescribedGroup = GroupDescription | ConsumerGroupDescription;

/** The committed offsets of a group, and those of open transactions. */
export interface GroupOffsets {
  readonly committed: readonly GroupOffset[];
  readonly pending: readonly (GroupOffset & { readonly producerId: number })[];
}

/** Combines a coordinator's description of a group with the group's offsets. */
export function toGroupView(
  group: DescribedGroup,
  offsets: GroupOffsets,
  findHighWatermark: HighWatermarkLookup,
): GroupView {
  const membership = 'protocolType' in group ? describeClassicMembers(group) : describeConsumerMembers(group);
  const assigned = membership.members.flatMap(({ assignment }) => assignment ?? []);
  const partitions = describePartitions(offsets, assigned, findHighWatermark);
  return { groupId: group.groupId, state: group.state, ...membership, partitions };
}

function describeClassicMembers(group: GroupDescription): Membership {
  return {
    type: 'classic',
    assignor: group.protocol || null,
    members: group.members.map((member) => {
      const { memberId, groupInstanceId: instanceId, clientId, metadata } = member;
      const assignment =
        group.protocolType === CONSUMER_PROTOCOL_TYPE ? parseAssignment(member.assignment) : null;
      const subscribedTopicNames = assignment?.length === 0 && readSubscribedTopics(metadata);
      return {
        memberId,
        instanceId,
        clientId,
        assignment,
        targetAssignment: null,
        ...(subscribedTopicNames && { subscribedTopicNames }),
      };
    }),
  };
}

function parseAssignment(bytes: Buffer): TopicPartition[] | null {
  if (bytes.length === 0) return [];
  const topics = readEmbeddedAssignment(bytes)?.assignedPartitions;
  return topics ? flatten(topics.map(({ topic, partitions }) => ({ topicName: topic, partitions }))) : null;
}

function describeConsumerMembers(group: ConsumerGroupDescription): Membership {
  return {
    type: 'consumer',
    assignor: group.assignorName || null,
    members: group.members.map((member) => {
      const { memberId, instanceId, clientId, subscribedTopicNames } = member;
      const assignment = flatten(member.assignment);
      return {
        memberId,
        instanceId,
        clientId,
        assignment,
        targetAssignment: flatten(member.targetAssignment),
        ...(assignment.length === 0 && { subscribedTopicNames }),
      };
    }),
  };
}

function describePartitions(
  { committed, pending }: GroupOffsets,
  assigned: readonly TopicPartition[],
  findHighWatermark: HighWatermarkLookup,
): GroupPartitionView[] {
  const committedOffsets = new Map(committed.map((stored) => [partitionName(stored), stored.entry.offset]));
  const partitions = new Map(
    [...assigned, ...committed, ...pending].map((each) => [partitionName(each), each]),
  );
  return [...partitions]
    .map(([name, { topic, partition }]) => {
      // A client can commit −1, which Kafka treats as no offset.
      const offset = committedOffsets.get(name) ?? -1;
      const highWatermark = findHighWatermark({ topic, partition }) ?? null;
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
