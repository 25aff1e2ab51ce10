/** Builds the results of DescribeGroups, ConsumerGroupDescribe and ListGroups. */

import type { ClassicGroup } from './classic/classic-group.ts';
import { CONSUMER_PROTOCOL_TYPE } from './classic/classic-group.ts';
import type { TopicPartitions } from './consumer/assignment.ts';
import { EMPTY_ASSIGNMENT, toOrderedPartitionEpochs, toTopicPartitions } from './consumer/assignment.ts';
import type { ConsumerGroup } from './consumer/consumer-group.ts';
import type { ConsumerMember } from './consumer/consumer-member.ts';
import { computePreferredAssignor, orderTopicNames } from './consumer/subscriptions.ts';
import type { GroupDescription, GroupListing } from './group-requests.ts';
import type { Group } from './group-table.ts';

interface TopicNames {
  byId(topicId: string): { readonly name: string } | undefined;
}

/** Partitions of one topic, with its ID and name. */
export interface NamedPartitions {
  readonly topicId: string;
  readonly topicName: string;
  readonly partitions: readonly number[];
}

export interface ConsumerMemberDescription
  extends Pick<
    ConsumerMember,
    'memberId' | 'instanceId' | 'rackId' | 'memberEpoch' | 'clientId' | 'clientHost' | 'subscribedTopicRegex'
  > {
  readonly subscribedTopicNames: readonly string[];
  /** Assigned partitions, including those pending revocation. */
  readonly assignment: readonly NamedPartitions[];
  readonly targetAssignment: readonly NamedPartitions[];
  readonly isClassic: boolean;
}

export interface ConsumerGroupDescription {
  readonly groupId: string;
  readonly state: string;
  readonly groupEpoch: number;
  readonly assignmentEpoch: number;
  readonly assignorName: string;
  readonly members: readonly ConsumerMemberDescription[];
}

/** Describes a classic group. The protocol and member metadata are empty unless the group is Stable. */
export function describeClassicGroup(group: ClassicGroup): GroupDescription {
  const isStable = group.isInState('Stable');
  return {
    groupId: group.groupId,
    state: group.state,
    protocolType: group.protocolType ?? '',
    protocol: isStable ? (group.protocolName ?? '') : '',
    members: group.orderedMembers().map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.groupInstanceId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      metadata: isStable ? member.getMetadata(group.protocolName) : Buffer.alloc(0),
      assignment: member.assignment,
    })),
  };
}

/**
 * Describes a consumer group with its current and target assignments.
 * @see Kafka's `ConsumerGroup.asDescribedGroup`
 */
export function describeConsumerGroup(
  group: ConsumerGroup,
  topics: TopicNames,
  defaultAssignor: string,
): ConsumerGroupDescription {
  const { groupId, state, groupEpoch, assignmentEpoch } = group;
  return {
    groupId,
    state,
    groupEpoch,
    assignmentEpoch,
    assignorName: computePreferredAssignor(group.members.values()) ?? defaultAssignor,
    members: group.orderedMembers().map((member) => describeMember(group, member, topics)),
  };
}

function describeMember(
  group: ConsumerGroup,
  member: ConsumerMember,
  topics: TopicNames,
): ConsumerMemberDescription {
  const { memberId, instanceId, rackId, memberEpoch, clientId, clientHost, subscribedTopicRegex } = member;
  return {
    memberId,
    instanceId,
    rackId,
    memberEpoch,
    clientId,
    clientHost,
    subscribedTopicRegex,
    subscribedTopicNames: orderTopicNames(member.subscribedTopicNames),
    assignment: toNamedPartitions(topics, [
      ...toOrderedPartitionEpochs(member.assigned),
      ...toOrderedPartitionEpochs(member.pendingRevocation),
    ]),
    targetAssignment: toNamedPartitions(
      topics,
      toTopicPartitions(group.targets.get(memberId) ?? EMPTY_ASSIGNMENT),
    ),
    isClassic: member.classic !== null,
  };
}

/** Merges entries by topic and adds topic names. Omits deleted topics. */
function toNamedPartitions(topics: TopicNames, assigned: readonly TopicPartitions[]): NamedPartitions[] {
  const partitions = new Map<string, number[]>();
  for (const { topicId, partitions: ids } of assigned) {
    partitions.set(topicId, [...(partitions.get(topicId) ?? []), ...ids]);
  }
  return [...partitions].flatMap(([topicId, ids]) => {
    const topicName = topics.byId(topicId)?.name;
    return topicName === undefined ? [] : [{ topicId, topicName, partitions: ids }];
  });
}

/** Returns a group's ListGroups entry. */
export function toGroupListing(group: Group): GroupListing {
  const { groupId, type, state } = group;
  return {
    groupId,
    protocolType: group.type === 'classic' ? (group.protocolType ?? '') : CONSUMER_PROTOCOL_TYPE,
    state,
    type,
  };
}
