import { array, string } from 'valibot';
import type { Disk } from '#core/base/disk.ts';
import { normalizeSeparators } from '#core/base/normalize-separators.ts';
import type { StateStore } from '../../storage/state-store.ts';

const STATE_KEY = 'recentPaths';
const PATHS_MAX = 10;
const ABSOLUTE_PATH = /^([a-z]:)?\//i;

/**
 * The log directories, files and snapshots that the user opened most recently. A path is checked only when it is opened again,
 * because accessing an unreachable network share would block the broker.
 */
export class RecentPaths {
  /** Called after the list has changed. */
  onChange: () => void = () => undefined;
  readonly #state: StateStore;
  readonly #disk: Disk;

  constructor(state: StateStore, disk: Disk) {
    this.#state = state;
    this.#disk = disk;
  }

  /** Returns the paths, newest first. */
  list(): readonly string[] {
    return this.#state.read(STATE_KEY, array(string())) ?? [];
  }

  /** Runs `open` and moves `path` to the top of the list. If that fails because the path no longer exists, removes it instead. */
  async track<T>(path: string, open: () => Promise<T>): Promise<T> {
    const normalized = normalizeSeparators(path);
    // The next launch may have another working directory.
    const absolute = ABSOLUTE_PATH.test(normalized) ? normalized : this.#disk.realPath(normalized);
    const entry = absolute.replace(/(?<=[^:/])\/+$/, '');
    const listOthers = () => this.list().filter((other) => other !== entry);
    try {
      const opened = await open();
      this.#update([entry, ...listOthers()].slice(0, PATHS_MAX));
      return opened;
    } catch (error) {
      if (this.list().includes(entry) && !this.#disk.exists(entry)) this.#update(listOthers());
      throw error;
    }
  }

  /** @throws The disk's error if the list cannot be stored. */
  clear(): void {
    this.#state.write(STATE_KEY, []);
    this.onChange();
  }

  #update(paths: readonly string[]): void {
    // Opening is read-only, so it must also work when the data directory's disk is full.
    this.#state.tryWrite(STATE_KEY, paths);
    this.onChange();
  }
}
