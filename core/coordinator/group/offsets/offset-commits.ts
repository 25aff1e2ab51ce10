/**
 * Validates and handles offset commits and fetches.
 * @see Kafka's `OffsetMetadataManager`, `ClassicGroup.validateOffsetCommit`, `ConsumerGroup.validateOffsetCommit`
 */
import type { Clock } from '#core/base/clock.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import type { CoordinatorRuntime } from '../../runtime/coordinator-runtime.ts';
import type { ClassicGroup } from '../classic/classic-group.ts';
import type { ConsumerGroup } from '../consumer/consumer-group.ts';
import type { ConsumerMember } from '../consumer/consumer-member.ts';
import type { GroupRecord } from '../group-records.ts';
import type {
  CommitRequest,
  CommittedOffset,
  FetchOffsetsRequest,
  OffsetFetchPartition,
  OffsetToCommit,
  TransactionalCommitRequest,
} from '../group-requests.ts';
import type { GroupShard } from '../group-shard.ts';
import type { Group } from '../group-table.ts';
import type { OffsetStore } from './offset-store.ts';

/** The commit result for one partition. */
export interface CommitResult extends TopicPartition {
  readonly error: ErrorName;
}

export interface CommitContext {
  readonly runtime: CoordinatorRuntime<GroupRecord, GroupShard>;
  readonly partition: number;
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly topicId: (topic: string) => string | undefined;
  readonly offsetMetadataMaxSize: number;
}

/** An offset commit, which is transactional if `transaction` is set. */
export interface OffsetCommitInput extends CommitRequest {
  readonly transaction?: Pick<
    TransactionalCommitRequest,
    'producerId' | 'producerEpoch' | 'verificationGuard'
  >;
}

/**
 * Validates a commit and appends the accepted offsets as one batch. Returns one result per offset, in request order.
 */
export function commitOffsets(context: CommitContext, request: OffsetCommitInput): readonly CommitResult[] {
  const { transaction } = request;
  if (request.groupId === '' && transaction !== undefined)
    return failAllPartitions(request, 'INVALID_GROUP_ID');
  const outcome = context.runtime.write(
    context.partition,
    (shard) => {
      const validationError = validateOffsetCommit(context, shard, request);
      if (validationError !== 'NONE')
        return { records: [], response: failAllPartitions(request, validationError) };
      const isTooLong = ({ metadata }: OffsetToCommit): boolean =>
        metadata.length > context.offsetMetadataMaxSize;
      const response = request.offsets.map(
        (offset): CommitResult => ({
          topic: offset.topic,
          partition: offset.partition,
          error: isTooLong(offset) ? 'OFFSET_METADATA_TOO_LARGE' : 'NONE',
        }),
      );
      const records = request.offsets
        .filter((offset) => !isTooLong(offset))
        .map((offset) => createOffsetRecord(context, request, offset));
      return { records, response, ...(transaction === undefined ? {} : { producer: transaction }) };
    },
    transaction === undefined ? undefined : { verificationGuard: transaction.verificationGuard },
  );
  if (outcome.error !== 'NONE') return failAllPartitions(request, outcome.error);
  publishCommits(context, request, outcome.response);
  return outcome.response;
}

function failAllPartitions(request: OffsetCommitInput, error: ErrorName): readonly CommitResult[] {
  return request.offsets.map(({ topic, partition }) => ({ topic, partition, error }));
}

/**
 * Validates the committer. A valid non-transactional commit to a classic group also refreshes the member's session. A
 * commit without a generation is allowed for an unknown group, which replaying the offset record then creates.
 */
function validateOffsetCommit(
  context: CommitContext,
  shard: GroupShard,
  request: OffsetCommitInput,
): ErrorName {
  const isTransactional = request.transaction !== undefined;
  const group = shard.groups.get(request.groupId);
  if (group === undefined) {
    if (request.generationId < 0) return 'NONE';
    return request.supportsMemberEpochs && !isTransactional ? 'GROUP_ID_NOT_FOUND' : 'ILLEGAL_GENERATION';
  }
  if (group.type === 'consumer') {
    const error = validateInConsumerGroup(context, group, request);
    // TxnOffsetCommit does not support STALE_MEMBER_EPOCH.
    return error === 'STALE_MEMBER_EPOCH' && isTransactional ? 'ILLEGAL_GENERATION' : error;
  }
  const error = validateInClassicGroup(group, request);
  if (error === 'NONE' && !isTransactional) shard.refreshSession(group, request.memberId);
  return error;
}

function validateInClassicGroup(group: ClassicGroup, request: OffsetCommitInput): ErrorName {
  const isTransactional = request.transaction !== undefined;
  if (group.isInState('Dead')) return 'COORDINATOR_NOT_AVAILABLE';
  if (request.generationId < 0 && group.isInState('Empty')) return 'NONE';
  if (hasMemberIdentity(request)) {
    const memberError = group.validateMember(request);
    if (memberError !== 'NONE') return memberError;
    if (request.generationId !== group.generationId) return 'ILLEGAL_GENERATION';
  } else if (!isTransactional) {
    return 'UNKNOWN_MEMBER_ID';
  }
  return !isTransactional && group.isInState('CompletingRebalance') ? 'REBALANCE_IN_PROGRESS' : 'NONE';
}

function hasMemberIdentity({ generationId, memberId, groupInstanceId }: OffsetCommitInput): boolean {
  return generationId >= 0 || memberId !== '' || groupInstanceId !== null;
}

function validateInConsumerGroup(
  context: CommitContext,
  group: ConsumerGroup,
  request: OffsetCommitInput,
): ErrorName {
  const isTransactional = request.transaction !== undefined;
  const { generationId: memberEpoch } = request;
  if (memberEpoch < 0 && group.isEmpty) return 'NONE';
  if (isTransactional && memberEpoch === -1 && !hasMemberIdentity(request)) return 'NONE';
  const member = group.members.get(request.memberId);
  if (member === undefined) return 'UNKNOWN_MEMBER_ID';
  if (!isTransactional && member.classic === null && !request.supportsMemberEpochs)
    return 'UNSUPPORTED_VERSION';
  if (memberEpoch === member.memberEpoch) return 'NONE';
  const stale = member.classic === null ? 'STALE_MEMBER_EPOCH' : 'ILLEGAL_GENERATION';
  if (memberEpoch > member.memberEpoch) return stale;
  // Skip offsets that are rejected anyway for oversized metadata.
  const mayCommit = ({ topic, partition, metadata }: OffsetToCommit): boolean =>
    metadata.length > context.offsetMetadataMaxSize ||
    memberEpoch >= getAssignmentEpoch(member, context.topicId(topic) ?? ZERO_UUID, partition);
  return request.offsets.every(mayCommit) ? 'NONE' : stale;
}

/**
 * Returns the epoch at which the member was assigned the partition, or Infinity if it is not the owner. A commit with a
 * stale member epoch is accepted only if that epoch is at least the returned one; otherwise it could come from a
 * previous owner (KIP-1251).
 */
function getAssignmentEpoch(
  { assigned, pendingRevocation }: ConsumerMember,
  topicId: string,
  partition: number,
): number {
  return assigned.get(topicId)?.get(partition) ?? pendingRevocation.get(topicId)?.get(partition) ?? Infinity;
}

function createOffsetRecord(
  context: CommitContext,
  request: OffsetCommitInput,
  offset: OffsetToCommit,
): GroupRecord {
  const nowMs = context.clock.nowMs();
  const isTransactional = request.transaction !== undefined;
  return {
    kind: 'offset',
    group: request.groupId,
    topic: offset.topic,
    partition: offset.partition,
    value: {
      offset: offset.offset,
      leaderEpoch: offset.leaderEpoch,
      metadata: offset.metadata,
      commitTimestampMs: nowMs,
      expireTimestampMs: request.retentionMs < 0 ? -1 : nowMs + request.retentionMs,
      // TxnOffsetCommit has no topic ID, so Kafka does not store one.
      topicId: isTransactional ? ZERO_UUID : (context.topicId(offset.topic) ?? ZERO_UUID),
    },
  };
}

function publishCommits(
  context: CommitContext,
  request: OffsetCommitInput,
  results: readonly CommitResult[],
): void {
  if (!context.bus.isObserved) return;
  results.forEach(({ error }, i) => {
    const committed = request.offsets[i];
    if (error !== 'NONE' || committed === undefined) return;
    context.bus.publish('group.offsetCommitted', {
      frame: request.frame,
      groupId: request.groupId,
      topic: committed.topic,
      partition: committed.partition,
      offset: committed.offset,
      producerId: request.transaction?.producerId ?? -1,
    });
  });
}

/** Returns the committed offsets of `partitions`, or all of the group's offsets if it is null. */
export function fetchCommittedOffsets(
  store: OffsetStore,
  groupId: string,
  { partitions, requireStable }: Pick<FetchOffsetsRequest, 'partitions' | 'requireStable'>,
): readonly CommittedOffset[] {
  const requested: readonly OffsetFetchPartition[] = partitions ?? [...store.all(groupId)];
  return requested.map(({ topic, partition, topicId = ZERO_UUID }) => {
    const topicPartition = { topic, partition };
    const noOffset = { ...topicPartition, offset: -1, leaderEpoch: -1, metadata: '' };
    if (requireStable && store.isPending(groupId, topicPartition))
      return { ...noOffset, error: 'UNSTABLE_OFFSET_COMMIT' };
    const entry = store.get(groupId, topicPartition);
    if (entry === undefined || isMismatchedTopicId(entry.topicId, topicId))
      return { ...noOffset, error: 'NONE' };
    return {
      ...topicPartition,
      error: 'NONE',
      offset: entry.offset,
      leaderEpoch: entry.leaderEpoch,
      metadata: entry.metadata,
    };
  });
}

/** Detects a topic that was deleted and recreated with the same name. */
function isMismatchedTopicId(committed: string, requested: string): boolean {
  return committed !== ZERO_UUID && requested !== ZERO_UUID && committed !== requested;
}

/** Validates the member ID and epoch of an OffsetFetch request. Only consumer group members send them. */
export function validateOffsetFetch(
  group: Group | undefined,
  { memberId, memberEpoch }: FetchOffsetsRequest,
): ErrorName {
  if (group?.type !== 'consumer') return 'NONE';
  // For a null member ID with an epoch, Kafka throws an unexpected exception and returns UNKNOWN_SERVER_ERROR.
  if (memberId === null) return memberEpoch < 0 ? 'NONE' : 'UNKNOWN_SERVER_ERROR';
  const member = group.members.get(memberId);
  if (member === undefined) return 'UNKNOWN_MEMBER_ID';
  if (member.memberEpoch === memberEpoch) return 'NONE';
  return member.classic === null ? 'STALE_MEMBER_EPOCH' : 'ILLEGAL_GENERATION';
}
