import type { Cancel, Clock } from '#core/base/clock.ts';

interface Timer {
  readonly dueMs: number;
  readonly task: () => void;
  cancel?: Cancel;
}

/** A clock whose monotonic time can stand still or jump, and with it every timeout of a client. Wall-clock time is unchanged. */
export class SuspendableClock implements Clock {
  readonly #inner: Clock;
  readonly #timers = new Set<Timer>();
  #offsetMs = 0;
  /** The inner time at which it was suspended. */
  #suspendedAtMs: number | undefined;

  constructor(inner: Clock) {
    this.#inner = inner;
  }

  nowMs(): number {
    return this.#inner.nowMs();
  }

  monotonicMs(): number {
    return (this.#suspendedAtMs ?? this.#inner.monotonicMs()) + this.#offsetMs;
  }

  schedule(delayMs: number, task: () => void): Cancel {
    const timer: Timer = { dueMs: this.monotonicMs() + delayMs, task };
    this.#timers.add(timer);
    this.#arm(timer, delayMs);
    return () => {
      timer.cancel?.();
      this.#timers.delete(timer);
    };
  }

  /** Stops the time, or lets it continue from where it stopped. */
  setSuspended(isSuspended: boolean): void {
    const innerMs = this.#inner.monotonicMs();
    const stoppedMs = innerMs - (this.#suspendedAtMs ?? innerMs);
    this.#suspendedAtMs = isSuspended ? innerMs : undefined;
    this.advance(-stoppedMs);
  }

  /** Moves the time forward. The timers that become due run, also while it is suspended. */
  advance(durationMs: number): void {
    this.#offsetMs += durationMs;
    const nowMs = this.monotonicMs();
    for (const timer of [...this.#timers].sort((a, b) => a.dueMs - b.dueMs))
      this.#arm(timer, Math.max(0, timer.dueMs - nowMs));
  }

  #arm(timer: Timer, delayMs: number): void {
    timer.cancel?.();
    if (this.#suspendedAtMs !== undefined && delayMs > 0) return;
    timer.cancel = this.#inner.schedule(delayMs, () => {
      this.#timers.delete(timer);
      timer.task();
    });
  }
}
