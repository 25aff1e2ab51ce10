import * as v from 'valibot';
import type { Cancel } from '#core/base/clock.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { joinFirst } from '#core/base/join-first.ts';
import { describeError, type Message } from '#core/base/message.ts';
import type { Scope } from '#core/base/scope.ts';
import { SerialQueue } from '#core/base/serial-queue.ts';
import { baseName } from '#core/inspect/read/partition-files.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import {
  FULL_SELECTION,
  type SavedRunKind,
  type SavedRunNotice,
  type SavedRunsView,
} from '#core/lab-api/views/snapshot-views.ts';
import { hasText } from '#core/lab-api/views/story-views.ts';
import type { Demo } from '../runs/demo/demo.ts';
import type { LabContext } from '../runs/lab-context.ts';
import { trackExternalTopics } from '../sandbox/created-topics.ts';
import { listOversizedTopics } from '../sandbox/disk-limits.ts';
import { restoreClients } from '../sandbox/saved-clients.ts';
import { listTopicVersions } from '../sandbox/topic-versions.ts';
import { StateStore } from '../state-store.ts';
import { getHeadlines } from '../views/moments/list-moments.ts';
import { readRunText } from './drafts.ts';
import type { SnapshotPlatform } from './export-source.ts';
import { NAME_SAMPLE, RunFiles, SAMPLE_NAMES_MAX, SAVED_RUN, toNameSample } from './run-files.ts';
import { toSnapshotError } from './snapshot-error.ts';
import { SnapshotService, type SnapshotServiceContext } from './snapshot-service.ts';

/** Exists while a run is not saved. It is empty, so that it can also be created on a full disk. */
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
  ]),
);

type SavingLab = LabContext & SnapshotServiceContext & { readonly demo: Demo };

/**
 * Saves each run of the demo, and the rest of each used visit, as a log snapshot. A visit lasts from a launch
 * or a reset until the lab is stopped or emptied. The logs alone are not enough: a rejected write is in no
 * log.
 *
 * A visit is unused until the user or a client acts. It is then marked as used, and an empty marker file is
 * created. A successful `save` removes the marker, so a launch that finds it reports that a run was not
 * saved. The demo also creates the marker, through `trackDemo`, and `saveDemo` removes it unless the visit is
 * used. The host calls `saveBeforeRestart` before it replaces the lab, and `save` once the lab has stopped.
 * `startAfresh` calls `saveBeforeReset`, and the demo calls `saveDemo` before it replaces its run.
 * `Lab.empty` calls `beginRun`, which starts a new, unused visit.
 *
 * Saving, listing and the deletion of excess runs share one queue, so they never overlap. A run keeps the
 * path of its first save, so saving it again replaces its file. The stored reference to the last visit's file
 * is cleared as soon as the current visit is used, because that file no longer describes the logs. The
 * reference is set again only after the stopped lab has been saved.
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
  readonly #launchVersions: ReadonlySet<string>;
  /** The files of the runs in progress. */
  readonly #paths = new Map<SavedRunKind, string>();
  #notices: SavedRunNotice[];
  #isUsed = false;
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
    this.files = new RunFiles(lab, host.codecs, [directory, sibling], (run) =>
      this.#notify({ kind: 'corrupt', run }),
    );
    this.#clusterState = lab.copy ? new StateStore(disk, lab.copy.path) : lab.state;
    this.#lastVisitKey = `lastVisit:${lab.cluster.metadata.clusterId()}`;
    this.#launchVersions = new Set(listTopicVersions(lab).map(({ version }) => version));
    this.#notices = lab.state.read(NOTICES_KEY, NOTICES) ?? [];
    this.externalTopicIds = trackExternalTopics(lab, this.#clusterState, scope);
    for (const marker of this.files.directories.map((each) => `${each}/${UNSAVED_FILE}`)) {
      if (!disk.exists(marker)) continue;
      this.#notify({ kind: 'notSaved' });
      if (marker === this.#marker) this.#setLastVisit('', []);
      ignoreDiskError(() => disk.remove(marker));
    }
    if (lab.copy === undefined) {
      const clients = restoreClients(lab, directory);
      if (!clients.isComplete) this.#notify({ kind: 'clients' });
      scope.add(clients.stop);
    }
    let cancelCheck: Cancel | undefined;
    const unsubscribe = lab.bus.subscribe(({ type, data }) => {
      if (this.#isUsed) return;
      // A program without a client.id is not narrated, but its requests are recorded.
      if (type === 'frame.exchanged' && data.api === 'Produce' && !data.clientId) this.#markUsed();
      cancelCheck ??= clock.schedule(0, () => {
        cancelCheck = undefined;
        this.#checkUsed();
      });
    });
    scope.add(() => {
      unsubscribe();
      cancelCheck?.();
      this.#listing.abort();
    });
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
    for (const { path } of this.files.listFiles(this.files.directories.slice(0, 1)))
      ignoreDiskError(() => this.files.remove(path));
  }

  /** Saves the stopped lab. It never rejects: after a failure or `signal`, the next launch reports that a run is missing. */
  save(signal?: AbortSignal): Promise<void> {
    return this.#queue.enqueue(async () => {
      const results = await Promise.allSettled([this.#writeVisit(signal), this.#writeDemo(signal)]);
      this.#setUnsaved(results.some(({ status }) => status === 'rejected'));
      await this.#prune(signal).catch(() => undefined);
    });
  }

  /** Returns the topics whose changes would be lost with the temporary copy, because their logs do not fit into its saved runs. */
  listLostTopics(): readonly string[] {
    if (this.#lab.copy === undefined || this.#lab.isStopped) return [];
    const unchanged = this.#listUnchanged();
    return [
      ...listOversizedTopics(this.#lab, 'sandbox', unchanged),
      ...listOversizedTopics(this.#lab, 'demo'),
    ].filter((topic) => !unchanged.has(topic));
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

  /** Lets the next launch report the demo's run as missing, if the lab is killed before saving it. */
  trackDemo(): void {
    if (this.#lab.demo.findStory(undefined)) this.#setUnsaved(true);
  }

  /**
   * Saves the demo's run before it is deleted.
   * @throws {LabError} Only at a run's first failure, so that a full disk cannot prevent starting over.
   */
  saveDemo(): Promise<void> {
    const { currentRun } = this.#lab.demo;
    if (currentRun === undefined) return Promise.resolve();
    return this.#queue.enqueue(async () => {
      await this.#writeDemo().catch((cause: unknown) => {
        if (this.#unsavedDemoSeq === currentRun.sinceSeq) return;
        this.#unsavedDemoSeq = currentRun.sinceSeq;
        throw labError('NOT_SAVED', describeFailure(cause), 'hint.demoNotSaved');
      });
      this.#paths.delete('demo');
      this.#setUnsaved(this.#checkUsed());
      await this.#prune();
    });
  }

  /** Forgets the current run once the lab is empty, and deletes the runs beyond the limit. */
  beginRun(): Promise<void> {
    this.#setLastVisit('', []);
    this.#setUnsaved(false);
    this.#isUsed = false;
    this.#paths.clear();
    this.#notices = [];
    return this.#queue.enqueue(() => this.#prune());
  }

  #saveLive<T>(writeSandbox: () => Promise<T>): Promise<T> {
    return this.#queue
      .enqueue(() => this.#writeDemo().then(writeSandbox))
      .catch((cause: unknown) => {
        throw labError('NOT_SAVED', describeFailure(cause));
      });
  }

  /** Returns true once the user or a client has acted. The brokers' own work after a launch, such as an election, does not count. */
  #checkUsed(): boolean {
    if (!this.#isUsed && getHeadlines(this.#lab.history).firstActionSeq !== undefined) this.#markUsed();
    return this.#isUsed;
  }

  #markUsed(): void {
    this.#isUsed = true;
    this.#setUnsaved(true);
    // The last visit's file no longer describes the logs, even if this visit is never saved.
    this.#setLastVisit('', []);
  }

  async #writeVisit(signal?: AbortSignal): Promise<void> {
    const lab = this.#lab;
    const topics = listTopicVersions(lab);
    const unchanged = this.#listUnchanged();
    // A temporary copy is deleted afterwards, so even a new empty topic or a note on a record must be saved. In the user's own lab, those
    // stay on disk without a saved run.
    const isCopyChanged = lab.copy && topics.some(({ name, isOfDemo }) => !isOfDemo && !unchanged.has(name));
    const text = this.#readText('sandbox');
    const notes = text.notes.filter((note) => lab.copy || 'seq' in note);
    if (!this.#checkUsed() && !isCopyChanged && !hasText({ ...text, notes })) return;
    const omitted = listOversizedTopics(lab, 'sandbox', unchanged);
    const path = await this.#export('sandbox', omitted, signal);
    if (!lab.isStopped) return;
    if (this.#isUsed) this.#setLastVisit(baseName(path), this.#listVersions(omitted));
    // The user's own lab still has the omitted logs, but a copy is deleted.
    const lost = lab.copy ? omitted.filter((topic) => !unchanged.has(topic)) : [];
    if (lost.length > 0) this.#notify({ kind: 'logsOmitted', topics: toNameSample(lost) });
  }

  async #writeDemo(signal?: AbortSignal): Promise<void> {
    const { demo } = this.#lab;
    if (demo.currentRun === undefined) return;
    const hasExternalRecords = listTopicVersions(this.#lab).some(
      ({ id, isOfDemo }) => isOfDemo && this.externalTopicIds.has(id),
    );
    if (hasExternalRecords || demo.findStory(undefined))
      await this.#export('demo', listOversizedTopics(this.#lab, 'demo'), signal);
  }

  /** Writes the file of the sandbox or the demo, and returns its path. */
  async #export(run: SavedRunKind, omittedLogs: readonly string[], signal?: AbortSignal): Promise<string> {
    const lab = this.#lab;
    const { disk } = lab.platform;
    const demo = run === 'demo' ? lab.demo.currentRun : undefined;
    const target = this.#paths.get(run) ?? this.files.choosePath(demo ? 'demo' : lab.copy ? 'copy' : 'run');
    // An export cannot be written into a log directory.
    const folder = this.#host.createTempDirectory();
    const path = `${folder}/${baseName(target)}`;
    try {
      // The lab's own service closes with it.
      await new SnapshotService(lab, this.#host).export(FULL_SELECTION, {
        path,
        control: { signal },
        run,
        omittedLogs,
        originMs: demo?.startedAtMs,
        story: this.#readText(run),
        scenario: null,
        onWritten: (written) => this.files.write(target, disk.readFile(path), written),
      });
    } finally {
      await disk.removeAsync(folder);
    }
    this.#paths.set(run, target);
    return target;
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
