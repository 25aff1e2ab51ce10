/** Consumer group errors, with the same messages as Kafka. */

import { GroupError } from '../group-result.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import type { ConsumerMember } from './consumer-member.ts';

/** Creates the error for a member ID that is not in the group. */
export function unknownMemberError({ groupId }: ConsumerGroup, memberId: string): GroupError {
  return new GroupError('UNKNOWN_MEMBER_ID', `Member ${memberId} is not a member of group ${groupId}.`);
}

/** Creates the error for an instance ID that is not in the group. */
export function unknownInstanceError(instanceId: string): GroupError {
  return new GroupError('UNKNOWN_MEMBER_ID', `Instance id ${instanceId} is unknown.`);
}

/** Creates the error for a static member whose instance ID now belongs to another member. */
export function fencedInstanceError(
  existing: ConsumerMember,
  { memberId, instanceId }: { readonly memberId: string; readonly instanceId: string },
): GroupError {
  return new GroupError(
    'FENCED_INSTANCE_ID',
    `Static member ${memberId} with instance id ${instanceId} was fenced by member ${existing.memberId}.`,
  );
}

/** Creates the error for a join with an instance ID whose owner has not left. */
export function unreleasedInstanceError(
  existing: ConsumerMember,
  { memberId, instanceId }: { readonly memberId: string; readonly instanceId: string },
): GroupError {
  return new GroupError(
    'UNRELEASED_INSTANCE_ID',
    `Static member ${memberId} with instance id ${instanceId} cannot join the group because the instance id is owned by ${existing.memberId} member.`,
  );
}

/** Creates the error for a member epoch that differs from the coordinator's. */
export function fencedEpochError(member: ConsumerMember, memberEpoch: number): GroupError {
  const comparison = memberEpoch > member.memberEpoch ? 'greater' : 'smaller';
  return new GroupError(
    'FENCED_MEMBER_EPOCH',
    `The consumer group member has a ${comparison} member epoch (${memberEpoch}) than the one known by the group coordinator (${member.memberEpoch}). The member must abandon all its partitions and rejoin.`,
  );
}

/** Creates the error for a join that would exceed the maximum group size. */
export function groupFullError(maxSize: number): GroupError {
  return new GroupError(
    'GROUP_MAX_SIZE_REACHED',
    `The consumer group has reached its maximum capacity of ${maxSize} members.`,
  );
}

/** Creates the error for a group that is missing or cannot be used as a consumer group. */
export function groupNotFoundError(message: string): GroupError {
  return new GroupError('GROUP_ID_NOT_FOUND', message);
}
