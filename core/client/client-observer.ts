import type { BatchCloseReason, PartitionRule } from '#core/events/batching.ts';
import type { ConnectionObserver } from '#core/protocol/client-connection.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { Callback } from './producer/producer.ts';

/** Identifies a producer batch. */
export interface ProducerBatchId {
  readonly topic: string;
  readonly partition: number;
  /** The batch number within the producer, starting at 1 in creation order. */
  readonly batch: number;
}

/** Reports that a record was appended to a batch. */
export interface RecordAppendedNotice extends ProducerBatchId {
  /** Position in the batch, from 0. */
  readonly recordIndex: number;
  /** Batch size including this record. Estimated if the batch is compressed. */
  readonly batchSizeBytes: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly timestamp: number;
  readonly rule: PartitionRule;
  /** The topic's partition count in the producer's metadata. */
  readonly partitionCount: number;
}

/** Reports a new batch. */
export interface BatchCreatedNotice extends ProducerBatchId {
  /**
   * Bytes reserved from `buffer.memory`: `batch.size`, or more for a larger record. 0 for a batch created by a split.
   */
  readonly reservedBytes: number;
  /** The number of the oversized batch that this one was split from. */
  readonly splitFrom: number | undefined;
}

/** Reports that a batch was closed for appends. */
export interface BatchClosedNotice extends ProducerBatchId {
  readonly reason: BatchCloseReason;
  readonly recordCount: number;
  /** Includes the batch header. */
  readonly uncompressedBytes: number;
  /** Estimated size after compression, at the time of closing. */
  readonly estimatedBytes: number;
  /** Time since the batch was created. */
  readonly waitedMs: number;
}

/** Reports that a batch was sent. */
export interface BatchSentNotice extends ProducerBatchId {
  /** Starts at 1. */
  readonly attempt: number;
  /** Correlation ID of the Produce request that carried the batch. */
  readonly correlationId: number;
  readonly nodeId: number;
  readonly recordCount: number;
  /** Size on the wire. */
  readonly sizeBytes: number;
  /** The compressed size of the records divided by their uncompressed size; 1 without compression. */
  readonly compressionRatio: number;
  /** The producer ID, epoch and base sequence are -1 without idempotence. */
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly isTransactional: boolean;
  /** The CRC in the batch's header. */
  readonly crc: number;
  /** The callback of each record, in order, by which the caller of `send()` can recognise it. */
  readonly callbacks: readonly Callback[];
}

/** Reports that a batch will be retried after an error or a lost response. */
export interface BatchRetriedNotice extends ProducerBatchId {
  readonly error: ErrorName;
  /** The number of the failed attempt, starting at 1. */
  readonly attempt: number;
  /** The backoff before the retry. */
  readonly delayMs: number;
}

/** Reports that a batch was split after MESSAGE_TOO_LARGE. */
export interface BatchSplitNotice extends ProducerBatchId {
  readonly parts: readonly number[];
}

/** Reports that a batch succeeded or failed permanently. */
export interface BatchCompletedNotice extends ProducerBatchId {
  /** NONE on success. A client-side failure uses the closest error code. */
  readonly error: ErrorName;
  /** The batch-level error, or `undefined` on success. */
  readonly exception: Error | undefined;
  /** -1 if the broker returned no offset. */
  readonly baseOffset: number;
  readonly recordCount: number;
  /** Number of send attempts. 0 if the batch was never sent. */
  readonly attempts: number;
}

/** Reports a change in buffer memory usage. */
export interface BufferMemoryNotice {
  /**
   * `waiting`: a send is blocked on `bytes`. `granted`: the bytes were reserved. `exhausted`: `max.block.ms` expired.
   * `freed`: the bytes were released.
   */
  readonly what: 'waiting' | 'granted' | 'exhausted' | 'freed';
  readonly bytes: number;
  /** Time spent blocked, for `granted` and `exhausted`. Otherwise 0. */
  readonly waitedMs: number;
  readonly availableBytes: number;
  readonly totalBytes: number;
  /** Number of sends blocked on buffer memory. */
  readonly waitingCount: number;
}

/** Reports a producer's client-side transaction state. */
export interface ProducerStateNotice {
  /** A state of the transaction manager, e.g. IN_TRANSACTION. */
  readonly state: string;
  /** -1 until a producer ID is assigned. */
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The cause of ABORTABLE_ERROR or FATAL_ERROR. */
  readonly error: Error | undefined;
}

/**
 * In-process hooks for a client's requests, responses and state. Lab producers use them to log their activity.
 *
 * Hooks are called synchronously and in order, and must not throw. All except `onRequest` and `onResponse` are
 * producer-only.
 */
export interface ClientObserver extends ConnectionObserver {
  /** Called after the state, producer ID or epoch changes. */
  onStateChange?(notice: ProducerStateNotice): void;
  onRecordAppended?(notice: RecordAppendedNotice): void;
  /** Reports an exception that failed a record before it was appended to a batch, such as RecordTooLargeException. */
  onRecordRejected?(error: Error): void;
  onBatchCreated?(notice: BatchCreatedNotice): void;
  onBatchClosed?(notice: BatchClosedNotice): void;
  onBatchSent?(notice: BatchSentNotice): void;
  onBatchRetried?(notice: BatchRetriedNotice): void;
  onBatchSplit?(notice: BatchSplitNotice): void;
  onBatchCompleted?(notice: BatchCompletedNotice): void;
  onBufferMemory?(notice: BufferMemoryNotice): void;
  /** Reports an exception from a send callback. The Java client logs these and continues. */
  onCallbackFailed?(error: unknown): void;
}
