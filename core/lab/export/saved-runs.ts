/**
 * Keeps the sandbox's experiment and the finished demos over a relaunch. A rejected write is in no log, so without the recorded events
 * the evidence of a fencing would be lost.
 */
import * as v from 'valibot';
import { ignoreDiskError, isDiskError } from '#core/base/disk-error.ts';
import type { Scope } from '#core/base/scope.ts';
import { Task } from '#core/base/task.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { isEpochError } from '#core/history/handlers/producer-responses.ts';
import { LabError, labError } from '#core/lab-api/lab-error.ts';
import {
  DEMO_ENDINGS,
  type ExportedRun,
  type SavedRunProblem,
  type SavedRunsView,
  type SnapshotSelection,
} from '#core/lab-api/views/snapshot-views.ts';
import { SANDBOX_DRAFT_KEY } from '#core/lab-api/views/story-views.ts';
import { verifyArchive } from '#core/snapshot/archive/read-archive.ts';
import { InvalidSnapshotError } from '#core/snapshot/invalid-snapshot-error.ts';
import { sumSizeBytes } from '#core/snapshot/source/log-snapshot.ts';
import { hasPart } from '#core/snapshot/source/resolve-selection.ts';
import type { Demo } from '../runs/demo/demo.ts';
import type { LabContext } from '../runs/lab-context.ts';
import { trackExternalTopics } from '../sandbox/created-topics.ts';
import { isRestored } from '../sandbox/is-restored.ts';
import { restoreClients } from '../sandbox/saved-clients.ts';
import { listTopicVersions } from '../sandbox/topic-versions.ts';
import { deleteDraft, readRunText } from './drafts.ts';
import type { SnapshotPlatform } from './export-source.ts';
import { findRunScope } from './run-scope.ts';
import { SnapshotService, type SnapshotServiceContext, toSnapshotError } from './snapshot-service.ts';

/** Matches a run's file, and one that was set aside as corrupt. The highest number is the latest. */
const RUN_FILES = {
  sandbox: /^fencepost-run-(\d{1,9})\.fence(\.corrupt)?$/,
  demo: /^fencepost-demo-(\d{1,9})-(?:recovered|rejected|compared)\.fence$/,
};
/** Exists while a run is not saved. It is empty, so that it can also be created on a full disk. */
const UNSAVED_FILE = 'fencepost-run.unsaved';
/** Several runs are kept, so that a short visit does not replace a long experiment. The sandbox and the demo each have these limits. */
export const SAVED_RUNS_MAX = 5;
const TOTAL_BYTES_MAX = 128 * 1024 * 1024;
/** Limits the logs of a saved run, and with them the time that quitting takes. The format limits its events and requests. */
export const SAVED_LOG_BYTES_MAX = 32 * 1024 * 1024;
const EVERYTHING: SnapshotSelection = { topics: [], transactionalIds: [], fromMs: null, toMs: null };
/** The file that the last visit saved, and the versions of the topics in it. The name is empty if that run is lost or was reset. */
const LAST_VISIT = v.object({ name: v.string(), versions: v.array(v.string()) });

/** The result of saving a running lab. */
interface LiveSave {
  /** The new files. */
  readonly paths: readonly string[];
  /** The saved versions of the sandbox's topics (see `listTopicVersions`); null if its run could not be saved. */
  readonly versions: readonly string[] | null;
  readonly isDemoSaved: boolean;
}

type SavingLab = LabContext & SnapshotServiceContext & { readonly demo: Demo };

/** The sandbox's clients and log snapshots of the latest runs, all stored in the cluster's directory. */
export class SavedRuns {
  /** See `trackExternalTopics`. */
  readonly externalTopicIds: ReadonlySet<string>;
  readonly #lastVisitKey: string;
  readonly #lab: SavingLab;
  readonly #host: SnapshotPlatform;
  readonly #directory: string;
  readonly #sibling: string;
  #problems: SavedRunProblem[] = [];
  #verified: Promise<void> | undefined;
  #hasRun = false;
  /** The run of the demo whose failed save has been reported. */
  #unsavedDemo: Demo['currentRun'];

  /** Restores the clients, and follows the lab until `scope` is closed. `sibling` is the directory of the other broker count. */
  constructor(
    lab: SavingLab,
    host: SnapshotPlatform,
    { directory, sibling }: Readonly<Record<'directory' | 'sibling', string>>,
    scope: Scope,
  ) {
    this.#lab = lab;
    this.#host = host;
    // An opened log snapshot is identified by its real path.
    this.#directory = lab.platform.disk.realPath(directory);
    this.#sibling = ignoreDiskError(() => lab.platform.disk.realPath(sibling)) ?? sibling;
    this.#lastVisitKey = `lastVisit:${lab.cluster.metadata.clusterId()}`;
    this.externalTopicIds = trackExternalTopics(lab, scope);
    if (lab.platform.disk.exists(`${directory}/${UNSAVED_FILE}`)) {
      this.#problems.push('notSaved');
      this.#setLastVisit('', []);
    }
    this.#setUnsaved(false);
    const clients = restoreClients(lab, directory);
    if (!clients.isComplete) this.#problems.push('clients');
    scope.add(clients.stop);
    scope.add(
      lab.bus.subscribe((event) => {
        if (this.#hasRun || !isExperiment(event, lab)) return;
        this.#hasRun = true;
        this.#setUnsaved(true);
      }),
    );
  }

  /** Returns the saved runs and what could not be restored. The first call verifies the latest, and sets it aside if it is corrupt. */
  async list(): Promise<SavedRunsView> {
    this.#verified ??= this.#verifyLatest();
    await this.#verified;
    const lastName = this.#findLastVisit()?.name;
    const listRuns = (run: ExportedRun) =>
      this.#listOffered(run).flatMap(({ path, name, stat, isCorrupt }) => {
        const ending = DEMO_ENDINGS.find((each) => name.includes(each));
        const isOfLastVisit = path === `${this.#directory}/${lastName}`;
        return isCorrupt ? [] : { path, name, savedAtMs: stat.modifiedMs, ending, isOfLastVisit };
      });
    return { files: listRuns('sandbox'), demos: listRuns('demo'), problems: [...this.#problems] };
  }

  /** Returns true for a path that `list` returns. */
  has(path: string): boolean {
    return [...this.#listOffered('sandbox'), ...this.#listOffered('demo')].some((file) => file.path === path);
  }

  /**
   * Saves the stopped lab's experiment and finished demo, if it has any. It never rejects: after a failure or `signal`, the next launch
   * reports that a run is missing.
   */
  async save(signal?: AbortSignal): Promise<void> {
    const results = await Promise.allSettled([this.#hasRun && this.#write(signal), this.#writeDemo(signal)]);
    this.#setUnsaved(results.some(({ status }) => status === 'rejected'));
    this.#prune();
  }

  /** Saves the running lab, and never rejects. No earlier run is deleted until `beginRun`, so `discard` undoes it. */
  async saveLive(): Promise<LiveSave> {
    const demo = await this.#writeDemo().catch(() => undefined);
    const run = await this.#writeLive().catch(() => undefined);
    const paths = [demo, run?.name].flatMap((name) => (name ? `${this.#directory}/${name}` : []));
    return { paths, versions: run?.versions ?? null, isDemoSaved: demo !== undefined };
  }

  /** Closes and deletes saved runs. */
  discard(paths: readonly string[]): void {
    for (const path of paths) this.#removeFile(path);
  }

  /** Returns the files beyond the limits. */
  listExcess(): readonly { readonly name: string; readonly path: string }[] {
    return [this.#listFiles(), this.#listFiles('demo')].flatMap((files) => {
      let totalBytes = 0;
      return files.filter(({ stat }, index) => {
        totalBytes += stat.size;
        return index >= SAVED_RUNS_MAX || (index > 0 && totalBytes > TOTAL_BYTES_MAX);
      });
    });
  }

  /** Lets the next launch report the demo's run as missing, if it is finished and the lab is killed before saving it. */
  trackDemo(): void {
    if (this.#lab.demo.ending) this.#setUnsaved(true);
  }

  /**
   * Saves the demo's run, if it is finished, before it is deleted.
   * @throws {LabError} Only at a run's first failure, so that a full disk cannot prevent starting over.
   */
  async saveDemo(): Promise<void> {
    const { currentRun } = this.#lab.demo;
    try {
      await this.#writeDemo();
      this.#setUnsaved(this.#hasRun);
      this.#prune();
    } catch (cause) {
      if (this.#unsavedDemo === currentRun) return;
      this.#unsavedDemo = currentRun;
      const error = toSnapshotError(cause, (reason) => reason);
      if (!(error instanceof LabError)) throw error;
      throw labError('FAILED', error.failure.localizable.message, 'hint.demoNotSaved');
    }
  }

  /** Closes and deletes all saved runs. */
  clear(): void {
    for (const { path } of [...this.#listFiles(), ...this.#listFiles('demo')]) this.#removeFile(path);
  }

  /** Forgets the current run and its title, once the lab is empty, and deletes the files beyond the limits. */
  beginRun(): void {
    this.#prune();
    this.#setLastVisit('', []);
    ignoreDiskError(() => deleteDraft(this.#lab.state, SANDBOX_DRAFT_KEY));
    this.#setUnsaved(false);
    this.#hasRun = false;
    this.#problems = [];
  }

  #prune(): void {
    for (const { path } of this.listExcess()) this.#removeFile(path);
  }

  #findLastVisit(): v.InferOutput<typeof LAST_VISIT> | undefined {
    const [latest] = this.#listFiles();
    if (latest === undefined || latest.isCorrupt || this.#problems.some((each) => each !== 'clients'))
      return undefined;
    // Version 0.5.0 stored only the file.
    const visit = this.#lab.state.read(this.#lastVisitKey, LAST_VISIT) ?? { name: latest.name, versions: [] };
    return visit.name === latest.name ? visit : undefined;
  }

  #setLastVisit(name: string, versions: readonly string[]): void {
    this.#lab.state.tryWrite(this.#lastVisitKey, { name, versions });
  }

  /** Adds the runs of the other broker count, because a recipe can switch it in the middle of a talk. They are only read. */
  #listOffered(run: ExportedRun) {
    return [...new Set([this.#directory, this.#sibling])].flatMap((directory) =>
      this.#listFiles(run, directory),
    );
  }

  /** Returns the latest first. */
  #listFiles(run: ExportedRun = 'sandbox', directory = this.#directory) {
    const { disk } = this.#lab.platform;
    return (ignoreDiskError(() => disk.list(directory)) ?? [])
      .flatMap(({ name }) => {
        const path = `${directory}/${name}`;
        const [, number, suffix] = RUN_FILES[run].exec(name) ?? [];
        const stat = number && ignoreDiskError(() => disk.stat(path));
        return stat
          ? { name, path, stat, number: Number(number), isCorrupt: suffix !== undefined || !stat.isFile }
          : [];
      })
      .sort((a, b) => b.number - a.number);
  }

  #removeFile(path: string): void {
    const { opened, platform } = this.#lab;
    ignoreDiskError(() => {
      for (const { id } of opened.list()) if (opened.get(id).filePath === path) opened.close(id);
      platform.disk.remove(path);
    });
  }

  async #verifyLatest(): Promise<void> {
    const { disk, clock } = this.#lab.platform;
    const path = this.#listFiles().find(({ isCorrupt }) => !isCorrupt)?.path;
    if (path === undefined) return;
    try {
      await verifyArchive({ disk, codecs: this.#host.codecs, path, task: new Task({ clock }) });
    } catch (error) {
      if (error instanceof InvalidSnapshotError) ignoreDiskError(() => disk.rename(path, `${path}.corrupt`));
      else if (!isDiskError(error)) throw error;
      this.#problems.push('corrupt');
    }
  }

  async #write(signal: AbortSignal | undefined): Promise<void> {
    const task = new Task({ clock: this.#lab.platform.clock, signal });
    if (!(await this.#hasSteps(task))) return;
    const selection = await this.#select(task);
    this.#setLastVisit(await this.#export('sandbox', selection, signal), this.#listVersions(selection));
  }

  /** Writes no file if the sandbox is empty, or the last visit's file has the same contents. */
  async #writeLive(): Promise<{ readonly name?: string; readonly versions: readonly string[] }> {
    const task = new Task({ clock: this.#lab.platform.clock });
    this.#verified ??= this.#verifyLatest();
    await this.#verified;
    const selection = await this.#select(task);
    const hasActivity = !isRestored(this.#lab) && (await this.#hasSteps(task));
    const hasText = Object.values(readRunText(this.#lab)).some(({ length }) => length > 0);
    const versions = this.#listVersions(selection);
    const saved = this.#findLastVisit()?.versions ?? [];
    if (!hasActivity && !hasText && versions.every((version) => saved.includes(version))) return { versions };
    return { name: await this.#export('sandbox', selection, undefined), versions };
  }

  async #hasSteps(task: Task): Promise<boolean> {
    const story = await (await this.#lab.getSource({})).readStory('sandbox', task);
    return Boolean(story?.steps.length);
  }

  /** Returns the present versions of the topics whose logs a selection of the sandbox's run has. */
  #listVersions(selection: SnapshotSelection): readonly string[] {
    if (!hasPart(selection, 'logs')) return [];
    const scope = selection.topics.length > 0 ? selection : findRunScope(this.#lab, 'sandbox', undefined);
    return listTopicVersions(this.#lab).flatMap(({ name, version }) =>
      scope?.topics.includes(name) ? version : [],
    );
  }

  async #writeDemo(signal?: AbortSignal): Promise<string | undefined> {
    return this.#lab.demo.ending && this.#export('demo', EVERYTHING, signal);
  }

  /** Writes the next file of the sandbox or the demo, and returns its name. */
  async #export(
    run: ExportedRun,
    selection: SnapshotSelection,
    signal: AbortSignal | undefined,
  ): Promise<string> {
    const { disk } = this.#lab.platform;
    const { currentRun, ending } = this.#lab.demo;
    const demo = run === 'demo' ? currentRun : undefined;
    const number = (this.#listFiles(run)[0]?.number ?? 0) + 1;
    const name = demo ? `fencepost-demo-${number}-${ending}.fence` : `fencepost-run-${number}.fence`;
    // An export cannot be written into a log directory.
    const folder = this.#host.createTempDirectory();
    const path = `${folder}/${name}`;
    try {
      // The lab's own service closes with it.
      await new SnapshotService(this.#lab, this.#host).export(selection, {
        path,
        control: { signal },
        run,
        originMs: demo?.startedAtMs,
        story: readRunText(this.#lab, demo),
        scenario: null,
      });
      disk.replace(`${this.#directory}/${name}`, disk.readFile(path));
    } finally {
      await disk.removeAsync(folder);
    }
    return name;
  }

  /** Selects every topic or, if those are too large, the ones of the sandbox's own clients, or else no logs. */
  async #select(task: Task): Promise<SnapshotSelection> {
    const partitions = await this.#lab.logs.listPartitions(task);
    if (sumSizeBytes(partitions) <= SAVED_LOG_BYTES_MAX) return EVERYTHING;
    const used = this.#lab.history.processes
      .list()
      .flatMap(({ workspace, settings }) =>
        workspace === 'sandbox' ? [settings.topic, settings.consumer?.topic] : [],
      );
    const kept = partitions.filter(({ topic, isInternal }) => isInternal || used.includes(topic));
    const topics = [...new Set(kept.flatMap(({ topic, isInternal }) => (isInternal ? [] : topic)))];
    return topics.length > 0 && sumSizeBytes(kept) <= SAVED_LOG_BYTES_MAX
      ? { ...EVERYTHING, topics }
      : { ...EVERYTHING, parts: ['timeline', 'frames'] };
  }

  #setUnsaved(isUnsaved: boolean): void {
    const { disk } = this.#lab.platform;
    const path = `${this.#directory}/${UNSAVED_FILE}`;
    ignoreDiskError(() => (isUnsaved ? disk.open(path, 'write').close() : disk.remove(path)));
  }
}

/** Returns true for a sandbox client, a fault, stepping, or the fencing of an external client. An application's ordinary traffic does not count. */
function isExperiment({ type, data }: AnyEvent, { workspaces }: LabContext): boolean {
  switch (type) {
    case 'process.configured':
      return data.workspace === 'sandbox';
    case 'broker.stateChanged':
      return data.state === 'crashed' || data.state === 'paused' || data.state === 'stopped';
    case 'produce.rejected':
      return isEpochError(data.errorCode) && !workspaces.isLabClient(data.clientId ?? '');
    default:
      return type === 'fault.added' || type === 'fault.steppingChanged';
  }
}
