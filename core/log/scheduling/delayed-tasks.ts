import type { Cancel, Clock } from '#core/base/clock.ts';
import { isDiskError } from '#core/base/disk-error.ts';

/** A set of delayed tasks that are cancelled together on close. */
export class DelayedTasks {
  readonly #clock: Clock;
  /** The timers, by the function that starts their task. */
  readonly #pending = new Map<() => void, Cancel>();
  readonly #running = new Set<Promise<void>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Runs `task` once after `delayMs`. An I/O error is ignored, because the next startup deletes leftover files. */
  schedule(delayMs: number, task: () => Promise<void>): void {
    const run = (): void => {
      cancel();
      this.#pending.delete(run);
      const running = task();
      this.#running.add(running);
      running
        .finally(() => this.#running.delete(running))
        .catch((error: unknown) => {
          if (!isDiskError(error)) throw error;
        });
    };
    const cancel = this.#clock.schedule(delayMs, run);
    this.#pending.set(run, cancel);
  }

  /** Runs the pending tasks without waiting for their delay, and resolves when all tasks have ended. */
  flush(): Promise<void> {
    for (const run of [...this.#pending.keys()]) run();
    return this.whenIdle();
  }

  /** Resolves when the tasks that have already started have ended. */
  async whenIdle(): Promise<void> {
    await Promise.allSettled(this.#running);
  }

  /** Cancels all pending tasks. */
  close(): void {
    for (const cancel of this.#pending.values()) cancel();
    this.#pending.clear();
  }
}
