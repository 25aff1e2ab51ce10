import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { PartitionInfo } from '../network/cluster.ts';
import type { ConsumerGroupMetadata, OffsetAndMetadata, PartitionOffset } from '../offsets.ts';

/** A consumed record. The key, value and header values are views into the fetched buffer, not copies. */
export interface ConsumerRecord extends TopicPartition {
  readonly offset: number;
  readonly leaderEpoch: number;
  /** Milliseconds since the Unix epoch; −1 for none. */
  readonly timestamp: number;
  readonly timestampType: 'CreateTime' | 'LogAppendTime';
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[];
}

/** Callbacks invoked during `poll()` when partitions are revoked or assigned. Returned promises are awaited. */
export interface RebalanceListener {
  onPartitionsRevoked?(partitions: readonly TopicPartition[]): void | Promise<void>;
  onPartitionsAssigned?(partitions: readonly TopicPartition[]): void | Promise<void>;
  /** Called when the partitions may already belong to another member, so their offsets cannot be committed. */
  onPartitionsLost?(partitions: readonly TopicPartition[]): void | Promise<void>;
}

/** Receives the result of `commitAsync()` during a later consumer call. `error` is `undefined` on success. */
export type OffsetCommitCallback = (offsets: readonly PartitionOffset[], error: Error | undefined) => void;

/** A list of topics, or a `RegExp` that is matched against whole topic names. */
export type Subscription = readonly string[] | RegExp;

/** The offset and timestamp of the first record at or after a target timestamp. */
export interface OffsetAndTimestamp {
  readonly offset: number;
  readonly timestamp: number;
  readonly leaderEpoch: number;
}

/**
 * The consumer API.
 * @see Kafka's `Consumer`
 */
export interface Consumer {
  /** Assigns partitions manually, without group management. */
  assign(partitions: readonly TopicPartition[]): void;
  /** Subscribes to topics. Partitions are assigned through the consumer group. */
  subscribe(topics: Subscription, listener?: RebalanceListener): void;
  unsubscribe(): Promise<void>;
  assignment(): readonly TopicPartition[];
  /** Returns the subscribed topics, or the topics that match the subscribed pattern. */
  subscription(): readonly string[];

  /**
   * Returns fetched records in offset order per partition, or an empty array on timeout. Also maintains group
   * membership.
   */
  poll(timeoutMs: number): Promise<readonly ConsumerRecord[]>;
  /** Makes the current `poll()`, or the next one, reject with WakeupException. */
  wakeup(): void;

  /**
   * Sets the position for the next poll. Pass the leader epoch of the preceding record to enable log truncation
   * detection.
   */
  seek(partition: TopicPartition, offset: number, leaderEpoch?: number): void;
  seekToBeginning(partitions: readonly TopicPartition[]): void;
  seekToEnd(partitions: readonly TopicPartition[]): void;
  /** Returns the offset of the next record to fetch. */
  position(partition: TopicPartition): Promise<number>;
  pause(partitions: readonly TopicPartition[]): void;
  paused(): readonly TopicPartition[];
  resume(partitions: readonly TopicPartition[]): void;

  /** Commits `offsets`, which default to the current positions. */
  commitSync(offsets?: readonly PartitionOffset[]): Promise<void>;
  /** Commits without waiting. A failed commit is not retried, because it could overwrite a newer one. */
  commitAsync(offsets?: readonly PartitionOffset[], callback?: OffsetCommitCallback): void;
  /**
   * Returns each partition's committed offset, or `undefined` if it has none. Waits for pending transactional offset
   * commits.
   */
  committed(partitions: readonly TopicPartition[]): Promise<readonly (OffsetAndMetadata | undefined)[]>;
  groupMetadata(): ConsumerGroupMetadata;
  /** Makes the next poll rejoin the group. */
  enforceRebalance(reason?: string): void;

  /** Returns the log start offsets, in the order of `partitions`. */
  beginningOffsets(partitions: readonly TopicPartition[]): Promise<readonly number[]>;
  /** Returns the high watermarks, or the last stable offsets under `read_committed`. */
  endOffsets(partitions: readonly TopicPartition[]): Promise<readonly number[]>;
  /** Returns the first offset at or after each timestamp, or `undefined` if there is no such record. */
  offsetsForTimes(
    times: readonly (TopicPartition & { readonly timestamp: number })[],
  ): Promise<readonly (OffsetAndTimestamp | undefined)[]>;
  /**
   * Returns the end offset (see `endOffsets`) from the last fetch minus the position, or `undefined` before the first
   * fetch.
   */
  currentLag(partition: TopicPartition): number | undefined;
  partitionsFor(topic: string): Promise<readonly PartitionInfo[]>;

  /** Commits offsets if auto-commit is enabled, leaves the group and closes all connections. */
  close(timeoutMs?: number): Promise<void>;
}
