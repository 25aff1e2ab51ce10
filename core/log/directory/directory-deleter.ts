import { isDiskError } from '#core/base/disk-error.ts';
import { deletedDirectoryName } from '#core/format/file-names.ts';
import type { LogEnvironment } from '../log-state.ts';
import type { PartitionLog } from '../partition-log.ts';
import { DelayedTasks } from '../scheduling/delayed-tasks.ts';
import { listRemovablePaths } from './partition-directory.ts';

const RETRY_DELAY_MS_MIN = 10;
const RETRY_DELAY_MS_MAX = 2000;

/**
 * Renames the directories of deleted partitions to `…-delete` and removes them after `file.delete.delay.ms`.
 * Windows rejects the rename while a flush or another process has a file open, so it is retried until it succeeds.
 * A directory that also holds the user's files stays in place, and only the partition's files are removed.
 */
export class DirectoryDeleter {
  readonly #environment: LogEnvironment;
  readonly #directory: string;
  readonly #removals: DelayedTasks;
  readonly #retries: DelayedTasks;

  constructor(environment: LogEnvironment, directory: string, removals: DelayedTasks) {
    this.#environment = environment;
    this.#directory = directory;
    this.#removals = removals;
    this.#retries = new DelayedTasks(environment.clock);
  }

  /** Stops retrying. The next startup completes those deletions. */
  close(): void {
    this.#retries.close();
  }

  /** Returns undefined if the directory was renamed immediately, otherwise a promise that resolves when a retry succeeds. */
  delete(log: PartitionLog): Promise<void> | undefined {
    return this.#tryRename(log) ? undefined : this.#retry(log);
  }

  async #retry(log: PartitionLog): Promise<void> {
    let delayMs = RETRY_DELAY_MS_MIN;
    do {
      await new Promise<void>((resolve) => this.#retries.schedule(delayMs, async () => resolve()));
      delayMs = Math.min(2 * delayMs, RETRY_DELAY_MS_MAX);
    } while (!this.#tryRename(log));
  }

  #tryRename(log: PartitionLog): boolean {
    const { disk, random } = this.#environment;
    const renamed = `${this.#directory}/${deletedDirectoryName(log.topicPartition, random.nextBytes(16).toString('hex'))}`;
    try {
      const paths = listRemovablePaths(disk, log.directory);
      if (!paths.includes(log.directory)) {
        for (const path of paths) disk.remove(path);
        return true;
      }
      disk.rename(log.directory, renamed);
    } catch (error) {
      if (!isDiskError(error)) throw error;
      return error.code === 'ENOENT';
    }
    this.#removals.schedule(log.config['file.delete.delay.ms'], async () => {
      for (const path of listRemovablePaths(disk, renamed)) await disk.removeAsync(path);
    });
    return true;
  }
}
