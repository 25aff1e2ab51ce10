import type { Clock } from '#core/base/clock.ts';
import { Task, TaskCancelledError, type TaskControl } from '#core/base/task.ts';

/** Tracks long-running jobs, so that shutdown can cancel them and wait for their cleanup. */
export class JobRegistry {
  readonly #clock: Clock;
  readonly #running = new Map<AbortController, Promise<unknown>>();
  #isClosed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Runs `action` with a task that either `control` or `close` can cancel.
   * @throws {TaskCancelledError}
   */
  async run<T>(control: TaskControl | undefined, action: (task: Task) => Promise<T>): Promise<T> {
    if (this.#isClosed) throw new TaskCancelledError();
    const abort = new AbortController();
    const signal = control?.signal ? AbortSignal.any([abort.signal, control.signal]) : abort.signal;
    const running = action(new Task({ ...control, clock: this.#clock, signal }));
    this.#running.set(abort, running);
    try {
      return await running;
    } finally {
      this.#running.delete(abort);
    }
  }

  /** Cancels all jobs and rejects new ones. Resolves when every job has finished its cleanup. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const abort of this.#running.keys()) abort.abort();
    await Promise.allSettled(this.#running.values());
  }
}
