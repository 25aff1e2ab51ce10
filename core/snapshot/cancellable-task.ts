import type { Clock } from '#core/base/clock.ts';
import { TimeSlices } from '#core/log/scheduling/time-slices.ts';

/** The current phase of a task. */
export type TaskPhase = 'logs' | 'timeline' | 'frames' | 'verify' | 'read' | 'records' | 'compare';

/** Progress within a phase. `totalBytes` is −1 if unknown. */
export interface TaskProgress {
  readonly phase: TaskPhase;
  readonly doneBytes: number;
  readonly totalBytes: number;
}

/** Thrown when a task is cancelled before it completes. */
export class TaskCancelledError extends Error {
  override readonly name = 'TaskCancelledError';
}

const REPORT_INTERVAL_MS = 100;

/** Progress reporting, cancellation and cooperative yielding for a long-running operation such as an export. */
export class CancellableTask {
  readonly #clock: Clock;
  readonly #slices: TimeSlices;
  readonly #onProgress: (progress: TaskProgress) => void;
  #progress: TaskProgress = { phase: 'read', doneBytes: 0, totalBytes: -1 };
  #reportedMs = Number.NEGATIVE_INFINITY;
  #isCancelled = false;

  constructor(clock: Clock, onProgress: (progress: TaskProgress) => void = () => undefined) {
    this.#clock = clock;
    this.#slices = new TimeSlices(clock);
    this.#onProgress = onProgress;
  }

  /** Requests cancellation, which takes effect at the task's next step. */
  cancel(): void {
    this.#isCancelled = true;
  }

  /** Starts a phase and resets the progress. */
  beginPhase(phase: TaskPhase, totalBytes = -1): void {
    this.#progress = { phase, doneBytes: 0, totalBytes };
    this.#report(true);
  }

  /** Sets an upper estimate of the bytes remaining in this phase. */
  setRemaining(bytes: number): void {
    this.#progress = { ...this.#progress, totalBytes: this.#progress.doneBytes + bytes };
  }

  /**
   * Records processed bytes, raising the total if it was too low.
   * @throws {TaskCancelledError} If cancelled.
   */
  advance(bytes: number): void {
    this.throwIfCancelled();
    const { doneBytes, totalBytes } = this.#progress;
    const done = doneBytes + bytes;
    const total = totalBytes < 0 ? totalBytes : Math.max(totalBytes, done);
    this.#progress = { ...this.#progress, doneBytes: done, totalBytes: total };
    this.#report(false);
  }

  /** @throws {TaskCancelledError} If cancelled. */
  throwIfCancelled(): void {
    if (this.#isCancelled) throw new TaskCancelledError('it was cancelled');
  }

  /**
   * Returns a promise that yields to the event loop if the time slice has expired, otherwise undefined so that hot
   * loops can skip the `await`.
   * @throws {TaskCancelledError} If cancelled.
   */
  readonly yieldIfDue = (): Promise<void> | undefined => {
    this.throwIfCancelled();
    return this.#slices.shouldYield ? this.#slices.yieldNow() : undefined;
  };

  #report(force: boolean): void {
    const nowMs = this.#clock.monotonicMs();
    if (!force && nowMs - this.#reportedMs < REPORT_INTERVAL_MS) return;
    this.#reportedMs = nowMs;
    this.#onProgress(this.#progress);
  }
}
