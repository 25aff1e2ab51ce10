import { type Cancel, type Clock, sleep } from './clock.ts';

const DEFAULT_SLICE_MS = 3;
const PROGRESS_INTERVAL_MS = 100;

/** Thrown by any operation that is cancelled before it completes. */
export class TaskCancelledError extends Error {
  override readonly name = 'TaskCancelledError';

  constructor() {
    super('The operation was cancelled.');
  }
}

/** Progress within one phase of a task. */
export type TaskProgress = {
  readonly phase:
    | 'fetch'
    | 'logs'
    | 'timeline'
    | 'frames'
    | 'verify'
    | 'read'
    | 'records'
    | 'redact'
    | 'compare';
  /** In the phase `compare`, this and `totalBytes` count runs. */
  readonly doneBytes: number;
  /** At least `doneBytes`, or −1 if unknown. */
  readonly totalBytes: number;
};

/** The caller's options for cancelling a task and receiving its progress. */
export interface TaskControl {
  /** Aborting it makes the task's next step throw `TaskCancelledError`. */
  readonly signal?: AbortSignal | undefined;
  /** Called when a phase begins, and otherwise at most every 100 ms. */
  readonly onProgress?: ((progress: TaskProgress) => void) | undefined;
}

interface TaskOptions extends TaskControl {
  readonly clock: Clock;
  /** Time between yields to the event loop. Defaults to 3 ms. */
  readonly sliceMs?: number;
}

/** Calls `listener` when `signal` is aborted, or immediately if it already is. */
export function onAbort(signal: AbortSignal | undefined, listener: () => void): Cancel {
  if (signal?.aborted) listener();
  else signal?.addEventListener('abort', listener);
  return () => signal?.removeEventListener('abort', listener);
}

/** Runs `use` with a signal that is aborted after `timeoutMs`. Unlike `AbortSignal.timeout`, it follows `clock`, and leaves no timer behind. */
export async function withTimeoutSignal<T>(
  clock: Clock,
  timeoutMs: number,
  use: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const timeout = new AbortController();
  const cancelTimer = clock.schedule(timeoutMs, () => timeout.abort());
  try {
    return await use(timeout.signal);
  } finally {
    cancelTimer();
  }
}

/** The part of `Task` that a read loop needs. */
export type YieldingTask = Pick<Task, 'yieldIfDue'> & Partial<Pick<Task, 'race'>>;

/** Awaits a slow operation, such as a request, unless the task is cancelled first. @throws {TaskCancelledError} */
export function awaitCancellable<T>(task: YieldingTask, operation: Promise<T>): Promise<T> {
  return task.race?.(operation) ?? operation;
}

/** Cancellation, progress reporting and cooperative yielding for a long operation that shares the event loop. */
export class Task {
  readonly #options: TaskOptions;
  /** The pending races. They share one abort listener, because Node warns about more than ten. */
  readonly #races = new Set<(error: Error) => void>();
  #phase: TaskProgress['phase'] = 'read';
  #doneBytes = 0;
  #totalBytes = -1;
  #sliceStartMs: number;
  #reportedMs = Number.NEGATIVE_INFINITY;

  constructor(options: TaskOptions) {
    this.#options = options;
    this.#sliceStartMs = options.clock.monotonicMs();
  }

  get signal(): AbortSignal | undefined {
    return this.#options.signal;
  }

  get progress(): TaskProgress {
    const totalBytes = this.#totalBytes < 0 ? -1 : Math.max(this.#totalBytes, this.#doneBytes);
    return { phase: this.#phase, doneBytes: this.#doneBytes, totalBytes };
  }

  /** Returns a task that is cancelled with this one, but does not report progress. */
  withoutProgress(): Task {
    return new Task({ ...this.#options, onProgress: undefined });
  }

  /** Starts a phase and resets the progress. */
  beginPhase(phase: TaskProgress['phase'], totalBytes = -1): void {
    this.#phase = phase;
    this.#doneBytes = 0;
    this.#totalBytes = totalBytes;
    this.#options.onProgress?.(this.progress);
  }

  /** Sets an estimate of the bytes remaining in this phase. */
  setRemaining(bytes: number): void {
    this.#totalBytes = this.#doneBytes + bytes;
  }

  /**
   * Counts processed bytes without yielding.
   * @throws {TaskCancelledError}
   */
  advance(bytes: number): void {
    this.throwIfCancelled();
    this.#doneBytes += bytes;
    this.#reportIfDue();
  }

  /** @throws {TaskCancelledError} If the signal is aborted. */
  throwIfCancelled(): void {
    if (this.#options.signal?.aborted) throw new TaskCancelledError();
  }

  /**
   * Awaits an operation that has no cancellation of its own.
   * @throws {TaskCancelledError} As soon as the task is cancelled. The operation's result is then ignored.
   */
  race<T>(operation: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#races.add(reject);
      // Adding the same listener again has no effect.
      const removeListener = onAbort(this.#options.signal, this.#cancelRaces);
      void operation.then(resolve, reject).finally(() => {
        this.#races.delete(reject);
        if (this.#races.size === 0) removeListener();
      });
    });
  }

  readonly #cancelRaces = (): void => {
    for (const reject of this.#races) reject(new TaskCancelledError());
  };

  /**
   * Counts processed bytes and yields to the event loop if the time slice has expired.
   * @returns A promise that the caller must await, or undefined within a slice so that hot loops allocate nothing.
   * @throws {TaskCancelledError}
   */
  readonly yieldIfDue = (bytes = 0): Promise<void> | undefined => {
    this.throwIfCancelled();
    this.#doneBytes += bytes;
    const { clock, sliceMs = DEFAULT_SLICE_MS } = this.#options;
    return clock.monotonicMs() - this.#sliceStartMs < sliceMs ? undefined : this.#yield();
  };

  async #yield(): Promise<void> {
    const { clock } = this.#options;
    this.#reportIfDue();
    await sleep(clock, 0);
    this.#sliceStartMs = clock.monotonicMs();
    this.throwIfCancelled();
  }

  #reportIfDue(): void {
    // Preparation, such as listing a directory, may yield but has no progress to report.
    if (this.#doneBytes === 0 && this.#totalBytes < 0) return;
    const nowMs = this.#options.clock.monotonicMs();
    if (nowMs - this.#reportedMs < PROGRESS_INTERVAL_MS) return;
    this.#reportedMs = nowMs;
    this.#options.onProgress?.(this.progress);
  }
}
