import type { Cancel } from './clock.ts';

/** Collects cleanup functions and runs them in reverse order on close. */
export class Scope {
  readonly #cleanups: Cancel[] = [];
  #closed = false;

  /** Registers a cleanup function, or runs it immediately if the scope is closed. */
  add(cleanup: Cancel): void {
    if (this.#closed) cleanup();
    else this.#cleanups.push(cleanup);
  }

  /** Runs every cleanup function, even if some throw, then rethrows the first error. */
  close(): void {
    this.#closed = true;
    const thrown: unknown[] = [];
    for (let cleanup = this.#cleanups.pop(); cleanup !== undefined; cleanup = this.#cleanups.pop()) {
      try {
        cleanup();
      } catch (error) {
        thrown.push(error);
      }
    }
    if (thrown.length > 0) throw thrown[0];
  }
}
