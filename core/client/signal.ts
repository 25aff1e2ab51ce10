import type { Cancel, Clock } from '#core/base/clock.ts';

/** Notifies listeners and timed waiters of a state change. */
export class Signal {
  readonly #listeners = new Set<() => void>();
  #count = 0;

  /** The number of notifications so far. Compare it across an `await` to detect a missed notification. */
  get count(): number {
    return this.#count;
  }

  subscribe(listener: () => void): Cancel {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  notify(): void {
    this.#count++;
    for (const listener of this.#listeners) listener();
  }

  /** Resolves to true at the next notification for which `condition` holds, or to false after `timeoutMs`. */
  wait(clock: Clock, timeoutMs: number, condition = (): boolean => true): Promise<boolean> {
    return new Promise((resolve) => {
      const finish = (isNotified: boolean): void => {
        cancelTimer();
        unsubscribe();
        resolve(isNotified);
      };
      const cancelTimer = clock.schedule(timeoutMs, () => finish(false));
      const unsubscribe = this.subscribe(() => {
        if (condition()) finish(true);
      });
    });
  }
}
