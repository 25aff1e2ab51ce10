import type { TaskControl } from '#core/base/task.ts';
import {
  type ExportedFileView,
  type ExportedNamesView,
  type ExportedRun,
  type ExportScope,
  REDACTABLE_PARTS,
  SNAPSHOT_ARCHIVE_PARTS,
  type SnapshotArchivePart,
  type SnapshotPlanView,
  type SnapshotSelection,
} from '#core/lab-api/views/snapshot-views.ts';
import { BackgroundJob } from '../../app/connection/background-job.svelte.ts';
import { desktop } from '../../app/connection/desktop.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { LiveView, loadViews } from '../../app/connection/live-view.svelte.ts';
import type { SourceStore } from '../sources/source-store.svelte.ts';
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
  readonly plan: LiveView<SnapshotPlanView | null>;
  readonly names: LiveView<ExportedNamesView | null>;
  readonly draft: DraftStore;
  /** The job that exports a log snapshot. */
  readonly exportJob = new BackgroundJob();
  /** The job that saves a partition, a segment or records to a file. */
  readonly saving = new BackgroundJob();
  isDialogOpen = $state(false);
  /** Whether the dialog shows the choice of topics, time range and parts. */
  isSelectionShown = $state(false);
  format: 'fence' | 'html' = $state('fence');
  isRedacted = $state(false);
  /** The run to export and narrate. Undefined exports the whole source, and lets the lab choose the steps. */
  run: ExportedRun | undefined = $state();
  /** Topics to export. Empty means all topics. */
  topics: readonly string[] = $state.raw([]);
  /** Transactional IDs whose topics are also exported. */
  transactionalIds: readonly string[] = $state.raw([]);
  /** Limits the exported timeline events and requests. */
  timeRange: ExportTimeRange = $state.raw({ kind: 'all' });
  timeRangeInputs: TimeRangeInputs = $state.raw({ from: '', to: '' });
  /** The parts to include in the archive. */
  parts: readonly SnapshotArchivePart[] = $state.raw(SNAPSHOT_ARCHIVE_PARTS);
  exportedFile: ExportedFileView | null = $state.raw(null);
  /** Name of the file being saved. */
  savingName = $state('');
  #isPreset = false;
  readonly #session: LabSession;
  readonly #source: SourceStore;
  readonly #dependencies: DraftDependencies;
  #namesRead = new AbortController();

  constructor(dependencies: DraftDependencies) {
    const { session, source } = dependencies;
    this.#session = session;
    this.#source = source;
    this.#dependencies = dependencies;
    this.plan = new LiveView<SnapshotPlanView | null>(null, () => this.#readPlan(), PLAN_INTERVAL_MS);
    this.names = new LiveView<ExportedNamesView | null>(null, () => this.#readNames(), PLAN_INTERVAL_MS);
    this.draft = new DraftStore(dependencies, () => (this.isDialogOpen ? this.run : undefined));
  }

  /** Whether the source has recorded events that an export can include. */
  get hasHistory(): boolean {
    return this.#source.capabilities.isBuiltIn || (this.#source.view?.archive?.timeline.events ?? 0) > 0;
  }

  /** Whether topics or a time range are selected. */
  get isNarrowed(): boolean {
    return this.topics.length + this.transactionalIds.length > 0 || this.timeRange.kind !== 'all';
  }

  /** The selected parts that the format and redaction allow. */
  get includedParts(): readonly SnapshotArchivePart[] {
    const parts = this.format === 'html' ? SNAPSHOT_ARCHIVE_PARTS : this.parts;
    return parts.filter((part) => !this.isRedacted || REDACTABLE_PARTS.includes(part));
  }

  /** The message that explains why the source cannot be exported, or null if it can. */
  get whyUnavailable() {
    const { isLive, view } = this.#source;
    if (isLive) return this.#session.lab?.broker.state === 'running' ? null : 'snapshots.brokerDown';
    return view?.kind === 'file' || view?.partitionCount === 0 ? 'source.cannotExport' : null;
  }

  /** Discards the export selection and result of the previous source. */
  clear(): void {
    this.topics = [];
    this.transactionalIds = [];
    this.timeRange = { kind: 'all' };
    this.parts = SNAPSHOT_ARCHIVE_PARTS;
    this.exportedFile = null;
    this.exportJob.clearResult();
    this.isDialogOpen = false;
    this.clearNames();
    this.draft.editedPin = null;
  }

  /**
   * Opens the dialog. It shows an earlier selection, which would otherwise narrow the export unnoticed.
   * @param topics Replaces that selection, for this export only.
   */
  openDialog(run: ExportedRun | undefined, topics?: readonly string[]): void {
    if (topics !== undefined || this.#isPreset) this.clear();
    this.#isPreset = topics !== undefined;
    this.isDialogOpen = true;
    this.isSelectionShown = this.isNarrowed || this.parts.length < SNAPSHOT_ARCHIVE_PARTS.length;
    this.topics = topics ?? this.topics;
    this.plan.clear();
    this.run = run;
    this.#replan();
  }

  chooseRun(run: ExportedRun | undefined): void {
    if (this.#isPreset) this.topics = [];
    this.run = run;
    this.#replan();
  }

  chooseFormat(format: SnapshotsStore['format']): void {
    this.format = format;
    this.#replan();
  }

  toggleRedaction(): void {
    this.isRedacted = !this.isRedacted;
    this.#replan();
  }

  chooseTopics(topics: readonly string[]): void {
    this.topics = topics;
    this.#replan();
  }

  chooseTransactionalIds(ids: readonly string[]): void {
    this.transactionalIds = ids;
    this.#replan();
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
  async export(name: string): Promise<ExportedFileView | null> {
    this.draft.finishEditing();
    const { current, text } = this.draft;
    // Files count their times from the first recorded event.
    if (this.#source.openedId !== undefined) await loadViews(this.#dependencies.timeline.view);
    const { runStartMs } = this.#dependencies;
    const input = {
      ...(await this.#buildSelection()),
      format: this.format,
      redact: this.isRedacted,
      originMs: Number.isSafeInteger(runStartMs) && runStartMs >= 0 ? runStartMs : undefined,
      story: text,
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
    if (written?.checks.every(({ check }) => check !== 'notesOmitted'))
      await this.draft.markExported(current);
    if (input.source === this.#source.id) this.exportedFile = written;
    return written;
  }

  /** Saves a partition, a segment or records. Returns null if cancelled or failed; see `saving.failure`. */
  async save({ name, ...part }: SaveLogDataRequest): Promise<ExportedFileView | null> {
    const path = await this.#chooseTarget(name);
    if (path === undefined || this.saving.isRunning) return null;
    this.savingName = name;
    return this.#write(this.saving, (control) =>
      this.#session.call('snapshots.save', { ...this.#source.ref, ...part, path }, control),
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

  async #buildSelection(): Promise<
    SnapshotSelection & {
      readonly source: string | undefined;
      readonly run: ExportedRun | undefined;
    }
  > {
    const { timeRange } = this;
    if (timeRange.kind === 'last') await loadViews(this.#source.time);
    const bounds = timeRange.kind === 'between' ? timeRange : { fromMs: null, toMs: null };
    return {
      source: this.#source.id,
      run: this.run,
      topics: [...this.topics],
      transactionalIds: [...this.transactionalIds],
      fromMs:
        timeRange.kind === 'last'
          ? (this.#source.nowMs ?? Date.now()) - timeRange.minutes * 60_000
          : bounds.fromMs,
      toMs: bounds.toMs,
      parts: this.includedParts,
    };
  }

  async #readNames(): Promise<ExportedNamesView | null> {
    // Closing the dialog cancels the scan, and must not start another.
    if (!this.isDialogOpen) return null;
    const { signal } = this.#namesRead;
    const startMs = performance.now();
    const names = await this.#session.call('snapshots.listNames', await this.#buildSelection(), { signal });
    this.names.intervalMs = Math.max(PLAN_INTERVAL_MS, (performance.now() - startMs) * NAMES_IDLE_FACTOR);
    return names;
  }

  async #readPlan(): Promise<SnapshotPlanView> {
    return this.#session.call('snapshots.plan', await this.#buildSelection());
  }
}
