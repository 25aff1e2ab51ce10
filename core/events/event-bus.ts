import type { Cancel, Clock } from '#core/base/clock.ts';
import type { EventPayload, EventType } from './events.ts';

/** A published event with its wall-clock time and its sequence number, which is consecutive from 1. */
export interface LabEvent<T extends EventType = EventType> {
  readonly seq: number;
  readonly atMs: number;
  readonly type: T;
  readonly data: EventPayload<T>;
}

export type AnyEvent = { [T in EventType]: LabEvent<T> }[EventType];
export type EventListener = (event: AnyEvent) => void;

/** A synchronous, typed event bus. Its sequence-numbered events are the lab's only logging mechanism (ADR 0007). */
export class EventBus {
  readonly #clock: Clock;
  readonly #listeners = new Set<EventListener>();
  #seq = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Sequence number of the latest event, or 0 if none. */
  get seq(): number {
    return this.#seq;
  }

  /** True if there are subscribers. Hot paths check this to avoid building unused payloads. */
  get isObserved(): boolean {
    return this.#listeners.size > 0;
  }

  publish<T extends EventType>(type: T, data: EventPayload<T>): void {
    this.#seq++;
    if (this.#listeners.size === 0) return;
    const event = { seq: this.#seq, atMs: this.#clock.nowMs(), type, data } as unknown as AnyEvent;
    for (const listener of this.#listeners) listener(event);
  }

  subscribe(listener: EventListener): Cancel {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
