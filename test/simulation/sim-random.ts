import { createHash } from 'node:crypto';
import { requireNonNull } from '#core/base/assert.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';

/** The source of all choices in a simulation. */
export class SimRandom extends SeededRandom {
  /** Hashes the seed, because xorshift starts with similar values for consecutive seeds. */
  constructor(seed: number) {
    super(createHash('sha256').update(String(seed)).digest().readInt32BE());
  }

  /** Returns true with the given probability. */
  chance(probability: number): boolean {
    return this.nextFloat() < probability;
  }

  /** Returns an integer from `min` to `max`, both inclusive. */
  between(min: number, max: number): number {
    return min + this.nextInt(max - min + 1);
  }

  /** Returns an element of a non-empty array. */
  pick<T>(choices: readonly T[]): T {
    return requireNonNull(choices[this.nextInt(choices.length)], 'choice');
  }
}
