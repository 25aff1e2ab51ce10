import type { Cancel } from '#core/base/clock.ts';
import { findFirstIndex } from '#core/base/find-first-index.ts';
import type { AnyEvent, EventBus } from './event-bus.ts';

/** Maximum number of retained events: several minutes of heavy activity, at about 300 bytes per event. */
const EVENTS_MAX = 20_000;
/** Clients control the size of some events, so the estimated memory is limited too. */
const BYTES_MAX = 48 * 1024 * 1024;
/** Events are evicted in batches, so that the cost per event stays constant, also for `onEvicted`. */
const EVICTED_SHARE = 1 / 16;

export interface JournalOptions {
  readonly eventsMax?: number;
  /** Selects the events to retain. Defaults to all. */
  readonly accepts?: (event: AnyEvent) => boolean;
}

/** The recent events, from which a new or lagging window catches up. */
export class Journal {
  /** Receives the oldest events, in order, when they are evicted. */
  onEvicted: ((events: readonly AnyEvent[]) => void) | undefined;
  #events: AnyEvent[] = [];
  #bytes = 0;
  readonly #eventsMax: number;
  readonly #accepts: (event: AnyEvent) => boolean;
  readonly #unsubscribe: Cancel;
  #lastEvictedSeq = 0;

  constructor(bus: EventBus, { eventsMax = EVENTS_MAX, accepts = () => true }: JournalOptions = {}) {
    this.#eventsMax = eventsMax;
    this.#accepts = accepts;
    this.#unsubscribe = bus.subscribe((event) => this.#append(event));
  }

  /** The sequence number of the most recently evicted event, or 0. */
  get lastEvictedSeq(): number {
    return this.#lastEvictedSeq;
  }

  /** Returns true if no event after `seq` has been evicted. */
  hasAllSince(seq: number): boolean {
    return seq >= this.#lastEvictedSeq;
  }

  /** Returns the retained events after `seq`, oldest first. */
  since(seq: number): readonly AnyEvent[] {
    return this.#events.slice(findFirstIndex(this.#events, (event) => event.seq > seq));
  }

  /** Discards all events. `hasAllSince` does not count them as evicted. */
  clear(): void {
    this.#events = [];
    this.#bytes = 0;
    this.#lastEvictedSeq = 0;
  }

  close(): void {
    this.#unsubscribe();
  }

  #append(event: AnyEvent): void {
    if (!this.#accepts(event)) return;
    const { length } = this.#events;
    if (this.#bytes > BYTES_MAX) this.#evict(Math.ceil(length / 2));
    else if (length >= this.#eventsMax) this.#evict(Math.ceil(length * EVICTED_SHARE));
    this.#bytes += estimateBytes(event.data);
    this.#events.push(event);
  }

  #evict(count: number): void {
    const evicted = this.#events.splice(0, count);
    this.#lastEvictedSeq = evicted.at(-1)?.seq ?? 0;
    for (const { data } of evicted) this.#bytes -= estimateBytes(data);
    this.onEvicted?.(evicted);
  }
}

/** Returns the approximate memory of a JSON value, in bytes. */
export function estimateBytes(value: unknown): number {
  if (typeof value === 'string') return 8 + value.length;
  if (typeof value !== 'object' || value === null) return 8;
  let bytes = 32;
  for (const inner of Array.isArray(value) ? value : Object.values(value)) bytes += estimateBytes(inner);
  return bytes;
}
