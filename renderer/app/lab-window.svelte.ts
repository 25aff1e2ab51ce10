import { createContext, tick, untrack } from 'svelte';
import { isSamePartition, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { CommandTarget } from '#core/doctor/kafka-commands.ts';
import type { ChallengeId, LessonId } from '#core/lab-api/course-outline.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import type { ClaimId } from '#core/lab-api/views/scenario-views.ts';
import type { SavedRunView } from '#core/lab-api/views/snapshot-views.ts';
import type { StorySubject } from '#core/lab-api/views/story-views.ts';
import type { Workspace } from '#core/lab-api/workspace.ts';
import { CourseStore } from '../features/course/course-store.svelte.ts';
import { DemoStore } from '../features/demo/demo-store.svelte.ts';
import { LogsStore } from '../features/logs/logs-store.svelte.ts';
import { OffsetSummaryStore } from '../features/logs/summary/offset-summary-store.svelte.ts';
import { LabStore, type ProcessAction } from '../features/processes/lab-store.svelte.ts';
import { SnapshotsStore } from '../features/snapshots/snapshots-store.svelte.ts';
import { SourceOpener } from '../features/sources/source-opener.svelte.ts';
import { SourceStore } from '../features/sources/source-store.svelte.ts';
import { SliderStore } from '../features/timeline/slider-store.svelte.ts';
import { TimelineStore } from '../features/timeline/timeline-store.svelte.ts';
import { TransactionsStore } from '../features/transactions/transactions-store.svelte.ts';
import {
  type Area,
  type InspectTab,
  isInspectTab,
  parseArea,
  type RailEntry,
  SNAPSHOT_TABS,
} from './areas.ts';
import { Cursor } from './connection/cursor.svelte.ts';
import { LabSession, toLabFailure } from './connection/lab-session.svelte.ts';
import { loadViews } from './connection/live-view.svelte.ts';
import { Ticker } from './connection/ticker.svelte.ts';
import type { DiagnosticsStore } from './errors/diagnostics-store.svelte.ts';
import { loadView, type SavedView, saveView } from './saved-view.ts';
import { SelectedBatchStore } from './selection/selected-batch-store.svelte.ts';
import { SelectionStore } from './selection/selection-store.svelte.ts';
import { SettingsStore } from './settings-store.svelte.ts';
import { Announcer } from './shell/announcer.svelte.ts';
import { LayoutStore } from './shell/layout-store.svelte.ts';
import { PanelsStore, type PlayedQuestion } from './shell/panels-store.svelte.ts';
import { ToastsStore } from './shell/toasts-store.svelte.ts';

/** Margin before the start of a run, so that its first append has a positive time. */
const RUN_LEAD_MS = 200;

/** The state that features share, and the navigation between them. */
export class LabWindow {
  readonly ticker: Ticker = new Ticker(() => this.source.pastState?.atMs ?? null);
  readonly cursor = new Cursor();
  readonly settings: SettingsStore = new SettingsStore(
    async (changes) =>
      this.session.isOpen && this.attempt(() => this.session.call('lab.updateWindowSettings', changes)),
  );
  readonly selection = new SelectionStore();
  readonly toasts = new ToastsStore();
  readonly announcer = new Announcer();
  readonly panels = new PanelsStore();
  readonly layout = new LayoutStore(this.settings);
  readonly session = new LabSession(this.ticker);
  /** The view before the page was reloaded. Null in a new window. */
  readonly savedView = loadView();
  readonly source = new SourceStore(this.session, this.ticker, this.cursor, this.savedView?.source);
  readonly labStore = new LabStore(this.session, this.source);
  readonly timeline = new TimelineStore(this.session, this.source, this.labStore.lanes);
  readonly transactions = new TransactionsStore(this.session, this.source);
  readonly logs: LogsStore = new LogsStore(this.session, this.source, () => this.area === 'logs');
  readonly offsetSummary = new OffsetSummaryStore(this.session, this.source);
  readonly snapshots: SnapshotsStore = new SnapshotsStore(this);
  readonly opener: SourceOpener = new SourceOpener(this);
  readonly demo: DemoStore = new DemoStore(this);
  readonly course: CourseStore = new CourseStore(this);
  readonly slider: SliderStore = new SliderStore(this);
  readonly inspected: SelectedBatchStore = new SelectedBatchStore(this);
  readonly diagnostics: DiagnosticsStore;
  /** Whether the presenter view covers the screens that have a story. */
  isPresenting = $state(this.savedView?.isPresenting ?? false);
  /** The run of the recipe on screen, to which the headline, Back and Next are limited. */
  storyRun: RecordedRun | undefined = $state.raw();
  /** Undefined in a new window until `resume` or the user chooses one. */
  #area: Area | undefined = $state(this.savedView?.area);
  /** The demo or the sandbox, whichever was left last. */
  #labArea: Area | undefined;
  /** The tab that was shown when the user left Inspect. */
  #inspectTab: InspectTab = 'logs';

  constructor(diagnostics: DiagnosticsStore) {
    this.diagnostics = diagnostics;
    diagnostics.session = this.session;
    this.session.getPastState = () => (this.source.isLive ? this.source.pastState : null);
    this.session.isRewound = () => this.source.isLive && this.cursor.isPast;
  }

  get area(): Area {
    return this.#area ?? 'start';
  }

  /** Opens a new window in the area that the user left last, or in Logs if a path was given. Call it once connected. */
  resume(): void {
    const { lab } = this.session;
    if (lab?.snapshotCopy) this.#area ??= 'sandbox';
    this.#area ??= lab?.launchSourceId ? 'logs' : (parseArea(lab?.windowSettings.area) ?? 'start');
    // Selecting a remote cluster reloads the page, and the course cannot show that cluster.
    if (this.#area === 'course' && this.session.isRemote) this.#area = 'logs';
  }

  /** Switches to an area. `inspect` stands for the tab that was shown last. The course, the demo and the sandbox leave any opened files. */
  goTo(target: Area | RailEntry): void {
    if (target === 'course' && this.#leaveRemoteForCourse()) return;
    if (
      target === 'demo' ||
      target === 'sandbox' ||
      (target === 'course' && this.source.openedId !== undefined)
    )
      this.source.select(undefined);
    const previous = this.area;
    if (isInspectTab(previous)) this.#inspectTab = previous;
    if (SNAPSHOT_TABS.includes(this.#inspectTab) && !this.source.capabilities.hasReplay)
      this.#inspectTab = 'logs';
    this.#area = target === 'inspect' ? this.#inspectTab : target;
    // Logs and Transactions select an item by default. Clear it in other areas, where the inspector would show an
    // unrelated item.
    if (this.#area !== previous) this.selection.clearDefault();
    // The demo and the sandbox draw only their own clients and topics.
    if (previous === 'demo' || previous === 'sandbox') this.#labArea = previous;
    if ((target === 'demo' || target === 'sandbox') && target !== (this.#labArea ?? target))
      this.selection.clear();
    // A selection follows only into Inspect and back.
    const showsSelection = isInspectTab(this.#area) || target === 'demo' || target === 'sandbox';
    if (target !== previous && !showsSelection) this.selection.clear();
  }

  /** Lessons need the built-in broker. If a remote cluster is selected, returns true and reloads the page on the lab's course. */
  #leaveRemoteForCourse(page?: Pick<SavedView, 'lesson' | 'challenge'>): boolean {
    const { session } = this;
    if (!session.isRemote) return false;
    void this.attempt(() =>
      session.switchCluster(async () => {
        await session.call('remote.select', { isSelected: false });
        saveView({ area: 'course', ...page });
      }),
    );
    return true;
  }

  /** Leaves the replay when its log snapshot is no longer selected. Call it in an effect. */
  leaveClosedReplay(): void {
    if (SNAPSHOT_TABS.includes(this.area) && this.source.openedId === undefined)
      untrack(() => this.goTo(this.#labArea ?? 'logs'));
  }

  /**
   * Selects the temporary cluster of the lesson on screen, so that its diagrams open that cluster's requests and logs. Returns to
   * the lab when that cluster is deleted or the area needs a running cluster. Call it in an effect.
   */
  followLessonSource(): void {
    const { isBuiltIn, isScripted } = this.source.capabilities;
    if (!isBuiltIn) return;
    const readsRun = this.area === 'course' || (isScripted && isInspectTab(this.area));
    const run = readsRun ? this.course.lesson?.run : null;
    untrack(() => this.source.selectRun(run));
  }

  /** The workspace that the current area shows; null in areas that show the whole broker. */
  get workspace(): Workspace | null {
    if (this.source.openedId !== undefined) return null;
    if (this.area === 'demo' || this.area === 'sandbox') return this.area;
    return this.area === 'course' ? 'scenario' : null;
  }

  /** The origin for displayed times: the start of the demo or lesson on screen, otherwise the start of the lab. */
  readonly runStartMs = $derived.by(() => {
    // Files keep the origin of their export, or else count from the first recorded event. Without either, times are shown as dates.
    if (this.source.openedId !== undefined)
      return (
        this.source.view?.archive?.timeline.originMs ??
        this.timeline.items[0]?.atMs ??
        Number.POSITIVE_INFINITY
      );
    const labStartMs = this.session.lab?.startedAtMs ?? 0;
    const demoStartMs = this.isDemoShown ? this.demo.currentRun?.startedAtMs : undefined;
    const run = this.course.lesson?.run;
    if (this.source.capabilities.isScripted && run) return run.startedAtMs - RUN_LEAD_MS;
    if (demoStartMs === undefined) return labStartMs;
    return Math.max(labStartMs, demoStartMs - RUN_LEAD_MS);
  });

  /**
   * The origin for the timestamps of records and transactions. On a remote cluster they are shown as dates, which can be
   * matched with an application's own logs.
   */
  get timestampOriginMs(): number {
    return this.source.capabilities.isPolled ? Number.POSITIVE_INFINITY : this.runStartMs;
  }

  /** The bootstrap address of the selected cluster, or a placeholder for files. */
  get bootstrap(): string {
    return (this.source.isLive && this.session.lab?.bootstrap) || 'localhost:9092';
  }

  /** The cluster that suggested Apache Kafka commands connect to. */
  get commandTarget(): CommandTarget {
    const remote = this.source.isLive ? this.session.lab?.remote : null;
    const isSecured = remote?.isSelected === true && remote.securityProtocol !== 'PLAINTEXT';
    return { bootstrap: this.bootstrap, isSecured };
  }

  /** Runs a user action and shows a toast if it fails. Returns whether it succeeded. */
  async attempt(action: () => Promise<unknown>): Promise<boolean> {
    try {
      await action();
      return true;
    } catch (error) {
      this.toasts.addFailure(toLabFailure(error));
      return false;
    }
  }

  /** Switches the broker's protocol. On the demo's screen this restarts a run in progress, after confirmation. */
  async setTransactionVersion(transactionVersion: TransactionVersion): Promise<void> {
    if (this.isDemoShown) await loadViews(this.demo.run);
    if (this.isDemoShown && this.demo.hasStarted) this.panels.protocolToConfirm = transactionVersion;
    else await this.#switchProtocol(transactionVersion);
  }

  /** Switches the broker's protocol and starts a new run of the demo. */
  async restartDemo(transactionVersion: TransactionVersion): Promise<void> {
    if (await this.#switchProtocol(transactionVersion)) await this.demo.reset();
  }

  #switchProtocol(transactionVersion: TransactionVersion): Promise<boolean> {
    return this.attempt(async () => {
      await this.session.call('lab.setTransactionVersion', { transactionVersion });
      await this.session.describe();
    });
  }

  /** Whether the selected source has no recorded events. */
  get lacksTimeline(): boolean {
    const { source, timeline } = this;
    if (source.capabilities.isBuiltIn) return false;
    return timeline.isLoaded ? timeline.items.length === 0 : !source.view?.archive?.timeline.events;
  }

  get isDemoShown(): boolean {
    return this.workspace === 'demo' && !this.session.isReadOnly;
  }

  get isLessonShown(): boolean {
    return this.workspace === 'scenario' && this.course.lesson !== null;
  }

  /** The subject of the presenter view, or null if it is closed or the current screen has no story. */
  get presented(): StorySubject | 'replay' | null {
    return this.isPresenting ? this.#findStorySubject() : null;
  }

  /** Opens or closes the presenter view. A screen without a story is left for the demo or the snapshot's replay. */
  togglePresenting(): void {
    this.isPresenting = !this.isPresenting;
    if (!this.isPresenting) return;
    this.selection.clear();
    if (this.#findStorySubject() !== null) return;
    this.goTo(this.source.capabilities.hasReplay && !this.lacksTimeline ? 'replay' : 'demo');
  }

  #findStorySubject(): StorySubject | 'replay' | null {
    const { workspace, source, session } = this;
    if (session.lab === null) return null;
    if (source.capabilities.hasReplay)
      return (this.area === 'replay' || this.area === 'verify') && !this.lacksTimeline ? 'replay' : null;
    if (source.capabilities.isScripted) return this.isLessonShown ? 'lesson' : null;
    return (workspace === 'demo' || workspace === 'sandbox') && !session.isReadOnly ? workspace : null;
  }

  /** True while a lesson on screen waits for the user's prediction. */
  get isQuestionShown(): boolean {
    return this.isLessonShown && this.course.lesson?.isAwaitingPrediction === true;
  }

  /** Whether B opens the hex view. In a lesson's question it selects an answer, and in the demo it kills the producer. */
  get isHexKeyFree(): boolean {
    return !this.isQuestionShown && !this.isDemoShown;
  }

  /** Opens the Export dialog. The demo, the sandbox and a recipe tick their own topics, and the other areas all. */
  async openExport(recipe?: SnapshotsStore['recipe']): Promise<void> {
    const { workspace } = this;
    const isRun = (workspace === 'sandbox' || workspace === 'demo') && !this.session.isReadOnly;
    const openTopic = isInspectTab(this.area) ? this.logs.open?.topic : undefined;
    await this.snapshots.openDialog(isRun ? workspace : undefined, { recipe, openTopic });
  }

  /** Opens the Run again dialog on an opened log snapshot or, by default, on the current run. */
  openRerun(source?: string, asked?: PlayedQuestion): void {
    this.panels.rerun = { source, asked };
  }

  /** Opens a saved run, and the Run again dialog on it. */
  async openSavedRerun(saved: SavedRunView): Promise<void> {
    await this.opener.showSavedRun(saved);
    if (this.source.view?.filePath === saved.path) this.openRerun(this.source.openedId);
  }

  /** Selects a request by its number. */
  selectFrame(number: number): void {
    void this.attempt(async () => {
      const frame =
        this.timeline.findFrame(number) ??
        (await this.session.call('requests.read', { ...this.source.ref, frame: number })).summary;
      this.selection.select({ kind: 'frame', frame });
    });
  }

  /** Runs a command from a process card. */
  async runProcessAction(processId: string, action: ProcessAction): Promise<void> {
    await this.attempt(() => this.labStore.runCommand(processId, action));
  }

  /** Opens the selection in its own area: a batch in the hex view, or a transaction in Transactions. */
  async openSelection(): Promise<void> {
    const selected = this.selection.current;
    if (selected?.kind === 'batch') await this.openBytes(selected);
    if (selected?.kind === 'transaction') this.openTransaction(selected.transactionalId);
    if (selected?.kind === 'epochEntry') this.openTransaction(selected.transactionalId);
  }

  /** Selects a batch in the table of Logs. */
  async openBatch(ref: TopicPartition, baseOffset: number, offset = baseOffset): Promise<void> {
    const { topic, partition } = ref;
    this.goTo('logs');
    this.logs.showTable();
    this.selection.select({ kind: 'batch', topic, partition, baseOffset, offset });
    await this.attempt(() => this.logs.follow({ topic, partition, baseOffset }));
  }

  /** Selects a batch in Logs and opens the hex view. */
  async openBytes(
    ref: TopicPartition & { readonly baseOffset: number; readonly offset: number },
  ): Promise<void> {
    await this.openBatch(ref, ref.baseOffset, ref.offset);
    await this.attempt(() => this.logs.openHexView());
  }

  /** Selects the record at an offset in Logs. If the record is gone, shows its place in the table and reports that instead. */
  async openOffset(ref: TopicPartition, offset: number): Promise<void> {
    await this.attempt(async () => {
      const sourceId = this.source.id;
      const batch = await this.logs.findBatchOfRecord(ref, offset);
      if (sourceId !== this.source.id) return;
      if (batch !== undefined) return this.openBatch(ref, batch.baseOffset, offset);
      this.goTo('logs');
      this.logs.showTable();
      this.selection.clear();
      await this.logs.openPartition(ref);
      // A committed offset is often the log end, where no record is missing.
      if ((await this.logs.jumpTo(offset)) === null) return;
      // A newly opened partition selects its newest record, which would be taken for the requested one.
      await tick();
      this.selection.clearDefault();
      const text = `${partitionName(ref)} @${offset}`;
      this.toasts.add({ glyph: 'gap', title: '', titleKey: this.logs.explainMissing(offset), text });
    });
  }

  /** Leaves any opened files and starts a lesson. */
  openLesson(id: LessonId): void {
    if (this.#leaveRemoteForCourse({ lesson: { id, page: 0 } })) return;
    this.goTo('course');
    void this.course.open(id);
  }

  /** Leaves any opened files and shows a challenge. */
  openChallenge(id: ChallengeId): void {
    if (this.#leaveRemoteForCourse({ challenge: id })) return;
    this.goTo('course');
    void this.course.openChallenge(id);
  }

  /** Leaves any opened files and shows a claim in the table of claims. */
  openClaim(id: ClaimId): void {
    this.goTo('course');
    this.course.showClaims(id);
  }

  openTransaction(transactionalId: string): void {
    this.goTo('transactions');
    this.selection.select({ kind: 'transaction', transactionalId });
    this.transactions.show(transactionalId);
  }

  /** Shows the state records of the selected batch's transaction, if the source has them. The batch stays selected. */
  async openBatchTransaction(): Promise<void> {
    const selected = this.selection.current;
    const { batch, transaction } = this.inspected;
    const id = batch?.batch.transactionalId;
    if (selected === null || !id) return;
    await loadViews(transaction, this.transactions.list);
    if (this.selection.current !== selected || !this.transactions.find(id)) return;
    // A copy, because leaving an area clears its default selection.
    this.selection.select({ ...selected });
    this.goTo('transactions');
    this.transactions.show(id, transaction.value?.coordinator);
  }

  /** Opens the record table of a partition. */
  async openTable(ref: TopicPartition): Promise<void> {
    const selected = this.selection.current;
    // Deselect a batch of another partition, which would make Logs switch back to that partition.
    if (selected?.kind === 'batch' && !isSamePartition(selected, ref)) this.selection.clear();
    this.goTo('logs');
    this.logs.showTable();
    await this.attempt(() => this.logs.openPartition(ref));
  }

  /** Saves the current area and source for a reload, and the area for the next launch. Call it in an effect. */
  saveView(): void {
    const area = this.#area;
    if (area === undefined) return;
    const lesson = this.course.bookmark;
    const challenge = this.course.challenge?.challenge.id;
    saveView({ area, lesson, challenge, source: this.source.openedId, isPresenting: this.isPresenting });
    if (area === 'start' || area === 'settings' || SNAPSHOT_TABS.includes(area)) return;
    // If this fails, the next launch only opens an earlier area, which is not worth an error message.
    untrack(() => this.session.call('lab.updateWindowSettings', { area }).catch(() => undefined));
  }
}

/** Gets and sets the `LabWindow` in the Svelte context. Call them during component initialisation. */
export const [useLabWindow, setLabWindow] = createContext<LabWindow>();
