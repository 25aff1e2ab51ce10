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

  /** Waits for a permit, in order of arrival, and returns the function that releases it. */
  async acquire(): Promise<Cancel> {
    const holder = {};
    await new Promise<void>((resolve) => {
      const admit = (): void => {
        this.#holders.add(holder);
        resolve();
      };
      if (this.isFull) this.#waiting.push(admit);
      else admit();
    });
    return () => {
      if (this.#holders.delete(holder)) this.#waiting.shift()?.();
    };
  }
}
