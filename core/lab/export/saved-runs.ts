import * as v from 'valibot';
import { type Cancel, sleep } from '#core/base/clock.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { joinFirst } from '#core/base/join-first.ts';
import { describeError, type Message } from '#core/base/message.ts';
import type { Scope } from '#core/base/scope.ts';
import { SerialQueue } from '#core/base/serial-queue.ts';
import { baseName } from '#core/inspect/read/partition-files.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { KeptWorkNotice, SavedRunNotice, SavedRunsView } from '#core/lab-api/views/snapshot-views.ts';
import { hasText } from '#core/lab-api/views/story-views.ts';
import { getTitleKey, setTitle } from '../notes/drafts.ts';
import type { SearchService } from '../runs/verify/search-service.ts';
import { trackExternalTopics } from '../sandbox/created-topics.ts';
import { listOversizedTopics } from '../sandbox/disk-limits.ts';
import { restoreClients } from '../sandbox/saved-clients.ts';
import { listTopicVersions } from '../sandbox/topic-versions.ts';
import type { SnapshotPlatform } from '../sources/capture/export-source.ts';
import { StateStore } from '../storage/state-store.ts';
import { getHeadlines, listMoments } from '../views/moments/list-moments.ts';
import { BackgroundSaver } from './background-saver.ts';
import { completeRun } from './complete-run.ts';
import { CurrentRun, type SavingLab } from './current-run.ts';
import {
  NAME_SAMPLE,
  RunFiles,
  SAMPLE_NAMES_MAX,
  SAVED_RUN,
  toNameSample,
  toUnfinishedPath,
  type UnfinishedRun,
} from './run-files.ts';
import { toSnapshotError } from './snapshot-error.ts';
import { SnapshotService } from './snapshot-service.ts';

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
 * every edit. If the lab is killed, the next one makes a saved run of both (see `completeRun`).
 *
 * Saving, listing and the deletion of excess runs share one queue, so they never overlap. A background save
 * gives way to any other save.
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
  readonly #launchVersions: ReadonlySet<string>;
  readonly #sandbox: CurrentRun;
  readonly #demo: CurrentRun;
  readonly #runs: readonly CurrentRun[];
  #notices: SavedRunNotice[];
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
    const storeRisk = () => this.files.setUnsaved(this.#runs.some(({ isAtRisk }) => isAtRisk));
    this.#sandbox = new CurrentRun('sandbox', { lab, host, files: this.files }, storeRisk);
    this.#demo = new CurrentRun('demo', { lab, host, files: this.files }, storeRisk);
    this.#runs = [this.#sandbox, this.#demo];
    for (const each of this.files.takeUnsaved()) {
      this.#notify({ kind: 'notSaved' });
      if (each === this.files.directories[0]) this.#setLastVisit('', []);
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
      if (this.#sandbox.state === 'unsaved') return;
      // A program without a client.id is not narrated, but its requests are recorded.
      if (type === 'frame.exchanged' && data.api === 'Produce' && !data.clientId)
        this.#markUnsaved(this.#sandbox);
      cancelCheck ??= lab.clock.schedule(0, () => {
        cancelCheck = undefined;
        if (!this.#noticeStep()) return;
        if (this.#checkUsed()) this.#markUnsaved(this.#sandbox);
        this.trackDemo();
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
        completeRun(this.#lab, this.#host, run, { ...target, signal }),
      );
      const isLatest =
        this.files.listFiles(this.files.directories.slice(0, 1)).find((file) => file.kind === 'run')?.path ===
        path;
      if (kind === 'run' && steps && isLatest && !this.#sandbox.hasSteps)
        this.#setLastVisit(baseName(path), versions);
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
    this.#checkUsed();
    if (this.#noticeStep()) for (const run of this.#runs) if (run.hasSteps) run.state = 'unsaved';
    for (const run of this.#runs)
      await run.track(async () => {
        if (!this.#isWorthSaving(run)) return;
        const omitted =
          run === this.#sandbox && !lab.copy
            ? lab.history.cluster.listTopics().map(({ name }) => name)
            : listOversizedTopics(lab, run.kind);
        this.files.writeText(run.choosePath(), run.readText());
        // Both this and the start of the export read the whole history.
        await sleep(lab.clock, 0);
        await run.exportTo(toUnfinishedPath(run.choosePath()), omitted, signal);
      });
  }

  /** Postpones routine background saves until the result is called, because they would disturb a measurement. */
  holdBackgroundSaves(): Cancel {
    return this.#background.hold();
  }

  /** Saves the text of the runs in progress with its steps, so that a kill cannot lose it. Call it after a draft has changed. @throws The disk's error. */
  saveText(): void {
    if (this.#lab.isStopped) return;
    for (const run of this.#runs) {
      if (run.state === 'unused') run.state = 'annotated';
      if (run.path === undefined && !this.#isWorthSaving(run)) continue;
      if (run.storeText()) this.#background.request('prompt');
    }
  }

  /** Returns the saved runs, and what was removed or could not be saved or restored. */
  list(): Promise<SavedRunsView> {
    return this.#queue.enqueue(async () => {
      const { state, isStopped } = this.#lab;
      const runs = (await this.files.list(this.#listing.signal)).map(({ noteDigests, ...run }) => run);
      if (!isStopped && state.read(NOTICES_KEY, NOTICES)) state.tryWrite(NOTICES_KEY, null);
      const { path } = this.#findLastVisit();
      const lastVisit = runs.find((run) => run.path === path && !run.isCorrupt) ?? null;
      return { runs, lastVisit, notices: [...this.#notices] };
    });
  }

  /** Returns the saved runs with the digests of their notes. Unlike `list`, it delivers no notice. */
  listContents(): ReturnType<RunFiles['list']> {
    return this.#queue.enqueue(() => this.files.list(this.#listing.signal));
  }

  /** Returns true for the path of a saved run. */
  has(path: string): boolean {
    return this.files.listFiles().some((file) => file.path === path);
  }

  /** Changes the title of a saved run, and ignores any other path. An empty title restores the default name. @throws {LabError} */
  rename(path: string, title: string): Promise<void> {
    const lab = this.#lab;
    return this.#queue
      .enqueue(async () => {
        if (!this.has(path)) return;
        await this.files.rename(path, title);
        // A run is listed early if a reset was cancelled. Its next save replaces that file.
        const run = this.#runs.find((each) => each.path === path);
        if (run === undefined) return;
        setTitle(lab, getTitleKey(lab, run === this.#demo ? lab.demo.currentRun : undefined), title);
        this.saveText();
      })
      .catch((cause: unknown) => {
        throw toSnapshotError(cause, (reason) => reason);
      });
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

  /**
   * Saves the stopped lab, and returns false if a failure or `signal` has cost steps. The next launch completes the last background save.
   * @param kept The result of `keepWork`.
   */
  save(signal?: AbortSignal, kept: readonly KeptWorkNotice[] = []): Promise<boolean> {
    return this.#enqueueSave(async () => {
      const [visit] = await Promise.allSettled([this.#writeVisit(signal), this.#writeDemo(signal)]);
      const lost = kept.some(({ kind }) => kind === 'keptCopy') ? [] : this.#listLost(this.#sandbox);
      if (visit.status === 'fulfilled' && lost.length > 0)
        this.#notify({ kind: 'logsOmitted', topics: toNameSample(lost) });
      await this.#prune(signal).catch(() => undefined);
      return !this.#runs.some(({ isAtRisk }) => isAtRisk);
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
      for (const run of this.#runs)
        if (this.#listLost(run).length > 0)
          await keep('keptCopy', this.files.chooseKeptPath('copy', 'fence'), (path) =>
            run.exportTo(path, [], signal),
          );
      for (const notice of kept) this.#notify(notice);
      return kept;
    });
  }

  /** Returns the topics whose changes would be lost with the temporary copy, because their logs do not fit into its saved runs. */
  listLostTopics(): readonly string[] {
    return this.#lab.isStopped ? [] : this.#runs.flatMap((run) => this.#listLost(run));
  }

  /** The user's own lab still has the logs that a saved run omits, but a copy is deleted. */
  #listLost({ kind }: CurrentRun): readonly string[] {
    if (this.#lab.copy === undefined) return [];
    const unchanged = this.#listUnchanged();
    return listOversizedTopics(this.#lab, kind, unchanged).filter((topic) => !unchanged.has(topic));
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
        !hasText(this.#sandbox.readText()) &&
        versions.every((version) => saved.has(version));
      if (!isSaved) await this.#sandbox.track(() => this.#sandbox.writeWhole(omitted));
      return versions;
    });
  }

  /** Notes that the demo may have a new step. Its narration can follow the last event. */
  trackDemo(): void {
    if (this.#lab.demo.findStory(undefined) && !this.#lab.isStopped) this.#markUnsaved(this.#demo);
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
      this.#demo.reset();
      await this.#prune();
    });
  }

  /** Forgets the current run once the lab is empty, and deletes the runs beyond the limit. */
  beginRun(): Promise<void> {
    this.#setLastVisit('', []);
    for (const run of this.#runs) {
      run.removeUnfinished();
      run.reset();
    }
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
    if (!this.#sandbox.hasSteps && getHeadlines(this.#lab.history).firstActionSeq !== undefined)
      this.#markUnsaved(this.#sandbox);
    return this.#sandbox.hasSteps;
  }

  #markUnsaved(run: CurrentRun): void {
    // The last visit's file no longer describes the logs, even if this visit is never saved.
    if (run === this.#sandbox && !run.hasSteps) this.#setLastVisit('', []);
    run.state = 'unsaved';
    this.#background.request();
  }

  #isWorthSaving(run: CurrentRun): boolean {
    const lab = this.#lab;
    if (run === this.#demo) {
      if (lab.demo.currentRun === undefined) return false;
      return (
        lab.demo.findStory(undefined) !== undefined ||
        listTopicVersions(lab).some(({ id, isOfDemo }) => isOfDemo && this.externalTopicIds.has(id))
      );
    }
    if (this.#checkUsed()) return true;
    const text = run.readText();
    // A temporary copy is deleted afterwards, so even a new empty topic or a note on a record must be saved. In the user's own lab, those
    // stay on disk without a saved run.
    if (!lab.copy) return hasText({ ...text, notes: text.notes.filter((note) => 'seq' in note) });
    return (
      // Until it is annotated, a copy has only the text of its sender.
      (hasText(text) && run.state === 'annotated') ||
      listTopicVersions(lab).some(({ version, isOfDemo }) => !isOfDemo && !this.#launchVersions.has(version))
    );
  }

  async #writeVisit(signal?: AbortSignal): Promise<void> {
    const run = this.#sandbox;
    if (!this.#isWorthSaving(run)) return run.removeUnfinished();
    const omitted = listOversizedTopics(this.#lab, 'sandbox', this.#listUnchanged());
    const path = await run.track(() => run.writeWhole(omitted, signal));
    if (this.#lab.isStopped && run.hasSteps) this.#setLastVisit(baseName(path), this.#listVersions(omitted));
  }

  #writeDemo(signal?: AbortSignal): Promise<void> {
    const run = this.#demo;
    return run.track(async () => {
      if (this.#isWorthSaving(run)) await run.writeWhole(listOversizedTopics(this.#lab, 'demo'), signal);
    });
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
}

function describeFailure(cause: unknown): Message {
  return describeError(toSnapshotError(cause, (reason) => reason));
}
