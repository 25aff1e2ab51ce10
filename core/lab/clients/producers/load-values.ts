import type { Random } from '#core/base/random.ts';
import type { LoadPlan } from './load-plan.ts';

const POOL_VALUES_MAX = 4_096;
const POOL_BYTES_MAX = 8 * 1024 * 1024;
const CITIES = ['Berlin', 'Seoul', 'Oslo', 'Lima', 'Nairobi', 'Osaka', 'Porto', 'Quito'] as const;
const STATES = ['created', 'paid', 'packed', 'sent', 'delivered', 'returned'] as const;

/** The source of randomness for generated values. */
export type LoadRandom = Pick<Random, 'nextInt'>;

/** A cyclic pool of record values, generated in advance so that generating them is not measured. */
export class LoadValues {
  readonly #pool: readonly Buffer[];
  #next = 0;

  constructor(random: LoadRandom, kind: LoadPlan['valueKind'], size: number) {
    const length = Math.max(1, Math.min(POOL_VALUES_MAX, Math.floor(POOL_BYTES_MAX / Math.max(size, 1))));
    this.#pool = Array.from({ length: kind === 'padded' ? 1 : length }, (_, index) =>
      Buffer.from(kind === 'padded' ? createPaddedValue(size) : createJsonValue(random, size, index)),
    );
  }

  next(): Buffer {
    const value = this.#pool[this.#next] as Buffer;
    this.#next = (this.#next + 1) % this.#pool.length;
    return value;
  }
}

/** Returns `size` ASCII characters that a diagram shows as the value's size: `5,000 B`, followed by spaces. */
export function createPaddedValue(size: number): string {
  return `${size.toLocaleString('en-US')} B`.padEnd(size).slice(0, size);
}

/** Returns JSON orders truncated to exactly `size` ASCII characters. The result is usually not valid JSON. */
export function createJsonValue(random: LoadRandom, size: number, index: number): string {
  const items: string[] = [];
  let text = '';
  do {
    const city = CITIES[random.nextInt(CITIES.length)];
    const state = STATES[random.nextInt(STATES.length)];
    items.push(
      `{"order":${100_000 + index + items.length},"customer":${random.nextInt(5_000)},` +
        `"city":"${city}","state":"${state}","cents":${random.nextInt(100_000)}}`,
    );
    text = items.length === 1 ? (items[0] as string) : `[${items.join(',')}]`;
  } while (text.length < size);
  return text.slice(0, size);
}
