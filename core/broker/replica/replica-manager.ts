import { isDiskError } from '#core/base/disk-error.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { AppendOptions, AppendResult, FetchIsolation } from '#core/log/log-types.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { TopicCatalog } from '../topics/topic-catalog.ts';
import type { Purgatory } from './purgatory.ts';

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

/**
 * Appends to and reads from the local partitions. All appends go through this class so that delayed fetches are
 * notified.
 *
 * The replication factor is 1, so the local append satisfies every value of acks.
 * @see Kafka's `ReplicaManager`
 */
export class ReplicaManager {
  readonly #bus: EventBus;
  readonly #topics: TopicCatalog;
  readonly #purgatory: Purgatory;

  constructor(bus: EventBus, topics: TopicCatalog, purgatory: Purgatory) {
    this.#bus = bus;
    this.#topics = topics;
    this.#purgatory = purgatory;
  }

  /**
   * Appends one batch. An I/O error returns KAFKA_STORAGE_ERROR. Any other exception is published as an event and
   * returns UNKNOWN_SERVER_ERROR.
   */
  append(
    topicPartition: TopicPartition,
    records: Buffer,
    options: Omit<AppendOptions, 'leaderEpoch'>,
  ): AppendResult | Promise<AppendResult> {
    const log = this.#topics.log(topicPartition);
    if (log === undefined) return createAppendError('UNKNOWN_TOPIC_OR_PARTITION');
    const onAppended = (result: AppendResult): AppendResult => {
      if (result.error === 'NONE' && !result.isDuplicate) {
        this.#purgatory.notifyAppended(partitionName(topicPartition), records.length);
      }
      return result;
    };
    try {
      const result = log.append(records, { ...options, leaderEpoch: log.leaderEpoch });
      if (!(result instanceof Promise)) return onAppended(result);
      return result.then(onAppended, (error) => this.#handleAppendFailure(error));
    } catch (error) {
      return this.#handleAppendFailure(error);
    }
  }

  #handleAppendFailure(error: unknown): AppendResult {
    return createAppendError(this.#handleException('append', error));
  }

  #handleException(operation: string, error: unknown): ErrorName {
    if (isDiskError(error)) return 'KAFKA_STORAGE_ERROR';
    const { message, stack } = error instanceof Error ? error : new Error(String(error));
    this.#bus.publish('broker.handlerFailed', { api: operation, message, stack: stack ?? '' });
    return 'UNKNOWN_SERVER_ERROR';
  }

  /**
   * Reads partitions in request order, up to `maxBytes` in total. The first partition with data returns at least one
   * batch, even if it exceeds the limit.
   */
  read(
    partitions: readonly PartitionFetch[],
    limits: { readonly maxBytes: number; readonly isolation: FetchIsolation },
  ): FetchedPartition[] {
    let bytesLeft = limits.maxBytes;
    let minOneBatch = true;
    return partitions.map((request) => {
      const maxBytes = Math.max(0, Math.min(request.maxBytes, bytesLeft));
      const fetched = this.#readPartition(request, { maxBytes, minOneBatch, isolation: limits.isolation });
      if (fetched.records.length > 0) minOneBatch = false;
      bytesLeft = Math.max(0, bytesLeft - fetched.records.length);
      return fetched;
    });
  }

  #readPartition(
    request: PartitionFetch,
    limits: { readonly maxBytes: number; readonly minOneBatch: boolean; readonly isolation: FetchIsolation },
  ): FetchedPartition {
    const topic = request.topic ?? this.#topics.findName(request.topicId);
    if (topic === undefined) return createFetchError('UNKNOWN_TOPIC_ID', []);
    const log = this.#topics.log({ topic, partition: request.partition });
    if (log === undefined) return createFetchError('UNKNOWN_TOPIC_OR_PARTITION', []);
    // Fetch treats every negative epoch as not provided.
    const epochError = checkCurrentLeaderEpoch(log, Math.max(-1, request.currentLeaderEpoch));
    if (epochError !== 'NONE') return createFetchError(epochError);
    try {
      const diverged = request.lastFetchedEpoch < 0 ? undefined : checkDivergence(log, request);
      if (diverged !== undefined) return diverged;
      const read = log.read({ offset: request.fetchOffset, ...limits, allowsPartialBatch: true });
      return read.error === 'NONE' ? read : createFetchError(read.error);
    } catch (error) {
      return createFetchError(this.#handleException('read', error));
    }
  }
}

/**
 * Returns FENCED_LEADER_EPOCH if the client's leader epoch is older than the log's, or UNKNOWN_LEADER_EPOCH if it is
 * newer. Only −1 skips the check.
 */
export function checkCurrentLeaderEpoch(log: PartitionLog, currentLeaderEpoch: number): ErrorName {
  if (currentLeaderEpoch === -1 || currentLeaderEpoch === log.leaderEpoch) return 'NONE';
  return currentLeaderEpoch < log.leaderEpoch ? 'FENCED_LEADER_EPOCH' : 'UNKNOWN_LEADER_EPOCH';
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
