/**
 * The RPC contract between the renderer and the lab. `LabHandlers` and `LabClient.call` derive their types from it.
 * Calls are named `area.verb`, and undeclared calls are rejected. The renderer imports only the types.
 */

import {
  array,
  boolean,
  type InferOutput,
  literal,
  maxLength,
  minLength,
  null_,
  nullable,
  number,
  object,
  optional,
  picklist,
  pipe,
  readonly,
  record,
  regex,
  string,
  union,
  variant,
} from 'valibot';
import type { TaskControl } from '#core/base/task.ts';
import type { ConfigAnalysis } from '#core/config/analysis/analyze-config.ts';
import type { ByteView } from '#core/inspect/views/byte-views.ts';
import type { BatchPositionView, BatchView, SourcePartitionView } from '#core/inspect/views/log-views.ts';
import type {
  RecordContentsView,
  SearchView,
  TransactionRecordView,
  UntimedRecord,
} from '#core/inspect/views/record-views.ts';
import type { OffsetGap, OffsetGaps, OffsetSummaryView } from '#core/inspect/views/summary-views.ts';
import type { BatchTransactionView } from '#core/inspect/views/transaction-views.ts';
import { type Call, command, query } from './call.ts';
import { challengeContract, solutionSchema, workSchema } from './challenge-contract.ts';
import {
  integerBetween,
  OFFSET_MAX,
  partitionNumber,
  presentSourceRef,
  restartOptions,
  sourceId,
  sourceRef,
  topic,
  transactionalId,
} from './common-schemas.ts';
import { compareContract } from './compare/compare-contract.ts';
import { CHALLENGE_IDS, LESSON_IDS, SAVED_EXAMPLES, type SavedExample } from './course-outline.ts';
import { ERROR_REPORT } from './diagnostics.ts';
import { diagramScope } from './diagram-scope.ts';
import { experimentContract } from './experiment/experiment-contract.ts';
import { RECORDED_RUN } from './recorded-run-schema.ts';
import { sandboxContract } from './sandbox-contract.ts';
import { SAVED_CONNECTION, type SavedConnection } from './saved-connection.ts';
import { snapshotContract } from './snapshot-contract.ts';
import { FIGURE } from './story-schema.ts';
import { verifyContract } from './verify-contract.ts';
import { RESET_LOSS_KINDS, type ResetLoss } from './views/cleanup-views.ts';
import type { KeyPartitionsView, ReferenceView } from './views/config-views.ts';
import { DEMO_ACTION_KINDS, type DemoView } from './views/demo-views.ts';
import { type AbortPlanView, type DiagnosisView, ERROR_TEXT_MAX } from './views/diagnosis-views.ts';
import type { GroupView, PartitionLagView } from './views/group-views.ts';
import type {
  AboutView,
  DiskUsageView,
  LabView,
  LaneView,
  RejectedWriteDetails,
  RejectedWriteView,
  Sequenced,
  SourceStateView,
  TimelineItem,
  TransactionView,
} from './views/lab-views.ts';
import { BROKER_COUNTS } from './views/lab-views.ts';
import type { CourseProgress, LessonRunView, LessonView } from './views/lesson-views.ts';
import type { LogSourceView } from './views/log-source-views.ts';
import type { HeadlineView, MomentView } from './views/moment-views.ts';
import type { ProducerDiagramView } from './views/producer-diagram-views.ts';
import type { ReplicaDiagramView } from './views/replica-views.ts';
import type { RequestDetailsView, RequestListView } from './views/request-views.ts';
import type { CourseText } from './views/scenario-text.ts';
import type { ScenarioRunView, ScenariosView } from './views/scenario-views.ts';
import type { SequenceView } from './views/sequence-views.ts';
import { type Scene, STORY_SUBJECTS, type Story } from './views/story-views.ts';
import type { SystemView } from './views/system-views.ts';
import { WINDOW_SETTINGS } from './window-settings.ts';
import type { OwnershipView } from './workspace.ts';

const PARTITIONS_MAX = 100_000;

const noInput = null_();
const scenarioId = pipe(string(), maxLength(100));
const scenarioVariant = object({
  profile: picklist(['2.x', '3.x', '4.x']),
  transactionVersion: union([literal(0), literal(1), literal(2)]),
});

const keyText = pipe(string(), maxLength(8192));
const keyInput = variant('kind', [
  object({ kind: literal('text'), value: keyText }),
  object({ kind: literal('hex'), value: keyText }),
  object({ kind: literal('null') }),
]);

/** The directory names of an opened source need not be legal topic names. */
const partition = { topic: pipe(string(), minLength(1), maxLength(255)), partition: partitionNumber };
const sourcePartition = { ...sourceRef, ...partition };
const maybePartition = { ...sourcePartition, topic: nullable(partition.topic) };
const batchOffset = object({ ...sourcePartition, baseOffset: integerBetween(0, OFFSET_MAX) });
/** A segment's base offset, and a byte position in its `.log`. Both are −1 on a remote cluster. */
const batchPosition = object({
  ...sourcePartition,
  segment: integerBetween(-1, OFFSET_MAX),
  position: integerBetween(-1, OFFSET_MAX),
});

const pageQuery = {
  fromOffset: integerBetween(0, OFFSET_MAX),
  direction: picklist(['up', 'down']),
  recordsMax: integerBetween(1, 5000),
  unit: optional(picklist(['records', 'batches'])),
};

/** The maximum number of bytes displayed of a key, value or header. */
const CONTENT_BYTES_MAX = 16 * 1024 * 1024;
const recordQuery = { offset: integerBetween(0, OFFSET_MAX), bytesMax: integerBetween(1, CONTENT_BYTES_MAX) };

/** Every RPC call by name, with its input schema and result type. */
export const labContract = {
  ...challengeContract,
  ...compareContract,
  ...experimentContract,
  ...sandboxContract,
  ...snapshotContract,
  ...verifyContract,
  'app.about': query(noInput).returns<AboutView>(),
  /** Returns the licences of the bundled third-party software, or null if the build has none. */
  'app.notices': query(noInput).returns<string | null>(),
  /** Returns the contents of a diagnostics file. `error` is the result of `createErrorReport`. */
  'app.diagnostics': query(object({ error: ERROR_REPORT })).returns<string>(),

  /** Returns the paths that were opened most recently, newest first. */
  'recent.list': query(noInput).returns<readonly string[]>(),
  'recent.clear': command(noInput).returns<null>(),

  'lab.describe': query(noInput).returns<LabView>(),
  /** Measures the lab's files. Returns null on a remote cluster. */
  'lab.diskUsage': query(noInput).returns<DiskUsageView | null>(),
  'lab.ownership': query(object(sourceRef)).returns<OwnershipView>(),
  /**
   * Deletes all of the lab's data, including the user's; on a remote cluster, only what the lab created. The caller must have
   * obtained confirmation.
   */
  'lab.reset': command(object({ includeProgress: boolean() })).returns<null>(),
  /**
   * Saves the run, resets the lab except for its saved runs and lessons, and returns an empty list. If that would delete anything that
   * needs confirmation and is not `confirmed`, it leaves the lab as it is and returns all such items instead.
   */
  'lab.startAfresh': command(
    object({
      confirmed: pipe(array(object({ kind: picklist(RESET_LOSS_KINDS), name: string() })), readonly()),
    }),
  ).returns<readonly ResetLoss[]>(),
  /**
   * Restarts the lab with another number of brokers, and remembers it. Each count has its own logs. Clients, opened sources and the
   * recorded history end, so the caller must have obtained confirmation. Fails without a restart if a port is unavailable;
   * see `LabView.brokerFallback` for later failures.
   */
  'lab.setBrokerCount': command(
    object({ brokerCount: picklist(BROKER_COUNTS), ...restartOptions }),
  ).returns<null>(),
  /** Stores the given settings and leaves the others unchanged. */
  'lab.updateWindowSettings': command(WINDOW_SETTINGS).returns<null>(),

  /**
   * Connects read-only with Kafka client properties, or with the file that contains them, and selects the cluster. It replaces an
   * earlier connection only if it succeeds. Cancellable.
   */
  'remote.connect': command(
    object({
      /** The path of a `client.properties`, or its text. */
      path: optional(pipe(string(), minLength(1), maxLength(4096))),
      text: optional(string()),
      /** Properties that override those of `path` or `text`. */
      properties: record(string(), string()),
    }),
  ).returns<null>(),
  /** Routes later calls and event subscriptions to the remote cluster, or back to the embedded broker. */
  'remote.select': command(object({ isSelected: boolean() })).returns<null>(),
  /**
   * Enables or disables writes to the remote cluster. The user must confirm enabling. Disabling kills the lab's processes on
   * that cluster and deletes the demo's topic. Cancelling skips the rest of that cleanup, and the call still succeeds.
   */
  'remote.setWritable': command(object({ isWritable: boolean() })).returns<null>(),
  /** Disables writing as `remote.setWritable` does, and closes the connection, if there is one. */
  'remote.disconnect': command(noInput).returns<null>(),

  /** Returns the saved connections, most recently used first. */
  'connections.list': query(noInput).returns<readonly SavedConnection[]>(),
  /** Saves a connection, replacing any with the same name. */
  'connections.save': command(SAVED_CONNECTION).returns<null>(),
  'connections.remove': command(object({ name: string() })).returns<null>(),

  'demo.describe': query(object({ at: sourceRef.at })).returns<Sequenced<DemoView>>(),
  /** Performs one of `DemoView.actions` and responds when the demo reaches its next stable state. Any other action is ignored. */
  'demo.act': command(
    object({ kind: picklist(DEMO_ACTION_KINDS), producer: picklist(['A', 'B']) }),
  ).returns<DemoView>(),
  /** Removes the current run and starts a new one. */
  'demo.reset': command(noInput).returns<DemoView>(),

  'scenarios.list': query(noInput).returns<Sequenced<ScenariosView>>(),
  'scenarios.text': query(noInput).returns<CourseText>(),
  /** Starts a scenario run. A null `variant` selects the scenario's first variant. */
  'scenarios.run': command(
    object({
      scenario: scenarioId,
      variant: nullable(scenarioVariant),
    }),
  ).returns<ScenarioRunView>(),
  /** Cancels the current run. */
  'scenarios.cancel': command(noInput).returns<null>(),

  /** Describes the first position instead of a position before it, so that the caller always learns the valid range. */
  'source.describe': query(object(sourceRef)).returns<SourceStateView>(),

  'lessons.list': query(noInput).returns<readonly LessonView[]>(),
  /** Returns the recording of a lesson with one option of its control, running it first if needed. Cancels any other lesson's run. */
  'lessons.run': command(
    object({
      lesson: picklist(LESSON_IDS),
      choice: pipe(string(), maxLength(100)),
      killPoint: optional(pipe(string(), maxLength(100))),
    }),
  ).returns<LessonRunView>(),
  /** Returns whether Java 25 or newer is on the user's PATH, the user's home directory, and the projects that were saved before. */
  'lessons.describeComputer': query(noInput).returns<{
    readonly hasJava: boolean;
    readonly homeDirectory: string;
    /** The example projects that are in the folder of the last save. */
    readonly examples: readonly { readonly name: SavedExample; readonly directory: string }[];
  }>(),
  /** Copies an example project into a new folder in `parent`, and returns that folder. A project that is already there is kept. */
  'lessons.saveExample': command(
    object({
      name: picklist(SAVED_EXAMPLES),
      parent: pipe(string(), maxLength(32_767)),
      language: picklist(['en', 'ko']),
    }),
  ).returns<string>(),
  'lessons.progress': query(noInput).returns<CourseProgress>(),
  'lessons.updateProgress': command(
    object({
      lesson: picklist([...LESSON_IDS, ...CHALLENGE_IDS]),
      isFinished: optional(boolean()),
      isMissed: optional(boolean()),
      solution: optional(solutionSchema),
      work: optional(workSchema),
    }),
  ).returns<null>(),

  /**
   * Returns the latest `recordsMax` records and the consumers of each partition. Empty `topics` selects all
   * non-internal topics or, on a remote cluster, those that the lab created or its processes use. With `drawnTopics`, the lanes
   * of other topics can be `isUnread`, so that the cost does not grow with the lab.
   */
  'lanes.list': query(
    object({
      ...sourceRef,
      topics: pipe(array(topic), readonly()),
      drawnTopics: optional(pipe(array(topic), readonly())),
      recordsMax: integerBetween(1, 5000),
    }),
  ).returns<Sequenced<readonly LaneView[]>>(),
  /** Returns a rejected write with the checks that the broker ran, or null if it is no longer retained. */
  'rejectedWrites.find': query(
    object({ ...sourceRef, id: integerBetween(0, OFFSET_MAX) }),
  ).returns<RejectedWriteDetails | null>(),
  /** Returns the latest rejected write of each partition that has no lane because it is internal or does not exist. */
  'rejectedWrites.withoutLane': query(object(sourceRef)).returns<readonly RejectedWriteView[]>(),

  /** Lists a source's partitions. `opened.changed` announces end offsets that load later. */
  'logs.partitions': query(object(sourceRef)).returns<Sequenced<readonly SourcePartitionView[]>>(),
  /**
   * Returns a page of batches from `fromOffset`, in ascending (`up`) or descending (`down`) offset order.
   *
   * Whole batches are added until the page has `recordsMax` records. A batch of more than 500 records is sliced at
   * `fromOffset` to fit. With the unit `batches`, the page has `recordsMax` batches without their records. A descending
   * page is empty only if no earlier batch exists. Corrupt regions of opened files are skipped.
   */
  'logs.batches': query(object({ ...sourcePartition, ...pageQuery })).returns<
    Sequenced<readonly BatchView[]>
  >(),
  /** Returns the key, value and headers of a record in a batch, each truncated to `bytesMax` bytes. */
  'logs.record': query(object({ ...batchPosition.entries, ...recordQuery })).returns<RecordContentsView>(),
  /** Returns the transaction of a batch or marker, or null if there is none. The ID locates the coordinator's records. Cancellable. */
  'logs.transaction': query(
    object({ ...batchOffset.entries, transactionalId: nullable(string()) }),
  ).returns<BatchTransactionView | null>(),
  /** Returns the first 1,000 records that contain a text, in one topic or in all user topics. Cancellable. */
  'logs.search': query(
    object({
      ...sourceRef,
      topic: maybePartition.topic,
      text: pipe(string(), minLength(1), maxLength(1000)),
    }),
  ).returns<SearchView>(),
  /** Returns the offset of the first record with a timestamp at or after `timestampMs`, or null. `unknown` may be that record instead. */
  'logs.offsetForTime': query(
    object({ ...sourcePartition, timestampMs: integerBetween(0, OFFSET_MAX) }),
  ).returns<{
    readonly offset: number | null;
    readonly timestampMs: number;
    readonly unknown?: UntimedRecord | undefined;
  }>(),
  /** Scans a partition for its offset gaps and their causes. Cancellable. */
  'logs.gaps': query(object(sourcePartition)).returns<OffsetGaps>(),
  /** Returns the annotated bytes of a batch, given its base offset, its position or both. A corrupt batch needs the position. */
  'logs.batchBytes': query(
    union([object({ ...batchOffset.entries, ...batchPosition.entries }), batchOffset, batchPosition]),
  ).returns<ByteView>(),
  /** Returns up to 64 KiB of annotated bytes from a file. If `topic` is null, the file belongs to no partition. */
  'logs.fileBytes': query(
    object({
      ...maybePartition,
      // The files of a source with several log directories are in subdirectories.
      file: pipe(
        string(),
        maxLength(4096),
        regex(/^((?!\.\.\/)[^/\\\0]+\/)*[A-Za-z0-9._-]{1,255}$/, 'is not the name of a file'),
      ),
      position: integerBetween(0, OFFSET_MAX),
    }),
  ).returns<ByteView>(),
  /** Returns the next valid batch after a position, possibly in a later segment, or null. */
  'logs.nextBatch': query(batchPosition).returns<BatchPositionView | null>(),
  /** Computes the offset summary of a partition, or of all partitions if `topic` is null. Cancellable. */
  'logs.summary': query(object(maybePartition)).returns<Sequenced<OffsetSummaryView>>(),

  /** Lists the log snapshots, directories and files that are open read-only. */
  'opened.list': query(noInput).returns<Sequenced<readonly LogSourceView[]>>(),
  /**
   * Opens an absolute path as a log source. Returns the existing source if the path is already open. A ZIP or tar archive is
   * extracted each time, which can be cancelled.
   */
  'opened.open': command(
    object({ path: pipe(string(), minLength(1), maxLength(4096)) }),
  ).returns<LogSourceView>(),
  /** Opens a ZIP or tar archive from `snapshots.startUpload`. Cancellable. */
  'opened.openUpload': command(object({ upload: pipe(string(), maxLength(32)) })).returns<LogSourceView>(),
  /** Opens the bundled sample log directory. */
  'opened.openSample': command(noInput).returns<LogSourceView>(),
  /** Returns the time at which a source's logs were exported or last written, in ms since the Unix epoch; null if unknown. */
  'opened.time': query(object({ id: sourceId })).returns<number | null>(),
  'opened.close': command(object({ id: sourceId })).returns<null>(),
  /**
   * Returns the offset gaps found by the background check. Null if the check is incomplete or its result is too large
   * to keep; use the offset summary instead.
   */
  'opened.offsetGaps': query(object({ id: sourceId, ...partition })).returns<readonly OffsetGap[] | null>(),

  /** Returns the producer diagram, or null if no producer in the scope has reported a record. */
  'diagrams.producer': query(diagramScope).returns<ProducerDiagramView | null>(),
  /** Returns the sandbox's clients, coordinators and topics, and the messages between them; null if the source has only logs. */
  'diagrams.system': query(object(sourceRef)).returns<SystemView | null>(),
  /** Returns the replica diagram of a partition of the scope's first topic, or null if it does not exist or there is one broker. */
  'diagrams.replicas': query(
    object({ ...diagramScope.entries, partition: integerBetween(0, PARTITIONS_MAX) }),
  ).returns<ReplicaDiagramView | null>(),

  /** Lists the consumer groups, or returns null if the source lacks `__consumer_offsets`. */
  'groups.list': query(object(sourceRef)).returns<readonly GroupView[] | null>(),
  /** Returns a group's partitions with the composition of their lag; none if the group does not exist. */
  'groups.lag': query(object({ ...sourceRef, groupId: string() })).returns<readonly PartitionLagView[]>(),

  /** Runs the Doctor's checks. With `verifiesFiles`, it also reads every batch that is not yet verified. Cancellable. */
  'doctor.diagnose': query(
    object({
      ...sourceRef,
      verifiesFiles: boolean(),
      errorText: optional(pipe(string(), maxLength(ERROR_TEXT_MAX))),
    }),
  ).returns<DiagnosisView>(),
  /** Previews the abort of an open transaction in the cluster. */
  'doctor.planAbort': query(
    object({ ...partition, startOffset: integerBetween(0, Number.MAX_SAFE_INTEGER) }),
  ).returns<AbortPlanView>(),
  /** Aborts an open transaction, unless `method` is no longer the one that `doctor.planAbort` would choose. */
  'doctor.abort': command(
    object({
      ...partition,
      startOffset: integerBetween(0, Number.MAX_SAFE_INTEGER),
      method: picklist(['coordinator', 'marker']),
    }),
  ).returns<null>(),

  /** Lists the state of each transactional ID, or returns null if the source lacks `__transaction_state`. */
  'transactions.list': query(object(sourceRef)).returns<Sequenced<readonly TransactionView[] | null>>(),
  /** Returns the `__transaction_state` records of a transactional ID, oldest first. */
  'transactions.records': query(object({ ...sourceRef, transactionalId })).returns<
    Sequenced<readonly TransactionRecordView[]>
  >(),

  /** Evaluates a pasted configuration as the given Java client version would. */
  'config.examine': query(
    object({
      text: pipe(string(), maxLength(262_144)),
      profile: picklist(['2.x', '3.x', '4.x']),
      client: optional(picklist(['producer', 'consumer'])),
      springProfile: optional(pipe(string(), maxLength(65_536))),
    }),
  ).returns<ConfigAnalysis>(),
  /** Lists Kafka's settings, APIs and coordinator states. */
  'config.reference': query(noInput).returns<ReferenceView>(),
  /** Returns the partitions that several client libraries choose for up to 1,000 keys. */
  'keys.partition': query(
    object({
      keys: pipe(array(keyInput), maxLength(1000), readonly()),
      partitions: integerBetween(1, PARTITIONS_MAX),
      partitionsAfter: nullable(integerBetween(1, PARTITIONS_MAX)),
    }),
  ).returns<KeyPartitionsView>(),

  'diagrams.sequence': query(
    object({
      ...diagramScope.entries,
      /** Whether to include requests such as Metadata, Heartbeat and empty Fetch. */
      showsPolling: optional(boolean()),
      /** The event ranges that the user has expanded. Their items are always shown individually. */
      expanded: optional(
        pipe(array(object({ fromSeq: number(), toSeq: number() })), maxLength(100), readonly()),
      ),
    }),
  ).returns<SequenceView>(),

  /**
   * Returns a source's story, or null if it has no history. `subject` chooses between the demo and the sandbox of the lab's cluster;
   * the default is the demo once it has been started. `run` limits the sandbox's story to a recipe. Cancellable.
   */
  'story.read': query(
    object({
      ...presentSourceRef,
      subject: optional(picklist(STORY_SUBJECTS)),
      run: optional(RECORDED_RUN),
    }),
  ).returns<Story | null>(),
  /** Returns everything that a figure draws at a position. With `previous`, the step before it or null, it has its `motion`. */
  'story.scene': query(
    object({
      ...sourceRef,
      figure: FIGURE,
      previous: optional(nullable(object({ seq: sourceRef.at.wrapped, figure: FIGURE }))),
    }),
  ).returns<Scene>(),
  /** Returns the sandbox's latest moment or, with `isLive`, the one that a live view shows now. */
  'story.headline': query(
    object({ ...sourceRef, isLive: optional(boolean()), run: optional(RECORDED_RUN) }),
  ).returns<HeadlineView>(),
  /** Returns the moments that end at or after `sinceSeq`, of all clients, of one client or of some topics, oldest first. */
  'story.moments': query(
    object({
      ...presentSourceRef,
      sinceSeq: integerBetween(0, OFFSET_MAX),
      process: optional(string()),
      topics: optional(pipe(array(topic), readonly())),
    }),
  ).returns<Sequenced<readonly MomentView[]>>(),

  /** Returns up to 5,000 timeline items after event `sinceSeq`, oldest first. */
  'timeline.read': query(object({ ...presentSourceRef, sinceSeq: integerBetween(0, OFFSET_MAX) })).returns<
    Sequenced<readonly TimelineItem[]>
  >(),
  /** Returns the newest 500 captured requests that match. An empty list or text matches all. */
  'requests.list': query(
    object({
      ...sourceRef,
      /** Client IDs, or the names that `formatClient` gives the instances of one. */
      clientIds: array(string()),
      apis: array(string()),
      topics: array(string()),
      /** Matches names, ignoring case, or the exact UTF-8 bytes anywhere in the request or response. */
      text: string(),
      /** Selects requests with an error, an injected fault or a missing response. */
      onlyErrors: boolean(),
      /** Includes heartbeats, empty fetches and successful Metadata requests. They are also included if `apis` names their API. */
      includeIdle: boolean(),
      untilFrame: nullable(integerBetween(0, OFFSET_MAX)),
    }),
  ).returns<RequestListView>(),
  'requests.read': query(
    object({ ...sourceRef, frame: integerBetween(1, OFFSET_MAX) }),
  ).returns<RequestDetailsView>(),
  /** Returns the annotated bytes of a captured request or response. */
  'requests.frameBytes': query(
    object({ ...sourceRef, frame: integerBetween(1, OFFSET_MAX), side: picklist(['request', 'response']) }),
  ).returns<ByteView>(),
} as const;

export type LabContract = typeof labContract;
/** The name of an RPC call, such as `logs.batches`. */
export type CallName = keyof LabContract;
/** The validated input of a call. */
export type InputOf<N extends CallName> = InferOutput<LabContract[N]['input']>;
/** The result of a call. */
export type OutputOf<N extends CallName> = LabContract[N] extends Call<unknown, infer O> ? O : never;

type Handler<Input, Output> = (input: Input, control?: TaskControl) => Promise<Output> | Output;

/** The server's implementation of the contract: one handler per call. Long calls pass `control` to their task. */
export type LabHandlers = {
  readonly [N in CallName]: OutputOf<N> extends null
    ? Handler<InputOf<N>, void>
    : Handler<InputOf<N>, OutputOf<N>>;
};
