import type { Cancel } from '#core/base/clock.ts';

/** A counting semaphore. */
export class Semaphore {
  readonly #limit: number;
  readonly #holders = new Set<object>();
  readonly #waiting: (() => void)[] = [];

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** True if `acquire` would have to wait. */
  get isFull(): boolean {
    return this.#holders.size >= this.#limit;
  }

  /** Waits for a permit, in order of arrival unless it is urgent, and returns the function that releases it. */
  async acquire(isUrgent = false): Promise<Cancel> {
    const holder = {};
    await new Promise<void>((resolve) => {
      const admit = (): void => {
        this.#holders.add(holder);
        resolve();
      };
      if (!this.isFull) admit();
      else if (isUrgent) this.#waiting.unshift(admit);
      else this.#waiting.push(admit);
    });
    return () => {
      if (this.#holders.delete(holder)) this.#waiting.shift()?.();
    };
  }
}
