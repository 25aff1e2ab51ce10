/**
 * Removes members that leave or are fenced. If only classic members remain, the group can be downgraded to a classic
 * group.
 * @see Kafka's `GroupMetadataManager.consumerGroupLeave`, `consumerGroupFenceMembers`
 */
import { requireNonNull } from '#core/base/assert.ts';
import { canDowngrade, convertToClassicGroup } from '../group-conversion.ts';
import type { GroupResult } from '../group-result.ts';
import { GroupError, GroupResultDraft, responseOnly } from '../group-result.ts';
import { EMPTY_EPOCH_ASSIGNMENT, resetEpochs } from './assignment.ts';
import type { ConsumerContext } from './consumer-context.ts';
import {
  fencedInstanceError,
  groupNotFoundError,
  unknownInstanceError,
  unknownMemberError,
} from './consumer-errors.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import type { ConsumerMember } from './consumer-member.ts';
import { STATIC_LEAVE_EPOCH } from './consumer-member.ts';
import type { ConsumerHeartbeatRequest, ConsumerHeartbeatResult } from './consumer-requests.ts';
import { createCurrentAssignmentRecord, createMemberTombstones } from './member-records.ts';
import { computeSubscribedRegexes, computeSubscribedTopics } from './subscriptions.ts';

/** Handles a ConsumerGroupHeartbeat with epoch −1 (leave) or −2 (temporary leave of a static member). */
export function leaveConsumerGroup(
  context: ConsumerContext,
  request: ConsumerHeartbeatRequest,
): GroupResult<ConsumerHeartbeatResult> {
  const { groupId, memberId, memberEpoch, instanceId } = request;
  const group = findConsumerGroup(context, groupId);
  if (group instanceof GroupError) return responseOnly(group);
  const member = findLeavingMember(group, { memberId, instanceId });
  if (member instanceof GroupError) return responseOnly(member);
  const response = { memberId, memberEpoch, heartbeatIntervalMs: 0, assignment: null };
  if (memberEpoch !== STATIC_LEAVE_EPOCH || instanceId === null)
    return fenceMembers(context, group, [member], response);
  const draft = new GroupResultDraft();
  draft.add(createCurrentAssignmentRecord(groupId, applyStaticLeave(member)));
  return draft.build(response);
}

/** Returns the consumer group with this ID, or a GROUP_ID_NOT_FOUND error. */
export function findConsumerGroup({ groups }: ConsumerContext, groupId: string): ConsumerGroup | GroupError {
  const group = groups.get(groupId);
  if (group?.type === 'consumer') return group;
  const message =
    group === undefined ? `Group ${groupId} not found.` : `Group ${groupId} is not a consumer group.`;
  return groupNotFoundError(message);
}

/** Returns the member that a leave request identifies, or an error. */
export function findLeavingMember(
  group: ConsumerGroup,
  { memberId, instanceId }: { readonly memberId: string; readonly instanceId: string | null },
): ConsumerMember | GroupError {
  if (instanceId === null) return group.members.get(memberId) ?? unknownMemberError(group, memberId);
  const member = group.staticMember(instanceId);
  if (member === undefined) return unknownInstanceError(instanceId);
  return member.memberId === memberId ? member : fencedInstanceError(member, { memberId, instanceId });
}

/** Marks a static member as temporarily absent. Its partitions are kept for the next member with its instance ID. */
function applyStaticLeave(member: ConsumerMember): ConsumerMember {
  return {
    ...member,
    memberEpoch: STATIC_LEAVE_EPOCH,
    assigned: resetEpochs(member.assigned, 0),
    pendingRevocation: EMPTY_EPOCH_ASSIGNMENT,
  };
}

/** Removes the members, then bumps the group epoch or downgrades the group. */
export function fenceMembers<A>(
  context: ConsumerContext,
  group: ConsumerGroup,
  leaving: readonly ConsumerMember[],
  response: A,
): GroupResult<A> {
  if (leaving.length === 0) return responseOnly(response);
  const draft = new GroupResultDraft();
  const { groupId } = group;
  if (canDowngrade(context, group, leaving)) {
    convertToClassicGroup(context, group, {
      leaving,
      draft,
      rebalanceReason: 'the last member of the consumer protocol left',
    });
    return draft.build(response);
  }
  for (const { memberId } of leaving) draft.add(...createMemberTombstones(groupId, memberId));
  const removedIds = new Set(leaving.map(({ memberId }) => memberId));
  const remaining = [...group.members.values()].filter(({ memberId }) => !removedIds.has(memberId));
  const regexes = computeSubscribedRegexes(remaining);
  for (const regex of computeSubscribedRegexes(leaving).keys()) {
    if (!regexes.has(regex)) draft.add({ kind: 'regex', group: groupId, regex, value: null });
  }
  const metadataHash = context.hashes.computeGroupHash(
    computeSubscribedTopics(remaining, group.resolvedRegexes).keys(),
  );
  draft.add({ kind: 'groupEpoch', group: groupId, value: { epoch: group.groupEpoch + 1, metadataHash } });
  draft.afterAppend(() => {
    for (const memberId of removedIds) context.timers.cancelTimeouts({ groupId, memberId });
  });
  return draft.build(response);
}

/** Fences a member after a timeout, unless it has left or is no longer at the given epoch. */
export function fenceOnTimeout(
  context: ConsumerContext,
  fence: { readonly groupId: string; readonly memberId: string; readonly memberEpoch?: number },
): GroupResult<null> {
  const { groupId, memberId, memberEpoch } = fence;
  const group = context.groups.getConsumerGroup(groupId);
  const member = group?.members.get(memberId);
  const epochMatches = memberEpoch === undefined || member?.memberEpoch === memberEpoch;
  if (member === undefined || !epochMatches) return responseOnly(null);
  return fenceMembers(context, requireNonNull(group, 'group of the member'), [member], null);
}
