import { SvelteMap } from 'svelte/reactivity';
import type { Message } from '#core/base/message.ts';
import type { TaskControl } from '#core/base/task.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import {
  type ExportedFileView,
  type ExportedNamesView,
  type ExportScope,
  type ExportTopicView,
  FULL_SELECTION,
  REDACTABLE_PARTS,
  type SavedRunKind,
  SNAPSHOT_ARCHIVE_PARTS,
  type SnapshotArchivePart,
  type SnapshotPlanView,
} from '#core/lab-api/views/snapshot-views.ts';
import { getPinKey, type Note } from '#core/lab-api/views/story-views.ts';
import { BackgroundJob } from '../../app/connection/background-job.svelte.ts';
import { desktop } from '../../app/connection/desktop.ts';
import { type LabSession, toLabFailure } from '../../app/connection/lab-session.svelte.ts';
import { LiveView, loadViews } from '../../app/connection/live-view.svelte.ts';
import type { SourceStore } from '../sources/source-store.svelte.ts';
import { selectTopics } from './export/select-topics.ts';
import { downloadFile } from './file-transfer.ts';
import { type DraftDependencies, DraftStore } from './notes/draft-store.svelte.ts';

const PLAN_INTERVAL_MS = 1000;
/** The pause before the names are listed again, as a multiple of the time that their scan took. */
const NAMES_IDLE_FACTOR = 10;

/** A request to save a partition, a segment or records to a file. */
export interface SaveLogDataRequest {
  readonly topic: string;
  readonly partition: number;
  readonly part: ExportScope;
  /** File name. */
  readonly name: string;
}

/** The time range to export. A null bound is open-ended. */
export type ExportTimeRange =
  | { readonly kind: 'all' }
  | { readonly kind: 'last'; readonly minutes: number }
  | { readonly kind: 'between'; readonly fromMs: number | null; readonly toMs: number | null };

/** The unparsed inputs of a custom time range. */
export interface TimeRangeInputs {
  readonly from: string;
  readonly to: string;
}

/** The state of the Export dialog, and the saving of parts of a log. */
export class SnapshotsStore {
  readonly topics: LiveView<readonly ExportTopicView[]>;
  /** Null while no topic is ticked. */
  readonly plan: LiveView<SnapshotPlanView | null>;
  readonly names: LiveView<ExportedNamesView | null>;
  readonly draft: DraftStore;
  /** The job that exports a log snapshot. */
  readonly exportJob = new BackgroundJob();
  /** The job that saves a partition, a segment or records to a file. */
  readonly saving = new BackgroundJob();
  isDialogOpen = $state(false);
  /** Whether the dialog shows the notes, the time range, the parts and the names. */
  isSelectionShown = $state(false);
  format: 'fence' | 'html' = $state('fence');
  isRedacted = $state(false);
  /** Whether the file has the producers' unsent records and patterns. Each export and each format begins without them. */
  hasUnsentRecords = $state(false);
  /** The run and the result of the recipe whose button opened the dialog. */
  recipe: { readonly run: RecordedRun; readonly result: string } | undefined = $state.raw();
  /** Returns the recipe whose result the sandbox shows. The sandbox sets it. */
  findFinishedRecipe: () => SnapshotsStore['recipe'] = () => undefined;
  /** Set while `restartLab` waits for the user's decision. */
  failedSave: {
    readonly message: Message;
    readonly hint: Message | null;
    readonly answer: (discardsRun: boolean) => void;
  } | null = $state.raw(null);
  /** Limits the exported timeline events and requests. */
  timeRange: ExportTimeRange = $state.raw({ kind: 'all' });
  timeRangeInputs: TimeRangeInputs = $state.raw({ from: '', to: '' });
  /** The parts to include in the archive. */
  parts: readonly SnapshotArchivePart[] = $state.raw(SNAPSHOT_ARCHIVE_PARTS);
  exportedFile: ExportedFileView | null = $state.raw(null);
  /** Name of the file being saved. */
  savingName = $state('');
  /** The run that was on screen when the dialog opened. */
  #place: SavedRunKind | undefined = $state();
  /** Counts the plans and the openings of the dialog, so that an outdated plan does not choose the draft. */
  #planCount = 0;
  /** The topic that was open in Inspect when the dialog opened. */
  #openTopic: string | undefined = $state();
  /** The topics that the user had unticked before the dialog opened. They are read once, so that rows do not move. */
  #unticked: readonly string[] | undefined = $state.raw();
  /** The user's changes to the default, by topic. */
  readonly #ticks = new SvelteMap<string, boolean>();
  readonly #session: LabSession;
  readonly #source: SourceStore;
  readonly #dependencies: DraftDependencies;
  #namesRead = new AbortController();

  constructor(dependencies: DraftDependencies) {
    const { session, source } = dependencies;
    this.#session = session;
    this.#source = source;
    this.#dependencies = dependencies;
    this.topics = new LiveView<readonly ExportTopicView[]>(
      [],
      async () => {
        const input = { source: source.id };
        this.#unticked ??= await session.call('snapshots.listUnticked', input);
        return session.call('snapshots.listTopics', input);
      },
      PLAN_INTERVAL_MS,
    );
    this.plan = new LiveView<SnapshotPlanView | null>(null, () => this.#readPlan(), PLAN_INTERVAL_MS);
    this.names = new LiveView<ExportedNamesView | null>(null, () => this.#readNames(), PLAN_INTERVAL_MS);
    this.draft = new DraftStore(dependencies);
  }

  /** The keys of the topics to export. */
  readonly ticked: ReadonlySet<string> = $derived.by(
    () =>
      new Set(
        this.topics.value
          .filter((topic) => this.#ticks.get(topic.key) ?? this.isDefault(topic))
          .map(({ key }) => key),
      ),
  );

  /** The result of `selectTopics`. Null until the topics are known. */
  get selection(): ReturnType<typeof selectTopics> {
    const place = this.#source.capabilities.hasBrokerControl ? this.#place : null;
    return this.topics.isLoaded
      ? selectTopics(this.topics.value, this.ticked, place, this.recipe?.run)
      : null;
  }

  /** The notes whose step or record the file has. */
  get includedNotes(): readonly Note[] {
    const omitted = new Set(this.plan.value?.omittedNotes.map(getPinKey));
    return this.draft.text.notes.filter((note) => !omitted.has(getPinKey(note)));
  }

  /** Returns true if a topic is ticked when the dialog opens. */
  isDefault({ name, run, isDeleted, isForeign }: ExportTopicView): boolean {
    if (isDeleted) return false;
    if (this.recipe) return this.recipe.run.topics.includes(name);
    if (this.#place === 'demo') return run === 'demo';
    if (this.#unticked?.includes(name)) return false;
    return isForeign ? name === this.#openTopic : this.#place === undefined || run === this.#place;
  }

  /** The text of a saved run's recipe, so that its handout can be exported again. */
  get recipeText(): SnapshotPlanView['recipeText'] {
    return this.plan.value?.recipeText ?? { title: '', description: '' };
  }

  /** The recipe's text or result, while the export has exactly its run. A result can name a record's key, so redaction removes it. */
  get defaultDescription(): string {
    const planned = this.plan.value?.recipe;
    const finished = planned ? this.findFinishedRecipe() : undefined;
    const recipe = this.recipe ?? (finished?.run.sinceSeq === planned?.sinceSeq ? finished : undefined);
    if (!recipe) return this.recipeText.description;
    const { run, result } = recipe;
    const hasOwnTopics =
      this.ticked.size === run.topics.length && run.topics.every((topic) => this.ticked.has(topic));
    return hasOwnTopics && this.timeRange.kind === 'all' && !this.isRedacted ? result : '';
  }

  /** The description that the file will have. */
  get description(): string {
    return this.draft.text.description || this.defaultDescription;
  }

  /** Whether the source has recorded events that an export can include. */
  get hasHistory(): boolean {
    return this.#source.capabilities.isBuiltIn || (this.#source.view?.archive?.timeline.events ?? 0) > 0;
  }

  /** The selected parts that the format and redaction allow. */
  get includedParts(): readonly SnapshotArchivePart[] {
    const parts = this.format === 'html' ? SNAPSHOT_ARCHIVE_PARTS : this.parts;
    return parts.filter((part) => !this.isRedacted || REDACTABLE_PARTS.includes(part));
  }

  /** False for a single file, and for a source that has neither partitions nor events. */
  get isExportable(): boolean {
    const { view } = this.#source;
    return view?.kind !== 'file' && (view?.partitionCount !== 0 || this.hasHistory);
  }

  /** Discards the export selection and result. */
  clear(): void {
    this.#ticks.clear();
    this.#unticked = undefined;
    this.draft.start();
    this.timeRange = { kind: 'all' };
    this.parts = SNAPSHOT_ARCHIVE_PARTS;
    this.hasUnsentRecords = false;
    this.exportedFile = null;
    this.exportJob.clearResult();
    this.isDialogOpen = false;
    this.clearNames();
    this.draft.editedPin = null;
  }

  /** Opens the dialog on the topics of a recipe, of the demo or the sandbox, or by default of the whole source. */
  async openDialog(
    place: SavedRunKind | undefined,
    { recipe, openTopic }: Pick<SnapshotsStore, 'recipe'> & { readonly openTopic: string | undefined },
  ): Promise<void> {
    // The dialog focuses the title, which it shows only once that has loaded.
    await loadViews(...this.draft.views);
    // Other applications' topics start unticked, so a second file of the same incident would otherwise lack them.
    const isRepeated =
      this.#source.capabilities.isPolled && !place && !this.#place && openTopic === this.#openTopic;
    const kept = isRepeated ? [...this.#ticks] : [];
    // An earlier time range or choice of parts would narrow this export unnoticed.
    this.clear();
    for (const [name, isTicked] of kept) this.#ticks.set(name, isTicked);
    this.#place = place;
    this.#openTopic = openTopic;
    this.recipe = recipe;
    this.#planCount++;
    this.draft.start(this.#openingRun);
    this.isSelectionShown = this.draft.isUnsaved;
    for (const view of [this.topics, this.plan, this.draft.leftovers]) view.clear();
    // Text that was typed before the plan has found a recipe would go into the wrong draft.
    if (!recipe && place !== 'demo' && this.#source.capabilities.hasBrokerControl) await loadViews(this.plan);
    this.isDialogOpen = true;
  }

  /** The run from which the dialog was opened. Its text is edited unless the ticks select a recipe alone. */
  get #openingRun(): RecordedRun | undefined {
    return this.recipe?.run ?? (this.#place === 'demo' ? this.#dependencies.demo.currentRun : undefined);
  }

  /**
   * Makes a call that restarts the lab. If the run cannot be saved first, the user decides whether to restart without it.
   * @throws {LabError} The call's error, also if the user cancels.
   */
  async restartLab<T>(call: (options: { readonly discardsRun: boolean }) => Promise<T>): Promise<T> {
    try {
      return await call({ discardsRun: false });
    } catch (error) {
      const { code, localizable } = toLabFailure(error);
      if (code !== 'NOT_SAVED') throw error;
      const discardsRun = await new Promise<boolean>((answer) => {
        this.failedSave = { ...localizable, answer };
      });
      this.failedSave = null;
      if (!discardsRun) throw error;
      return call({ discardsRun });
    }
  }

  chooseFormat(format: SnapshotsStore['format']): void {
    this.format = format;
    this.hasUnsentRecords = false;
    this.#replan();
  }

  toggleRedaction(): void {
    this.isRedacted = !this.isRedacted;
    this.#replan();
  }

  tick(topics: readonly ExportTopicView[], isTicked: boolean): void {
    const input = { source: this.#source.id, topics: topics.map(({ key }) => key), isTicked };
    for (const key of input.topics) this.#ticks.set(key, isTicked);
    void this.#dependencies.attempt(() => this.#session.call('snapshots.setTicked', input));
    this.#replan();
  }

  /** Ticks only the topics that a transactional ID wrote to. */
  async tickTopicsOf(transactionalId: string): Promise<void> {
    const input = { ...FULL_SELECTION, source: this.#source.id, transactionalIds: [transactionalId] };
    const { topicKeys } = await this.#session.call('snapshots.plan', input);
    for (const isTicked of [false, true])
      this.tick(
        this.topics.value.filter(({ key }) => topicKeys.includes(key) === isTicked),
        isTicked,
      );
  }

  chooseTimeRange(timeRange: ExportTimeRange): void {
    this.timeRange = timeRange;
    this.#replan();
  }

  /** Includes or excludes a part of the archive. */
  togglePart(part: SnapshotArchivePart): void {
    const isIncluded = this.parts.includes(part);
    this.parts = SNAPSHOT_ARCHIVE_PARTS.filter((item) =>
      item === part ? !isIncluded : this.parts.includes(item),
    );
    this.#replan();
  }

  /** Reloads the plan. The result of the last export would otherwise hide the checks of the new selection. */
  #replan(): void {
    this.exportedFile = null;
    this.exportJob.clearResult();
    void this.plan.reload();
    this.clearNames();
  }

  /** Discards the listed names, and cancels the scan for them. */
  clearNames(): void {
    this.names.clear();
    this.#namesRead.abort();
    this.#namesRead = new AbortController();
  }

  /**
   * Exports the selection to a path chosen by the user, or as a browser download. Includes the scenario results of an
   * opened snapshot. Returns null if cancelled or failed; see `exportJob.failure`.
   */
  async export(name: string, title: string): Promise<ExportedFileView | null> {
    this.draft.finishEditing();
    const { current, text } = this.draft;
    const { includedNotes, recipeText, description } = this;
    // Files count their times from the first recorded event.
    if (this.#source.openedId !== undefined) await loadViews(this.#dependencies.timeline.view);
    const { runStartMs } = this.#dependencies;
    const selection = await this.#buildSelection();
    if (selection === null) return null;
    const input = {
      ...selection,
      format: this.format,
      redact: this.isRedacted,
      originMs: Number.isSafeInteger(runStartMs) && runStartMs >= 0 ? runStartMs : undefined,
      story: {
        ...text,
        title,
        description,
        hasDefaultTitle: text.title.trim() === '' && recipeText.title === '',
      },
      scenario: this.#source.view?.archive?.scenario ?? null,
    };
    const path = await this.#chooseTarget(name);
    if (path === undefined) return null;
    this.exportedFile = null;
    const written = await this.#write(
      this.exportJob,
      (control) => this.#session.call('snapshots.export', { ...input, path }, control),
      name,
    );
    if (written) await this.draft.markExported(current, includedNotes);
    if (input.source === this.#source.id) this.exportedFile = written;
    return written;
  }

  /** Saves a partition, a segment or records. Returns null if cancelled or failed; see `saving.failure`. */
  async save({ name, ...part }: SaveLogDataRequest): Promise<ExportedFileView | null> {
    const path = await this.#chooseTarget(name);
    if (path === undefined || this.saving.isRunning) return null;
    this.savingName = name;
    return this.#write(this.saving, (control) =>
      this.#session.call(
        'snapshots.save',
        { ...this.#source.ref, ...part, ...this.#unsentOption, path },
        control,
      ),
    );
  }

  /** Saves the file that `call` writes to a path chosen by the user, or as a download. Returns null if cancelled or failed. */
  async saveFile(
    job: BackgroundJob,
    name: string,
    call: (path: string | null, control: TaskControl) => Promise<ExportedFileView>,
  ): Promise<ExportedFileView | null> {
    const path = await this.#chooseTarget(name);
    return path === undefined ? null : this.#write(job, (control) => call(path, control), name);
  }

  /** Runs a write job and downloads its result if needed. `fileName` overrides the download's default name. */
  #write(
    job: BackgroundJob,
    call: (control: TaskControl) => Promise<ExportedFileView>,
    fileName?: string,
  ): Promise<ExportedFileView | null> {
    return job.run(async (control) => {
      const written = await call(control);
      const { download } = written;
      if (download === null) return written;
      const name = fileName ?? written.name;
      await downloadFile(this.#session, { download, name }, (progress) => job.report(progress));
      return { ...written, name };
    });
  }

  /** Returns the chosen path, null for a browser download, or undefined if the user cancelled. */
  async #chooseTarget(name: string): Promise<string | null | undefined> {
    if (desktop === undefined) return null;
    return (await desktop.chooseTarget(name)) ?? undefined;
  }

  async #buildSelection() {
    const { timeRange } = this;
    await loadViews(this.topics, ...(timeRange.kind === 'last' ? [this.#source.time] : []));
    if (this.selection === null) return null;
    const bounds = timeRange.kind === 'between' ? timeRange : { fromMs: null, toMs: null };
    return {
      source: this.#source.id,
      ...this.selection,
      transactionalIds: [],
      fromMs:
        timeRange.kind === 'last'
          ? (this.#source.nowMs ?? Date.now()) - timeRange.minutes * 60_000
          : bounds.fromMs,
      toMs: bounds.toMs,
      parts: this.includedParts,
      ...this.#unsentOption,
    };
  }

  get #unsentOption() {
    return this.hasUnsentRecords ? ({ unsentRecords: 'final' } as const) : {};
  }

  async #readNames(): Promise<ExportedNamesView | null> {
    // Closing the dialog cancels the scan, and must not start another.
    if (!this.isDialogOpen) return null;
    const { signal } = this.#namesRead;
    const startMs = performance.now();
    const selection = await this.#buildSelection();
    const names = selection ? await this.#session.call('snapshots.listNames', selection, { signal }) : [];
    this.names.intervalMs = Math.max(PLAN_INTERVAL_MS, (performance.now() - startMs) * NAMES_IDLE_FACTOR);
    return names;
  }

  async #readPlan(): Promise<SnapshotPlanView | null> {
    const number = ++this.#planCount;
    const { isDialogOpen } = this;
    const selection = await this.#buildSelection();
    const { notes, questions } = this.draft.text;
    const plan =
      selection && (await this.#session.call('snapshots.plan', { ...selection, notes, questions }));
    if (number !== this.#planCount) return plan;
    const run = plan?.recipe ?? this.#openingRun;
    // Before the dialog opens, the user has chosen nothing, so text that was typed for earlier work must not move.
    if (isDialogOpen) this.draft.follow(run);
    else this.draft.start(run);
    return plan;
  }
}
