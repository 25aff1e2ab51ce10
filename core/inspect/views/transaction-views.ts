/** One transaction, as its partition and its coordinator store it. */
import type { TransactionRecordView } from './record-views.ts';

/** The records of a transaction in one segment. Other producers' records can lie between the two inclusive offsets. */
export type SegmentRecords = {
  /** Base offset of the segment, or −1 on a remote cluster. */
  readonly segment: number;
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly recordCount: number;
};

/**
 * Whether the records found are all that a transaction wrote to a partition.
 *
 * - `deleted`: some are below the log start offset.
 * - `compacted`: the log cleaner removed some.
 * - `missing`: some are gone, and the files do not show why.
 * - `unknown`: offsets that may have held some are gone.
 * - `cleaned`: like `unknown`, but the marker's delete horizon shows that the log cleaner found none left.
 * - `limited`: the search reached its read limit.
 */
export type Completeness =
  'complete' | 'deleted' | 'compacted' | 'missing' | 'unknown' | 'cleaned' | 'limited';

/** A `.txnindex` entry and its location. */
export type TransactionIndexEntryView = {
  /** Base offset of the segment that the index belongs to. */
  readonly segment: number;
  /** Byte position in the index. */
  readonly position: number;
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly lastStableOffset: number;
};

/** A transaction in one partition. */
export type PartitionTransactionView = {
  readonly producerId: number;
  /** The epoch of its data batches, or null if none was found. */
  readonly producerEpoch: number | null;
  /** Null if the marker is unreadable or beyond the read limit. */
  readonly status: 'open' | 'committed' | 'aborted' | null;
  /** The marker's epoch is higher than that of the data if ending the transaction bumped it. */
  readonly marker: { readonly offset: number; readonly epoch: number; readonly timestampMs: number } | null;
  readonly segments: readonly SegmentRecords[];
  readonly completeness: Completeness;
  /** `unavailable` if the index cannot be read, as on a remote cluster or at an earlier position. */
  readonly indexEntry: TransactionIndexEntryView | 'none' | 'unavailable';
};

/** The `__transaction_state` records of one transaction. */
export type CoordinatorRecordsView = {
  /**
   * The evidence that identifies them: an `epoch` of their own (TV2), the marker's `time`, or being the ID's `open` transaction.
   * With `ambiguous`, the epoch has records, but none is certain to be of this transaction.
   * With `unsearched`, the transactional ID or the outcome to search for is unknown.
   */
  readonly match: 'epoch' | 'time' | 'open' | 'ambiguous' | 'notFound' | 'unsearched' | 'unavailable';
  /** Oldest first. Empty unless they were identified. */
  readonly records: readonly TransactionRecordView[];
};

/** The transaction of a batch or marker. */
export type BatchTransactionView = PartitionTransactionView & {
  readonly coordinator: CoordinatorRecordsView;
};
