import type { Clock } from '#core/base/clock.ts';
import { createExternalProcessId } from '#core/base/external-process.ts';
import type { Platform } from '#core/base/platform.ts';
import { Scope } from '#core/base/scope.ts';
import { SerialQueue } from '#core/base/serial-queue.ts';
import { type AnyEvent, EventBus, type LabEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { Journal } from '#core/events/journal.ts';
import { RecordingLimiter } from '#core/events/recording-limiter.ts';
import type { FaultInjector } from '#core/faults/fault-injector.ts';
import { History } from '#core/history/history.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { InlineScanWorker, type ScanWorker } from '#core/inspect/scan/scan-worker.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import { formatDiagnostics } from '#core/lab-api/diagnostics.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { SHARED_NAME_PREFIX } from '#core/lab-api/name-prefix.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type {
  BrokerCount,
  LabView,
  SnapshotCopyView,
  TransactionVersion,
} from '#core/lab-api/views/lab-views.ts';
import type { Note, StoryText } from '#core/lab-api/views/story-views.ts';
import type { TopicNameResolver } from '#core/protocol/request-resources.ts';
import {
  claimClusterDirectory,
  getClusterDirectory,
  listDataDirectories,
  readBrokerCount,
  rejectLinkedSiblings,
} from './backends/embedded/cluster-directories.ts';
import { COORDINATOR_STATES } from './backends/embedded/coordinator-states.ts';
import { EmbeddedCluster } from './backends/embedded/embedded-cluster.ts';
import { planCopy } from './backends/embedded/plan-copy.ts';
import { writeCopy } from './backends/embedded/write-copy.ts';
import { LogSourceRegistry } from './backends/files/log-source-registry.ts';
import { RecentPaths } from './backends/files/recent-paths.ts';
import { followPolls } from './backends/remote/follow-polls.ts';
import { isLabConsumer, isUserVisibleEvent } from './clients/consumers/consumer-client-id.ts';
import { ISOLATION_LEVELS, LabConsumer } from './clients/consumers/lab-consumer.ts';
import { identifyClients, type SocketOwnerLookup } from './clients/external/identify-clients.ts';
import { InstanceTracker } from './clients/external/instance-tracker.ts';
import { reportPositions } from './clients/external/report-positions.ts';
import {
  createProcessConnection,
  createTopic,
  type PartitionedRecord,
  writeSeedRecords,
} from './clients/lab-clients.ts';
import type { ProcessLauncher } from './clients/producers/launcher.ts';
import { ProcessManager, type StoppedClient } from './clients/producers/process-manager.ts';
import { RecordLists } from './clients/producers/record-lists.ts';
import { Workspaces } from './clients/workspaces.ts';
import { type Cluster, createTopicResolver } from './cluster/cluster.ts';
import { type ClusterLogs, withHistory } from './cluster/logs/log-source.ts';
import { SavedRuns } from './export/saved-runs.ts';
import { SnapshotService } from './export/snapshot-service.ts';
import { UntickedTopics } from './export/unticked-topics.ts';
import { listPositionNotes } from './notes/drafts.ts';
import { Recorder } from './recorder/recorder.ts';
import { FrameStore, IDLE_FRAMES_MAX } from './recording/frames/frame-store.ts';
import { createPresentState } from './recording/lab-state.ts';
import { listRecordedEvents } from './recording/recording.ts';
import { StateReporter } from './recording/state-reporter.ts';
import { type Rerun, type RerunPlan, type Simulator, withSignal } from './result/rerun.ts';
import { Comparisons } from './runs/compare/comparisons.ts';
import { Demo } from './runs/demo/demo.ts';
import type { LabContext } from './runs/lab-context.ts';
import { clearProgress } from './runs/lessons/course-progress.ts';
import type { Lesson } from './runs/lessons/lesson.ts';
import { LessonRunner } from './runs/lessons/lesson-runner.ts';
import type { Scenario } from './runs/scenarios/scenario.ts';
import { ScenarioRunner } from './runs/scenarios/scenario-runner.ts';
import { startTemporaryLab } from './runs/temporary-lab.ts';
import type { SearchService } from './runs/verify/search-service.ts';
import { createFaultInjector } from './sandbox/create-fault-injector.ts';
import { BROKER_DISK_LIMITS, NO_AGE_LIMIT } from './sandbox/disk-limits.ts';
import { Removals } from './sandbox/removals.ts';
import { Stepper } from './sandbox/stepper.ts';
import type { SnapshotPlatform } from './sources/capture/export-source.ts';
import { ExcerptKeeper } from './sources/excerpts.ts';
import { createLabSource } from './sources/lab-source.ts';
import { createOpenedSource } from './sources/opened-source.ts';
import { RemoteConnection } from './sources/remote-connection.ts';
import type { Source } from './sources/source.ts';
import type { Installation } from './storage/installation.ts';
import { StateStore } from './storage/state-store.ts';
import type { TemporaryDirectory } from './storage/temporary-directory.ts';
import { LaneViews } from './views/lane-views.ts';

/** A temporary data directory, and the clients to list in the sandbox. */
export interface SnapshotCopy extends TemporaryDirectory {
  readonly view: SnapshotCopyView;
  readonly clients: readonly StoppedClient[];
  /** The notes of the snapshot. */
  readonly notes: readonly Note[];
  /** The kept questions of the run that is played again. */
  readonly questions?: StoryText['questions'];
  /** Set if the directory is empty, and the lab is to play an experiment. A copy of a log snapshot runs on one broker. */
  readonly rerun?: RerunPlan | undefined;
  /** Those of the snapshot's experiment. */
  readonly unsentTopics?: readonly string[] | undefined;
}

/** The host services and settings with which a lab starts. */
export interface LabOptions {
  readonly platform: Platform;
  readonly launcher: ProcessLauncher;
  /** Creates the data directory of a temporary cluster. */
  readonly createClusterDirectory: () => TemporaryDirectory;
  /** The data directory, in Kafka's layout. See `claimClusterDirectory`. */
  readonly directory: string;
  /** The course's scenarios, in order. Defaults to none. */
  readonly scenarios?: readonly Scenario[];
  /** The course's lessons, in order. Defaults to none. */
  readonly lessons?: readonly Lesson[];
  /** The first broker's port; 0 picks a free one. */
  readonly port: number;
  /** Defaults to 1. */
  readonly brokerCount?: BrokerCount | undefined;
  /** The logs to run on instead of those in `directory`. The host removes them. */
  readonly copy?: SnapshotCopy | undefined;
  /**
   * Replaces this lab with one that has another number of brokers, runs on a copy or, given null, on the user's data again.
   * @throws {LabError} NOT_SAVED, without a restart, if the run cannot be saved and `discardsRun` is not set.
   */
  readonly restart?: (target: BrokerCount | SnapshotCopy | null, discardsRun?: boolean) => Promise<void>;
  /** The stopped lab that this one replaces. */
  readonly previous?: Lab | undefined;
  /** Disk space that a reset may use, because deleting topics must first write to the disk. */
  readonly diskReserve?: { release(): void; restore(): void };
  /** Broker configs by Kafka name. */
  readonly brokerConfig?: { readonly [key: string]: string };
  /** The Kafka release that the brokers emulate; 4.x by default. It does not apply to a copy or to temporary clusters. */
  readonly profile?: LabView['profile'];
  readonly transactionVersion?: TransactionVersion | undefined;
  /** Overrides the size limit of the captured requests and responses. */
  readonly frameBytesMax?: number;
  /** Reports the progress of log recovery after an unclean shutdown, before `start` resolves. */
  readonly onRecovering?: ((recovering: EventPayload<'log.recovering'>) => void) | undefined;
  /** Host support for log snapshots, which are unavailable if this is omitted. */
  readonly snapshotPlatform?: SnapshotPlatform;
  /** Whether the sandbox's clients, runs and records of any age are kept for later launches. Requires `snapshotPlatform`. */
  readonly keepsSandbox?: boolean;
  /** The fault searches of the Verify area. The host closes it. */
  readonly searches?: SearchService;
  /** Run again and What if need it. */
  readonly simulate?: Simulator;
  /** Runs long scans. If omitted, they run on this thread and yield periodically. */
  readonly scanWorker?: ScanWorker;
  /** If omitted, the OS processes of external clients are unknown. */
  readonly findSocketOwners?: SocketOwnerLookup;
  readonly installation: Installation;
}

/**
 * The composition root of the lab: a cluster, its producer processes and consumers, and their recorded
 * history. Windows use it through the lab API (see `serveWindow`); the CLI and tests also call it directly.
 *
 * A lab runs from `start` until `stop`, even while its brokers are stopped, and never runs again. To change
 * the number of brokers or to run on a copy of a log snapshot, the host (`RunningLab`) replaces it with a new
 * lab. `empty` deletes the data of a running lab. Windows reach it through `reset` and `startAfresh`, which
 * run one at a time in the `resets` queue. A remote cluster gets a second lab (see `RemoteConnection`), which
 * shares the stored state, the opened logs and the process launcher with the local lab.
 *
 * The order in `stop` matters. A lab that saves its runs stops recording first, so that the shutdown does not
 * become part of the user's run. The processes are killed before the brokers shut down. Only the local lab
 * closes the opened logs and the launcher, so disconnecting from a remote cluster leaves them usable.
 */
export class Lab implements LabContext {
  readonly platform: Platform;
  /** The clock shared by the broker and the lab. */
  readonly clock: Clock;
  readonly directory: string;
  /** Lab state that survives a restart. */
  readonly state: StateStore;
  readonly cluster: Cluster;
  readonly brokerCount: BrokerCount;
  readonly copy: LabOptions['copy'];
  readonly createClusterDirectory: LabOptions['createClusterDirectory'];
  /** Absent if the host cannot replace the lab. */
  readonly restart: LabOptions['restart'];
  readonly startTemporaryLab: LabContext['startTemporaryLab'];
  readonly bus: EventBus;
  readonly journal: Journal;
  /** Heartbeats and empty fetches, which would otherwise fill the timeline and evict the journal's events. */
  readonly #idleJournal: Journal;
  readonly #tracker: InstanceTracker;
  readonly frames: FrameStore;
  readonly topicResolver: TopicNameResolver;
  /** The user's faults. They apply to sandbox and external clients only. */
  readonly faults: FaultInjector;
  readonly stepper: Stepper = new Stepper(this);
  readonly removals: Removals = new Removals(this);
  readonly snapshots: SnapshotService | undefined;
  readonly searches: LabOptions['searches'];
  readonly simulate: LabOptions['simulate'];
  readonly history: History;
  readonly #excerptKeeper = new ExcerptKeeper(this, () =>
    [...(this.demo.findStory('demo')?.steps ?? []), ...listPositionNotes(this)].map(({ seq }) => seq),
  );
  readonly processes: ProcessManager;
  readonly recorder: Recorder;
  readonly workspaces: Workspaces;
  readonly stateReporter: StateReporter;
  readonly #consumers: readonly LabConsumer[];
  /** The cluster's logs, annotated with the lab's history. */
  readonly logs: ClusterLogs;
  readonly lanes: LaneViews;
  /** The opened external log directories. */
  readonly opened: LogSourceRegistry;
  readonly recentPaths: RecentPaths;
  readonly untickedTopics: UntickedTopics;
  readonly installation: Installation;
  readonly scanWorker: ScanWorker;
  readonly demo: Demo;
  readonly scenarios: ScenarioRunner;
  readonly lessons: LessonRunner;
  readonly comparisons: Comparisons = new Comparisons(this);
  readonly remote: RemoteConnection<Lab>;
  /** The lab of the embedded broker, if this one runs on a remote cluster. */
  readonly #local: Lab | undefined;
  /** Time of the start or of the last reset. */
  startedAtMs: number;
  /** The ID of the log source to show first, if one was given on the command line. */
  launchTarget: LabView['launchSourceId'] = null;
  /** Set by the host if this lab is temporary because the user's data directory could not be opened. */
  dataFallback: LabView['dataFallback'];
  /** The states that the glossary defines. */
  readonly coordinatorStates = COORDINATOR_STATES;
  /** Set by the host if the brokers that the user chose could not start. */
  brokerFallback: LabView['brokerFallback'] = null;
  /** Set by the host if a default port was unavailable. */
  portFallback: LabView['portFallback'] = null;
  /** Set by the host if this lab plays an experiment. */
  rerun: Rerun | undefined;
  unsentTopics: readonly string[] | undefined;
  /** The replicas that the topics of that experiment had, by name. */
  readonly placements = new Map<string, readonly (readonly number[])[]>();
  recipes: readonly RecordedRun[] = [];
  /** The logs that recovery truncated while the lab started, for the host's warnings. */
  truncations: readonly LabEvent<'log.recovered'>[] = [];
  /** Set if `keepsSandbox` is. The host saves the run once the lab has stopped. */
  savedRuns: SavedRuns | undefined;
  /** Orders the resets of all windows, because one saves files that another would delete. */
  readonly resets = new SerialQueue();
  /** The subscriptions that record events. */
  readonly #recording = new Scope();
  readonly #launcher: ProcessLauncher;
  readonly #diskReserve: LabOptions['diskReserve'];
  /** Cleanup actions that run when the lab stops: event subscriptions and the data directory's lock. */
  readonly scope = new Scope();
  /** Cancels the simulations that are running when the lab is emptied or stopped. */
  #simulations = new AbortController();
  #stopped: Promise<void> | undefined;

  /** Returns the broker count that a data directory was created with, or undefined if it is new or unreadable. */
  static readonly readBrokerCount = readBrokerCount;
  /** Returns the directory in which a number of brokers run: the data directory or its sibling. */
  static readonly getClusterDirectory = getClusterDirectory;
  /** See {@link listDataDirectories}. */
  static readonly listDataDirectories = listDataDirectories;
  /** Checks that no sibling of the data directory is a link. */
  static readonly rejectLinkedSiblings = rejectLinkedSiblings;
  /** Selects the parts of a log snapshot that a lab can continue from. */
  static readonly planCopy = planCopy;
  /** Writes those parts to a data directory. */
  static readonly writeCopy = writeCopy;

  /**
   * Starts the brokers and the lab.
   * @throws The error of `EmbeddedCluster.start` if a port is in use or the directory is unusable.
   */
  static async start(options: LabOptions): Promise<Lab> {
    const { platform, port, brokerCount = 1, copy } = options;
    const transactionVersion = copy ? copy.rerun?.experiment.transactionVersion : options.transactionVersion;
    const { directory, release } = claimClusterDirectory(
      platform.disk,
      options.directory,
      brokerCount,
      copy?.path,
    );
    const bus = new EventBus(platform.clock);
    const frames = new FrameStore(options.frameBytesMax);
    const journal = new Journal(bus, {
      accepts: (event) => isUserVisibleEvent(event) && !frames.isIdleEvent(event),
    });
    const truncations: LabEvent<'log.recovered'>[] = [];
    const unsubscribe = bus.subscribe((event) => {
      if (event.type === 'log.recovering') options.onRecovering?.(event.data);
      if (event.type === 'log.recovered' && event.data.truncatedBytes > 0) truncations.push(event);
    });
    const cluster = await EmbeddedCluster.start({
      platform,
      bus,
      directory,
      port,
      brokerCount,
      profile: (copy ? undefined : options.profile) ?? '4.x',
      config: {
        // A new group would otherwise wait three seconds for more members, which is longer than a short program polls.
        'group.initial.rebalance.delay.ms': '0',
        ...BROKER_DISK_LIMITS,
        ...(options.keepsSandbox && NO_AGE_LIMIT),
        ...options.brokerConfig,
      },
      ...(transactionVersion === undefined ? {} : { transactionVersion }),
    })
      .catch((error: unknown) => {
        release();
        throw error;
      })
      .finally(unsubscribe);
    const lab = new Lab(options, { bus, journal, frames, cluster });
    lab.scope.add(release);
    lab.truncations = truncations;
    lab.unsentTopics = copy?.unsentTopics;
    if (options.findSocketOwners) lab.scope.add(identifyClients(lab, options.findSocketOwners));
    try {
      await lab.workspaces.clear('demo');
      for (const event of truncations) lab.removals.handle(event);
      // The clusters of lessons and trials have no sandbox.
      if (options.keepsSandbox || options.restart)
        lab.#recording.add(bus.subscribe((event) => lab.removals.handle(event)));
      for (const client of copy?.clients ?? []) lab.processes.addStopped(client);
      if (options.keepsSandbox && options.snapshotPlatform) {
        // A copy's own directory is temporary, so its runs are saved in the user's.
        const directories = {
          directory: copy ? options.directory : directory,
          sibling: lab.siblingDirectory,
        };
        lab.savedRuns = new SavedRuns(lab, options.snapshotPlatform, directories, lab.#recording);
      }
    } catch (error) {
      await lab.stop();
      throw error;
    }
    return lab;
  }

  private constructor(
    options: LabOptions,
    { bus, journal, frames, cluster }: Pick<Lab, 'bus' | 'journal' | 'frames' | 'cluster'>,
    local?: Lab,
  ) {
    const { platform, launcher, createClusterDirectory, installation, directory, snapshotPlatform } = options;
    const { clock, disk } = platform;
    const { clientPlatform } = cluster;
    const history = new History((clientId) => this.findProcessId(clientId));
    this.platform = platform;
    this.clock = clock;
    this.directory = directory;
    this.brokerCount = options.brokerCount ?? 1;
    this.copy = options.copy;
    this.createClusterDirectory = createClusterDirectory;
    this.restart = options.restart;
    this.dataFallback = options.previous?.dataFallback ?? null;
    this.state = (local ?? options.previous)?.state ?? new StateStore(disk, directory);
    this.#local = local;
    this.remote =
      local?.remote ??
      new RemoteConnection<Lab>(this, (...remote) => this.#createRemoteLab(options, ...remote));
    this.cluster = cluster;
    this.startTemporaryLab = async (temporary) =>
      startTemporaryLab(launcher, createClusterDirectory(), temporary, (overrides) =>
        Lab.start({ platform, createClusterDirectory, installation, ...overrides }),
      );
    this.bus = bus;
    this.journal = journal;
    this.#idleJournal = new Journal(bus, {
      eventsMax: IDLE_FRAMES_MAX,
      accepts: (event) => isUserVisibleEvent(event) && frames.isIdleEvent(event),
    });
    this.startedAtMs = clock.nowMs();
    this.#launcher = launcher;
    this.#diskReserve = options.diskReserve;
    this.frames = frames;
    this.topicResolver = createTopicResolver(cluster);
    this.faults = this.#createFaults();
    this.snapshots = snapshotPlatform && new SnapshotService(this, snapshotPlatform);
    this.searches = options.searches;
    this.simulate = options.simulate && withSignal(options.simulate, () => this.#simulations.signal);
    this.history = history;
    this.#tracker = new InstanceTracker(
      history,
      (observation) => bus.publish('client.observed', observation),
      (clientId) => this.processes.createExternalId(clientId),
    );
    this.processes = new ProcessManager({
      clock,
      bus,
      launcher,
      lists: new RecordLists(platform),
      connection: createProcessConnection(cluster),
      findFrame: (clientId, api, errorCode) => history.clients.findLastFrame(clientId, api, errorCode),
      findTopic: (name) => cluster.metadata.topic(name),
      admit: (workspace, settings) => {
        this.requireWritable();
        this.workspaces.admit(workspace, settings);
      },
    });
    this.recorder = new Recorder(this);
    this.workspaces = this.#createWorkspaces();
    this.#consumers = ISOLATION_LEVELS.map(
      (level) => new LabConsumer(level, { platform: clientPlatform, bus, cluster }),
    );
    this.logs = withHistory(cluster.logs, history, cluster.metadata, PRESENT);
    this.lanes = new LaneViews({ clock, getState: () => createPresentState(this) });
    this.scanWorker = options.scanWorker ?? new InlineScanWorker(platform);
    this.opened = local?.opened ?? new LogSourceRegistry({ disk, clock, bus, scanWorker: this.scanWorker });
    this.recentPaths = (local ?? options.previous)?.recentPaths ?? new RecentPaths(this.state, disk);
    this.untickedTopics = new UntickedTopics(this, local, (local ?? options.previous)?.untickedTopics);
    this.installation = installation;
    this.demo = new Demo(this, () => this.savedRuns?.saveDemo());
    this.scenarios = new ScenarioRunner(this, options.scenarios ?? []);
    this.lessons = new LessonRunner(this, options.lessons ?? []);
    this.#subscribe();
    this.stateReporter = new StateReporter(this);
  }

  #createFaults(): FaultInjector {
    return createFaultInjector(
      this,
      (clientId) => isLabConsumer(clientId) || this.workspaces.isTemporaryClient(clientId),
      (...target) => this.#tracker.isFaultTarget(...target),
    );
  }

  #createWorkspaces(): Workspaces {
    const { platform, cluster, processes, history, copy } = this;
    return new Workspaces({
      cluster,
      processes,
      history,
      // A snapshot of this lab has the same topic IDs, so its copy must not see the user's claims.
      state: copy && !this.#local ? new StateStore(platform.disk, copy.path) : this.state,
      namePrefix: this.#local && `${SHARED_NAME_PREFIX}${platform.random.nextBytes(3).toString('hex')}-`,
      keepsDemoTopic: this.remote.createDemoTopicCheck(cluster),
      onChange: () => this.stateReporter.request(),
    });
  }

  #createRemoteLab(options: LabOptions, cluster: Cluster, bus: EventBus): Lab {
    const lab = new Lab(options, { bus, cluster, journal: new Journal(bus), frames: new FrameStore() }, this);
    lab.scope.add(followPolls(lab));
    lab.scope.add(
      this.bus.subscribe(({ type, data }) => {
        if (type === 'opened.changed' || type === 'inspect.progress') bus.publish(type, data);
      }),
    );
    return lab;
  }

  #subscribe(): void {
    const { cluster, bus, frames, journal, history } = this;
    const limiter = new RecordingLimiter(this.clock, bus, (id) => this.workspaces.isLabClient(id));
    bus.limit = limiter;
    this.scope.add(() => limiter.flush());
    cluster.brokerEvents?.observe((exchange) => frames.add(exchange, this.topicResolver));
    // The coordinators load their state, and may resume writing markers, while the brokers start.
    for (const event of journal.since(0)) history.add(event);
    if (journal.lastEvictedSeq > 0) history.trim(journal.lastEvictedSeq);
    journal.onEvicted = (events) => {
      this.#excerptKeeper.keep(events);
      history.trim(journal.lastEvictedSeq);
    };
    this.#recording.add(bus.subscribe((event) => this.#record(event)));
    this.#recording.add(bus.track(this.#tracker));
    this.#recording.add(reportPositions(bus, history, this.#tracker));
    this.scope.add(
      bus.subscribe(({ type, data, nodeId }) => {
        if (type === 'broker.stateChanged' && data.state === 'stopping') this.faults.dropHeld(nodeId);
        if (type !== 'topic.deleted') return;
        this.lanes.forgetTopic(data.topic);
        if (this.recipes.at(-1)?.topics.includes(data.topic)) this.endRecipe();
      }),
    );
    for (const each of [journal, this.#idleJournal]) this.#recording.add(() => each.close());
    for (const listener of [this.#recording, this.processes]) this.scope.add(() => listener.close());
    this.scope.add(() => this.stateReporter.close());
  }

  #record(event: AnyEvent): void {
    const { frames, history } = this;
    frames.record(event);
    if (isUserVisibleEvent(event)) history.add(event, frames.isIdleEvent(event));
    this.recorder.handle(event);
  }

  get excerpts(): LabContext['excerpts'] {
    return this.#excerptKeeper.excerpts;
  }

  /** The directory of the other broker count, which need not exist. On a copy, it is the one beside the data directory. */
  get siblingDirectory(): string {
    const { disk } = this.platform;
    const count = this.copy ? readBrokerCount(disk, this.directory) : this.brokerCount;
    return getClusterDirectory(disk, this.directory, count === 1 ? 3 : 1);
  }

  /** The lab of the embedded broker, which is this one unless it runs on a remote cluster. */
  get local(): Lab {
    return this.#local ?? this;
  }

  get isStopped(): boolean {
    return this.#stopped !== undefined;
  }

  /** Kills the processes, then shuts the broker down cleanly. Repeated calls return the same promise. */
  stop(): Promise<void> {
    this.#stopped ??= this.#stop();
    return this.#stopped;
  }

  async #stop(): Promise<void> {
    this.recorder.close();
    this.#simulations.abort();
    if (this.savedRuns) {
      // The kills and the shutdown that follow are not part of the user's run.
      this.stateReporter.catchUp();
      this.#recording.close();
    }
    await Promise.all([this.snapshots?.close(), this.comparisons.clear()]);
    if (this.#local === undefined) {
      await this.remote.close();
      await Promise.all([this.lessons.close(), this.scenarios.close()]);
      await this.#launcher.close();
      await this.opened.closeAll();
    }
    await Promise.all(this.#consumers.map((consumer) => consumer.close()));
    await this.cluster.close().finally(() => this.scope.close());
  }

  requireWritable(): void {
    if (this.#local !== undefined && (this.isStopped || !this.remote.view()?.isWritable))
      throw labError(
        'READ_ONLY',
        labMessage('lab.readOnly', { bootstrap: this.cluster.bootstrap }),
        'hint.enableWriting',
      );
  }

  /** Records the end of the open recipe, if there is one. */
  endRecipe(): void {
    this.recipes = this.recipes.map((run) => ({ ...run, endSeq: run.endSeq ?? this.history.last }));
  }

  /** Cancels the lessons and scenarios, deletes the saved runs and empties the lab. */
  async reset({ includeProgress }: { readonly includeProgress: boolean }): Promise<void> {
    this.requireWritable();
    await Promise.all([this.scenarios.close(), this.lessons.close(), this.processes.clear('sandbox')]);
    this.savedRuns?.clear();
    this.processes.lists.recent = [];
    await this.empty(() => {
      if (includeProgress) clearProgress(this.state);
    });
  }

  /**
   * Deletes the lab's processes, topics, transactional IDs and groups, the demo's run and the recorded history.
   * @param beforeDeletion See `Workspaces.clearAll`. It can use the reserved disk space.
   */
  async empty(beforeDeletion: () => void): Promise<void> {
    this.rerun?.stop();
    this.#simulations.abort();
    this.#simulations = new AbortController();
    // On a full disk, the sandbox's producers would use up the released space.
    await this.processes.clear('sandbox');
    await this.comparisons.clear();
    this.stepper.stop('dropped');
    this.#diskReserve?.release();
    await this.removals
      .ignoreDuring(() => this.#empty(beforeDeletion))
      .finally(() => this.#diskReserve?.restore());
  }

  async #empty(beforeDeletion: () => void): Promise<void> {
    await this.cluster.control?.start();
    this.faults.clear();
    const forgetTicks = this.untickedTopics.prepareReset();
    await this.workspaces.clearAll(beforeDeletion).catch(async (error: unknown) => {
      // The demo's processes have already been removed.
      await this.demo.stop();
      throw error;
    });
    await this.cluster.files?.removeDeleted();
    this.stateReporter.flush();
    for (const store of [this.journal, this.#idleJournal, this.frames, this.history, this.#excerptKeeper])
      store.clear();
    this.removals.clear();
    this.recorder.clear();
    this.rerun = undefined;
    this.unsentTopics = undefined;
    this.placements.clear();
    this.processes.recordNumbers.clear();
    this.processes.pruneLists();
    this.recipes = [];
    forgetTicks();
    this.launchTarget = null;
    this.startedAtMs = this.clock.nowMs();
    await Promise.all([this.savedRuns?.beginRun(), this.demo.clear()]);
    this.bus.publish('lab.reset', { startedAtMs: this.startedAtMs });
  }

  /**
   * Returns a lesson's cluster, an opened directory or log snapshot, or by default this lab's cluster.
   * @throws {LabError} NOT_OPENED, or NO_HISTORY or EVICTED if the position is not recorded.
   */
  async getSource({ source: id, at }: SourceRef): Promise<Source> {
    if (id === undefined)
      return createLabSource(
        this,
        {
          isLesson: false,
          findStory: (subject) => this.demo.findStory(subject),
          demoRun: this.demo.currentRun,
          demoRunStarts: this.demo.runStarts,
        },
        at,
      );
    const lesson = this.lessons.findRecording(id);
    const scripted = lesson?.temporary.lab ?? this.scenarios.findTemporaryLab(id);
    if (scripted)
      return createLabSource(
        scripted,
        { isLesson: lesson !== undefined, findStory: () => lesson?.story },
        at,
      );
    return createOpenedSource(this.opened.get(id), this.platform, at);
  }

  /** Returns the retained events, including the latest idle exchanges, oldest first. */
  listEvents(): readonly AnyEvent[] {
    return [...listRecordedEvents(this), ...this.#idleJournal.since(0)].sort((a, b) => a.seq - b.seq);
  }

  /** Returns the contents of a diagnostics file. `error` is a result of `createErrorReport`. */
  createDiagnostics(error: string | null): string {
    const { about } = this.installation;
    return formatDiagnostics({ about, nowMs: this.clock.nowMs(), error, events: this.journal.since(0) });
  }

  /** Returns the process ID of a lab process or of an external client.id; null for the lab's internal clients. */
  findProcessId(clientId: string | null): string | null {
    const isExternal = clientId && !this.workspaces.isLabClient(clientId);
    return isExternal ? createExternalProcessId(clientId) : this.processes.findProcessId(clientId);
  }

  /** Returns the sorted names of the topics that the demo and the sandbox show. */
  topicNames(): readonly string[] {
    return this.workspaces
      .listTopics()
      .map((topic) => topic.name)
      .sort();
  }

  createTopic(topic: string, partitions: number): Promise<void> {
    return createTopic(this, topic, partitions);
  }

  writeSeedRecords(topic: string, records: readonly PartitionedRecord[]): Promise<void> {
    return writeSeedRecords(this, topic, records);
  }

  watch(topic: string): void {
    for (const log of this.cluster.metadata.partitions(topic))
      for (const consumer of this.#consumers) consumer.watch(log);
  }
}
