/** The offset summary. `inspect --summary --json` prints these types, so their field names are fixed. */

import type { CorruptionView } from './corruption-views.ts';
import type { PartitionCopy } from './log-views.ts';

/** Offset counts by category. Each offset from `fromOffset` to the log end is counted exactly once. */
export type OffsetCounts = {
  /** Non-transactional records. */
  readonly plain: number;
  readonly committed: number;
  readonly aborted: number;
  readonly open: number;
  readonly commitMarkers: number;
  readonly abortMarkers: number;
  /** Control records other than transaction markers. */
  readonly otherControl: number;
  /** Data records removed by compaction. */
  readonly compacted: number;
  /**
   * Compacted records that are inferred to be aborted, because the ABORT marker after them has no remaining records.
   */
  readonly compactedAborted: number;
  /** Markers that the log cleaner removed. */
  readonly compactedMarkers: number;
  /**
   * Offsets below the log start, after DeleteRecords or retention. The first segment may still contain some of them.
   */
  readonly deleted: number;
  /** Offsets in or after a corrupt region. */
  readonly corrupt: number;
  /** Offsets of a batch or segment that is missing for an unknown reason. */
  readonly missing: number;
};

export type OffsetGapCause =
  | 'commit-marker'
  | 'abort-marker'
  | 'other-control'
  | 'compacted'
  | 'compacted-aborted'
  | 'compacted-marker'
  | 'deleted'
  | 'corrupt'
  | 'missing';

/** A range of offsets for which no consumer receives a record. Adjacent offsets with the same cause form one gap. */
export type OffsetGap = {
  readonly fromOffset: number;
  readonly toOffset: number;
  readonly cause: OffsetGapCause;
  /** With `position`, locates the batch that explains the gap. Null if there is none. */
  readonly segment: number | null;
  readonly position: number | null;
  /** Producer ID of that batch, or −1. */
  readonly producerId: number;
  readonly producerEpoch: number;
};

/** The listed offset gaps of a partition, and the number of the others. */
export type OffsetGaps = { readonly gaps: readonly OffsetGap[]; readonly omittedCount: number };

/** A producer's state in a partition at the log end. */
export type ProducerSummaryView = {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** −1 when only a marker was seen. */
  readonly lastSequence: number;
  readonly lastOffset: number;
  readonly lastTimestampMs: number;
  /** −1 before the first marker. */
  readonly coordinatorEpoch: number;
  /** The last five batches, oldest first. The broker acknowledges a duplicate of these without appending it. */
  readonly batches: readonly {
    readonly firstSequence: number;
    readonly lastSequence: number;
    readonly firstOffset: number;
    readonly lastOffset: number;
    readonly timestampMs: number;
  }[];
  /** First offset of its open transaction; −1 when none is open. */
  readonly openSinceOffset: number;
  readonly records: number;
  readonly committedTransactions: number;
  readonly abortedTransactions: number;
  /** Looked up in the same directory's `__transaction_state`; null if not found. */
  readonly transactionalId: string | null;
};

export type SegmentSummaryView = {
  readonly baseOffset: number;
  /** The offset after the segment's last batch. */
  readonly nextOffset: number;
  readonly sizeBytes: number;
  readonly batches: number;
  readonly records: number;
  /** Format versions that occur: 0, 1, 2. */
  readonly magics: readonly number[];
  readonly codecs: readonly { readonly codec: string; readonly batches: number; readonly bytes: number }[];
  /** Largest timestamp; −1 when no record has one. */
  readonly maxTimestampMs: number;
};

export type PartitionSummaryView = {
  readonly topic: string;
  readonly partition: number;
  readonly copy?: PartitionCopy;
  readonly isInternal: boolean;
  readonly sizeBytes: number;
  /** The first offset that is counted. It is 0 unless the partition's files indicate a later start. */
  readonly fromOffset: number;
  readonly logStartOffset: number;
  readonly lastStableOffset: number;
  readonly highWatermark: number;
  readonly logEndOffset: number;
  readonly segments: readonly SegmentSummaryView[];
  readonly counts: OffsetCounts;
  /** The first 1,000 gaps of each cause, in offset order. */
  readonly holes: readonly OffsetGap[];
  readonly holesLeftOut: number;
  /** The open transaction that holds back the last stable offset, or null. */
  readonly pinnedBy: {
    readonly producerId: number;
    readonly producerEpoch: number;
    readonly firstOffset: number;
    readonly lastTimestampMs: number;
    readonly transactionalId: string | null;
  } | null;
  /** Up to 1,000 producers: those with an open transaction first, then by producer ID. */
  readonly producers: readonly ProducerSummaryView[];
  readonly producersLeftOut: number;
  /** The first 1,000 corruptions. Each `…LeftOut` field counts the entries omitted from its list. */
  readonly corruptions: readonly CorruptionView[];
  readonly corruptionsLeftOut: number;
};

export type OffsetSummaryView = {
  readonly atMs: number;
  readonly tookMs: number;
  readonly bytesRead: number;
  readonly partitions: readonly PartitionSummaryView[];
  /** Totals over all partitions. */
  readonly counts: OffsetCounts;
};
