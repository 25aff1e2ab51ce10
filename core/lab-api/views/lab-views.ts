/**
 * The main view types that the lab sends to the renderer. All view types are aliases, because interfaces do not satisfy
 * the contract's `Json` constraint.
 *
 * Times are milliseconds since the Unix epoch. The renderer shows them relative to `LabView.startedAtMs`.
 */

import type { Message } from '#core/base/message.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { ProcessState } from '#core/events/process-state.ts';
import type { RecordPreview } from '#core/events/sent-batch.ts';
import type { BatchView, MarkerCause, PartitionView } from '#core/inspect/views/log-views.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { LabErrorCode } from '../lab-error-code.ts';
import type { ListSetting } from '../records/list-setting.ts';
import type { WindowSettings } from '../window-settings.ts';
import type { Workspace } from '../workspace.ts';
import type {
  ClientRole,
  ClientSummary,
  ConsumerSettings,
  ConsumptionView,
  FencingView,
  LaneMemberView,
} from './client-views.ts';
import type { DuplicateView } from './sequence-views.ts';

/** A query result with the sequence number of its source's latest event that it reflects. */
export type Sequenced<T> = { readonly seq: number; readonly value: T };

/** A level of Kafka's `transaction.version` feature (KIP-890). */
export type TransactionVersion = 0 | 1 | 2;

/** The state of an embedded broker. */
export type BrokerState = EventPayload<'broker.stateChanged'>['state'];

/** An embedded broker. */
export type BrokerView = {
  readonly nodeId: number;
  readonly port: number;
  readonly state: BrokerState;
  /** The log directory. */
  readonly directory: string;
};

/** The sizes of the embedded cluster that the lab offers. */
export const BROKER_COUNTS = [1, 3] as const;
export type BrokerCount = (typeof BROKER_COUNTS)[number];

/** The connection to a remote cluster. It contains no credentials. */
export type RemoteView = {
  readonly bootstrap: string;
  readonly securityProtocol: 'PLAINTEXT' | 'SSL' | 'SASL_PLAINTEXT' | 'SASL_SSL';
  /** Whether the rest of the `LabView`, and every call without a `source`, refers to this cluster. */
  readonly isSelected: boolean;
  readonly isWritable: boolean;
  /** The error of the latest refresh. While it is set, views show the last known state. */
  readonly failure: LabFailure | null;
};

/** The longest time that the cleanup of a remote cluster may take. The next run of the demo deletes any remaining data. */
export const REMOTE_CLEANUP_TIMEOUT_MS = 15_000;

/** The lab's data that an unfinished cleanup left on a remote cluster, according to the cluster's last known state. */
export type RemoteLeftoversView = {
  readonly bootstrap: string;
  readonly demoTopics: readonly string[];
  /** The transactional IDs that have an open transaction. */
  readonly transactionalIds: readonly string[];
};

/** The features of a cluster beyond the Kafka protocol. */
export const CAPABILITIES = ['files', 'faults', 'brokerEvents', 'control'] as const;

/** The state of the lab as a whole: its cluster, data directory and window settings. */
export type LabView = {
  /** The sequence number of the lab's latest event, from which a window subscribes. */
  readonly seq: number;
  readonly remote: RemoteView | null;
  readonly remoteLeftovers: RemoteLeftoversView | null;
  /** A demo topic on a remote cluster that was not deleted, because another client wrote to it. */
  readonly keptRemoteTopic: { readonly bootstrap: string; readonly topic: string } | null;
  /** The prefix that makes the lab's topic names and IDs unique on a remote cluster. Empty on the embedded broker. */
  readonly namePrefix: string;
  readonly capabilities: readonly (typeof CAPABILITIES)[number][];
  readonly startedAtMs: number;
  readonly nowMs: number;
  /** The embedded brokers in order of node ID. Empty on a remote cluster. */
  readonly brokers: readonly BrokerView[];
  /** The state of the whole cluster, which is `running` if any broker is, and the port of its first broker. */
  readonly broker: {
    readonly state: BrokerState;
    readonly port: number;
  };
  readonly bootstrap: string;
  readonly clusterId: string;
  readonly dataDirectory: string;
  /** The directory of the built-in brokers' logs. Null if that is `dataDirectory`, and for a remote cluster. */
  readonly logDirectory: string | null;
  /** The directory of the logs after a switch to the other number of brokers. It need not exist. */
  readonly siblingDirectory: string;
  /** Set if the lab is temporary because the user's data `directory` could not be opened. `detail` is the error message. */
  readonly dataFallback: {
    readonly directory: string;
    readonly reason: 'locked' | 'unwritable' | 'unusable';
    readonly detail: Message;
  } | null;
  /** Set if the lab runs with another number of brokers because `brokerCount` brokers could not start. */
  readonly brokerFallback: { readonly brokerCount: BrokerCount; readonly reason: Message } | null;
  /** Set if the brokers listen on other ports because a default one was unavailable. It names that port and the lab's address. */
  readonly portFallback: Message | null;
  /** Set while the lab runs on a temporary copy of a log snapshot instead of the user's data. */
  readonly snapshotCopy: SnapshotCopyView | null;
  /** False for a temporary lab and a remote cluster. */
  readonly savesRuns: boolean;
  /** The removals since the lab started or was emptied. Empty on a remote cluster. */
  readonly removals: readonly RemovalView[];
  readonly corruptSettings: CorruptSettingsView | null;
  /** Set while the broker cannot write to a `directory`. `reason` includes a remedy. */
  readonly storageFailure: { readonly directory: string; readonly reason: Message } | null;
  readonly windowSettings: WindowSettings;
  readonly kafkaVersion: string;
  /** The Kafka release that the embedded brokers emulate. Undefined on a remote cluster. */
  readonly profile?: '2.x' | '3.x' | '4.x' | undefined;
  readonly transactionVersion: TransactionVersion;
  /** The broker's addresses that other machines can reach without authentication. */
  readonly exposedAddresses: readonly string[];
  /** The ID of the log source passed on the command line, which a new window shows first. Null if none. */
  readonly launchSourceId: string | null;
};

/** Data of the sandbox that a broker removed. */
export type RemovalView = {
  readonly id: string;
  /** `recovery` truncated a partition's log, and `size` and `time` are its retention limits. `offsets` are a group's committed offsets. */
  readonly kind: 'recovery' | 'size' | 'time' | 'transactionalId' | 'offsets';
  /** The partition, the transactional ID or the group. */
  readonly name: string;
  /** Set if only the replica of one of several brokers is affected. */
  readonly nodeId: number | null;
};

/** The sizes of the lab's files. */
export type DiskUsageView = {
  /** All files in the running brokers' directory, including the saved runs. */
  readonly totalBytes: number;
  readonly savedRunBytes: number;
  /** The directory of the other broker count, which a reset keeps. */
  readonly otherClusterBytes: number;
};

/** The brokers and the time of a source at one position. */
export type SourceStateView = Pick<LabView, 'brokers'> & {
  /** Null if the source has only logs. */
  readonly transactionVersion: TransactionVersion | null;
  /** `running` if any broker is running. */
  readonly brokerState: BrokerState;
  /** The time of the position; null if the source has no events. */
  readonly atMs: number | null;
  /** The first and last position that calls accept as `at`; null if the source cannot be rewound. */
  readonly range: { readonly first: number; readonly last: number } | null;
  /** True if events before `range` were discarded. A reset begins a new recording instead. */
  readonly isTruncated: boolean;
};

/** A settings file that was partly or wholly unusable. */
export type CorruptSettingsView = {
  readonly path: string;
  /** The path under which the original is kept. Null while it cannot be renamed. */
  readonly backup: string | null;
};

/** The versions and licence of this installation. */
export type AboutView = {
  readonly version: string;
  /** An SPDX identifier. */
  readonly license: string;
  /** Names and versions, such as `Node 24.1.0`. */
  readonly runtimes: readonly string[];
  /** The operating system, its release and the processor architecture. */
  readonly system: string;
};

export type { ProcessState };

/** A line in the output of a lab process. */
export type OutputLine = {
  readonly atMs: number;
  readonly text: string;
  readonly tone: 'normal' | 'signal' | 'good' | 'rejected';
  /** Frame number of the related request, if known. */
  readonly frame: number | null;
};

/**
 * The contents of the records to send. `{x}` is replaced with the producer's letter in its topic, and `{n}` with the record number, which
 * continues after a transactional ID's last committed one.
 */
export type RecordTemplate = {
  readonly key: string | null;
  /** Null for a tombstone. */
  readonly value: string | null;
  readonly headers: readonly { readonly key: string; readonly value: string }[];
  /** Defaults to the producer's own. */
  readonly topic?: string | undefined;
  /** By default the partitioner chooses. */
  readonly partition?: number | undefined;
};

/** The values of `{x}` and `{n}` in a record template. */
export type RecordName = { readonly letter: string; readonly number: number };

/** Identifies a topic among all that have had its name. `createdAtMs` (epoch ms) is 0 if it is unknown. */
export type DatedTopic = { readonly name: string; readonly createdAtMs: number };

/** A topic for which a pattern or a list has been used. */
export type RecordTopic = DatedTopic & {
  /** True if it gets the records that name it. Otherwise it gets those that name no topic. */
  readonly isNamed?: boolean | undefined;
  /** True if it got records that now name another topic, so that any record of the list can be one of its own. */
  readonly isFormer?: boolean | undefined;
  /** The topic's number of DeleteRecords requests at that time. Defaults to 0. */
  readonly deletionCount?: number | undefined;
  /** True once there has been another. */
  readonly hasDeletedRecords?: boolean | undefined;
};

/** The settings with which a producer, consumer or processor process is started. */
export type ProducerSettings = {
  /** If set, the process is a consumer, or a processor that writes its output to `topic`. */
  readonly consumer?: ConsumerSettings | undefined;
  readonly name: string;
  /** True if the user chose `name`. The diagrams show no name that the lab suggested. */
  readonly hasOwnName?: boolean | undefined;
  readonly transactionalId: string | null;
  readonly topic: string;
  readonly recordsPerTransaction: number;
  /** Rate of automatic transactions. 0 disables them. */
  readonly transactionsPerSecond: number;
  /** The rate at which `producers.startAuto` starts. Defaults to 1. */
  readonly autoRate?: number | undefined;
  /** The pattern of its records. Without it and `list`, the sandbox sends `DEFAULT_TEMPLATE`, and a script sample orders. */
  readonly template?: RecordTemplate | undefined;
  /** Its records, instead of a pattern. The lab sets this. */
  readonly list?: ListSetting | undefined;
  /** Every topic for which `template` or `list` has been used. They repeat its records, so they are exported only with them. The lab sets this. */
  readonly recordTopics?: readonly RecordTopic[] | undefined;
  /** The topics of a sandbox client at its last launch, which it can outlive. The lab sets this. */
  readonly launchTopics?: readonly DatedTopic[] | undefined;
  readonly transactionTimeoutMs: number;
  /**
   * Makes a restart go back to the first record that was not confirmed. By default it continues after the last commit in the log or,
   * without transactions, after the last record that was passed to `send()`.
   */
  readonly resendsUnconfirmed?: boolean | undefined;
  /** Additional producer properties. */
  readonly config: { readonly [key: string]: string };
  /** The Java client version to emulate. Defaults to the latest. */
  readonly profile?: '2.x' | '3.x' | '4.x' | undefined;
  /** An exact Java client release, such as `2.3`, instead of the profile's latest. */
  readonly release?: string | undefined;
  /** Set once the user has agreed to use a topic or transactional ID of a remote cluster that the lab did not create. */
  readonly acceptsWarnings?: boolean | undefined;
  /** Whether the process reports its records and batches. Defaults to true; measurements turn it off. */
  readonly reportsBatches?: boolean | undefined;
  /** The consumer properties of a process whose consumer is driven by a lesson's script instead of a poll loop. */
  readonly scriptedConfig?: { readonly [key: string]: string } | undefined;
};

/** The file name of a copied log snapshot, and its author's title and description, which may be empty. */
export type SnapshotCopyView = {
  /** True if the lab began empty, to run an experiment again. `name` is then empty unless the experiment came from a file. */
  readonly isRerun?: boolean | undefined;
  readonly name: string;
  readonly title: string;
  readonly description: string;
};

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

/** A producer, consumer or processor that the lab runs in its own OS process. */
export type ProcessView = ClientSummary & {
  readonly workspace: Workspace;
  readonly name: string;
  readonly role: ClientRole;
  readonly clientId: string;
  /** The topics that it has written to or, until then, the one in its settings. Empty for a consumer. */
  readonly outputTopics: readonly string[];
  /** Absent for a producer. */
  readonly consumption?: ConsumptionView | undefined;
  /** Why the epoch that the process holds is no longer valid. */
  readonly fencing?: FencingView | undefined;
  readonly osPid: number | null;
  readonly state: ProcessState;
  /** The time at which the process entered `state`. */
  readonly sinceMs: number;
  readonly startedAtMs: number;
  readonly endedAtMs: number | null;
  /** The exception that caused the `fenced` state, which covers every fatal producer error. */
  readonly fatalException?: string | undefined;
  readonly exit: { readonly code: number | null; readonly signal: string | null } | null;
  readonly settings: ProducerSettings;
  /** Records passed to `send()` that are neither acknowledged nor failed. In a dead process, the last reported count. */
  readonly pendingRecords: number;
  /** The letter and number of the last record generated from the template. Undefined until the producer is initialised. */
  readonly lastRecord?: RecordName | undefined;
  /** Set if the producer has a list. If it has ended or is fenced, this is where a restart continues. */
  readonly list?:
    | {
        /** The index of the next record. */
        readonly position: number;
        readonly isAtEnd: boolean;
        /** The key of the next record, or else its value, in the window's notation. Only the lab's present has it. */
        readonly nextLabel?: string | undefined;
      }
    | undefined;
  /** The call that timed out, so that the producer does not have its result and must retry it. */
  readonly timedOutCall?: 'commit' | 'abort' | undefined;
  /** The protocol that its transactional producer uses: 1 or 2. */
  readonly transactionVersion?: number | undefined;
  readonly clientState: ProducerStatusView | null;
  readonly coordinatorState: ProducerStatusView | null;
  /** The transaction that this process started, while the coordinator holds it open. It outlives a killed process. */
  readonly openTransaction: Pick<TransactionView, 'startedAtMs' | 'timeoutMs'> | null;
  readonly pauseMethod: 'signal' | 'pipe';
  readonly output: readonly OutputLine[];
  /** The commands available in the current state. */
  readonly availableCommands: readonly (
    | 'pause'
    | 'resume'
    | 'kill'
    | 'restart'
    | 'begin'
    | 'send'
    | 'commit'
    | 'abort'
    | 'startSecondInstance'
  )[];
};

/** A topic of the sandbox. */
export type SandboxTopicView = {
  readonly name: string;
  readonly partitionCount: number;
  /** Set for a topic of a remote cluster that the lab did not create, and so cannot change. */
  readonly isForeign?: true | undefined;
  /** Set if the lab has several brokers. `minIsr` is the effective `min.insync.replicas`, and `leader` is −1 if there is none. */
  readonly replication?: {
    readonly minIsr: number;
    readonly partitions: readonly {
      readonly leader: number;
      readonly replicas: readonly number[];
      readonly isr: readonly number[];
    }[];
  };
};

/** A batch that the broker rejected. */
export type RejectedWriteView = Pick<
  EventPayload<'produce.rejected'>,
  'topic' | 'partition' | 'clientId' | 'producerId' | 'producerEpoch' | 'errorCode' | 'keys' | 'recordCount'
> & {
  /** Sequence number of its `produce.rejected` event. */
  readonly id: number;
  /** Position among the partition's rejected writes, from 1. */
  readonly ordinal: number;
  /** The log end offset when it was rejected, at which a lane draws it. On a remote cluster, that of the latest poll. */
  readonly logEndOffset: number;
  readonly atMs: number;
  /** The newer epoch that fenced the producer. Null if the rejection had another cause. */
  readonly currentEpoch: number | null;
  /** Whose epoch `currentEpoch` is. */
  readonly checker: 'partition' | 'coordinator';
  /** The fencing that invalidated the write's epoch, if the lab recorded it. */
  readonly fencing?: FencingView | undefined;
  /** Whether fault injection returned the error instead of the broker. */
  readonly isInjected: boolean;
  readonly processId: string | null;
};

/** A rejected write with its request and the checks that the broker ran. */
export type RejectedWriteDetails = RejectedWriteView & EventPayload<'produce.rejected'>;

/** The progress of one of the lab's two built-in consumers in a partition. */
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
  readonly blockingLso: number | null;
};

/** The default number of offsets at the end of a log that its lane shows, which is more than any window can show at once. */
export const LANE_RECORDS = 200;

/** A partition as drawn in a lane, with its recent batches, rejected writes and consumers. */
export type LaneView = PartitionView & {
  /** True if `batches` is empty because the window has not asked for the topic's records. See `lanes.list`. */
  readonly isUnread?: boolean;
  /** The first offset that is drawn: that of the first entry in `batches`, or of an offset gap before it. */
  readonly fromOffset: number;
  /** True if a cleaning round was recorded, so that `consumers` may have received records that are gone. */
  readonly isCompacted?: boolean;
  /** The offset after the last entry in `batches`, if later batches may be left out. */
  readonly untilOffset?: number;
  readonly batches: readonly BatchView[];
  readonly rejectedWrites: readonly RejectedWriteView[];
  readonly consumers: readonly ConsumerView[];
  /** The user's consumers of a sandbox topic. If there are any, they are drawn instead of `consumers`. */
  readonly members?: readonly LaneMemberView[];
  /** The number of the partition's consumer groups that `members` leaves out. */
  readonly omittedGroups?: number;
  /** The duplicate records of a sandbox or lesson topic, by the base offset of their batch. */
  readonly duplicates?: { readonly [baseOffset: string]: DuplicateView };
  /** The offsets of the COMMIT markers that the delayed EndTxn of an earlier transaction caused. */
  readonly wrongCommits?: readonly number[];
  /** In the picture of a step: the `.txnindex` entry of a transaction that was just aborted and began in an earlier segment. */
  readonly indexEntry?: Readonly<Record<'segment' | 'producerId' | 'firstOffset' | 'lastOffset', number>>;
  /** In the picture of a step: the records that compaction removed, as far as their requests were recorded. */
  readonly removedRecords?: readonly (RecordPreview & { readonly offset: number })[];
  /** True if a marker shows the producer of its transaction instead of its epoch. */
  readonly namesMarkers?: boolean;
  /** The offsets of the records that show a trial's violation. Other records of their batches can be correct. */
  readonly violatingOffsets?: readonly number[];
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
  readonly processId: string | null;
  /** Set if this epoch bump fenced the producer that held the previous epoch. */
  readonly fencing?: FencingView | undefined;
  /** The processes that hold this epoch. */
  readonly holders: readonly string[];
};

/** The coordinator's state for a transactional ID, with its epoch history. */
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
  readonly processIds: readonly string[];
  readonly epochHistory: readonly EpochHistoryEntry[];
};

/** The summary of one request and its response. `frame` is the number that the broker assigned to the request. */
export type FrameView = {
  readonly frame: number;
  readonly atMs: number;
  readonly tookMs: number;
  readonly connection: number;
  readonly clientId: string | null;
  readonly processId: string | null;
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

/** A change of a process, a request, a batch or a rejected write, with its position, by which the inspector follows the cursor. */
export type TimelineItem = { readonly atMs: number; readonly seq: number } & (
  | { readonly kind: 'process'; readonly processId: string; readonly state: ProcessState }
  | { readonly kind: 'frame'; readonly frame: FrameView }
  | {
      readonly kind: 'append';
      readonly topic: string;
      readonly partition: number;
      readonly baseOffset: number;
    }
  | { readonly kind: 'rejection' }
);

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

/** The number of state records that are listed for a transactional ID. The latest are kept. */
export const STATE_RECORDS_MAX = 1_000;
