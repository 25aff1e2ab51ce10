import type { Cancel } from '#core/base/clock.ts';

/**
 * Limits the instances that start at once. Starting takes most of a trial's CPU time and the rest is mostly waiting, so there can be
 * more trials than cores without making healthy applications time out.
 */
export class StartGate {
  readonly #limit: number;
  readonly #holders = new Set<object>();
  readonly #waiting: (() => void)[] = [];

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Waits for a permit, in order of arrival, and returns the function that releases it. */
  async acquire(): Promise<Cancel> {
    const holder = {};
    await new Promise<void>((resolve) => {
      const admit = (): void => {
        this.#holders.add(holder);
        resolve();
      };
      if (this.#holders.size < this.#limit) admit();
      else this.#waiting.push(admit);
    });
    return () => {
      if (this.#holders.delete(holder)) this.#waiting.shift()?.();
    };
  }
}
