import type { Cancel, Clock } from '#core/base/clock.ts';
import type { EventPayload, EventType } from './events.ts';

/** A published event with its wall-clock time and its sequence number, which is consecutive from 1. */
export interface LabEvent<T extends EventType = EventType> {
  readonly seq: number;
  readonly atMs: number;
  /** The broker that published the event. Set only in a cluster with several brokers. */
  readonly nodeId?: number;
  readonly type: T;
  readonly data: EventPayload<T>;
}

export type AnyEvent = { [T in EventType]: LabEvent<T> }[EventType];
export type EventListener = (event: AnyEvent) => void;

/** A synchronous, typed event bus. Its sequence-numbered events are the lab's only logging mechanism (ADR 0007). */
export class EventBus {
  readonly #clock: Clock;
  /** Shared with the views that `forNode` returns. */
  #stream = { seq: 0, listeners: new Set<EventListener>() };
  #nodeId: number | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns a view of this bus that sets `nodeId` in the events published through it. */
  forNode(nodeId: number): EventBus {
    const view = new EventBus(this.#clock);
    view.#stream = this.#stream;
    view.#nodeId = nodeId;
    return view;
  }

  /** Sequence number of the latest event, or 0 if none. */
  get seq(): number {
    return this.#stream.seq;
  }

  /** True if there are subscribers. Hot paths check this to avoid building unused payloads. */
  get isObserved(): boolean {
    return this.#stream.listeners.size > 0;
  }

  publish<T extends EventType>(type: T, data: EventPayload<T>): void {
    this.#stream.seq++;
    if (this.#stream.listeners.size === 0) return;
    const { seq, listeners } = this.#stream;
    const atMs = this.#clock.nowMs();
    const nodeId = this.#nodeId;
    const event = nodeId === undefined ? { seq, atMs, type, data } : { seq, atMs, nodeId, type, data };
    for (const listener of listeners) listener(event as unknown as AnyEvent);
  }

  subscribe(listener: EventListener): Cancel {
    this.#stream.listeners.add(listener);
    return () => this.#stream.listeners.delete(listener);
  }
}
