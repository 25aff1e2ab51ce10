/**
 * The RPC contract between the renderer and the lab. `LabHandlers` and `LabClient.call` derive their types from it.
 * Calls are named `area.verb`, and undeclared calls are rejected.
 */

import type { Json } from '#core/events/events.ts';
import { type Call, command, query } from './call.ts';
import { snapshotContract } from './snapshot-contract.ts';
import type {
  ConfigExaminationView,
  ExamineConfigInput,
  KeyPartitionsView,
  PartitionKeysInput,
  ProducerValidationView,
} from './views/config-views.ts';
import type { DemoAction, DemoCheckpoint, DemoView } from './views/demo-views.ts';
import type { ExperimentName, ExperimentsView } from './views/experiment-views.ts';
import type {
  BatchView,
  ByteView,
  FileKind,
  LabView,
  LaneView,
  PartitionView,
  ProcessView,
  ProducerSettings,
  RejectedWriteDetails,
  RejectedWriteView,
  Sequenced,
  TimelineItem,
  TransactionRecordView,
  TransactionVersion,
  TransactionView,
} from './views/lab-views.ts';
import type {
  BatchPositionView,
  KnownGapsView,
  LogSourceView,
  OffsetSummaryView,
  SourcePartitionView,
} from './views/log-source-views.ts';
import type { RecordContentsView } from './views/record-views.ts';
import type { ScenarioRunView, ScenariosView, ScenarioVariant } from './views/scenario-views.ts';
import type { SnapshotScenario, SnapshotSelection } from './views/snapshot-views.ts';
import type { WindowSettings } from './window-settings.ts';
import type { OwnershipView } from './workspace.ts';

type ProcessRef = { readonly process: string };
type PartitionRef = { readonly topic: string; readonly partition: number };
/** A topic partition, or no specific partition if `topic` is null. */
type MaybePartitionRef = { readonly topic: string | null; readonly partition: number };
type LogSourceRef = { readonly id: string };
/** The unit of a page's size limit. */
type PageUnit = 'records' | 'batches';
/** A segment's base offset, and a byte position in its `.log`. */
type BatchPosition = { readonly segment: number; readonly position: number };

type RecordQuery = { readonly offset: number; readonly bytesMax: number };

export const labContract = {
  ...snapshotContract,
  'lab.describe': query<null, LabView>(),
  'lab.ownership': query<null, OwnershipView>(),
  /** Deletes all of the lab's data, including the user's. The caller must have obtained confirmation. */
  'lab.reset': command<{ readonly includeProgress: boolean }, null>(),
  /** Stores the given settings and leaves the others unchanged. */
  'lab.updateWindowSettings': command<WindowSettings, null>(),
  'lab.setTransactionVersion': command<{ readonly transactionVersion: TransactionVersion }, LabView>(),

  /** Advances the lab's clock and responds once all timers that became due have run. */
  'clock.advance': command<{ readonly byMs: number }, { readonly nowMs: number }>(),

  'demo.describe': query<null, Sequenced<DemoView>>(),
  /** Returns the screen at an index into `DemoView.steps`; null if there is no such step. */
  'demo.checkpoint': query<{ readonly step: number }, DemoCheckpoint | null>(),
  /** Performs one of `DemoView.actions` and responds when it has settled. Any other action is ignored. */
  'demo.act': command<DemoAction, DemoView>(),
  /** Removes the current run and starts a new one. */
  'demo.reset': command<null, DemoView>(),

  'scenarios.list': query<null, Sequenced<ScenariosView>>(),
  /** Starts a run, which pauses only for its quiz question. A null `variant` selects the first one. */
  'scenarios.run': command<
    { readonly scenario: string; readonly variant: ScenarioVariant | null },
    ScenarioRunView
  >(),
  /** Runs every variant of every scenario, without questions. */
  'scenarios.runAll': command<null, null>(),
  /** Submits the user's choice for the current quiz question. Null skips it. */
  'scenarios.answer': command<{ readonly option: string | null }, null>(),
  /** Returns the `evidence.export` input that saves a finished run as a log snapshot. */
  'scenarios.evidence': query<
    { readonly run: number },
    { readonly selection: SnapshotSelection; readonly scenario: SnapshotScenario }
  >(),
  /** Cancels the current run and all queued runs. */
  'scenarios.cancel': command<null, null>(),

  'experiments.describe': query<null, Sequenced<ExperimentsView>>(),
  /** Starts an experiment in the background. */
  'experiments.run': command<{ readonly experiment: ExperimentName }, null>(),
  'experiments.cancel': command<null, null>(),

  'producers.list': query<null, Sequenced<readonly ProcessView[]>>(),
  /** Validates the input of `producers.start` without side effects. */
  'producers.validate': query<ProducerSettings, ProducerValidationView>(),
  'producers.start': command<ProducerSettings, ProcessView>(),
  'producers.twin': command<ProcessRef, ProcessView>(),
  'producers.freeze': command<ProcessRef, ProcessView>(),
  'producers.thaw': command<ProcessRef, ProcessView>(),
  'producers.kill': command<ProcessRef, ProcessView>(),
  /** Runs a dead producer again in a new OS process, with the same process ID and settings. */
  'producers.restart': command<ProcessRef, ProcessView>(),
  'producers.begin': command<ProcessRef, ProcessView>(),
  'producers.send': command<ProcessRef & { readonly count: number }, ProcessView>(),
  'producers.commit': command<ProcessRef, ProcessView>(),
  'producers.abort': command<ProcessRef, ProcessView>(),
  'producers.close': command<ProcessRef, ProcessView>(),
  /** Makes the producer run transactions automatically at a fixed rate. 0 stops them. */
  'producers.setRate': command<ProcessRef & { readonly transactionsPerSecond: number }, ProcessView>(),
  /** Removes an exited process from the list. */
  'producers.dismiss': command<ProcessRef, null>(),

  'topics.create': command<{ readonly topic: string; readonly partitions: number }, null>(),

  'log.partitions': query<null, Sequenced<readonly PartitionView[]>>(),
  /**
   * Returns the latest `recordsMax` records and the consumers of each partition. Empty `topics` selects all
   * non-internal topics.
   */
  'log.lanes': query<
    { readonly topics: readonly string[]; readonly recordsMax: number },
    Sequenced<readonly LaneView[]>
  >(),
  /**
   * Returns a page of batches from `fromOffset`, in ascending (`up`) or descending (`down`) offset order.
   *
   * Whole batches are added until the page has `recordsMax` records. A batch of more than 500 records is sliced at
   * `fromOffset` to fit. With the unit `batches`, the page has `recordsMax` batches without their records. A descending
   * page is empty only if no earlier batch exists.
   */
  'log.batches': query<
    PartitionRef & {
      readonly fromOffset: number;
      readonly direction: 'up' | 'down';
      readonly recordsMax: number;
      readonly unit?: PageUnit | undefined;
    },
    Sequenced<readonly BatchView[]>
  >(),
  /** A rejected write with its recorded checks; null if it is no longer retained. */
  'log.rejectedWrite': query<{ readonly id: number }, RejectedWriteDetails | null>(),
  /** The latest rejected write of each partition that has no lane because it is internal or does not exist. */
  'log.rejectedWithoutLane': query<null, readonly RejectedWriteView[]>(),
  /** Returns the annotated bytes of the batch at `baseOffset`. */
  'log.batchBytes': query<PartitionRef & { readonly baseOffset: number }, ByteView>(),
  /** Returns a record's key, value and headers, each truncated to `bytesMax` bytes. */
  'log.record': query<PartitionRef & RecordQuery, RecordContentsView>(),
  /** Returns up to 64 KiB of annotated bytes from a segment or partition file, starting at `position`. */
  'log.fileBytes': query<
    PartitionRef & { readonly segment: number; readonly kind: FileKind; readonly position: number },
    ByteView
  >(),

  /** Returns the offset of the first record with a timestamp at or after `timestampMs`, or null. */
  'log.offsetForTime': query<
    PartitionRef & { readonly timestampMs: number },
    { readonly offset: number | null; readonly timestampMs: number }
  >(),

  /** Lists the log sources: external log directories, partition directories and files that are open read-only. */
  'opened.list': query<null, Sequenced<readonly LogSourceView[]>>(),
  /** Opens an absolute path as a log source. Returns the existing source if the path is already open. */
  'opened.open': command<{ readonly path: string }, LogSourceView>(),
  'opened.close': command<LogSourceRef, null>(),
  /** Checks a source for changed files. The lab also does this every few seconds. */
  'opened.refresh': command<LogSourceRef, LogSourceView>(),
  /**
   * Lists a source's partitions, waiting briefly for their end offsets. `opened.changed` announces those that load
   * later.
   */
  'opened.partitions': query<LogSourceRef, Sequenced<readonly SourcePartitionView[]>>(),
  /** Computes the offset summary of a partition, or of all partitions if `topic` is null. Emits `inspect.progress`. */
  'opened.census': query<LogSourceRef & MaybePartitionRef, Sequenced<OffsetSummaryView>>(),
  /** Cancels a source's offset summary. The pending call fails with `CANCELLED`. */
  'opened.cancel': command<LogSourceRef, null>(),
  /** Like `log.batches`, for a log source. Skips corrupt regions. */
  'opened.records': query<
    LogSourceRef &
      PartitionRef & {
        readonly fromOffset: number;
        readonly direction: 'up' | 'down';
        readonly recordsMax: number;
        readonly unit?: PageUnit | undefined;
      },
    Sequenced<readonly BatchView[]>
  >(),
  /** Like `log.findOffsetForTime`, for a log source. */
  'opened.offsetForTime': query<
    LogSourceRef & PartitionRef & { readonly timestampMs: number },
    { readonly offset: number | null; readonly timestampMs: number }
  >(),
  /**
   * Returns up to 64 KiB of annotated bytes from a file. If `topic` is null, the file is in the opened directory
   * itself.
   */
  'opened.fileBytes': query<
    LogSourceRef & MaybePartitionRef & { readonly file: string; readonly position: number },
    ByteView
  >(),
  /** Returns the annotated bytes of the batch at a segment position, even if it is corrupt. */
  'opened.batchBytes': query<LogSourceRef & PartitionRef & BatchPosition, ByteView>(),
  /** Like `log.record`, for the batch at a segment position. */
  'opened.record': query<LogSourceRef & PartitionRef & BatchPosition & RecordQuery, RecordContentsView>(),
  /**
   * Returns the offset gaps found by the background check. Null if the check is incomplete or its result is too large
   * to keep; use the offset summary instead.
   */
  'opened.holes': query<LogSourceRef & PartitionRef, Sequenced<KnownGapsView | null>>(),
  /** Returns the next valid batch after a position, possibly in a later segment, or null. */
  'opened.nextBatch': query<LogSourceRef & PartitionRef & BatchPosition, BatchPositionView | null>(),
  /** Computes the offset summary for the lab's broker. Its `inspect.progress` events use the ID `lab`. */
  'census.read': query<MaybePartitionRef, Sequenced<OffsetSummaryView>>(),
  'census.cancel': command<null, null>(),
  'transactions.list': query<null, Sequenced<readonly TransactionView[]>>(),
  /** Times out one open transaction now. The clock and other transactions are unaffected. */
  'transactions.skipToTimeout': command<{ readonly transactionalId: string }, null>(),
  /** Returns the `__transaction_state` records of a transactional ID, oldest first. */
  'transactions.records': query<
    { readonly transactionalId: string },
    Sequenced<readonly TransactionRecordView[]>
  >(),

  /** Evaluates a `.properties` file as the given Java client version would. */
  'config.examine': query<ExamineConfigInput, ConfigExaminationView>(),
  /** Returns the partitions that several client libraries choose for up to 1,000 keys. */
  'keys.place': query<PartitionKeysInput, KeyPartitionsView>(),

  /** Returns up to 5,000 timeline items after event `sinceSeq`, oldest first. */
  'timeline.read': query<{ readonly sinceSeq: number }, Sequenced<readonly TimelineItem[]>>(),
  /** Returns the annotated bytes of a captured request or response. */
  'wire.frameBytes': query<{ readonly frame: number; readonly side: 'request' | 'response' }, ByteView>(),
} as const;

export type LabContract = typeof labContract;
export type CallName = keyof LabContract;
export type InputOf<N extends CallName> = LabContract[N] extends Call<infer I, Json> ? I : never;
export type OutputOf<N extends CallName> = LabContract[N] extends Call<Json, infer O> ? O : never;

/** The server's implementation of the contract: one handler per call. */
export type LabHandlers = {
  readonly [N in CallName]: (input: InputOf<N>) => Promise<OutputOf<N>> | OutputOf<N>;
};
