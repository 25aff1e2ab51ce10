/** Tracks long-running jobs by caller-chosen name, publishes their progress and supports cancellation. */

import type { Clock } from '#core/base/clock.ts';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';

export class JobRegistry {
  readonly #clock: Clock;
  readonly #bus: EventBus;
  readonly #running = new Map<
    string,
    { readonly abort: AbortController; readonly ended: Promise<unknown> }
  >();
  #isClosed = false;

  constructor(clock: Clock, bus: EventBus) {
    this.#clock = clock;
    this.#bus = bus;
  }

  /**
   * Runs `action` under the name `job`.
   * @throws {LabError} JOB_EXISTS if a running job has that name.
   */
  async run<T>(job: string, action: (task: Task) => Promise<T>): Promise<T> {
    if (this.#isClosed) throw new TaskCancelledError();
    if (this.#running.has(job)) throw labError('JOB_EXISTS', labMessage('lab.jobRunning', { job }));
    const abort = new AbortController();
    const task = new Task({
      clock: this.#clock,
      signal: abort.signal,
      onProgress: (progress) => this.#bus.publish('evidence.progressed', { job, ...progress }),
    });
    const running = action(task);
    this.#running.set(job, { abort, ended: running.catch(() => undefined) });
    try {
      return await running;
    } finally {
      this.#running.delete(job);
    }
  }

  /** Cancels a job. Returns false if it is not running. */
  cancel(job: string): boolean {
    const running = this.#running.get(job);
    running?.abort.abort();
    return running !== undefined;
  }

  /** Cancels all jobs and rejects new ones. Resolves when every job has finished its cleanup. */
  async close(): Promise<void> {
    this.#isClosed = true;
    const running = [...this.#running.values()];
    for (const { abort } of running) abort.abort();
    await Promise.all(running.map(({ ended }) => ended));
  }
}
