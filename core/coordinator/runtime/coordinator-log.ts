import type { MaybePromise } from '#core/base/maybe-promise.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';

/** Validation options for a coordinator append. */
export interface CoordinatorAppendOptions {
  /** Transaction version of a marker. Version 2 and later require a strictly greater producer epoch. */
  readonly transactionVersion?: number;
  /** The guard that the log returned when verification started. Only for transactional batches. */
  readonly verificationGuard?: object | undefined;
}

/** The result of an append. Offsets are −1 if the batch was rejected. */
export interface CoordinatorAppendResult {
  readonly error: ErrorName;
  readonly baseOffset: number;
  readonly lastOffset: number;
}

/**
 * A coordinator's access to the partitions that its broker leads, implemented by the broker. Appends are synchronous, so that append and
 * replay are atomic.
 * @see Kafka's `PartitionWriter`, `CoordinatorLoader`
 */
export interface CoordinatorLog {
  /** Appends one batch. The log assigns its offsets and leader epoch. */
  append(
    partition: TopicPartition,
    batch: Buffer,
    options?: CoordinatorAppendOptions,
  ): CoordinatorAppendResult;
  /**
   * Iterates over all batches in offset order, including those above the high watermark. Each batch must remain valid
   * until the iterator advances.
   */
  readAll(partition: TopicPartition): Iterable<RecordBatch>;
  /**
   * Waits until the high watermark reaches `endOffset`, and returns NONE synchronously if it already has. Fails on a
   * timeout or when this broker stops leading the partition.
   */
  awaitHighWatermark(
    partition: TopicPartition,
    endOffset: number,
    timeoutMs: number,
  ): MaybePromise<ErrorName>;
}
