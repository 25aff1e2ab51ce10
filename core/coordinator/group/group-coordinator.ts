import { BoundedMap } from '#core/base/bounded-map.ts';
import type { Clock } from '#core/base/clock.ts';
import { coordinatorPartition } from '#core/base/java-hash.ts';
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import type { Random } from '#core/base/random.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { Xxh3 } from '#core/base/xxh3.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import type { CoordinatorLog } from '../runtime/coordinator-log.ts';
import {
  type CoordinatorOutcome,
  CoordinatorRuntime,
  type ErrorResponseBuilder,
} from '../runtime/coordinator-runtime.ts';
import { joinErrorResponse } from './classic/classic-group.ts';
import type { MemberTimeout } from './classic/classic-rebalance.ts';
import { syncErrorResponse } from './classic/classic-rebalance.ts';
import { heartbeatGroup, joinGroup, leaveGroup, syncGroup } from './classic-request-routing.ts';
import { processConsumerHeartbeat } from './consumer/consumer-heartbeat.ts';
import { findConsumerGroup } from './consumer/consumer-leave.ts';
import type { ConsumerHeartbeatRequest, ConsumerHeartbeatResult } from './consumer/consumer-requests.ts';
import { type TopicImage, TopicVersions } from './consumer/topic-image.ts';
import {
  type ConsumerGroupDescription,
  describeClassicGroup,
  describeConsumerGroup,
  toGroupListing,
} from './group-descriptions.ts';
import type { GroupRecord } from './group-records.ts';
import type {
  CommitRequest,
  CommittedOffset,
  FetchOffsetsRequest,
  GroupDescription,
  GroupListing,
  JoinGroupResult,
  JoinRequest,
  LeaveGroupResult,
  MemberIdentity,
  MemberToLeave,
  OffsetsMarker,
  SyncGroupResult,
  SyncRequest,
  TransactionalCommitRequest,
} from './group-requests.ts';
import { GroupError } from './group-result.ts';
import { GroupShard, type GroupShardConfig } from './group-shard.ts';
import {
  type CommitResult,
  commitOffsets,
  fetchCommittedOffsets,
  validateOffsetFetch,
} from './offsets/offset-commits.ts';
import {
  type OffsetDeletionResult,
  prepareGroupDeletion,
  prepareOffsetDeletion,
} from './offsets/offset-deletion.ts';

/** Number of topic deletions that are kept for shards that load later. */
const DELETED_TOPICS_MAX = 10_000;

export interface GroupCoordinatorConfig extends GroupShardConfig {
  /** offset.metadata.max.bytes. */
  readonly offsetMetadataMaxSize: number;
  /** offsets.commit.timeout.ms. */
  readonly commitTimeoutMs: number;
}

export interface GroupCoordinatorDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly bus: EventBus;
  readonly config: GroupCoordinatorConfig;
  readonly log: CoordinatorLog;
  /** Returns the actual partition count of __consumer_offsets. */
  readonly partitionCount: () => number;
  readonly topics: TopicImage;
  /**
   * Returns true if a topic that is missing from `topics` must have been deleted, possibly while this
   * broker was down. That is not so for a single broker, whose directory may be a partial copy.
   */
  readonly hasAllTopics?: () => boolean;
  readonly xxh3: Xxh3;
}

/**
 * Manages classic groups, consumer groups and committed offsets for the __consumer_offsets partitions that this broker
 * leads. Kafka errors are returned to the request handlers, not thrown.
 *
 * Except for `join`, `sync` and `completeTransaction`, which wait for replication themselves, methods use the latest
 * state synchronously, and the handlers pass each response through `whenCommitted` or `whenDescribable`.
 * @see Kafka's `GroupCoordinatorService`
 */
export class GroupCoordinator {
  readonly #deps: GroupCoordinatorDeps;
  readonly #runtime: CoordinatorRuntime<GroupRecord, GroupShard>;
  readonly #versions: TopicVersions;
  readonly #deletedTopics = new BoundedMap<string, string>(DELETED_TOPICS_MAX);

  constructor(deps: GroupCoordinatorDeps) {
    this.#deps = deps;
    this.#versions = new TopicVersions(deps.clock);
    this.#runtime = new CoordinatorRuntime({
      clock: deps.clock,
      bus: deps.bus,
      log: deps.log,
      topic: CONSUMER_OFFSETS,
      // Kafka's group coordinator writes sequence 0 in every batch, transactional or not.
      baseSequence: 0,
      commitTimeoutMs: deps.config.commitTimeoutMs,
      createShard: ({ partition, timer }) =>
        new GroupShard({
          clock: deps.clock,
          random: deps.random,
          bus: deps.bus,
          config: deps.config,
          timer,
          topics: deps.topics,
          xxh3: deps.xxh3,
          versions: this.#versions,
          deletedTopics: deps.hasAllTopics?.() ? undefined : this.#deletedTopics,
          write: (operation) => this.#runtime.write(partition, operation),
        }),
    });
  }

  start(): void {
    this.#runtime.start();
  }

  close(): void {
    this.#runtime.close();
  }

  /** Loads a __consumer_offsets partition that this broker now leads. Settles when loading ends. */
  onElection(partition: number, epoch: number): Promise<void> {
    return this.#runtime.onElection(partition, epoch);
  }

  onResignation(partition: number): void {
    this.#runtime.onResignation(partition);
  }

  partitionFor(groupId: string): number {
    return coordinatorPartition(groupId, this.#deps.partitionCount());
  }

  /** Returns a response once the group's state is replicated. See `CoordinatorRuntime.whenCommitted`. */
  whenCommitted<A>(groupId: string, response: A, toErrorResponse: ErrorResponseBuilder<A>): MaybePromise<A> {
    return this.#runtime.whenCommitted(this.partitionFor(groupId), response, toErrorResponse);
  }

  /** Holds the description of one group, or of all if null. See `CoordinatorRuntime.whenDescribable`. */
  whenDescribable<A>(
    groupId: string | null,
    response: A,
    toErrorResponse: ErrorResponseBuilder<A>,
  ): MaybePromise<A> {
    const partitions = groupId === null ? this.#runtime.partitions() : [this.partitionFor(groupId)];
    return this.#runtime.whenDescribable(partitions, response, toErrorResponse);
  }

  #read<A>(groupId: string, operation: (shard: GroupShard) => A): CoordinatorOutcome<A> {
    return this.#runtime.read(this.partitionFor(groupId), operation);
  }

  /** Returns the timeout that removes a member if it sends nothing more. */
  findSession(groupId: string, memberId: string): MemberTimeout | undefined {
    const outcome = this.#read(groupId, (shard) => shard.findSession(groupId, memberId));
    return outcome.error === 'NONE' ? outcome.response : undefined;
  }

  /** Lets a member's session timeout elapse now. Does nothing while the coordinator is loading. */
  expireSession(groupId: string, memberId: string): void {
    this.#read(groupId, (shard) => shard.expireSession(groupId, memberId));
  }

  /** Handles JoinGroup. Resolves when the member joins a generation or is rejected. */
  join(request: JoinRequest): Promise<JoinGroupResult> {
    const { groupId, memberId, sessionTimeoutMs } = request;
    const { minSessionTimeoutMs, maxSessionTimeoutMs } = this.#deps.config;
    if (groupId === '') return Promise.resolve(joinErrorResponse('INVALID_GROUP_ID', memberId));
    if (sessionTimeoutMs < minSessionTimeoutMs || sessionTimeoutMs > maxSessionTimeoutMs) {
      return Promise.resolve(joinErrorResponse('INVALID_SESSION_TIMEOUT', memberId));
    }
    return new Promise((resolve) => {
      const reply = (result: JoinGroupResult): void =>
        resolve(this.whenCommitted(groupId, result, (error) => joinErrorResponse(error, memberId)));
      const { error } = this.#read(groupId, (shard) => joinGroup(shard, request, reply));
      if (error !== 'NONE') resolve(joinErrorResponse(error, ''));
    });
  }

  /** Handles SyncGroup. Resolves when the leader's assignment is available or the request is rejected. */
  sync(request: SyncRequest): Promise<SyncGroupResult> {
    if (request.groupId === '') return Promise.resolve(syncErrorResponse('INVALID_GROUP_ID'));
    return new Promise((resolve) => {
      const reply = (result: SyncGroupResult): void =>
        resolve(this.whenCommitted(request.groupId, result, syncErrorResponse));
      const { error } = this.#read(request.groupId, (shard) => syncGroup(shard, request, reply));
      if (error !== 'NONE') resolve(syncErrorResponse(error));
    });
  }

  heartbeat(groupId: string, identity: MemberIdentity): ErrorName {
    if (groupId === '') return 'INVALID_GROUP_ID';
    const outcome = this.#read(groupId, (shard) => heartbeatGroup(shard, groupId, identity));
    if (outcome.error === 'NONE') return outcome.response;
    // A member cannot expire while its group is loading, so the heartbeat succeeds.
    return outcome.error === 'COORDINATOR_LOAD_IN_PROGRESS' ? 'NONE' : outcome.error;
  }

  leave(groupId: string, members: readonly MemberToLeave[]): LeaveGroupResult {
    if (groupId === '') return { error: 'INVALID_GROUP_ID', members: [] };
    const outcome = this.#read(groupId, (shard) => leaveGroup(shard, groupId, members));
    return outcome.error === 'NONE' ? outcome.response : { error: outcome.error, members: [] };
  }

  /** Handles ConsumerGroupHeartbeat (KIP-848). The caller must have validated the request's fields. */
  consumerHeartbeat(request: ConsumerHeartbeatRequest): ConsumerHeartbeatResult {
    const { groupId, memberId } = request;
    const outcome = this.#read(groupId, (shard) =>
      shard.run(groupId, `member ${memberId} sent a heartbeat`, () =>
        processConsumerHeartbeat(shard.consumer, request),
      ),
    );
    if (outcome.error !== 'NONE') return new GroupError(outcome.error);
    return outcome.response.error === 'NONE'
      ? outcome.response.response
      : new GroupError(outcome.response.error);
  }

  /** Commits offsets. Returns one result per offset, in request order. */
  commitOffsets(request: CommitRequest): readonly CommitResult[] {
    return commitOffsets(this.#commitContext(request.groupId), request);
  }

  /** Commits offsets in a transactional batch. They become visible when the COMMIT marker is written. */
  commitTransactionalOffsets(request: TransactionalCommitRequest): readonly CommitResult[] {
    return commitOffsets(this.#commitContext(request.groupId), {
      ...request,
      supportsMemberEpochs: true,
      retentionMs: -1,
      transaction: request,
    });
  }

  #commitContext(groupId: string) {
    return {
      runtime: this.#runtime,
      partition: this.partitionFor(groupId),
      clock: this.#deps.clock,
      bus: this.#deps.bus,
      topicId: (topic: string) => this.#deps.topics.byName(topic)?.id,
      offsetMetadataMaxSize: this.#deps.config.offsetMetadataMaxSize,
    };
  }

  /** Returns a group's committed offsets. An unknown group is treated as having none. */
  fetchOffsets(request: FetchOffsetsRequest): {
    readonly error: ErrorName;
    readonly offsets: readonly CommittedOffset[];
  } {
    const { groupId } = request;
    const outcome = this.#read(groupId, (shard) => {
      const error = validateOffsetFetch(shard.groups.get(groupId), request);
      return {
        error,
        offsets: error === 'NONE' ? fetchCommittedOffsets(shard.offsets, groupId, request) : [],
      };
    });
    return outcome.error === 'NONE' ? outcome.response : { error: outcome.error, offsets: [] };
  }

  /** Returns a group's committed and pending offsets, or undefined while it is loading. No Kafka API exposes pending offsets. */
  describeOffsets(groupId: string) {
    const outcome = this.#read(groupId, ({ offsets }) => ({
      committed: [...offsets.all(groupId)],
      pending: [...offsets.allPending(groupId)],
    }));
    return outcome.error === 'NONE' ? outcome.response : undefined;
  }

  /**
   * Writes a marker to a __consumer_offsets partition and atomically commits or discards the transaction's pending
   * offsets. Returns when the marker is replicated.
   */
  completeTransaction(marker: OffsetsMarker): MaybePromise<ErrorName> {
    const { partition, producerId, producerEpoch, coordinatorEpoch, isCommit, transactionVersion } = marker;
    const { error } = this.#runtime.writeMarker(
      partition,
      { producerId, producerEpoch, coordinatorEpoch, commit: isCommit },
      { transactionVersion },
    );
    return error === 'NONE' ? this.#runtime.awaitCommit(partition) : error;
  }

  /** Deletes committed offsets, except those of topics that the group subscribes to. */
  deleteOffsets(groupId: string, partitions: readonly TopicPartition[]): OffsetDeletionResult {
    if (groupId === '') return { error: 'INVALID_GROUP_ID', errors: [] };
    const outcome = this.#runtime.write(this.partitionFor(groupId), (shard) =>
      prepareOffsetDeletion(shard, groupId, partitions),
    );
    return outcome.error === 'NONE' ? outcome.response : { error: outcome.error, errors: [] };
  }

  /**
   * Deletes every group's offsets for a deleted topic, which must no longer be in the topic image. Shards that load later
   * do the same, because their previous coordinator may have failed first.
   * @see Kafka's `GroupCoordinatorService.onMetadataUpdate`
   */
  onTopicDeleted(topic: string, topicId: string): void {
    this.#deletedTopics.set(topicId, topic);
    for (const shard of this.#runtime.shards()) {
      shard.deleteOffsetsOfDeletedTopics();
      shard.consumer.hashes.evict(topicId);
    }
    this.#onTopicChanged(topic, { isNewTopic: false });
  }

  /** Marks the metadata of subscribed groups as stale after a topic is created or expanded. */
  onPartitionsAdded(topic: string, options: { readonly isNewTopic: boolean }): void {
    this.#onTopicChanged(topic, options);
  }

  #onTopicChanged(topic: string, options: { readonly isNewTopic: boolean }): void {
    this.#versions.onChange(options);
    for (const shard of this.#runtime.shards()) shard.onTopicChanged(topic);
  }

  /**
   * Describes a classic group. If there is none with this ID, returns NONE without a group, and sets `isConsumerGroup`
   * if a consumer group has the ID.
   */
  describe(groupId: string): {
    readonly error: ErrorName;
    readonly group: GroupDescription | undefined;
    readonly isConsumerGroup?: boolean;
  } {
    const outcome = this.#read(groupId, (shard) => shard.groups.get(groupId));
    if (outcome.error !== 'NONE') return { error: outcome.error, group: undefined };
    const group = outcome.response;
    if (group?.type !== 'classic')
      return { error: 'NONE', group: undefined, isConsumerGroup: group !== undefined };
    return { error: 'NONE', group: describeClassicGroup(group) };
  }

  /** Describes a consumer group, or returns an error. */
  describeConsumerGroup(groupId: string): ConsumerGroupDescription | GroupError {
    if (groupId === '') return new GroupError('INVALID_GROUP_ID');
    const { topics, config } = this.#deps;
    const outcome = this.#read(groupId, ({ consumer }) => {
      const group = findConsumerGroup(consumer, groupId);
      if (group instanceof GroupError) return group;
      return describeConsumerGroup(group, topics, config.consumer.assignors[0] ?? '');
    });
    return outcome.error === 'NONE' ? outcome.response : new GroupError(outcome.error);
  }

  /**
   * Lists the groups of all loaded partitions. `error` is COORDINATOR_LOAD_IN_PROGRESS while any partition is loading.
   */
  list(): { readonly error: ErrorName; readonly groups: readonly GroupListing[] } {
    if (!this.#runtime.isStarted) return { error: 'COORDINATOR_NOT_AVAILABLE', groups: [] };
    const groups = [...this.#runtime.shards()].flatMap((shard) =>
      [...shard.groups.all()].map(toGroupListing),
    );
    return { error: this.#runtime.isLoading ? 'COORDINATOR_LOAD_IN_PROGRESS' : 'NONE', groups };
  }

  /** Deletes an empty group with its offsets. */
  delete(groupId: string): ErrorName {
    const outcome = this.#read(groupId, (shard) =>
      shard.run(groupId, 'the group was deleted', () => prepareGroupDeletion(shard, groupId)),
    );
    if (outcome.error !== 'NONE') return outcome.error;
    return outcome.response.error === 'NONE' ? outcome.response.response : outcome.response.error;
  }
}
