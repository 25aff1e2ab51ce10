/**
 * The steps shared by ConsumerGroupHeartbeat and a classic JoinGroup to a consumer group: update the subscription, bump
 * the group epoch if needed, compute the target assignment and reconcile the member.
 * @see Kafka's `GroupMetadataManager.consumerGroupHeartbeat`, `classicGroupJoinToConsumerGroup`
 */

import { requireNonNull } from '#core/base/assert.ts';
import { javaStringHash, toHashMapOrder } from '#core/base/java-hash.ts';
import { findPatternError } from '../../transaction/id-pattern.ts';
import type { GroupRecord } from '../group-records.ts';
import { GroupError, type GroupResultDraft } from '../group-result.ts';
import { type Assignment, assignmentsEqual, EMPTY_ASSIGNMENT, type TopicPartitions } from './assignment.ts';
import type { MemberSpec, ServerAssignor } from './assignors/assignor.ts';
import { SERVER_ASSIGNORS } from './assignors/server-assignors.ts';
import type { ConsumerContext } from './consumer-context.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import { type ConsumerMember, isReconciledTo, membersEqual } from './consumer-member.ts';
import { reconcile } from './current-assignment.ts';
import { createCurrentAssignmentRecord, createMemberRecord } from './member-records.ts';
import {
  computePreferredAssignor,
  computeSubscribedRegexes,
  computeSubscribedTopics,
  getSubscribedTopicNames,
  isHomogeneous,
  resolveTopicIds,
  withUpdatedMember,
} from './subscriptions.ts';
import type { TopicImage } from './topic-image.ts';

/** A pending update to one member. */
export interface MemberChange {
  readonly group: ConsumerGroup;
  readonly draft: GroupResultDraft;
  /** The member before the request, or the initial state of a new or replacement member. */
  readonly before: ConsumerMember;
  /** The member with the request's fields applied. */
  readonly after: ConsumerMember;
}

/** A member's target assignment and its epoch. */
export interface MemberTargetAssignment {
  readonly epoch: number;
  readonly target: Assignment;
}

/**
 * How a regex subscription changed. `resolved` means that the new regex is already resolved or that the regex was
 * removed.
 */
export type RegexStatus = 'unchanged' | 'updated' | 'resolved';

/** Returns the group's members with the change applied. */
function getUpdatedMembers({ group, after }: MemberChange): readonly ConsumerMember[] {
  const existing = group.staticMemberId(after.instanceId);
  return withUpdatedMember(group, after, existing === after.memberId ? undefined : existing);
}

/** Adds a member metadata record if the member changed. Returns true if its subscribed topic names changed. */
export function updateMemberSubscription({ group, draft, before, after }: MemberChange): boolean {
  if (membersEqual(before, after)) return false;
  draft.add(createMemberRecord(group.groupId, after));
  return before.subscribedTopicNames.symmetricDifference(after.subscribedTopicNames).size > 0;
}

/** Validates a changed regex and schedules a refresh of the group's regexes if one is due. */
export function maybeUpdateRegexes(context: ConsumerContext, change: MemberChange): RegexStatus | GroupError {
  const { group, draft, after } = change;
  const subscriberCounts = computeSubscribedRegexes(group.members.values());
  const status = applyRegexChange(change, subscriberCounts);
  if (status instanceof GroupError) return status;
  const isNew =
    status === 'updated' &&
    after.subscribedTopicRegex !== '' &&
    !subscriberCounts.has(after.subscribedTopicRegex);
  if (!isNew && subscriberCounts.size === 0) return status;
  const regexes = computeSubscribedRegexes(getUpdatedMembers(change));
  const isDue = context.regexes.isDue(group, regexes, {
    mustRefresh: isNew,
    refreshIntervalMs: context.config.regexRefreshIntervalMs,
  });
  if (isDue) draft.afterAppend(() => context.regexes.schedule(group.groupId, [...regexes.keys()]));
  return status;
}

function applyRegexChange(
  { group, draft, before, after }: MemberChange,
  subscriberCounts: ReadonlyMap<string, number>,
): RegexStatus | GroupError {
  const old = before.subscribedTopicRegex;
  const regex = after.subscribedTopicRegex;
  if (old === regex) return 'unchanged';
  if (old !== '' && subscriberCounts.get(old) === 1) {
    draft.add({ kind: 'regex', group: group.groupId, regex: old, value: null });
  }
  if (regex === '') return 'resolved';
  if (subscriberCounts.has(regex)) return group.resolvedRegexes.has(regex) ? 'resolved' : 'updated';
  const syntaxError = findPatternError(regex);
  if (syntaxError === undefined) return 'updated';
  return new GroupError(
    'INVALID_REGULAR_EXPRESSION',
    `SubscribedTopicRegex \`${regex}\` is not a valid regular expression: ${syntaxError}.`,
  );
}

/** Recomputes the metadata hash. Returns the group epoch, bumped if the hash changed or `mustBump` is set. */
export function refreshMetadata(context: ConsumerContext, change: MemberChange, mustBump: boolean): number {
  const { group, draft } = change;
  const { groupId } = group;
  const topics = computeSubscribedTopics(getUpdatedMembers(change), group.resolvedRegexes);
  const metadataHash = context.hashes.computeGroupHash(topics.keys());
  draft.afterAppend(() => {
    const existing = context.groups.getConsumerGroup(groupId);
    if (existing !== undefined) existing.isMetadataStale = false;
  });
  const isBumped = mustBump || metadataHash !== group.metadataHash;
  const epoch = group.groupEpoch + (isBumped ? 1 : 0);
  if (isBumped) draft.add({ kind: 'groupEpoch', group: groupId, value: { epoch, metadataHash } });
  if (group.hasPartitionMetadataRecord) draft.add({ kind: 'partitionMetadata', group: groupId, value: null });
  return epoch;
}

/**
 * Returns the member's target assignment. Runs the assignor first if the target is stale and the assignment interval
 * has elapsed.
 */
export function maybeUpdateTargetAssignment(
  context: ConsumerContext,
  change: MemberChange,
  groupEpoch: number,
): MemberTargetAssignment {
  const { group, draft, after } = change;
  const { assignmentIntervalMs } = context.config.getTimings(group.groupId);
  const nowMs = context.clock.nowMs();
  // Use the absolute difference, because the wall clock may have been set back.
  const isDue =
    group.assignmentTimestampMs === 0 ||
    Math.abs(nowMs - group.assignmentTimestampMs) >= assignmentIntervalMs;
  if (group.assignmentEpoch >= groupEpoch || !isDue) {
    return { epoch: group.assignmentEpoch, target: group.getTargetAssignment(after) };
  }
  const members = getUpdatedMembers(change);
  const name = computePreferredAssignor(members) ?? requireNonNull(context.config.assignors[0], 'assignor');
  const assignor = requireNonNull(SERVER_ASSIGNORS[name], `assignor ${name}`);
  const { records, targets } = computeTargetAssignment({
    group,
    members,
    epoch: groupEpoch,
    assignor,
    topics: context.topics,
    nowMs,
  });
  draft.add(...records);
  return { epoch: groupEpoch, target: targets.get(after.memberId) ?? EMPTY_ASSIGNMENT };
}

/** Reconciles the member towards its target assignment and returns the updated member. */
export function reconcileMember(
  context: ConsumerContext,
  { group, draft, after: member }: MemberChange,
  options: MemberTargetAssignment & {
    readonly hasSubscriptionChanged: boolean;
    readonly owned: readonly TopicPartitions[] | null;
  },
): ConsumerMember | GroupError {
  const { epoch, target, hasSubscriptionChanged, owned } = options;
  if (!hasSubscriptionChanged && isReconciledTo(member, epoch)) return member;
  const names = getSubscribedTopicNames(member, group.resolvedRegexes);
  const reconciled = reconcile(member, {
    targetEpoch: epoch,
    target,
    hasSubscriptionChanged,
    isSubscribedTo: (topicId) => names.has(context.topics.byId(topicId)?.name ?? ''),
    isOwned: (topicId, partition) => group.isOwned(topicId, partition),
    owned,
  });
  if (reconciled instanceof GroupError || membersEqual(reconciled, member)) return reconciled;
  draft.add(createCurrentAssignmentRecord(group.groupId, reconciled));
  if (reconciled.classic === null)
    draft.afterAppend(() => updateRebalanceTimeout(context, group.groupId, reconciled));
  return reconciled;
}

function updateRebalanceTimeout({ timers }: ConsumerContext, groupId: string, member: ConsumerMember): void {
  const { memberId, memberEpoch, rebalanceTimeoutMs } = member;
  const memberKey = { groupId, memberId };
  if (member.state === 'UnrevokedPartitions')
    timers.scheduleRebalanceTimeout(memberKey, memberEpoch, rebalanceTimeoutMs);
  else timers.cancelRebalanceTimeout(memberKey);
}

export interface TargetAssignmentInput {
  readonly group: ConsumerGroup;
  /** The members with the current request applied. */
  readonly members: readonly ConsumerMember[];
  readonly epoch: number;
  readonly assignor: ServerAssignor;
  readonly topics: TopicImage;
  readonly nowMs: number;
}

export interface TargetAssignmentResult {
  /** One record per changed member assignment, followed by the assignment epoch record. */
  readonly records: readonly GroupRecord[];
  readonly targets: ReadonlyMap<string, Assignment>;
}

/**
 * Runs the assignor and returns the new target assignment with the records that persist it.
 * @see Kafka's `TargetAssignmentBuilder`
 */
function computeTargetAssignment(input: TargetAssignmentInput): TargetAssignmentResult {
  const { group, epoch, assignor, topics, nowMs } = input;
  const members = toHashMapOrder(input.members, ({ memberId }) => javaStringHash(memberId));
  const assigned = assignedPartitions(group);
  const targets = assignor({
    members: members.map((member) => toMemberSpec(member, group, topics)),
    isHomogeneous: isHomogeneous(members, group.resolvedRegexes),
    partitionCount: (topicId) => topics.byId(topicId)?.partitionCount ?? 0,
    isAssigned: (topicId, partition) => assigned.has(`${topicId} ${partition}`),
  });
  const records = members.flatMap(({ memberId }): GroupRecord[] => {
    const before = group.targets.get(memberId);
    const target = targets.get(memberId) ?? EMPTY_ASSIGNMENT;
    if (before !== undefined && assignmentsEqual(before, target)) return [];
    return [{ kind: 'target', group: group.groupId, memberId, value: target }];
  });
  records.push({ kind: 'targetEpoch', group: group.groupId, value: { epoch, timestampMs: nowMs } });
  return { records, targets };
}

function toMemberSpec(member: ConsumerMember, group: ConsumerGroup, topics: TopicImage): MemberSpec {
  return {
    memberId: member.memberId,
    instanceId: member.instanceId,
    subscribedTopicIds: resolveTopicIds(getSubscribedTopicNames(member, group.resolvedRegexes), topics),
    target: previousTarget(member, group),
  };
}

/** Returns the previous target assignment. A static member with a new member ID inherits that of its old ID. */
function previousTarget(member: ConsumerMember, group: ConsumerGroup): Assignment {
  const before = group.staticMemberId(member.instanceId);
  return group.targets.get(before ?? member.memberId) ?? EMPTY_ASSIGNMENT;
}

function assignedPartitions({ targets }: ConsumerGroup): ReadonlySet<string> {
  const assigned = new Set<string>();
  for (const target of targets.values()) {
    for (const [topicId, partitions] of target) {
      for (const partition of partitions) assigned.add(`${topicId} ${partition}`);
    }
  }
  return assigned;
}
