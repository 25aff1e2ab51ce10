/**
 * Factories for consumer group records.
 * @see Kafka's `GroupCoordinatorRecordHelpers`
 */
import type { ConsumerGroup } from './consumer-group.ts';
import type { ConsumerGroupRecord } from './consumer-group-records.ts';
import type { ConsumerMember } from './consumer-member.ts';

/** Creates the record of a member's metadata and subscription. */
export function createMemberRecord(group: string, member: ConsumerMember): ConsumerGroupRecord {
  const { memberId, instanceId, rackId, clientId, clientHost, rebalanceTimeoutMs } = member;
  const { subscribedTopicNames, subscribedTopicRegex, serverAssignor, classic } = member;
  return {
    kind: 'member',
    group,
    memberId,
    value: {
      instanceId,
      rackId,
      clientId,
      clientHost,
      subscribedTopicNames,
      subscribedTopicRegex,
      rebalanceTimeoutMs,
      serverAssignor,
      classic,
    },
  };
}

/** Creates the record of a member's current assignment. */
export function createCurrentAssignmentRecord(group: string, member: ConsumerMember): ConsumerGroupRecord {
  const { memberId, memberEpoch, previousMemberEpoch, state, assigned, pendingRevocation } = member;
  const value = { memberEpoch, previousMemberEpoch, state, assigned, pendingRevocation };
  return { kind: 'currentAssignment', group, memberId, value };
}

/** Creates tombstones for a member's current assignment, target assignment and metadata, in that order. */
export function createMemberTombstones(group: string, memberId: string): ConsumerGroupRecord[] {
  return [
    { kind: 'currentAssignment', group, memberId, value: null },
    { kind: 'target', group, memberId, value: null },
    { kind: 'member', group, memberId, value: null },
  ];
}

/**
 * Creates the tombstones that delete a group.
 * @param renamed A member whose ID is replaced by earlier records in the same batch.
 */
export function createConsumerGroupTombstones(
  group: ConsumerGroup,
  renamed?: { readonly from: string; readonly to: string },
): ConsumerGroupRecord[] {
  const { groupId } = group;
  const memberIds = group
    .orderedMembers()
    .map(({ memberId }) => (memberId === renamed?.from ? renamed.to : memberId));
  const createTombstones = (kind: 'currentAssignment' | 'target' | 'member'): ConsumerGroupRecord[] =>
    memberIds.map((memberId) => ({ kind, group: groupId, memberId, value: null }));
  return [
    ...createTombstones('currentAssignment'),
    ...createTombstones('target'),
    { kind: 'targetEpoch', group: groupId, value: null },
    ...createTombstones('member'),
    ...[...group.resolvedRegexes.keys()].map(
      (regex): ConsumerGroupRecord => ({ kind: 'regex', group: groupId, regex, value: null }),
    ),
    { kind: 'partitionMetadata', group: groupId, value: null },
    { kind: 'groupEpoch', group: groupId, value: null },
  ];
}

/** Creates the records that persist a group's members, epochs and assignments. */
export function createConsumerGroupRecords(group: ConsumerGroup): ConsumerGroupRecord[] {
  const { groupId, groupEpoch, metadataHash, assignmentEpoch, assignmentTimestampMs } = group;
  const members = group.orderedMembers();
  return [
    ...members.map((member) => createMemberRecord(groupId, member)),
    { kind: 'groupEpoch', group: groupId, value: { epoch: groupEpoch, metadataHash } },
    ...members.map(
      (member): ConsumerGroupRecord => ({
        kind: 'target',
        group: groupId,
        memberId: member.memberId,
        value: group.getTargetAssignment(member),
      }),
    ),
    {
      kind: 'targetEpoch',
      group: groupId,
      value: { epoch: assignmentEpoch, timestampMs: assignmentTimestampMs },
    },
    ...members.map((member) => createCurrentAssignmentRecord(groupId, member)),
  ];
}
