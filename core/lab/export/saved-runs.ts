import * as v from 'valibot';
import { type Cancel, sleep } from '#core/base/clock.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { joinFirst } from '#core/base/join-first.ts';
import { describeError, type Message } from '#core/base/message.ts';
import type { Scope } from '#core/base/scope.ts';
import { SerialQueue } from '#core/base/serial-queue.ts';
import { baseName } from '#core/inspect/read/partition-files.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import {
  type KeptWorkNotice,
  type SavedRunKind,
  type SavedRunNotice,
  type SavedRunsView,
  SELECTION_WITH_DELETED,
} from '#core/lab-api/views/snapshot-views.ts';
import { hasText } from '#core/lab-api/views/story-views.ts';
import type { Demo } from '../runs/demo/demo.ts';
import type { LabContext } from '../runs/lab-context.ts';
import type { SearchService } from '../runs/verify/search-service.ts';
import { trackExternalTopics } from '../sandbox/created-topics.ts';
import { listOversizedTopics } from '../sandbox/disk-limits.ts';
import { restoreClients } from '../sandbox/saved-clients.ts';
import { listTopicVersions } from '../sandbox/topic-versions.ts';
import { StateStore } from '../state-store.ts';
import { getHeadlines, listMoments } from '../views/moments/list-moments.ts';
import { BackgroundSaver } from './background-saver.ts';
import { completeRun } from './complete-run.ts';
import { readRunText } from './drafts.ts';
import type { SnapshotPlatform } from './export-source.ts';
import {
  NAME_SAMPLE,
  RunFiles,
  SAMPLE_NAMES_MAX,
  SAVED_RUN,
  toNameSample,
  toUnfinishedPath,
  type UnfinishedRun,
} from './run-files.ts';
import { readRunVersion } from './run-version.ts';
import { toSnapshotError } from './snapshot-error.ts';
import { SnapshotService, type SnapshotServiceContext } from './snapshot-service.ts';

/** Exists while a run has steps that are not saved. It is empty, so that it can also be created on a full disk. */
const UNSAVED_FILE = 'fencepost-run.unsaved';
/** The file that the last visit saved, and the versions of the topics in it. The name is empty if that run is lost or was reset. */
const LAST_VISIT = v.object({ name: v.string(), versions: v.array(v.string()) });
/** The notices that no window has received yet. */
const NOTICES_KEY = 'savedRunNotices';
const NOTICES = v.array(
  v.union([
    v.object({ kind: v.picklist(['notSaved', 'clients']) }),
    v.object({ kind: v.picklist(['removed', 'corrupt']), run: SAVED_RUN }),
    v.object({ kind: v.literal('logsOmitted'), topics: NAME_SAMPLE }),
    v.object({ kind: v.picklist(['keptSearch', 'keptCopy']), path: v.string() }),
  ]),
);

const RUN_KINDS = ['sandbox', 'demo'] as const;

type SavingLab = LabContext & SnapshotServiceContext & { readonly demo: Demo };

/**
 * Saves each run of the demo, and the rest of each used visit, as a log snapshot. A visit lasts from a launch
 * or a reset until the lab is stopped or emptied. The logs alone are not enough: a rejected write is in no
 * log.
 *
 * A visit is unused until the user or a client acts. The host calls `saveBeforeRestart` before it replaces the
 * lab, and `save` once the lab has stopped. `startAfresh` calls `saveBeforeReset`, and the demo calls
 * `saveDemo` before it replaces its run. `Lab.empty` calls `beginRun`, which starts a new, unused visit.
 *
 * Until then a run is unfinished, and is not listed. Its steps are saved in the background, and its text at
 * every edit. If the lab is killed, the next one makes a saved run of both (see `completeRun`). It reports a
 * loss only if it also finds the marker file, which exists from a step until that step is saved.
 *
 * Saving, listing and the deletion of excess runs share one queue, so they never overlap. A background save
 * gives way to any other save. A run keeps the path of its first save, so saving it again replaces its file,
 * or writes nothing if the run has not changed.
 * The stored reference to the last visit's file is cleared as soon as the current visit is used, because that
 * file no longer describes the logs. It is set again only after the visit has been saved or completed.
 */
export class SavedRuns {
  readonly files: RunFiles;
  /** See `trackExternalTopics`. */
  readonly externalTopicIds: ReadonlySet<string>;
  readonly #lab: SavingLab;
  readonly #host: SnapshotPlatform;
  /** The store for state that is keyed by cluster ID or topic ID. A copy has its own store, because its IDs equal those of the original. */
  readonly #clusterState: StateStore;
  readonly #lastVisitKey: string;
  readonly #queue = new SerialQueue();
  readonly #listing = new AbortController();
  readonly #background: BackgroundSaver;
  /** Aborted by a reset, which deletes the runs that are being completed. */
  readonly #completing = new AbortController();
  /** The runs that earlier labs left unfinished, and that this one has not completed yet. */
  #unfinished: readonly UnfinishedRun[];
  /** True if those runs had steps that were not saved. */
  readonly #hasLostSteps: boolean = false;
  readonly #launchVersions: ReadonlySet<string>;
  /** The files of the runs in progress. */
  readonly #paths = new Map<SavedRunKind, string>();
  /** For each kind of run, the version that was last written whole, and the state of its file at that time. */
  readonly #written = new Map<SavedRunKind, { readonly version: string; readonly file: string }>();
  #notices: SavedRunNotice[];
  #isUsed = false;
  #hasUnsavedSteps = false;
  #isCopyKept = false;
  /** False while a copy has only the text of its sender. */
  #isTextEdited = false;
  /** The position of the latest step that has been noticed. */
  #stepSeq: number | undefined;
  /** The `sinceSeq` of the demo's run whose failed save has been reported. */
  #unsavedDemoSeq: number | undefined;

  /** Restores the clients, and follows the lab until `scope` is closed. `sibling` is the directory of the other broker count. */
  constructor(
    lab: SavingLab,
    host: SnapshotPlatform,
    { directory, sibling }: Readonly<Record<'directory' | 'sibling', string>>,
    scope: Scope,
  ) {
    const { disk, clock } = lab.platform;
    this.#lab = lab;
    this.#host = host;
    this.files = new RunFiles(lab, host, [directory, sibling], (run) =>
      this.#notify({ kind: 'corrupt', run }),
    );
    this.#clusterState = lab.copy ? new StateStore(disk, lab.copy.path) : lab.state;
    this.#lastVisitKey = `lastVisit:${lab.cluster.metadata.clusterId()}`;
    this.#launchVersions = new Set(listTopicVersions(lab).map(({ version }) => version));
    this.#notices = lab.state.read(NOTICES_KEY, NOTICES) ?? [];
    this.externalTopicIds = trackExternalTopics(lab, this.#clusterState, scope);
    for (const marker of this.files.directories.map((each) => `${each}/${UNSAVED_FILE}`)) {
      if (!disk.exists(marker)) continue;
      this.#hasLostSteps = true;
      this.#notify({ kind: 'notSaved' });
      if (marker === this.#marker) this.#setLastVisit('', []);
      ignoreDiskError(() => disk.remove(marker));
    }
    if (lab.copy === undefined) {
      const clients = restoreClients(lab, directory);
      if (!clients.isComplete) this.#notify({ kind: 'clients' });
      scope.add(clients.stop);
    }
    this.#background = new BackgroundSaver(clock, (signal) => this.saveInBackground(signal));
    // The logs of a visit are in the directory of its cluster, so another cluster cannot complete it.
    this.#unfinished = this.files
      .listUnfinished()
      .filter(
        ({ kind, path }) =>
          kind !== 'run' || (!lab.copy && path === `${this.files.directories[0]}/${baseName(path)}`),
      );
    void this.completeUnfinished();
    this.#followSteps(scope);
  }

  #followSteps(scope: Scope): void {
    const lab = this.#lab;
    let cancelCheck: Cancel | undefined;
    const unsubscribe = lab.bus.subscribe(({ type, data }) => {
      if (this.#isUsed && this.#hasUnsavedSteps) return;
      // A program without a client.id is not narrated, but its requests are recorded.
      if (type === 'frame.exchanged' && data.api === 'Produce' && !data.clientId) this.#markUsed();
      cancelCheck ??= lab.clock.schedule(0, () => {
        cancelCheck = undefined;
        if (!this.#noticeStep()) return;
        if (this.#checkUsed()) this.#markUnsaved();
        else this.trackDemo();
      });
    });
    scope.add(() => {
      unsubscribe();
      cancelCheck?.();
      this.#listing.abort();
      this.#background.close();
    });
  }

  /** Returns true if there has been a step since the last call. */
  #noticeStep(): boolean {
    const previous = this.#stepSeq;
    this.#stepSeq = listMoments(this.#lab.history).at(-1)?.entry.seq;
    return this.#stepSeq !== previous;
  }

  /** Makes a saved run of each run that an earlier lab left unfinished. It never rejects: after a failure, the next launch tries again. */
  completeUnfinished(): Promise<void> {
    return this.#queue.enqueue(async () => {
      for (const run of this.#unfinished)
        await this.#complete(run, this.#completing.signal).catch(() =>
          // Renaming needs no space, and the run can be replayed without its logs.
          ignoreDiskError(() => this.#lab.platform.disk.rename(toUnfinishedPath(run.path), run.path)),
        );
      this.#unfinished = [];
    });
  }

  async #complete(run: UnfinishedRun, signal: AbortSignal): Promise<void> {
    const { path, kind, steps, text } = run;
    if (steps !== undefined || (text && hasText(text))) {
      const versions = await this.files.write(path, signal, (target) =>
        completeRun(this.#lab, this.#host, run, { ...target, signal, hasLostSteps: this.#hasLostSteps }),
      );
      const isLatest =
        this.files.listFiles(this.files.directories.slice(0, 1)).find((file) => file.kind === 'run')?.path ===
        path;
      if (kind === 'run' && steps && isLatest && !this.#isUsed) this.#setLastVisit(baseName(path), versions);
    }
    this.files.removeUnfinished(path);
  }

  /**
   * Saves the steps of the runs in progress. The logs of the user's sandbox are left out, because they outlast a kill. The next launch
   * deletes those of the demo and of a copy.
   * @throws If the save fails or `signal` cancels it.
   */
  async saveInBackground(signal: AbortSignal): Promise<void> {
    const lab = this.#lab;
    await this.#queue.whenSettled();
    signal.throwIfAborted();
    const hadUnsavedSteps = this.#hasUnsavedSteps;
    this.#hasUnsavedSteps = false;
    this.#noticeStep();
    try {
      for (const run of RUN_KINDS) {
        if (!this.#isWorthSaving(run)) continue;
        const omitted =
          run === 'sandbox' && !lab.copy
            ? lab.history.cluster.listTopics().map(({ name }) => name)
            : listOversizedTopics(lab, run);
        this.files.writeText(this.#getPath(run), this.#readText(run));
        // Both this and the start of the export read the whole history.
        await sleep(lab.clock, 0);
        await this.#exportTo(toUnfinishedPath(this.#getPath(run)), run, omitted, signal);
      }
    } catch (error) {
      this.#hasUnsavedSteps ||= hadUnsavedSteps;
      throw error;
    }
    if (!this.#hasUnsavedSteps) this.#setUnsaved(false);
  }

  /** Postpones background saves until the result is called, because they would disturb a measurement. */
  holdBackgroundSaves(): Cancel {
    return this.#background.hold();
  }

  /** Stores the text of the runs in progress, so that a kill cannot lose it. Call it after a draft has changed. @throws The disk's error. */
  saveText(): void {
    if (this.#lab.isStopped) return;
    this.#isTextEdited = true;
    for (const run of RUN_KINDS) {
      if (!this.#paths.has(run) && !this.#isWorthSaving(run)) continue;
      // A note can be on a position that the last save does not have.
      if (this.files.writeText(this.#getPath(run), this.#readText(run))) this.#background.request();
    }
  }

  /** Returns the saved runs, and what was removed or could not be saved or restored. */
  list(): Promise<SavedRunsView> {
    return this.#queue.enqueue(async () => {
      const { state, isStopped } = this.#lab;
      const runs = await this.files.list(this.#listing.signal);
      if (!isStopped && state.read(NOTICES_KEY, NOTICES)) state.tryWrite(NOTICES_KEY, null);
      const { path } = this.#findLastVisit();
      const lastVisit = runs.find((run) => run.path === path && !run.isCorrupt) ?? null;
      return { runs, lastVisit, notices: [...this.#notices] };
    });
  }

  /** Returns true for the path of a saved run. */
  has(path: string): boolean {
    return this.files.listFiles().some((file) => file.path === path);
  }

  /** Closes and deletes a saved run, and ignores any other path. @throws The disk's error. */
  remove(path: string): void {
    if (!this.has(path)) return;
    // A later run can get the same file name.
    if (path === this.#findLastVisit().path) this.#setLastVisit('', []);
    this.files.remove(path);
  }

  /** Deletes the saved runs of this broker count. A reset of a copy keeps them. */
  clear(): void {
    if (this.#lab.copy) return;
    const directories = this.files.directories.slice(0, 1);
    this.#completing.abort();
    void this.#background.interrupt();
    for (const { path } of this.files.listUnfinished(directories)) this.files.removeUnfinished(path);
    for (const { path } of this.files.listFiles(directories)) ignoreDiskError(() => this.files.remove(path));
  }

  /** Saves the stopped lab, and returns false if a failure or `signal` has cost steps. The next launch completes the last background save. */
  save(signal?: AbortSignal): Promise<boolean> {
    return this.#enqueueSave(async () => {
      const results = await Promise.allSettled([this.#writeVisit(signal), this.#writeDemo(signal)]);
      const isLost = this.#hasUnsavedSteps && results.some(({ status }) => status === 'rejected');
      this.#setUnsaved(isLost);
      await this.#prune(signal).catch(() => undefined);
      return !isLost;
    });
  }

  /**
   * Writes the work that stopping would delete to files of its own, when the user could not be asked about it: the results of a fault
   * search, and a copy whose logs do not fit into a saved run. Call it before `save`. It never rejects.
   * @returns The notices with their paths, which the next launch shows as well.
   */
  keepWork(searches: SearchService | undefined, signal?: AbortSignal): Promise<readonly KeptWorkNotice[]> {
    const lab = this.#lab;
    const kept: KeptWorkNotice[] = [];
    const keep = (kind: KeptWorkNotice['kind'], path: string, write: (path: string) => Promise<unknown>) =>
      write(path).then(
        () => kept.push({ kind, path }),
        () => undefined,
      );
    return this.#enqueueSave(async () => {
      await searches?.stop();
      if (searches?.hasOwnUnsavedResults)
        await keep('keptSearch', this.files.chooseKeptPath('verify', 'zip'), (target) =>
          this.files.write(target, signal, ({ path }) =>
            searches.save((directory) =>
              new SnapshotService(lab, this.#host).saveDirectory(directory, { path, control: { signal } }),
            ),
          ),
        );
      for (const run of RUN_KINDS)
        if (this.#listLost(run).length > 0)
          await keep('keptCopy', this.files.chooseKeptPath('copy', 'fence'), (path) =>
            this.#exportTo(path, run, [], signal),
          );
      for (const notice of kept) this.#notify(notice);
      this.#isCopyKept = kept.some(({ kind }) => kind === 'keptCopy');
      return kept;
    });
  }

  /** Returns the topics whose changes would be lost with the temporary copy, because their logs do not fit into its saved runs. */
  listLostTopics(): readonly string[] {
    return this.#lab.isStopped ? [] : RUN_KINDS.flatMap((run) => this.#listLost(run));
  }

  /** The user's own lab still has the logs that a saved run omits, but a copy is deleted. */
  #listLost(run: SavedRunKind): readonly string[] {
    if (this.#lab.copy === undefined) return [];
    const unchanged = this.#listUnchanged();
    return listOversizedTopics(this.#lab, run, unchanged).filter((topic) => !unchanged.has(topic));
  }

  /** Saves the running lab before it is replaced, while a failure can still be undone. @throws {LabError} NOT_SAVED */
  async saveBeforeRestart(): Promise<void> {
    await this.#saveLive(() => this.#writeVisit());
    const topics = this.listLostTopics();
    if (topics.length > 0)
      throw labError(
        'NOT_SAVED',
        labMessage('lab.copyTooLarge', { topics: joinFirst(topics, SAMPLE_NAMES_MAX) }),
        'hint.exportCopy',
      );
  }

  /**
   * Saves the running lab before it is emptied, and returns the saved versions of its topics (see `listTopicVersions`). It writes no
   * run of the sandbox if that is empty, or if the last visit's file has the same contents.
   * @throws {LabError} NOT_SAVED
   */
  async saveBeforeReset(): Promise<readonly string[]> {
    const { lastVisit } = await this.list();
    const saved = new Set(lastVisit ? this.#findLastVisit().versions : []);
    return this.#saveLive(async () => {
      const omitted = listOversizedTopics(this.#lab, 'sandbox');
      const versions = this.#listVersions(omitted);
      const isSaved =
        !this.#checkUsed() &&
        !hasText(this.#readText('sandbox')) &&
        versions.every((version) => saved.has(version));
      if (!isSaved) await this.#export('sandbox', omitted);
      return versions;
    });
  }

  /** Notes that the demo may have a new step. Its narration can follow the last event. */
  trackDemo(): void {
    if (this.#lab.demo.findStory(undefined) && !this.#lab.isStopped) this.#markUnsaved();
  }

  /**
   * Saves the demo's run before it is deleted.
   * @throws {LabError} Only at a run's first failure, so that a full disk cannot prevent starting over.
   */
  saveDemo(): Promise<void> {
    const { currentRun } = this.#lab.demo;
    if (currentRun === undefined) return Promise.resolve();
    return this.#enqueueSave(async () => {
      await this.#writeDemo().catch((cause: unknown) => {
        if (this.#unsavedDemoSeq === currentRun.sinceSeq) return;
        this.#unsavedDemoSeq = currentRun.sinceSeq;
        throw labError('NOT_SAVED', describeFailure(cause), 'hint.demoNotSaved');
      });
      this.#paths.delete('demo');
      this.#hasUnsavedSteps &&= this.#checkUsed();
      this.#setUnsaved(this.#hasUnsavedSteps);
      await this.#prune();
    });
  }

  /** Forgets the current run once the lab is empty, and deletes the runs beyond the limit. */
  beginRun(): Promise<void> {
    this.#setLastVisit('', []);
    this.#setUnsaved(false);
    this.#isUsed = false;
    this.#hasUnsavedSteps = false;
    for (const path of this.#paths.values()) this.files.removeUnfinished(path);
    this.#paths.clear();
    this.#notices = [];
    return this.#enqueueSave(() => this.#prune());
  }

  #enqueueSave<T>(save: () => Promise<T>): Promise<T> {
    const interrupted = this.#background.interrupt();
    return this.#queue.enqueue(() => interrupted.then(save));
  }

  #saveLive<T>(writeSandbox: () => Promise<T>): Promise<T> {
    return this.#enqueueSave(() => this.#writeDemo().then(writeSandbox)).catch((cause: unknown) => {
      throw labError('NOT_SAVED', describeFailure(cause));
    });
  }

  /** Returns true once the user or a client has acted. The brokers' own work after a launch, such as an election, does not count. */
  #checkUsed(): boolean {
    if (!this.#isUsed && getHeadlines(this.#lab.history).firstActionSeq !== undefined) this.#markUsed();
    return this.#isUsed;
  }

  #markUsed(): void {
    // The last visit's file no longer describes the logs, even if this visit is never saved.
    if (!this.#isUsed) this.#setLastVisit('', []);
    this.#isUsed = true;
    this.#markUnsaved();
  }

  #markUnsaved(): void {
    if (!this.#hasUnsavedSteps) this.#setUnsaved(true);
    this.#hasUnsavedSteps = true;
    this.#background.request();
  }

  #isWorthSaving(run: SavedRunKind): boolean {
    const lab = this.#lab;
    if (run === 'demo') {
      if (lab.demo.currentRun === undefined) return false;
      return (
        lab.demo.findStory(undefined) !== undefined ||
        listTopicVersions(lab).some(({ id, isOfDemo }) => isOfDemo && this.externalTopicIds.has(id))
      );
    }
    if (this.#checkUsed()) return true;
    const text = this.#readText(run);
    // A temporary copy is deleted afterwards, so even a new empty topic or a note on a record must be saved. In the user's own lab, those
    // stay on disk without a saved run.
    if (!lab.copy) return hasText({ ...text, notes: text.notes.filter((note) => 'seq' in note) });
    return (
      (hasText(text) && this.#isTextEdited) ||
      listTopicVersions(lab).some(({ version, isOfDemo }) => !isOfDemo && !this.#launchVersions.has(version))
    );
  }

  async #writeVisit(signal?: AbortSignal): Promise<void> {
    const lab = this.#lab;
    if (!this.#isWorthSaving('sandbox')) return this.#discardUnfinished('sandbox');
    const omitted = listOversizedTopics(lab, 'sandbox', this.#listUnchanged());
    const path = await this.#export('sandbox', omitted, signal);
    if (!lab.isStopped) return;
    if (this.#isUsed) this.#setLastVisit(baseName(path), this.#listVersions(omitted));
    const lost = this.#isCopyKept ? [] : this.#listLost('sandbox');
    if (lost.length > 0) this.#notify({ kind: 'logsOmitted', topics: toNameSample(lost) });
  }

  async #writeDemo(signal?: AbortSignal): Promise<void> {
    if (this.#isWorthSaving('demo'))
      await this.#export('demo', listOversizedTopics(this.#lab, 'demo'), signal);
  }

  /** Writes the saved run of the sandbox or the demo unless its file is up to date, and returns its path. */
  async #export(run: SavedRunKind, omittedLogs: readonly string[], signal?: AbortSignal): Promise<string> {
    const path = this.#getPath(run);
    const describeFile = () => JSON.stringify([path, this.#lab.platform.disk.stat(path)]);
    // Read before the export, so that a change during it causes another.
    const version = readRunVersion(this.#lab) + JSON.stringify([omittedLogs, this.#readText(run)]);
    const written = this.#written.get(run);
    if (written?.version !== version || written.file !== describeFile()) {
      await this.#exportTo(path, run, omittedLogs, signal);
      this.#written.set(run, { version, file: describeFile() });
    }
    this.files.removeUnfinished(path);
    return path;
  }

  #exportTo(path: string, run: SavedRunKind, omittedLogs: readonly string[], signal?: AbortSignal) {
    const lab = this.#lab;
    return this.files.write(path, signal, (target) =>
      // The lab's own service closes with it.
      new SnapshotService(lab, this.#host).export(SELECTION_WITH_DELETED, {
        ...target,
        control: { signal },
        run,
        omittedLogs,
        originMs: run === 'demo' ? lab.demo.currentRun?.startedAtMs : undefined,
        story: this.#readText(run),
        scenario: null,
      }),
    );
  }

  #getPath(run: SavedRunKind): string {
    const path =
      this.#paths.get(run) ?? this.files.choosePath(run === 'demo' ? run : this.#lab.copy ? 'copy' : 'run');
    this.#paths.set(run, path);
    return path;
  }

  #discardUnfinished(run: SavedRunKind): void {
    const path = this.#paths.get(run);
    if (path !== undefined) this.files.removeUnfinished(path);
  }

  #readText(run: SavedRunKind) {
    return readRunText(this.#lab, run, this.#lab.demo);
  }

  #listUnchanged(): ReadonlySet<string> {
    return new Set(
      listTopicVersions(this.#lab).flatMap(({ name, version }) =>
        this.#launchVersions.has(version) ? name : [],
      ),
    );
  }

  #listVersions(omitted: readonly string[]): readonly string[] {
    return listTopicVersions(this.#lab).flatMap(({ name, version, isOfDemo }) =>
      isOfDemo || omitted.includes(name) ? [] : version,
    );
  }

  async #prune(signal?: AbortSignal): Promise<void> {
    for (const run of await this.files.listExcess(signal))
      ignoreDiskError(() => {
        this.remove(run.path);
        this.#notify({ kind: 'removed', run });
      });
  }

  #notify(notice: SavedRunNotice): void {
    const { state } = this.#lab;
    this.#notices.push(notice);
    state.tryWrite(NOTICES_KEY, [...(state.read(NOTICES_KEY, NOTICES) ?? []), notice]);
  }

  #findLastVisit() {
    const directories = this.files.directories.slice(0, 1);
    // Version 0.5.0 stored only the file.
    const { name, versions } = this.#clusterState.read(this.#lastVisitKey, LAST_VISIT) ?? {
      name: this.#lab.copy ? '' : this.files.listFiles(directories).find(({ kind }) => kind === 'run')?.name,
      versions: [],
    };
    return { path: `${directories[0]}/${name}`, versions };
  }

  #setLastVisit(name: string, versions: readonly string[]): void {
    this.#clusterState.tryWrite(this.#lastVisitKey, { name, versions });
  }

  #setUnsaved(isUnsaved: boolean): void {
    const { disk } = this.#lab.platform;
    ignoreDiskError(() => (isUnsaved ? disk.open(this.#marker, 'write').close() : disk.remove(this.#marker)));
  }

  get #marker(): string {
    return `${this.files.directories[0]}/${UNSAVED_FILE}`;
  }
}

function describeFailure(cause: unknown): Message {
  return describeError(toSnapshotError(cause, (reason) => reason));
}
