import type { Cancel } from '#core/base/clock.ts';
import type { AnyEvent, EventBus } from './event-bus.ts';

/** Maximum number of retained events: several minutes of heavy activity, at about 300 bytes per event. */
const EVENTS_MAX = 20_000;
/** Clients control the size of some events, so the estimated memory is limited too. */
const BYTES_MAX = 48 * 1024 * 1024;

export interface JournalOptions {
  readonly eventsMax?: number;
  /** Selects the events to retain. Defaults to all. */
  readonly accepts?: (event: AnyEvent) => boolean;
}

/** A ring buffer of recent events, from which a new or lagging window catches up. */
export class Journal {
  #events: AnyEvent[] = [];
  #bytes = 0;
  readonly #eventsMax: number;
  readonly #accepts: (event: AnyEvent) => boolean;
  readonly #unsubscribe: Cancel;
  /** Index of the oldest event. */
  #oldest = 0;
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
    const count = this.#events.length;
    const skip = this.#countUpTo(seq);
    if (skip === count) return [];
    const start = (this.#oldest + skip) % count;
    if (start < this.#oldest) return this.#events.slice(start, this.#oldest);
    return [...this.#events.slice(start), ...this.#events.slice(0, this.#oldest)];
  }

  /** Discards all events. `hasAllSince` does not count them as evicted. */
  clear(): void {
    this.#events = [];
    this.#bytes = 0;
    this.#oldest = 0;
    this.#lastEvictedSeq = 0;
  }

  close(): void {
    this.#unsubscribe();
  }

  /** Counts the retained events with a sequence number at or below `seq`. */
  #countUpTo(seq: number): number {
    let low = 0;
    let high = this.#events.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const event = this.#events[(this.#oldest + middle) % this.#events.length];
      if (event !== undefined && event.seq <= seq) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #append(event: AnyEvent): void {
    if (!this.#accepts(event)) return;
    if (this.#bytes > BYTES_MAX) this.#evictOlderHalf();
    this.#bytes += estimateBytes(event.data);
    if (this.#events.length < this.#eventsMax) {
      this.#events.push(event);
      return;
    }
    this.#evict(this.#events[this.#oldest]);
    this.#events[this.#oldest] = event;
    this.#oldest = (this.#oldest + 1) % this.#eventsMax;
  }

  #evictOlderHalf(): void {
    const events = [...this.since(0)];
    for (const event of events.splice(0, Math.ceil(events.length / 2))) this.#evict(event);
    this.#events = events;
    this.#oldest = 0;
  }

  #evict(event: AnyEvent | undefined): void {
    this.#lastEvictedSeq = event?.seq ?? 0;
    this.#bytes -= estimateBytes(event?.data);
  }
}

function estimateBytes(value: unknown): number {
  if (typeof value === 'string') return 8 + value.length;
  if (typeof value !== 'object' || value === null) return 8;
  let bytes = 32;
  for (const inner of Array.isArray(value) ? value : Object.values(value)) bytes += estimateBytes(inner);
  return bytes;
}
