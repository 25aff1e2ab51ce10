import type { Random } from '#core/base/random.ts';

const MULTIPLIER = 2;
const JITTER = 0.2;

/** A retry backoff policy. */
export interface Backoff {
  /** Returns the delay before the next attempt, in whole ms. `failures` is 0 for the first retry. */
  delayMs(failures: number): number;
}

/** A constant backoff, as used by Java clients before 3.7. */
export class FixedBackoff implements Backoff {
  readonly #delayMs: number;

  constructor(delayMs: number) {
    this.#delayMs = delayMs;
  }

  delayMs(): number {
    return this.#delayMs;
  }
}

/**
 * A backoff that doubles on each attempt, with ±20% jitter. Every delay, including the first, is capped at `maxMs`.
 * @see Kafka's `ExponentialBackoff`, KIP-580
 */
export class ExponentialBackoff implements Backoff {
  readonly #initialMs: number;
  readonly #maxMs: number;
  readonly #exponentMax: number;
  readonly #random: Random;

  constructor(random: Random, { initialMs, maxMs }: { readonly initialMs: number; readonly maxMs: number }) {
    this.#random = random;
    this.#maxMs = maxMs;
    this.#initialMs = Math.min(initialMs, maxMs);
    this.#exponentMax =
      maxMs > initialMs ? Math.log(maxMs / Math.max(initialMs, 1)) / Math.log(MULTIPLIER) : 0;
  }

  delayMs(failures: number): number {
    const term = this.#initialMs * MULTIPLIER ** Math.min(failures, this.#exponentMax);
    const factor = 1 - JITTER + 2 * JITTER * this.#random.nextFloat();
    return Math.min(Math.floor(factor * term), this.#maxMs);
  }
}
