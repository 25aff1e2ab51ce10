import { isDiskError } from '#core/base/disk-error.ts';
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { AppendOptions, AppendResult, FetchIsolation } from '#core/log/log-types.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { IsrProposal } from '../controller/controller.ts';
import { toHandlerFailure } from '../handler-failure.ts';
import type { ControllerChannel } from '../metadata/controller-channel.ts';
import type { MetadataCache } from '../metadata/metadata-cache.ts';
import type { HostedPartitions } from './hosted-partitions.ts';
import type { Partition } from './partition.ts';

/** The value of `acks` that requires replication to the whole ISR. */
export const ACKS_ALL = -1;

/** The fetch parameters for one partition. */
export interface PartitionFetch {
  /** Undefined if the topic was requested by ID. */
  readonly topic: string | undefined;
  /** The zero UUID if the topic was requested by name. */
  readonly topicId: string;
  readonly partition: number;
  readonly fetchOffset: number;
  readonly maxBytes: number;
  /** −1 if not provided. */
  readonly currentLeaderEpoch: number;
  /** Leader epoch of the last record that the client fetched, or −1 if not provided. */
  readonly lastFetchedEpoch: number;
  /** The log start offset of a follower. */
  readonly followerLogStartOffset?: number;
}

/** The fetch result for one partition. */
export interface FetchedPartition {
  readonly error: ErrorName;
  readonly highWatermark: number;
  readonly lastStableOffset: number;
  readonly logStartOffset: number;
  readonly abortedTransactions:
    | readonly { readonly producerId: number; readonly firstOffset: number }[]
    | null;
  readonly records: Buffer;
  /** The point at which the fetcher's log diverges from the leader's (KIP-595). */
  readonly divergingEpoch?: { readonly epoch: number; readonly endOffset: number };
}

const NO_RECORDS = Buffer.alloc(0);

/** Creates a failed fetch result with no records and all offsets set to −1. */
export function createFetchError(
  error: ErrorName,
  abortedTransactions: FetchedPartition['abortedTransactions'] = null,
): FetchedPartition {
  return {
    error,
    highWatermark: -1,
    lastStableOffset: -1,
    logStartOffset: -1,
    abortedTransactions,
    records: NO_RECORDS,
  };
}

/** Creates a failed append result. */
export function createAppendError(error: ErrorName, message?: string): AppendResult {
  return {
    error,
    ...(message === undefined ? {} : { message }),
    baseOffset: -1,
    lastOffset: -1,
    logAppendTimeMs: -1,
    logStartOffset: -1,
    isDuplicate: false,
  };
}

/** The limits and origin of one Fetch request. */
export interface FetchParams {
  readonly maxBytes: number;
  readonly isolation: FetchIsolation;
  /** The node ID of the follower that fetches, or undefined for a consumer. */
  readonly followerId: number | undefined;
  /** Whether a follower replica may serve the request (KIP-392). */
  readonly allowsFollowerRead: boolean;
}

export interface ReplicaManagerOptions {
  readonly nodeId: number;
  readonly bus: EventBus;
  readonly metadata: MetadataCache;
  readonly partitions: HostedPartitions;
  readonly controller: ControllerChannel;
}

/**
 * Serves appends and reads from the local replicas, and sends the leaders' ISR changes to the controller.
 * @see Kafka's `ReplicaManager`
 */
export class ReplicaManager {
  readonly #options: ReplicaManagerOptions;

  constructor(options: ReplicaManagerOptions) {
    this.#options = options;
  }

  /**
   * Returns the local replica of a partition, whatever its role, or the error for the client.
   * @param currentLeaderEpoch The client's leader epoch, which must match. Only −1 skips the check.
   */
  localPartition(topicPartition: TopicPartition, currentLeaderEpoch = -1): Partition | ErrorName {
    const { partitions, metadata } = this.#options;
    const partition = partitions.get(topicPartition);
    if (partition === undefined || partition.role === 'offline' || partition.isTruncating)
      return metadata.partition(topicPartition) === undefined
        ? 'UNKNOWN_TOPIC_OR_PARTITION'
        : 'NOT_LEADER_OR_FOLLOWER';
    const { leaderEpoch } = partition.state;
    if (currentLeaderEpoch === -1 || currentLeaderEpoch === leaderEpoch) return partition;
    return currentLeaderEpoch < leaderEpoch ? 'FENCED_LEADER_EPOCH' : 'UNKNOWN_LEADER_EPOCH';
  }

  /** Like `localPartition`, but returns NOT_LEADER_OR_FOLLOWER unless this broker is the leader. */
  leaderPartition(topicPartition: TopicPartition, currentLeaderEpoch = -1): Partition | ErrorName {
    const partition = this.localPartition(topicPartition, currentLeaderEpoch);
    return typeof partition === 'string' || partition.role === 'leader'
      ? partition
      : 'NOT_LEADER_OR_FOLLOWER';
  }

  /** Returns the log of a partition that this broker leads, or undefined. */
  leaderLog(topicPartition: TopicPartition): PartitionLog | undefined {
    const partition = this.leaderPartition(topicPartition);
    return typeof partition === 'string' ? undefined : partition.log;
  }

  /**
   * Appends one batch to the leader's log, without waiting for replication. With `ACKS_ALL`, it returns NOT_ENOUGH_REPLICAS
   * and appends nothing if the ISR is below its minimum. An I/O error returns KAFKA_STORAGE_ERROR. Any other exception is
   * published as an event and returns UNKNOWN_SERVER_ERROR.
   */
  append(
    topicPartition: TopicPartition,
    records: Buffer,
    options: Omit<AppendOptions, 'leaderEpoch'> & { readonly requiredAcks: number },
  ): MaybePromise<AppendResult> {
    const partition = this.leaderPartition(topicPartition);
    if (typeof partition === 'string') {
      options.checks?.record('leader', false, {
        leader: this.#options.metadata.partition(topicPartition)?.leader,
      });
      return createAppendError(partition);
    }
    if (options.requiredAcks === ACKS_ALL && !partition.checkMinIsr(options.checks))
      return createAppendError('NOT_ENOUGH_REPLICAS');
    try {
      const result = partition.append(records, options);
      return result instanceof Promise ? result.catch((error) => this.#handleAppendFailure(error)) : result;
    } catch (error) {
      return this.#handleAppendFailure(error);
    }
  }

  /**
   * Waits until the high watermark reaches `requiredOffset`, the offset after the last record. Call it directly after the
   * append, so that both are in the same leader epoch.
   * @returns NONE, synchronously if no wait is needed; REQUEST_TIMED_OUT; or NOT_LEADER_OR_FOLLOWER if the epoch ends first.
   */
  awaitReplication(
    topicPartition: TopicPartition,
    requiredOffset: number,
    timeoutMs: number,
  ): MaybePromise<ErrorName> {
    const partition = this.leaderPartition(topicPartition);
    return typeof partition === 'string' ? partition : partition.awaitReplication(requiredOffset, timeoutMs);
  }

  /**
   * Reads partitions in request order, up to `maxBytes` in total. The first partition with data returns at least one
   * batch, even if it exceeds the limit.
   */
  read(requests: readonly PartitionFetch[], params: FetchParams): FetchedPartition[] {
    let bytesLeft = params.maxBytes;
    let minOneBatch = true;
    return requests.map((request) => {
      const partition = this.#resolve(request, params);
      if ('error' in partition) return partition;
      const maxBytes = Math.max(0, Math.min(request.maxBytes, bytesLeft));
      try {
        const { isolation } = params;
        const read = partition.log.read({
          offset: request.fetchOffset,
          maxBytes,
          minOneBatch,
          isolation,
          allowsPartialBatch: true,
        });
        if (read.error !== 'NONE') return createFetchError(read.error);
        if (read.records.length > 0) minOneBatch = false;
        bytesLeft = Math.max(0, bytesLeft - read.records.length);
        return read;
      } catch (error) {
        return createFetchError(this.#handleException('read', error));
      }
    });
  }

  /** Records the positions in a follower's Fetch request, and adds the follower to the ISRs that it has caught up with. */
  onFollowerFetch(followerId: number, brokerEpoch: number, requests: readonly PartitionFetch[]): void {
    const proposals: IsrProposal[] = [];
    const params = { followerId, allowsFollowerRead: false };
    for (const request of requests) {
      const { fetchOffset, followerLogStartOffset: logStartOffset = -1 } = request;
      const partition = this.#resolve(request, params);
      if (
        'error' in partition ||
        fetchOffset < partition.log.logStartOffset ||
        fetchOffset > partition.log.logEndOffset
      )
        continue;
      const proposal = partition.onFollowerFetch(followerId, { brokerEpoch, fetchOffset, logStartOffset });
      if (proposal !== undefined) proposals.push(proposal);
    }
    this.#alterPartitions('isrExpanded', proposals);
  }

  /** Removes the followers that have lagged for longer than `replica.lag.time.max.ms` from the ISRs. */
  shrinkIsrs(): void {
    const partitions = [...this.#options.partitions.all()];
    this.#alterPartitions(
      'isrShrunk',
      partitions.flatMap((partition) => partition.findLaggingFollowers() ?? []),
    );
    // A lagging follower outside the ISR may also have held back the high watermark.
    for (const partition of partitions) partition.checkProgress();
  }

  /** Sends proposals in one call. If it fails, the next fetch or lag check proposes them again. */
  #alterPartitions(cause: 'isrShrunk' | 'isrExpanded', proposals: readonly IsrProposal[]): void {
    const { controller, nodeId } = this.#options;
    if (proposals.length > 0)
      controller.tryCall((reachable) => reachable.alterPartitions(nodeId, cause, proposals));
  }

  /** Returns the replica to read from, or the result for a request that is invalid or has diverged from its log. */
  #resolve(
    request: PartitionFetch,
    { followerId, allowsFollowerRead }: Pick<FetchParams, 'followerId' | 'allowsFollowerRead'>,
  ): Partition | FetchedPartition {
    const topic = request.topic ?? this.#options.metadata.findName(request.topicId);
    if (topic === undefined) return createFetchError('UNKNOWN_TOPIC_ID', []);
    // Fetch treats every negative epoch as not provided.
    const partition = this.localPartition(
      { topic, partition: request.partition },
      Math.max(-1, request.currentLeaderEpoch),
    );
    if (typeof partition === 'string')
      return createFetchError(partition, partition === 'UNKNOWN_TOPIC_OR_PARTITION' ? [] : null);
    const canServe =
      followerId === undefined
        ? allowsFollowerRead || partition.role === 'leader'
        : partition.hasFollower(followerId);
    if (!canServe) return createFetchError('NOT_LEADER_OR_FOLLOWER');
    if (request.lastFetchedEpoch < 0) return partition;
    return checkDivergence(partition.log, request) ?? partition;
  }

  #handleAppendFailure(error: unknown): AppendResult {
    return createAppendError(this.#handleException('append', error));
  }

  #handleException(operation: string, error: unknown): ErrorName {
    if (isDiskError(error)) return 'KAFKA_STORAGE_ERROR';
    this.#options.bus.publish('broker.handlerFailed', toHandlerFailure(operation, error));
    return 'UNKNOWN_SERVER_ERROR';
  }
}

/**
 * Returns the result for a fetcher whose log is not a prefix of this log, or undefined if it is.
 * @see Kafka's `Partition.readRecords`
 */
function checkDivergence(log: PartitionLog, request: PartitionFetch): FetchedPartition | undefined {
  const { leaderEpoch, endOffset } = log.endOffsetForEpoch(request.lastFetchedEpoch);
  if (leaderEpoch < 0 || endOffset < 0 || request.fetchOffset < log.logStartOffset) {
    return createFetchError('OFFSET_OUT_OF_RANGE');
  }
  if (leaderEpoch >= request.lastFetchedEpoch && endOffset >= request.fetchOffset) return undefined;
  return {
    error: 'NONE',
    highWatermark: log.highWatermark,
    lastStableOffset: log.lastStableOffset,
    logStartOffset: log.logStartOffset,
    abortedTransactions: null,
    records: NO_RECORDS,
    divergingEpoch: { epoch: leaderEpoch, endOffset },
  };
}
