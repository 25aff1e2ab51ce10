import type { Clock } from '#core/base/clock.ts';

/** A deadline on the monotonic clock. */
export class Deadline {
  readonly #clock: Clock;
  readonly #atMs: number;

  /** @param timeoutMs Time from now, or Infinity for no deadline. */
  constructor(clock: Clock, timeoutMs: number) {
    this.#clock = clock;
    this.#atMs = clock.monotonicMs() + timeoutMs;
  }

  get remainingMs(): number {
    return Math.max(0, this.#atMs - this.#clock.monotonicMs());
  }
  get isExpired(): boolean {
    return this.remainingMs === 0;
  }

  /** Resolves to true if the promise fulfils before the deadline, or false on timeout. Propagates its rejection. */
  waitFor(promise: Promise<unknown>): Promise<boolean> {
    return new Promise((resolve, reject) => {
      const cancel = this.#clock.schedule(this.remainingMs, () => resolve(false));
      promise.then(
        () => {
          cancel();
          resolve(true);
        },
        (error: unknown) => {
          cancel();
          reject(error);
        },
      );
    });
  }

  /** Sleeps for `delayMs` or until the deadline, whichever comes first. */
  sleep(delayMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.#clock.schedule(Math.min(delayMs, this.remainingMs), resolve);
    });
  }
}
