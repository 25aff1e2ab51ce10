import type { Clock } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import { describeDiskError, findStorageError, ignoreDiskError } from '#core/base/disk-error.ts';
import type { Message } from '#core/base/message.ts';
import { PROBE_FILE } from '#core/log/directory/partition-directory.ts';

const PROBE_INTERVAL_MS = 1000;
/**
 * Size of the probe file. It is large enough to fail on a nearly full disk, so that the status does not alternate
 * between failed and writable.
 */
const PROBE_BYTES = 256 * 1024;
/** Errors that can affect a single file in a writable directory. The probe then also opens that file. */
const DENIED_CODES = new Set(['EACCES', 'EPERM']);

/** The reason why the broker cannot write to a directory, with a remedy. */
export type StorageFailure = { readonly directory: string; readonly reason: Message };

/**
 * Reports the cause of failed writes to the user, because clients receive only an error code and background tasks retry
 * silently. After a failure, it tries to write a probe file to that directory every second, and clears the failure on success.
 *
 * Unlike Kafka's `LogDirFailureChannel`, it takes nothing offline. Every write is still attempted.
 */
export class StorageMonitor {
  failure: StorageFailure | null = null;
  readonly #clock: Clock;
  readonly #disk: Disk;
  readonly #onChange: (failure: StorageFailure | null) => void;

  constructor(clock: Clock, disk: Disk, onChange: (failure: StorageFailure | null) => void) {
    this.#clock = clock;
    this.#disk = disk;
    this.#onChange = onChange;
  }

  /** Records that writing to `path` threw `error`. */
  report(path: string, error: unknown): void {
    const cause = findStorageError(error);
    if (this.failure !== null || cause === undefined) return;
    const directory = getParent(path);
    this.#setFailure({ directory, reason: describeDiskError(cause) });
    this.#scheduleProbe(directory, DENIED_CODES.has(cause.code) ? path : undefined);
  }

  #scheduleProbe(directory: string, deniedPath: string | undefined): void {
    this.#clock.schedule(PROBE_INTERVAL_MS, () => {
      if (ignoreDiskError(() => this.#probe(directory, deniedPath))) this.#setFailure(null);
      else this.#scheduleProbe(directory, deniedPath);
    });
  }

  #probe(directory: string, deniedPath: string | undefined): true {
    if (deniedPath !== undefined && this.#disk.stat(deniedPath)?.isFile)
      this.#disk.open(deniedPath, 'write').close();
    // Probe the parent directory if the partition's directory was deleted or could not be created.
    const path = `${this.#disk.exists(directory) ? directory : getParent(directory)}/${PROBE_FILE}`;
    const file = this.#disk.open(path, 'write');
    try {
      file.write(0, Buffer.alloc(PROBE_BYTES));
    } finally {
      file.close();
      this.#disk.remove(path);
    }
    return true;
  }

  #setFailure(failure: StorageFailure | null): void {
    this.failure = failure;
    this.#onChange(failure);
  }
}

function getParent(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}
