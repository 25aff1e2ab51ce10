/**
 * The main view types that the lab sends to the renderer. All view types are aliases, because interfaces do not satisfy
 * the contract's `Json` constraint.
 *
 * Times are milliseconds since the Unix epoch. The renderer shows them relative to `LabView.startedAtMs`.
 */

import type { Message } from '#core/base/message.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { LabErrorCode } from '../lab-error-code.ts';
import type { WindowSettings } from '../window-settings.ts';
import type { Workspace } from '../workspace.ts';
import type { ByteMessageKey } from './byte-messages.ts';
import type { DecodeFailureView } from './byte-views.ts';
import type { StoredRecordSummary } from './stored-messages.ts';

/** A query result with the sequence number of the latest event that it reflects. */
export type Sequenced<T> = { readonly seq: number; readonly value: T };

export type TransactionVersion = 0 | 1 | 2;

export type LabView = {
  readonly startedAtMs: number;
  readonly nowMs: number;
  readonly broker: {
    readonly state: 'starting' | 'running' | 'stopped';
    readonly port: number;
    readonly reason: string | null;
  };
  readonly bootstrap: string;
  readonly clusterId: string;
  readonly dataDirectory: string;
  /** Set if the lab is temporary because the user's data `directory` could not be opened. `detail` is the error message. */
  readonly dataFallback: {
    readonly directory: string;
    readonly reason: 'locked' | 'unusable';
    readonly detail: Message;
  } | null;
  readonly windowSettings: WindowSettings;
  readonly kafkaVersion: string;
  readonly transactionVersion: TransactionVersion;
  /** False on platforms without SIGSTOP, where a process is paused by blocking on a pipe. */
  readonly hasSignals: boolean;
  /** True if some settings of the data directory could not be determined, so cleanup is disabled where they would apply. */
  readonly hasUnknownSettings: boolean;
  /** The log source or snapshot passed on the command line, which a new window shows first. Null if none. */
  readonly given: { readonly kind: 'opened' | 'archive'; readonly id: string } | null;
};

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

export type ProcessState = 'notStarted' | 'starting' | 'running' | 'frozen' | 'fenced' | 'dead';

export type OutputLine = {
  readonly atMs: number;
  readonly text: string;
  readonly tone: 'normal' | 'signal' | 'good' | 'rejected';
  /** Frame number of the related request, if known. */
  readonly frame: number | null;
};

export type ProducerSettings = {
  readonly name: string;
  readonly transactionalId: string | null;
  readonly topic: string;
  readonly recordsPerTransaction: number;
  /** Rate of automatic transactions. 0 disables them. */
  readonly transactionsPerSecond: number;
  readonly transactionTimeoutMs: number;
  /** Additional producer properties. */
  readonly config: { readonly [key: string]: string };
  /** The Java client version to emulate. Defaults to the latest. */
  readonly profile?: '2.x' | '3.x' | '4.x' | undefined;
  /** An exact Java client release, such as `2.3`, instead of the profile's latest. */
  readonly release?: string | undefined;
  /** Whether the process reports each batch in its accumulator. Defaults to false. */
  readonly tellsOfBatches?: boolean | undefined;
};

/**
 * The recorded reason for a transaction marker: the producer's EndTxn (`commit`, `abort`), InitProducerId from a new instance
 * (`fence`), the transaction timeout (`timeout`), or an administrative action such as WriteTxnMarkers (`admin`).
 */
export type MarkerCause = 'commit' | 'abort' | 'fence' | 'timeout' | 'admin';

/** A producer's ID, epoch and transaction state, as held by either the client or the broker. */
export type ProducerStatusView = {
  readonly producerId: number;
  readonly epoch: number;
  /** Name of the client's or the coordinator's transaction state. */
  readonly transaction: string;
  /** The last marker of this producer id, if any. */
  readonly lastMarker: {
    readonly type: 'COMMIT' | 'ABORT';
    readonly cause: MarkerCause | null;
    readonly offset: number;
    readonly topic: string;
    readonly partition: number;
  } | null;
};

export type ProcessView = {
  /** Unique for the lifetime of the lab. Display it with `toProcessLabel`. */
  readonly id: string;
  readonly workspace: Workspace;
  readonly name: string;
  readonly osPid: number | null;
  readonly state: ProcessState;
  readonly sinceMs: number;
  readonly startedAtMs: number;
  readonly endedAtMs: number | null;
  /** The exception that caused the `fenced` state, which covers every fatal producer error. */
  readonly fatalException?: string | undefined;
  readonly exit: { readonly code: number | null; readonly signal: string | null } | null;
  readonly settings: ProducerSettings;
  readonly clientState: ProducerStatusView | null;
  readonly coordinatorState: ProducerStatusView | null;
  /** The transaction that this process started, while the coordinator holds it open. It outlives a killed process. */
  readonly openTransaction: Pick<TransactionView, 'startedAtMs' | 'timeoutMs'> | null;
  readonly pauseMethod: 'signal' | 'pipe';
  readonly output: readonly OutputLine[];
  /** The commands available in the current state. */
  readonly can: readonly (
    | 'pause'
    | 'resume'
    | 'kill'
    | 'restart'
    | 'begin'
    | 'send'
    | 'commit'
    | 'abort'
    | 'close'
    | 'startSecondInstance'
  )[];
};

export type RecordView = {
  readonly offset: number;
  readonly timestampMs: number;
  /** A preview, as text or as hex with a `0x` prefix. */
  readonly key: string | null;
  readonly value: string | null;
  /** A decoded summary, for records of internal topics. */
  readonly stored?: StoredRecordSummary | undefined;
  readonly keySize: number;
  readonly valueSize: number;
  /** The first 16 headers, with previews of their values. */
  readonly headers: readonly (readonly [string, string | null])[];
  readonly sequence: number;
};

export type BatchView = {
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
  readonly marker: {
    readonly type: 'COMMIT' | 'ABORT';
    readonly coordinatorEpoch: number;
    /** Null if unknown: log files do not store the cause, so it is only available for markers written since the lab started. */
    readonly cause: MarkerCause | null;
  } | null;
  readonly verdict: RecordStatus;
  /** Offset of the marker that ended the batch's transaction. */
  readonly markerOffset: number | null;
  /** A control batch that is not a readable transaction marker, such as a KRaft leader change. */
  readonly isNonMarkerControl?: true | undefined;
  /** Aborted, but missing from the transaction index, so read_committed does not skip it. */
  readonly isAbortUnindexed?: true | undefined;
  /** First offset of its transaction in this partition. */
  readonly transactionFirstOffset: number | null;
  /** The lab process that wrote it, if one did. */
  readonly process: string | null;
  readonly transactionalId: string | null;
  /** The count in the batch header. 0 if compaction removed all records. */
  readonly recordCount: number;
  /** Empty if only batch headers were requested or the records are corrupt. */
  readonly records: readonly RecordView[];
  /** Set if `records` is only a part of a large batch. */
  readonly slice?: RecordSlice | undefined;
};

/** The loaded part of a large batch. */
export type RecordSlice = {
  /** First offset of the slice. `from` and `to` are inclusive, and all records between them are present. */
  readonly from: number;
  readonly to: number;
  /** Index of the slice's first record in the batch. */
  readonly index: number;
};

/** A batch that the broker rejected, drawn to the right of the log end. */
export type RejectedWriteView = Pick<
  EventPayload<'produce.rejected'>,
  'topic' | 'partition' | 'clientId' | 'producerId' | 'producerEpoch' | 'errorCode' | 'keys' | 'recordCount'
> & {
  /** Sequence number of its `produce.rejected` event. */
  readonly id: number;
  /** Position among the partition's rejected writes, from 1. */
  readonly ordinal: number;
  readonly atMs: number;
  /** The newer epoch that fenced the producer. Null if the rejection had another cause. */
  readonly currentEpoch: number | null;
  /** Whether fault injection returned the error instead of the broker. */
  readonly isInjected: boolean;
  readonly process: string | null;
};

/** A rejected write with its request and the checks that the broker ran. */
export type RejectedWriteDetails = RejectedWriteView & EventPayload<'produce.rejected'>;

export type ConsumerView = {
  readonly isolation: 'read_committed' | 'read_uncommitted';
  readonly position: number;
  /** The offsets that the consumer received. */
  readonly delivered: readonly number[];
  /** Records received; 'reading' until the consumer has caught up once, 'failed' while it cannot read the partition. */
  readonly deliveredCount: number | 'reading' | 'failed';
  /** First offset counted if the start of a large log was skipped, else null. */
  readonly countedFrom: number | null;
  /** The last stable offset, if it is blocking the consumer. */
  readonly waitsAt: number | null;
};

export type SegmentView = {
  readonly baseOffset: number;
  readonly nextOffset: number;
  readonly sizeBytes: number;
  readonly isActive: boolean;
  readonly files: readonly { readonly name: string; readonly kind: FileKind; readonly sizeBytes: number }[];
};

export type FileKind =
  | 'log'
  | 'index'
  | 'timeindex'
  | 'txnindex'
  | 'snapshot'
  | 'leader-epoch-checkpoint'
  | 'partition-metadata';

export type PartitionView = {
  readonly topic: string;
  readonly partition: number;
  readonly isInternal: boolean;
  readonly leaderEpoch: number;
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
    readonly process: string | null;
  }[];
};

/** A partition as drawn in a lane, with its recent batches, rejected writes and consumers. */
export type LaneView = PartitionView & {
  /** Offset of the first entry in `batches`. Earlier batches are not drawn. */
  readonly fromOffset: number;
  readonly batches: readonly BatchView[];
  readonly rejectedWrites: readonly RejectedWriteView[];
  readonly consumers: readonly ConsumerView[];
};

/** One entry in the epoch history of a transactional ID. */
export type EpochHistoryEntry = {
  readonly producerId: number;
  readonly epoch: number;
  readonly atMs: number;
  /** The reason for the epoch bump. */
  readonly cause:
    | 'initTransactions'
    | 'endTxnCommit'
    | 'endTxnAbort'
    | 'fence'
    | 'timeout'
    | 'producerIdRotated'
    | 'unknown';
  readonly process: string | null;
  /** The processes that hold this epoch. */
  readonly holders: readonly string[];
};

export type TransactionView = {
  readonly transactionalId: string;
  /** The coordinator's state name, such as `Ongoing`. */
  readonly state: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly partitions: readonly string[];
  readonly timeoutMs: number;
  /** −1 when no transaction is open. */
  readonly startedAtMs: number;
  readonly lastUpdateMs: number;
  readonly coordinatorPartition: number;
  readonly coordinatorEpoch: number;
  readonly clientTransactionVersion: number;
  readonly processes: readonly string[];
  readonly epochHistory: readonly EpochHistoryEntry[];
};

/** One record of __transaction_state, decoded. */
export type TransactionRecordView = {
  readonly partition: number;
  readonly offset: number;
  readonly timestampMs: number;
  readonly transactionalId: string;
  readonly version: number;
  /** Null for a tombstone. */
  readonly value: {
    readonly state: string;
    readonly producerId: number;
    readonly previousProducerId: number;
    readonly nextProducerId: number;
    readonly producerEpoch: number;
    readonly timeoutMs: number;
    readonly partitions: readonly string[];
    readonly lastUpdateMs: number;
    readonly startedAtMs: number;
    readonly clientTransactionVersion: number;
  } | null;
};

/** One annotated field in the hex view. */
export type ByteField = {
  /** Position within `ByteView.hex`, in bytes. */
  readonly at: number;
  readonly size: number;
  readonly depth: number;
  readonly name: string;
  /** `int64`, `varint`, `utf8` … */
  readonly type: string;
  readonly value: string;
  /** Whether the field is highlighted as significant: epoch, sequence number, attributes or marker type. */
  readonly isDeciding?: boolean;
  /** The translatable description of this value. `name`, `type` and `value` are implicit parameters. */
  readonly description: {
    readonly key: ByteMessageKey;
    readonly params: { readonly [name: string]: string | number };
  };
};

export type ByteView = {
  readonly file: string;
  /** Position of the first byte in the file. */
  readonly position: number;
  readonly fileSize: number;
  /** Size in bytes of the batch, frame or rest of the file from `position`. `hex` may hold only a prefix. */
  readonly wholeSize: number;
  readonly hex: string;
  readonly fields: readonly ByteField[];
  /** The decoding failure, or null if all bytes were decoded. */
  readonly stop: DecodeFailureView | null;
  /** A nested view of the decompressed bytes. Its positions are relative to the first decompressed byte. */
  readonly inside?: ByteView | undefined;
};

export type FrameView = {
  readonly frame: number;
  readonly atMs: number;
  readonly tookMs: number;
  readonly connection: number;
  readonly clientId: string | null;
  readonly process: string | null;
  readonly apiKey: number;
  readonly api: string;
  readonly version: number;
  readonly correlationId: number;
  readonly requestSize: number;
  readonly responseSize: number;
  readonly errorCode: number;
  readonly transactionalId: string | null;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly partitions: readonly string[];
};

/** An item on the timeline. */
export type TimelineItem =
  | {
      readonly kind: 'process';
      readonly id: string;
      readonly process: string;
      readonly state: ProcessState;
      readonly atMs: number;
      readonly seq: number;
    }
  | {
      readonly kind: 'frame';
      readonly id: string;
      readonly frame: FrameView;
      readonly atMs: number;
      readonly seq: number;
    }
  | {
      readonly kind: 'state';
      readonly id: string;
      readonly transactionalId: string;
      readonly state: string;
      readonly epoch: number;
      readonly producerId: number;
      readonly cause: string;
      readonly atMs: number;
      readonly seq: number;
    }
  | {
      readonly kind: 'append';
      readonly id: string;
      readonly topic: string;
      readonly partition: number;
      readonly baseOffset: number;
      readonly lastOffset: number;
      readonly producerId: number;
      readonly producerEpoch: number;
      readonly mark: 'plain' | 'transactional' | 'marker-commit' | 'marker-abort' | 'rejected' | 'duplicate';
      readonly atMs: number;
      readonly seq: number;
    };

/** A user-facing description of a failed call. */
export type LabFailure = {
  readonly code: LabErrorCode | ErrorName;
  readonly exception: string | null;
  /** The message of `exception` as it was thrown, without the lab's additions. */
  readonly exceptionMessage?: string;
  readonly message: string;
  readonly hint: string | null;
  /** Translatable forms of `message` and `hint`. */
  readonly localizable: { readonly message: Message; readonly hint: Message | null };
};
