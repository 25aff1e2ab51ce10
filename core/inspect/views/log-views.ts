/** Partitions, segments, batches and files, as read from a log directory. */
import type { Message } from '#core/base/message.ts';
import type { CorruptionView } from './corruption-views.ts';
import type { RecordView } from './record-views.ts';

/** The status of a record, marker or offset gap. `plain` means non-transactional. */
export type RecordStatus =
  | 'plain'
  | 'open'
  | 'committed'
  | 'aborted'
  | 'marker-commit'
  | 'marker-abort'
  | 'rejected'
  | 'duplicate'
  | 'gap';

/**
 * The recorded reason for a transaction marker: the producer's EndTxn (`commit`, `abort`), InitProducerId from a new instance
 * (`fence`), the transaction timeout (`timeout`), or an administrative action such as WriteTxnMarkers (`admin`).
 */
export type MarkerCause = 'commit' | 'abort' | 'fence' | 'timeout' | 'admin';

/** A record batch with its transaction status. Sizes and positions are in bytes. */
export type BatchView = {
  /** Base offset of the segment. Like `position`, it is −1 on a remote cluster. */
  readonly segment: number;
  readonly position: number;
  readonly size: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly codec: string;
  readonly isTransactional: boolean;
  readonly leaderEpoch: number;
  /** The marker's timestamp, or the latest of the records. −1 if the batch has none, or has since changed and it was not recorded. */
  readonly maxTimestampMs: number;
  readonly marker: {
    readonly type: 'COMMIT' | 'ABORT';
    readonly coordinatorEpoch: number;
    /** Null for an ABORT that the lab did not observe: logs do not store the cause. A coordinator commits only on EndTxn. */
    readonly cause: MarkerCause | null;
  } | null;
  /** The transaction status. */
  readonly verdict: RecordStatus;
  /** Offset of the marker that ended the batch's transaction. */
  readonly markerOffset: number | null;
  /** A control batch that is not a readable transaction marker, such as a KRaft leader change. */
  readonly isNonMarkerControl?: true | undefined;
  /** Aborted, but missing from the transaction index, so read_committed does not skip it. */
  readonly isAbortUnindexed?: true | undefined;
  /**
   * Set at an earlier position if the batch has since lost records to one or more of these. `records` then has those that remain, and the
   * first few others. With the status `gap`, it stands for a range of offsets about which nothing was recorded.
   */
  readonly removedBy?: RecordView['removedBy'];
  /** First offset of its transaction in this partition. */
  readonly transactionFirstOffset: number | null;
  /** The lab process that wrote it, if one did. */
  readonly processId: string | null;
  readonly transactionalId: string | null;
  /** The count in the batch header. 0 if compaction removed all records. */
  readonly recordCount: number;
  /** Empty if only batch headers were requested or the records are corrupt. */
  readonly records: readonly RecordView[];
  /** Set if `records` is only a part of a large batch, or omits those below the log start offset. */
  readonly slice?: RecordSlice | undefined;
};

/** The loaded part of a batch. */
export type RecordSlice = {
  /** First offset of the slice. `from` and `to` are inclusive, and all records between them are present. */
  readonly from: number;
  readonly to: number;
  /** Index of the slice's first record in the batch. */
  readonly index: number;
};

export type SegmentView = {
  readonly baseOffset: number;
  readonly nextOffset: number;
  readonly sizeBytes: number;
  readonly isActive: boolean;
  readonly files: readonly { readonly name: string; readonly kind: FileKind; readonly sizeBytes: number }[];
};

export type FileKind =
  'log' | 'index' | 'timeindex' | 'txnindex' | 'snapshot' | 'leader-epoch-checkpoint' | 'partition-metadata';

/** The placement of a partition in a cluster. */
export type ReplicationView = {
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
};

export type PartitionView = {
  readonly topic: string;
  readonly partition: number;
  readonly isInternal: boolean;
  readonly leaderEpoch: number;
  /** The node IDs of the leader (−1 if there is none) and the replicas. Absent for files and for a single embedded broker. */
  readonly replication?: ReplicationView | undefined;
  /** −1 if a remote cluster does not report it. */
  readonly sizeBytes: number;
  readonly logStartOffset: number;
  readonly lastStableOffset: number;
  readonly highWatermark: number;
  readonly logEndOffset: number;
  readonly segments: readonly SegmentView[];
  readonly openTransactions: readonly {
    readonly producerId: number;
    readonly epoch: number;
    readonly firstOffset: number;
    readonly processId: string | null;
  }[];
};

/** A partition of a log source. */
export type SourcePartitionView = PartitionView & {
  /** False until the log end is loaded. Until then, offsets are derived from file names, or −1 on a remote cluster. */
  readonly isEndKnown: boolean;
  /** False until the open transactions are loaded. Until then, the last stable offset is unknown. */
  readonly isLsoKnown: boolean;
  /** True while a remote cluster has no reachable leader for the partition. Its offsets are then the last known ones. */
  readonly isOffline?: boolean;
  /** Whether the background check or an offset summary has read every batch. */
  readonly isChecked: boolean;
  /** Corruption found so far; complete once `isChecked`. Log corruption comes first, then the most severe. */
  readonly corruptions: readonly CorruptionView[];
  readonly copy?: PartitionCopy;
};

/** The copy of a partition that is read. It is present only in a source with several log directories. */
export type PartitionCopy = {
  /** The log directory, relative to the source. */
  readonly directory: string;
  /** The number of log directories that have the partition. */
  readonly count: number;
  /** Set if different topics have this name on disk. Each is then listed as `name@topicId`. */
  readonly storedTopic?: string;
  /** The conflicts between the directories, and the assumptions about them, that concern this partition. */
  readonly notes?: readonly Message[];
};

/** The file types that the hex view can annotate. */
export type SourceFileKind = FileKind | 'offset-checkpoint' | 'meta-properties' | 'clean-shutdown';

/** A file at the top level of a log directory, or a single opened file. */
export type SourceFileView = {
  readonly name: string;
  readonly kind: SourceFileKind;
  readonly sizeBytes: number;
  /** The file's corruption, or null if none can be detected without a scan. */
  readonly corruption: Message | null;
};

/** The location of a batch in a log. */
export type BatchPositionView = {
  readonly segment: number;
  readonly position: number;
  readonly baseOffset: number;
};
