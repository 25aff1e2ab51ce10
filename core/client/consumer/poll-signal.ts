/** Unblocks a waiting `poll()` when consumer state changes or `wakeup()` is called. */
import type { Clock } from '#core/base/clock.ts';
import { ClientError } from '../client-error.ts';

export class PollSignal {
  readonly #clock: Clock;
  #count = 0;
  #isWoken = false;
  #waiters: (() => void)[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The number of notifications so far. */
  get count(): number {
    return this.#count;
  }

  notify(): void {
    this.#count++;
    this.#wake();
  }

  wakeup(): void {
    this.#isWoken = true;
    this.notify();
  }

  /** @throws {ClientError} WakeupException if a wakeup is pending. Throwing clears it. */
  throwIfWoken(): void {
    if (!this.#isWoken) return;
    this.#isWoken = false;
    throw new ClientError('WakeupException');
  }

  /** Resolves once `count` differs from `lastCount`, or after `timeoutMs`. */
  wait(lastCount: number, timeoutMs: number): Promise<void> {
    if (this.#count !== lastCount) return Promise.resolve();
    return new Promise((resolve) => {
      const cancel = this.#clock.schedule(timeoutMs, resolve);
      this.#waiters.push(() => {
        cancel();
        resolve();
      });
    });
  }

  /**
   * Returns the result of `work`, or rejects with WakeupException if `wakeup()` is called first. `work` is not
   * cancelled.
   */
  raceWakeup<T>(work: Promise<T> | undefined): Promise<T | undefined> {
    if (work === undefined) return Promise.resolve(undefined);
    return new Promise((resolve, reject) => {
      const watch = (): void => {
        if (this.#isWoken) {
          this.#isWoken = false;
          reject(new ClientError('WakeupException'));
        } else if (isPending) {
          this.#waiters.push(watch);
        }
      };
      let isPending = true;
      work
        .finally(() => {
          isPending = false;
          this.#waiters = this.#waiters.filter((waiter) => waiter !== watch);
        })
        .then(resolve, reject);
      watch();
    });
  }

  #wake(): void {
    const waiters = this.#waiters;
    this.#waiters = [];
    for (const waiter of waiters) waiter();
  }
}
