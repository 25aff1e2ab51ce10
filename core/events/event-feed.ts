import type { Cancel, Clock } from '#core/base/clock.ts';
import type { AnyEvent, EventBus } from './event-bus.ts';
import { EVENTS, type EventPayload, type EventType } from './events.ts';
import type { Journal } from './journal.ts';

const FLUSH_INTERVAL_MS = 33;
const DEFERRED_FLUSH_MS = 2_000;
const BATCH_EVENTS_MAX = 512;
const UNACKNOWLEDGED_BATCHES_MAX = 2;
const QUEUE_EVENTS_MAX = 20_000;

/** An event as sent to the window. */
export type FeedEvent = {
  [T in EventType]: {
    readonly seq: number;
    readonly atMs: number;
    readonly nodeId?: number;
    readonly type: T;
    readonly data: EventPayload<T>;
  };
}[EventType];

/**
 * A batch of events. If `resync` is set, required events were lost and the window must reload its state and
 * resubscribe.
 */
export type EventBatch = {
  /** The number of high-rate events dropped since the previous batch. */
  readonly dropped: number;
  readonly resync: boolean;
  /** Set if every event is one that `FeedOptions.defers` selects. */
  readonly isIdle?: true;
  readonly events: readonly FeedEvent[];
};

export interface FeedOptions {
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly journal: Journal;
  readonly send: (batch: EventBatch) => void;
  /** Selects the events to send. Defaults to all. */
  readonly accepts?: (event: AnyEvent) => boolean;
  /** Selects the events that may wait up to two seconds for the next batch, so that they rarely wake an idle window. */
  readonly defers?: (event: AnyEvent) => boolean;
  readonly queueEventsMax?: number;
}

/**
 * Delivers events to one window with flow control, without ever blocking publishers. It queues up to 20,000 events and
 * sends up to 512 every 33 ms, with at most two unacknowledged batches.
 *
 * When the queue overflows, the oldest high-rate events are dropped and counted. If it holds only state events, it is
 * cleared and the next batch sets `resync`, which makes the window reload its state.
 */
export class EventFeed {
  readonly #options: FeedOptions;
  readonly #queueEventsMax: number;
  #queue: AnyEvent[] = [];
  #dropped = 0;
  #resync = false;
  #unacknowledged = 0;
  #unsubscribe: Cancel | undefined;
  #nextFlush: { readonly delayMs: number; readonly cancel: Cancel } | undefined;

  constructor(options: FeedOptions) {
    this.#options = options;
    this.#queueEventsMax = options.queueEventsMax ?? QUEUE_EVENTS_MAX;
  }

  /** Replays the journal after `sinceSeq`, then streams live events. Restarting discards the queue. */
  start(sinceSeq: number): void {
    this.stop();
    const { bus, journal } = this.#options;
    // If `sinceSeq` is above the latest published sequence number, the window was connected to a previous lab process
    // and must resync.
    this.#resync = sinceSeq > bus.seq || !journal.hasAllSince(sinceSeq);
    if (!this.#resync) for (const event of journal.since(sinceSeq)) this.#enqueue(event);
    if (this.#resync) this.#scheduleFlush();
    this.#unsubscribe = bus.subscribe((event) => this.#enqueue(event));
  }

  stop(): void {
    this.#unsubscribe?.();
    this.#nextFlush?.cancel();
    this.#unsubscribe = undefined;
    this.#nextFlush = undefined;
    this.#queue = [];
    this.#dropped = 0;
    this.#resync = false;
    this.#unacknowledged = 0;
  }

  /** Acknowledges that the window has rendered one batch. */
  acknowledge(): void {
    this.#unacknowledged = Math.max(0, this.#unacknowledged - 1);
    if (this.#queue.length > 0 || this.#resync) this.#scheduleFlush();
  }

  #enqueue(event: AnyEvent): void {
    if (this.#options.accepts?.(event) === false) return;
    this.#queue.push(event);
    if (this.#queue.length > this.#queueEventsMax) this.#handleOverflow();
    this.#scheduleFlush([event]);
  }

  /** Schedules the next batch, or brings it forward, so that `events` are sent in time. */
  #scheduleFlush(events: readonly AnyEvent[] = this.#queue): void {
    if (this.#unacknowledged >= UNACKNOWLEDGED_BATCHES_MAX) return;
    const { clock, defers } = this.#options;
    const canWait = defers && !this.#resync && this.#queue.length < BATCH_EVENTS_MAX && events.every(defers);
    const delayMs = canWait ? DEFERRED_FLUSH_MS : FLUSH_INTERVAL_MS;
    if (this.#nextFlush !== undefined && this.#nextFlush.delayMs <= delayMs) return;
    this.#nextFlush?.cancel();
    this.#nextFlush = { delayMs, cancel: clock.schedule(delayMs, () => this.#flush()) };
  }

  #flush(): void {
    this.#nextFlush = undefined;
    const { defers } = this.#options;
    const taken = this.#queue.splice(0, BATCH_EVENTS_MAX);
    const isIdle = defers && this.#dropped === 0 && !this.#resync && taken.every(defers);
    const events = taken as unknown as readonly FeedEvent[];
    const batch = { dropped: this.#dropped, resync: this.#resync, events, ...(isIdle && { isIdle }) };
    this.#dropped = 0;
    this.#resync = false;
    this.#unacknowledged++;
    this.#options.send(batch);
    if (this.#queue.length > 0) this.#scheduleFlush();
  }

  /** Drops the older half of the high-rate events in one pass, which amortizes the cost during a burst. */
  #handleOverflow(): void {
    const highRateCount = this.#queue.reduce((count, event) => count + (isHighRate(event) ? 1 : 0), 0);
    if (highRateCount === 0) {
      this.#queue = [];
      this.#dropped = 0;
      this.#resync = true;
      return;
    }
    let toDrop = Math.ceil(highRateCount / 2);
    this.#dropped += toDrop;
    this.#queue = this.#queue.filter((event) => {
      if (toDrop === 0 || !isHighRate(event)) return true;
      toDrop--;
      return false;
    });
  }
}

function isHighRate(event: AnyEvent): boolean {
  return EVENTS[event.type].rate === 'high';
}
