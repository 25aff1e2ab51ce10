/** Parameter and result types of `PartitionLog`. */

import type { CheckRecorder } from '#core/events/check-recorder.ts';
import type { SegmentFileKind } from '#core/format/file-names.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { RecordBudget } from './record-budget.ts';

/**
 * The source of a leader's append, which determines its validation.
 * - `client`: full validation.
 * - `coordinator`: coordinator records and markers; no sequence validation.
 * @see Kafka's `AppendOrigin`
 */
export type AppendOrigin = 'client' | 'coordinator';

export interface AppendOptions {
  readonly origin: AppendOrigin;
  /** Written into the batch. The append fails if the log has moved to a later epoch. */
  readonly leaderEpoch: number;
  /** The guard from `startVerification`, passed once the coordinator has verified the transaction. */
  readonly verificationGuard?: object | undefined;
  /**
   * The transaction version of a marker, 0 by default. From version 2, ending an open transaction requires a higher
   * epoch.
   */
  readonly transactionVersion?: number;
  /** Receives the checks as they run. */
  readonly checks?: CheckRecorder | undefined;
  /** Unlimited by default. */
  readonly budget?: RecordBudget;
}

/** The reason why one record of a batch was rejected. */
export interface RecordError {
  /** Index of the record within its batch. */
  readonly batchIndex: number;
  readonly message: string;
}

export interface AppendResult {
  readonly error: ErrorName;
  /** The error message for the client. Absent where Kafka sends none. */
  readonly message?: string;
  readonly recordErrors?: readonly RecordError[];
  /** Offset of the first record: the original offset for a duplicate, or −1 on error. */
  readonly baseOffset: number;
  readonly lastOffset: number;
  /** The log append time, or −1 if the topic uses CreateTime. For a duplicate, the original batch's max timestamp. */
  readonly logAppendTimeMs: number;
  readonly logStartOffset: number;
  /** True if the batch was a duplicate and was not appended again. */
  readonly isDuplicate: boolean;
}

/** The upper limit of a read: the log end offset, the high watermark or the last stable offset. */
export type FetchIsolation = 'log-end' | 'high-watermark' | 'committed';

export interface ReadOptions {
  readonly offset: number;
  /** Maximum total size of the returned batches. */
  readonly maxBytes: number;
  readonly isolation: FetchIsolation;
  /** Whether to return the first batch even if it exceeds `maxBytes`. */
  readonly minOneBatch: boolean;
  /** Whether the result may end with a partial batch at `maxBytes`, as Kafka's Fetch responses do. */
  readonly allowsPartialBatch?: boolean;
}

/** An aborted transaction, whose records a read_committed consumer skips. */
export interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}

export interface ReadResult {
  readonly error: ErrorName;
  /** The batches starting with the one that contains or follows the requested offset. See `allowsPartialBatch`. */
  readonly records: Buffer;
  /** Null unless the isolation is `committed`. */
  readonly abortedTransactions: readonly AbortedTransaction[] | null;
  readonly highWatermark: number;
  readonly lastStableOffset: number;
  readonly logStartOffset: number;
}

/** A record found by its timestamp. */
export interface TimestampAndOffset {
  readonly timestamp: number;
  readonly offset: number;
  readonly leaderEpoch: number;
}

/** A leader epoch and its end offset, as in OffsetForLeaderEpoch. Both are −1 if unknown. */
export interface EpochEndOffset {
  readonly leaderEpoch: number;
  readonly endOffset: number;
}

/** The state of one producer as returned by DescribeProducers. Absent values are −1. */
export interface ActiveProducer {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  /** ms since the Unix epoch. */
  readonly lastTimestamp: number;
  readonly coordinatorEpoch: number;
  /** First offset of the producer's open transaction. */
  readonly currentTxnStartOffset: number;
}

/** The parameters for starting a transaction verification (KIP-890). */
export interface StartVerificationOptions {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** Base sequence of the batch being verified. */
  readonly baseSequence: number;
  /** True if the client uses transaction version 2, which bumps the epoch on every transaction. */
  readonly supportsEpochBump: boolean;
}

/** A summary of one segment for display. */
export interface SegmentDescription {
  readonly baseOffset: number;
  /** The segment's end offset, exclusive. */
  readonly nextOffset: number;
  /** Size of the `.log` file. */
  readonly sizeBytes: number;
  readonly isActive: boolean;
  readonly files: readonly {
    readonly name: string;
    readonly kind: SegmentFileKind;
    readonly sizeBytes: number;
  }[];
}
