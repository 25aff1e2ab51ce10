/**
 * Handles classic protocol members of a consumer group, which holds both kinds of member during an online
 * migration. The generation ID is the member epoch, and there is no leader.
 * @see Kafka's `GroupMetadataManager.classicGroup*ToConsumerGroup` methods
 */
import { requireNonNull } from '#core/base/assert.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { randomUuid } from '#core/protocol/uuid.ts';
import { CONSUMER_PROTOCOL_TYPE, joinErrorResponse } from '../classic/classic-group.ts';
import { syncErrorResponse } from '../classic/classic-rebalance.ts';
import { readSubscription, type Subscription } from '../embedded-protocol.ts';
import { canDowngradeReplacing, convertToClassicGroup, toEmbeddedAssignment } from '../group-conversion.ts';
import type {
  JoinGroupResult,
  JoinRequest,
  LeaveGroupResult,
  MemberIdentity,
  MemberToLeave,
  SyncGroupResult,
  SyncRequest,
} from '../group-requests.ts';
import { GroupError, type GroupResult, GroupResultDraft, responseOnly } from '../group-result.ts';
import { type TopicPartitions, withoutEpochs } from './assignment.ts';
import type { ConsumerContext } from './consumer-context.ts';
import { fencedInstanceError, unknownInstanceError } from './consumer-errors.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import { replaceStaticMember, validateGroupSize } from './consumer-heartbeat.ts';
import { fenceMembers, findLeavingMember } from './consumer-leave.ts';
import { type ConsumerMember, createMember } from './consumer-member.ts';
import {
  type MemberChange,
  maybeUpdateRegexes,
  maybeUpdateTargetAssignment,
  reconcileMember,
  refreshMetadata,
  updateMemberSubscription,
} from './consumer-update.ts';

/** Handles JoinGroup from a classic member of a consumer group. */
export function handleClassicJoin(
  context: ConsumerContext,
  group: ConsumerGroup,
  request: JoinRequest,
): GroupResult<JoinGroupResult> {
  const draft = new GroupResultDraft();
  const memberId = request.memberId === '' ? randomUuid(context.random) : request.memberId;
  const error = validateJoin(context, group, { ...request, memberId });
  if (error !== undefined) return responseOnly(joinErrorResponse(error, ''));
  const isNewDynamic = request.memberId === '' && request.groupInstanceId === null;
  if (request.requiresKnownMemberId && isNewDynamic)
    return responseOnly(joinErrorResponse('MEMBER_ID_REQUIRED', memberId));
  const subscription = readSubscription(requireNonNull(request.protocols[0], 'protocol').metadata);
  if (subscription === undefined) return responseOnly(joinErrorResponse('UNKNOWN_SERVER_ERROR', ''));
  const before = getOrCreateMember(group, request, { memberId, draft });
  if (before instanceof GroupError) return responseOnly(joinErrorResponse(before.error, ''));
  const change = { group, draft, before, after: mergeJoinRequest(before, request, subscription) };
  const member = applyJoin(context, change, { request, subscription });
  if (member instanceof GroupError) return responseOnly(joinErrorResponse(member.error, ''));
  return draft.build(buildJoinResponse(member));
}

function validateJoin(
  context: ConsumerContext,
  group: ConsumerGroup,
  { memberId, protocolType, protocols }: JoinRequest,
): ErrorName | undefined {
  if (context.config.migrationPolicy === 'disabled') return 'INCONSISTENT_GROUP_PROTOCOL';
  const sizeError = validateGroupSize(context, group, memberId);
  if (sizeError !== undefined) return sizeError.error;
  return group.supportsClassicProtocols(protocolType, protocols) ? undefined : 'INCONSISTENT_GROUP_PROTOCOL';
}

/**
 * Finds or creates the joining member. A static member without a member ID replaces the owner of its instance
 * ID.
 */
function getOrCreateMember(
  group: ConsumerGroup,
  request: JoinRequest,
  { memberId, draft }: { readonly memberId: string; readonly draft: GroupResultDraft },
): ConsumerMember | GroupError {
  const { groupInstanceId: instanceId } = request;
  const isNew = request.memberId === '';
  if (instanceId === null) return group.members.get(memberId) ?? createMember(memberId);
  const existing = group.staticMember(instanceId);
  if (existing === undefined) return isNew ? createMember(memberId) : unknownInstanceError(instanceId);
  if (isNew) return replaceStaticMember(group, existing, { memberId, draft });
  return existing.memberId === memberId ? existing : fencedInstanceError(existing, { memberId, instanceId });
}

function mergeJoinRequest(
  member: ConsumerMember,
  request: JoinRequest,
  subscription: Subscription,
): ConsumerMember {
  const { rebalanceTimeoutMs, sessionTimeoutMs, protocols } = request;
  const hasRack = subscription.rackId !== null && subscription.rackId !== '';
  return {
    ...member,
    instanceId: request.groupInstanceId ?? member.instanceId,
    rackId: hasRack ? subscription.rackId : member.rackId,
    rebalanceTimeoutMs: rebalanceTimeoutMs === -1 ? member.rebalanceTimeoutMs : rebalanceTimeoutMs,
    subscribedTopicNames: new Set(subscription.topics),
    subscribedTopicRegex: '',
    clientId: request.clientId,
    clientHost: request.clientHost,
    classic: { sessionTimeoutMs, supportedProtocols: protocols },
  };
}

/**
 * Applies a join like a ConsumerGroupHeartbeat, but may also downgrade the group. Returns the updated member.
 */
function applyJoin(
  context: ConsumerContext,
  change: MemberChange,
  { request, subscription }: { readonly request: JoinRequest; readonly subscription: Subscription },
): ConsumerMember | GroupError {
  const { group, draft, after } = change;
  const haveTopicsChanged = updateMemberSubscription(change);
  const regex = maybeUpdateRegexes(context, change);
  if (regex instanceof GroupError) return regex;
  const mustBump = haveTopicsChanged || regex !== 'unchanged';
  const groupEpoch =
    mustBump || group.isMetadataStale ? refreshMetadata(context, change, mustBump) : group.groupEpoch;
  const owned = ownedPartitions(context, subscription);
  const options = { hasSubscriptionChanged: mustBump, owned };
  const replaced = group.staticMember(request.groupInstanceId);
  if (replaced !== undefined && canDowngradeReplacing(context, group, replaced)) {
    return joinAndDowngrade(context, change, { ...options, groupEpoch, replaced });
  }
  const target = maybeUpdateTargetAssignment(context, change, groupEpoch);
  const member = reconcileMember(context, change, { ...target, ...options });
  if (member instanceof GroupError) return member;
  const memberKey = { groupId: group.groupId, memberId: after.memberId };
  draft.afterAppend(() => {
    context.timers.cancelJoinTimeout(memberKey);
    context.timers.scheduleSessionTimeout(memberKey, request.sessionTimeoutMs);
    context.timers.scheduleSyncTimeout(memberKey, request.rebalanceTimeoutMs);
  });
  return member;
}

function ownedPartitions({ topics }: ConsumerContext, subscription: Subscription): TopicPartitions[] {
  return subscription.ownedPartitions.flatMap(({ topic, partitions }) => {
    const topicId = topics.byName(topic)?.id;
    return topicId === undefined ? [] : [{ topicId, partitions }];
  });
}

function joinAndDowngrade(
  context: ConsumerContext,
  change: MemberChange,
  options: {
    readonly groupEpoch: number;
    readonly hasSubscriptionChanged: boolean;
    readonly owned: readonly TopicPartitions[];
    readonly replaced: ConsumerMember;
  },
): ConsumerMember | GroupError {
  const { group, draft, after } = change;
  const { groupEpoch, replaced, ...rest } = options;
  const epoch = group.assignmentEpoch;
  const mustRebalance = epoch < groupEpoch;
  const member = mustRebalance
    ? after
    : reconcileMember(context, change, { epoch, target: group.getTargetAssignment(after), ...rest });
  if (member instanceof GroupError) return member;
  convertToClassicGroup(context, group, {
    draft,
    leaving: [],
    joining: { member, replacedId: replaced.memberId },
    ...(mustRebalance ? { rebalanceReason: 'the group became classic with a stale assignment' } : {}),
  });
  return member;
}

function buildJoinResponse({ memberId, memberEpoch, classic }: ConsumerMember): JoinGroupResult {
  return {
    error: 'NONE',
    generationId: memberEpoch,
    protocolType: CONSUMER_PROTOCOL_TYPE,
    protocolName: getProtocolName(classic),
    leader: '',
    skipAssignment: false,
    memberId,
    members: [],
  };
}

/**
 * Returns the member's first protocol. The choice has no effect, because the broker computes the assignment.
 */
function getProtocolName(classic: ConsumerMember['classic']): string {
  return requireNonNull(classic?.supportedProtocols[0], 'protocol of a classic member').name;
}

/** Handles SyncGroup from a classic member of a consumer group and returns its current assignment. */
export function handleClassicSync(
  context: ConsumerContext,
  group: ConsumerGroup,
  request: SyncRequest,
): GroupResult<SyncGroupResult> {
  const { groupId, protocolType, protocolName } = request;
  const member = findClassicMember(group, request);
  if (typeof member === 'string') return responseOnly(syncErrorResponse(member));
  if (member.memberEpoch !== request.generationId)
    return responseOnly(syncErrorResponse('ILLEGAL_GENERATION'));
  const isOtherType = protocolType !== null && protocolType !== CONSUMER_PROTOCOL_TYPE;
  const isOtherName = protocolName !== null && protocolName !== getProtocolName(member.classic);
  if (isOtherType || isOtherName) return responseOnly(syncErrorResponse('INCONSISTENT_GROUP_PROTOCOL'));
  const draft = new GroupResultDraft();
  const memberKey = { groupId, memberId: member.memberId };
  if (group.assignmentEpoch > member.memberEpoch && member.state !== 'UnrevokedPartitions') {
    draft.afterAppend(() => context.timers.scheduleJoinTimeout(memberKey, member.rebalanceTimeoutMs));
    return draft.build(syncErrorResponse('REBALANCE_IN_PROGRESS'));
  }
  const classic = requireNonNull(member.classic, 'classic member');
  draft.afterAppend(() => {
    context.timers.cancelSyncTimeout(memberKey);
    context.timers.scheduleSessionTimeout(memberKey, classic.sessionTimeoutMs);
  });
  const metadata = requireNonNull(classic.supportedProtocols[0], 'protocol').metadata;
  const assignment = toEmbeddedAssignment(context.topics, withoutEpochs(member.assigned), metadata);
  return draft.build({ error: 'NONE', protocolType, protocolName, assignment });
}

/**
 * Handles Heartbeat from a classic member of a consumer group. Returns REBALANCE_IN_PROGRESS if it must
 * rejoin.
 */
export function handleClassicHeartbeat(
  context: ConsumerContext,
  group: ConsumerGroup,
  identity: MemberIdentity,
): GroupResult<ErrorName> {
  const member = findClassicMember(group, identity);
  if (typeof member === 'string') return responseOnly(member);
  if (member.memberEpoch !== identity.generationId) return responseOnly('ILLEGAL_GENERATION');
  const draft = new GroupResultDraft();
  const memberKey = { groupId: group.groupId, memberId: member.memberId };
  const { sessionTimeoutMs } = requireNonNull(member.classic, 'classic member');
  draft.afterAppend(() => context.timers.scheduleSessionTimeout(memberKey, sessionTimeoutMs));
  const mustRejoin =
    member.memberEpoch < group.assignmentEpoch ||
    member.state === 'UnrevokedPartitions' ||
    (member.state === 'UnreleasedPartitions' && !group.isWaitingOnUnreleasedPartition(member));
  if (!mustRejoin) return draft.build('NONE');
  draft.afterAppend(() => context.timers.scheduleJoinTimeout(memberKey, member.rebalanceTimeoutMs));
  return draft.build('REBALANCE_IN_PROGRESS');
}

/** Returns the classic member with this identity, or an error. */
function findClassicMember(
  group: ConsumerGroup,
  { memberId, groupInstanceId }: Omit<MemberIdentity, 'generationId'>,
): ConsumerMember | ErrorName {
  const member = groupInstanceId === null ? group.members.get(memberId) : group.staticMember(groupInstanceId);
  if (member === undefined) return 'UNKNOWN_MEMBER_ID';
  if (member.memberId !== memberId) return 'FENCED_INSTANCE_ID';
  return member.classic === null ? 'UNKNOWN_MEMBER_ID' : member;
}

/** Handles LeaveGroup for a consumer group. Can remove members of either protocol. */
export function handleClassicLeave(
  context: ConsumerContext,
  group: ConsumerGroup,
  members: readonly MemberToLeave[],
): GroupResult<LeaveGroupResult> {
  const leaving = new Set<ConsumerMember>();
  const results = members.map(({ memberId, groupInstanceId }) => {
    const existing = group.staticMember(groupInstanceId);
    const resolvedMemberId = memberId === '' && existing !== undefined ? existing.memberId : memberId;
    const member = findLeavingMember(group, { memberId: resolvedMemberId, instanceId: groupInstanceId });
    if (!(member instanceof GroupError)) leaving.add(member);
    const error: ErrorName = member instanceof GroupError ? member.error : 'NONE';
    return { memberId, groupInstanceId, error };
  });
  return fenceMembers(context, group, [...leaving], { error: 'NONE', members: results });
}
