import type { Cancel, Clock } from '#core/base/clock.ts';
import type { EventPayload, EventType } from './events.ts';

/** A published event with its wall-clock time and its sequence number, which is consecutive from 1. */
export interface LabEvent<T extends EventType = EventType> {
  readonly seq: number;
  readonly atMs: number;
  /** The broker that published the event. Set only in a cluster with several brokers. */
  readonly nodeId?: number;
  /** The process ID of the external instance that sent the request which the event is about. */
  readonly process?: string | null;
  readonly type: T;
  readonly data: EventPayload<T>;
}

export type AnyEvent = { [T in EventType]: LabEvent<T> }[EventType];
/** An event that has no sequence number yet. */
export type PendingEvent = { [T in EventType]: Pick<LabEvent<T>, 'type' | 'data'> }[EventType];

/** A Produce request on arrival, or a successful Fetch request on completion. */
export interface BulkRequest {
  readonly api: 'Produce' | 'Fetch';
  readonly clientId: string | null;
  /** The size of the Produce request or of the Fetch response. */
  readonly bytes: number;
  readonly listTopics: () => readonly string[];
}

/** Decides which requests are only counted under load, and summarizes their events. */
export interface RecordingLimit {
  /** The numbers of the Produce requests in progress that are only counted. The dispatcher maintains this set. */
  readonly countedFrames: Set<number>;
  /** Returns true, and counts the request, if it must not be recorded. */
  count(request: BulkRequest): boolean;
  /** Returns true if an event is an effect of a counted request, and has been added to a summary instead. */
  absorb(event: PendingEvent, nodeId: number | undefined): boolean;
  /** Publishes the pending reports of unrecorded traffic. */
  flush(): void;
}

/** Names the external instances behind requests. */
export interface SenderTracker {
  /** Returns the `process` of the next event. */
  identify(event: PendingEvent): string | undefined;
  /** Receives each event after all listeners, so that it can publish further ones. */
  observe(event: AnyEvent): void;
}

export type EventListener = (event: AnyEvent) => void;

/** A synchronous, typed event bus. Its sequence-numbered events are the lab's only logging mechanism (ADR 0007). */
export class EventBus {
  readonly #clock: Clock;
  /** Shared with the views that `forNode` returns. */
  #stream = {
    seq: 0,
    listeners: new Set<EventListener>(),
    limit: undefined as RecordingLimit | undefined,
    tracker: undefined as SenderTracker | undefined,
  };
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

  /** Undefined if every request is recorded. */
  get limit(): RecordingLimit | undefined {
    return this.#stream.limit;
  }

  set limit(limit: RecordingLimit | undefined) {
    this.#stream.limit = limit;
  }

  /** Sets the tracker of this bus and its views, until the result is called. */
  track(tracker: SenderTracker): Cancel {
    this.#stream.tracker = tracker;
    return () => {
      this.#stream.tracker = undefined;
    };
  }

  publish<T extends EventType>(type: T, data: EventPayload<T>): void {
    if (this.#stream.limit?.absorb({ type, data } as PendingEvent, this.#nodeId)) return;
    this.#stream.seq++;
    if (this.#stream.listeners.size === 0) return;
    const { seq, listeners, tracker } = this.#stream;
    const atMs = this.#clock.nowMs();
    const nodeId = this.#nodeId;
    const plain = (
      nodeId === undefined ? { seq, atMs, type, data } : { seq, atMs, nodeId, type, data }
    ) as AnyEvent;
    const processId = tracker?.identify(plain);
    const event = processId === undefined ? plain : { process: processId, ...plain };
    for (const listener of listeners) listener(event);
    tracker?.observe(event);
  }

  subscribe(listener: EventListener): Cancel {
    this.#stream.listeners.add(listener);
    return () => this.#stream.listeners.delete(listener);
  }
}
