import type { Cancel } from '#core/base/clock.ts';
import type { AnyEvent, EventBus } from './event-bus.ts';

/** Covers several minutes of heavy activity, at about 300 bytes per event. */
const EVENTS_MAX = 20_000;

export interface JournalOptions {
  readonly eventsMax?: number;
  /** Selects the events to retain. Defaults to all. */
  readonly accepts?: (event: AnyEvent) => boolean;
}

/** A ring buffer of recent events, from which a new or lagging window catches up. */
export class Journal {
  readonly #events: AnyEvent[] = [];
  readonly #eventsMax: number;
  readonly #accepts: (event: AnyEvent) => boolean;
  readonly #unsubscribe: Cancel;
  /** Index of the oldest event. */
  #oldest = 0;
  /** Sequence number of the most recently evicted event. */
  #lastEvictedSeq = 0;

  constructor(bus: EventBus, { eventsMax = EVENTS_MAX, accepts = () => true }: JournalOptions = {}) {
    this.#eventsMax = eventsMax;
    this.#accepts = accepts;
    this.#unsubscribe = bus.subscribe((event) => this.#append(event));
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

  /** Discards all events. The journal then counts as complete from this point. */
  clear(): void {
    this.#events.length = 0;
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
    if (this.#events.length < this.#eventsMax) {
      this.#events.push(event);
      return;
    }
    this.#lastEvictedSeq = this.#events[this.#oldest]?.seq ?? 0;
    this.#events[this.#oldest] = event;
    this.#oldest = (this.#oldest + 1) % this.#eventsMax;
  }
}
