import type { Cancel, Clock } from '#core/base/clock.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { toHandlerFailure } from './handler-failure.ts';

/**
 * A clock that catches exceptions from scheduled tasks and publishes them as `broker.handlerFailed` events, so that one
 * failing timer, such as a group's rebalance timeout, cannot crash the broker.
 * @see Kafka's `SystemTimer`
 */
export class GuardedClock implements Clock {
  readonly #clock: Clock;
  readonly #bus: EventBus;
  readonly #timers = new Set<Cancel>();
  #isClosed = false;

  constructor(clock: Clock, bus: EventBus) {
    this.#clock = clock;
    this.#bus = bus;
  }

  nowMs(): number {
    return this.#clock.nowMs();
  }

  monotonicMs(): number {
    return this.#clock.monotonicMs();
  }

  schedule(delayMs: number, task: () => void): Cancel {
    if (this.#isClosed && delayMs > 0) return () => undefined;
    const cancel = this.#clock.schedule(delayMs, () => {
      this.#timers.delete(cancel);
      try {
        task();
      } catch (error) {
        this.#bus.publish('broker.handlerFailed', toHandlerFailure('timer', error));
      }
    });
    if (delayMs > 0) this.#timers.add(cancel);
    return () => {
      this.#timers.delete(cancel);
      cancel();
    };
  }

  /** Cancels all current and future timers. Tasks without a delay still run, so that work which has yielded can finish or abort. */
  close(): void {
    this.#isClosed = true;
    for (const cancel of this.#timers) cancel();
    this.#timers.clear();
  }
}
