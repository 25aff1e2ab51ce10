import type { TaskControl } from '#core/base/task.ts';
import type { ScenarioRunView } from '#core/lab-api/views/scenario-views.ts';
import {
  type ExportedFileView,
  type ExportScope,
  SNAPSHOT_ARCHIVE_PARTS,
  type SnapshotArchivePart,
  type SnapshotArchiveView,
  type SnapshotPlanView,
  type SnapshotScenario,
  type SnapshotSelection,
} from '#core/lab-api/views/snapshot-views.ts';
import { BackgroundJob } from '../../app/connection/background-job.svelte.ts';
import { desktop } from '../../app/connection/desktop.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { LiveView } from '../../app/connection/live-view.svelte.ts';
import type { SourceStore } from '../sources/source-store.svelte.ts';
import { downloadFile, uploadFile } from './file-transfer.ts';
import type { SaveResult } from './show-save-result.ts';

const PLAN_INTERVAL_MS = 1000;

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

/** Plans, exports and opens log snapshots. */
export class SnapshotsStore {
  readonly plan: LiveView<SnapshotPlanView | null>;
  /** The job that exports a log snapshot. */
  readonly exportJob = new BackgroundJob();
  /** The job that saves a partition, a segment or records to a file. */
  readonly saving = new BackgroundJob();
  readonly opening = new BackgroundJob();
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
  readonly #session: LabSession;
  readonly #source: SourceStore;

  constructor(session: LabSession, source: SourceStore) {
    this.#session = session;
    this.#source = source;
    this.plan = new LiveView<SnapshotPlanView | null>(null, () => this.#readPlan(), PLAN_INTERVAL_MS);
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
    void this.plan.reload();
  }

  /**
   * Exports the selection to a path chosen by the user, or as a browser download. Includes the scenario results of an
   * opened snapshot, or else those of `run`, if any.
   */
  async export(name: string, run: ScenarioRunView | null): Promise<void> {
    const runResults =
      run === null || this.#source.openedId !== undefined
        ? null
        : await this.#session.call('scenarios.snapshotInput', { runId: run.runId });
    await this.#export(
      name,
      { ...this.#source.ref, ...this.#buildSelection() },
      runResults?.scenario ?? this.#source.view?.archive?.scenario ?? null,
    );
  }

  /** Exports a finished run's topics and time range, with its expected and actual results. */
  async exportRun({ runId, scenario: id }: ScenarioRunView): Promise<SaveResult> {
    const name = `${id}.fence`;
    this.exportJob.clearResult();
    const { selection, scenario } = await this.#session.call('scenarios.snapshotInput', { runId });
    const file = await this.#export(name, selection, scenario);
    // The browser saves a download under the suggested name.
    return { job: this.exportJob, written: file?.path === null ? { ...file, name } : file, name };
  }

  async #export(
    name: string,
    selection: SnapshotSelection & { readonly source?: string | undefined },
    scenario: SnapshotScenario | null,
  ): Promise<ExportedFileView | null> {
    const path = await this.#chooseTarget(name);
    if (path === undefined) return null;
    this.exportedFile = null;
    this.exportedFile = await this.#write(
      this.exportJob,
      (control) => this.#session.call('snapshots.export', { ...selection, path, scenario }, control),
      name,
    );
    return this.exportedFile;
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

  /** Runs a write job and downloads its result if needed. `fileName` overrides the download's default name. */
  #write(
    job: BackgroundJob,
    call: (control: TaskControl) => Promise<ExportedFileView>,
    fileName?: string,
  ): Promise<ExportedFileView | null> {
    return job.run(async (control) => {
      const written = await call(control);
      const { download, name } = written;
      if (download !== null) {
        const file = { download, name: fileName ?? name };
        await downloadFile(this.#session, file, (progress) => job.report(progress));
      }
      return written;
    });
  }

  /** Returns the chosen path, null for a browser download, or undefined if the user cancelled. */
  async #chooseTarget(name: string): Promise<string | null | undefined> {
    if (desktop === undefined) return null;
    return (await desktop.chooseTarget(name)) ?? undefined;
  }

  /** Opens a snapshot archive. Returns null on failure or cancellation. */
  openPath(path: string): Promise<SnapshotArchiveView | null> {
    return this.opening.run((control) =>
      this.#session.call('snapshots.open', { path, upload: null }, control),
    );
  }

  openUpload(file: File): Promise<SnapshotArchiveView | null> {
    return this.opening.run(async (control) => {
      const upload = await uploadFile(this.#session, file, (progress) => this.opening.report(progress));
      return this.#session.call('snapshots.open', { path: null, upload }, control);
    });
  }

  #buildSelection(): SnapshotSelection {
    const { timeRange } = this;
    const bounds = timeRange.kind === 'between' ? timeRange : { fromMs: null, toMs: null };
    return {
      topics: [...this.topics],
      transactionalIds: [...this.transactionalIds],
      fromMs:
        timeRange.kind === 'last'
          ? (this.#source.nowMs ?? Date.now()) - timeRange.minutes * 60_000
          : bounds.fromMs,
      toMs: bounds.toMs,
      parts: [...this.parts],
    };
  }

  async #readPlan(): Promise<SnapshotPlanView | null> {
    if (this.whyUnavailable !== null) return null;
    return this.#session.call('snapshots.plan', {
      ...this.#source.ref,
      ...this.#buildSelection(),
    });
  }
}
