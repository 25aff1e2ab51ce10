/**
 * Keeps the sandbox's experiment over a relaunch. A rejected write is in no log, so without the recorded events the evidence of a
 * fencing would be lost.
 */
import { ignoreDiskError, isDiskError } from '#core/base/disk-error.ts';
import type { Scope } from '#core/base/scope.ts';
import { Task } from '#core/base/task.ts';
import type { SavedRunProblem, SavedRunView, SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import { verifyArchive } from '#core/snapshot/archive/read-archive.ts';
import { InvalidSnapshotError } from '#core/snapshot/invalid-snapshot-error.ts';
import { sumSizeBytes } from '#core/snapshot/source/log-snapshot.ts';
import type { LabContext } from '../runs/lab-context.ts';
import { restoreClients } from '../sandbox/saved-clients.ts';
import { readSandboxText } from './drafts.ts';
import type { SnapshotPlatform } from './export-source.ts';
import { SnapshotService, type SnapshotServiceContext } from './snapshot-service.ts';

const FILE_NAME = 'fencepost-previous-run.fence';
/** Limits the logs of a saved run, and with them the time that quitting takes. The format limits its events and requests. */
export const SAVED_LOG_BYTES_MAX = 32 * 1024 * 1024;
const EVERYTHING: SnapshotSelection = { topics: [], transactionalIds: [], fromMs: null, toMs: null };

/** The sandbox's clients and a log snapshot of its last run, both stored beside the cluster's logs. */
export class SavedRun {
  readonly path: string;
  /** Exists while a run is not saved. It is empty, so that it can also be created on a full disk. */
  readonly #unsavedPath: string;
  readonly #corruptPath: string;
  readonly #lab: LabContext & SnapshotServiceContext;
  readonly #host: SnapshotPlatform;
  #problems: SavedRunProblem[] = [];
  #verified: Promise<void> | undefined;

  /** Restores the clients, and follows the lab until `scope` is closed. */
  constructor(
    lab: LabContext & SnapshotServiceContext,
    host: SnapshotPlatform,
    directory: string,
    scope: Scope,
  ) {
    this.#lab = lab;
    this.#host = host;
    this.path = `${directory}/${FILE_NAME}`;
    this.#unsavedPath = `${this.path}.unsaved`;
    this.#corruptPath = `${this.path}.corrupt`;
    if (lab.platform.disk.exists(this.#unsavedPath)) this.#problems.push('notSaved');
    this.#setUnsaved(false);
    const clients = restoreClients(lab, directory);
    if (!clients.isComplete) this.#problems.push('clients');
    scope.add(clients.stop);
    scope.add(
      lab.bus.subscribe(({ type, data }) => {
        if (type === 'process.configured' && data.workspace === 'sandbox') this.#setUnsaved(true);
      }),
    );
  }

  /** Returns the saved run and what could not be restored. The first call verifies the file, and sets a corrupt one aside. */
  async describe(): Promise<SavedRunView> {
    this.#verified ??= this.#verify();
    await this.#verified;
    const stat = ignoreDiskError(() => this.#lab.platform.disk.stat(this.path));
    const isReadable = stat?.isFile && !this.#problems.includes('corrupt');
    return {
      file: isReadable ? { path: this.path, name: FILE_NAME, savedAtMs: stat.modifiedMs } : null,
      problems: [...this.#problems],
    };
  }

  /**
   * Saves the run of the stopped lab in place of the previous one, unless no client acted in it. It never rejects: after a failure or
   * `signal`, the previous file stays, and the next launch reports that this run is missing.
   */
  async save(signal?: AbortSignal): Promise<void> {
    const isSaved = await this.#write(signal).then(
      () => true,
      () => false,
    );
    this.#setUnsaved(!isSaved);
  }

  /** Deletes the saved run, and closes it if it is open. */
  remove(): void {
    const { opened, platform } = this.#lab;
    const realPath = ignoreDiskError(() => platform.disk.realPath(this.path));
    for (const { id } of opened.list()) if (opened.get(id).filePath === realPath) opened.close(id);
    for (const path of [this.path, this.#unsavedPath, this.#corruptPath])
      ignoreDiskError(() => platform.disk.remove(path));
    this.#problems = [];
  }

  async #verify(): Promise<void> {
    const { disk, clock } = this.#lab.platform;
    if (!disk.exists(this.path)) return;
    try {
      await verifyArchive({ disk, codecs: this.#host.codecs, path: this.path, task: new Task({ clock }) });
    } catch (error) {
      if (error instanceof InvalidSnapshotError)
        ignoreDiskError(() => disk.rename(this.path, this.#corruptPath));
      else if (!isDiskError(error)) throw error;
      this.#problems.push('corrupt');
    }
  }

  async #write(signal: AbortSignal | undefined): Promise<void> {
    const { disk, clock } = this.#lab.platform;
    const task = new Task({ clock, signal });
    const story = await (await this.#lab.getSource({})).readStory('sandbox', task);
    // The timeout of a transaction that the previous run left open must not replace that run.
    if (!story?.steps.some(({ narration }) => narration.kind === 'moment' && 'client' in narration.values))
      return;
    const selection = await this.#select(task);
    // An export cannot be written into a log directory.
    const folder = this.#host.createTempDirectory();
    const path = `${folder}/${FILE_NAME}`;
    try {
      // The lab's own service was closed with it.
      await new SnapshotService(this.#lab, this.#host).export(selection, {
        path,
        control: { signal },
        run: 'sandbox',
        story: readSandboxText(this.#lab),
        scenario: null,
      });
      disk.replace(this.path, disk.readFile(path));
    } finally {
      await disk.removeAsync(folder);
    }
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
    ignoreDiskError(() =>
      isUnsaved ? disk.open(this.#unsavedPath, 'write').close() : disk.remove(this.#unsavedPath),
    );
  }
}
