/**
 * View types for log sources: external Kafka files opened read-only. Records use `BatchView`, like the lab's own logs,
 * so the same components display both.
 */
import type { Message } from '#core/base/message.ts';
import type { FileKind, PartitionView } from './lab-views.ts';

/** The file types that the hex view can annotate. */
export type SourceFileKind = FileKind | 'offset-checkpoint' | 'meta-properties' | 'clean-shutdown';

/** A file at the top level of a log directory, or a single opened file. */
export type SourceFileView = {
  readonly name: string;
  readonly kind: SourceFileKind;
  readonly sizeBytes: number;
  /** The file's corruption, or null if none can be detected without a scan. */
  readonly damage: Message | null;
};

/**
 * Progress of the background integrity check, which reads every batch. `too-large`: the source exceeds the size limit,
 * so only log ends and file structure were checked. `failed`: a partition could not be read.
 */
export type IntegrityCheckView = {
  readonly state: 'running' | 'done' | 'too-large' | 'failed';
  readonly doneBytes: number;
  readonly totalBytes: number;
};

/** An open log directory, partition directory or file. `revision` increases whenever its files change. */
export type LogSourceView = {
  /** `o1`, `o2` …: unique in the lab. */
  readonly id: string;
  readonly path: string;
  readonly name: string;
  readonly kind: 'log-directory' | 'partition' | 'file';
  readonly openedAtMs: number;
  readonly revision: number;
  /** False if the path no longer exists. Data that was already loaded is kept. */
  readonly exists: boolean;
  readonly partitionCount: number;
  readonly sizeBytes: number;
  /** Top-level files such as checkpoints, or the opened file itself. */
  readonly files: readonly SourceFileView[];
  /** Whether the broker shut down cleanly. Null if the source is not a log directory. */
  readonly isCleanlyStopped: boolean | null;
  /** From meta.properties; null without one. */
  readonly clusterId: string | null;
  readonly check: IntegrityCheckView;
};

/** The reason why part of a file cannot be read. */
export type CorruptionKind =
  | 'cut'
  | 'length'
  | 'garbage'
  | 'magic'
  | 'crc'
  | 'records'
  /** Valid for Kafka, but the decompressed batch exceeds the inspector's memory limit. */
  | 'too-large'
  | 'zeros'
  | 'order'
  /** Offsets below the base offset of the segment, or so far above that its indexes cannot hold them. */
  | 'below-segment'
  | 'outside-segment'
  | 'missing-segment'
  | 'side-file'
  /** The file or directory cannot be read at all, or not after `position`. */
  | 'unreadable'
  /** A partition's folder without any `.log`. */
  | 'no-log';

/** A corrupt region. Positions are byte positions in the file. */
export type CorruptionView = {
  readonly file: string;
  /** Base offset of the segment, or −1 if the file belongs to none. */
  readonly segment: number;
  readonly kind: CorruptionKind;
  /** Start of the corrupt batch. The byte before it is the last valid one. */
  readonly position: number;
  /** Position of the invalid byte. */
  readonly at: number;
  readonly expected: string;
  readonly found: string;
  /** A description in English. */
  readonly reason: string;
  /** Translatable forms of `expected` and `found`. `expected` is null for auxiliary files such as indexes. */
  readonly says: { readonly expected: Message | null; readonly found: Message };
  /** Start of the next valid batch, or null. */
  readonly nextPosition: number | null;
  readonly nextOffset: number | null;
  /** The effect on a Kafka broker that starts after a clean shutdown. */
  readonly cleanStart: StartUpEffect;
  readonly uncleanStart: StartUpEffect;
};

/** Returns whether the problem is a missing auxiliary file. */
export function isMissingFile({ says }: CorruptionView): boolean {
  return says.found.key === 'lab.side.missing' || says.found.key === 'lab.side.missingAborted';
}

/**
 * The observed behaviour of Apache Kafka when it starts on a corrupt file.
 *
 * - `unnoticed`: the file is served unchanged.
 * - `readers-fail`: the broker starts, but consumers stop at the corruption.
 * - `readers-skip`: the broker starts, and consumers silently skip to the next segment.
 * - `truncates`: the log is truncated at the corruption and later segments are deleted.
 * - `end-falls`: the log end moves back to the last valid batch, or to the segment's base offset if the index has an
 *   entry after that batch.
 * - `does-not-start`: the broker exits.
 * - `rebuilt`: the file is rebuilt.
 * - `aborted-delivered`: read_committed consumers receive aborted records.
 * - `committed-withheld`: read_committed consumers miss committed records.
 * - `seekers-miss`: consumers that seek into the segment may fail or silently miss records.
 * - `end-uncertain`: like `seekers-miss`, and the log end offset may be wrong.
 * - `older-snapshot`: an older producer snapshot is loaded and the log after it is replayed.
 * - `producers-forgotten`: producer state is lost, so open transactions are delivered as if committed.
 * - `passed-over`: the file is ignored.
 * - `set-aside`: the partition directory is renamed to `…-stray` and replaced with an empty one.
 */
const START_UP_EFFECTS = [
  'unnoticed',
  'readers-fail',
  'readers-skip',
  'truncates',
  'end-falls',
  'does-not-start',
  'rebuilt',
  'aborted-delivered',
  'committed-withheld',
  'seekers-miss',
  'end-uncertain',
  'older-snapshot',
  'producers-forgotten',
  'passed-over',
  'set-aside',
] as const;
export type StartUpEffect = (typeof START_UP_EFFECTS)[number];

/** Returns whether an untrusted value is a `StartUpEffect`. */
export function isStartUpEffect(value: unknown): value is StartUpEffect {
  return START_UP_EFFECTS.some((effect) => effect === value);
}

/** A partition of a log source. */
export type SourcePartitionView = PartitionView & {
  /** False until the log end is loaded. Until then, offsets are derived from file names. */
  readonly isEndKnown: boolean;
  /** False until the open transactions are loaded. Until then, the last stable offset is unknown. */
  readonly isSurveyed: boolean;
  /** Whether the background check or an offset summary has read every batch. */
  readonly isChecked: boolean;
  /** Corruption found so far; complete once `isChecked`. Log corruption comes first, then the most severe. */
  readonly damages: readonly CorruptionView[];
};

/** Offset counts by category. Each offset from `fromOffset` to the log end is counted exactly once. */
export type OffsetCounts = {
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
  readonly damaged: number;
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
  | 'damaged'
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
  readonly isInternal: boolean;
  readonly sizeBytes: number;
  /** First offset counted. It is 0 unless the files indicate a later start. */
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
  readonly damages: readonly CorruptionView[];
  readonly damagesLeftOut: number;
};

/** The offset gaps found by the background integrity check. */
export type KnownGapsView = Pick<PartitionSummaryView, 'holes' | 'holesLeftOut'>;

export type OffsetSummaryView = {
  readonly atMs: number;
  readonly tookMs: number;
  readonly bytesRead: number;
  readonly partitions: readonly PartitionSummaryView[];
  /** Totals over all partitions. */
  readonly counts: OffsetCounts;
};

/** The location of a batch in a log. */
export type BatchPositionView = {
  readonly segment: number;
  readonly position: number;
  readonly baseOffset: number;
};
