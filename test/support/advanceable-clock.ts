import type { Cancel, Clock } from '#core/base/clock.ts';

const STEPS_MAX = 1000;

interface Timer {
  readonly atMs: number;
  readonly order: number;
  readonly task: () => void;
  cancel: Cancel;
}

/**
 * A clock that can be fast-forwarded, so that behaviour that takes Kafka a week can be tested in a second.
 *
 * `advance` moves in steps. Each step goes to the next timer but covers at least 1/1000 of the interval. All due timers
 * then run in deadline order and see the time at the end of the step. Short advances are therefore exact, and long ones
 * take at most 1,000 steps.
 *
 * Both wall-clock and monotonic time advance. Other processes are unaffected.
 */
export class AdvanceableClock implements Clock {
  readonly #clock: Clock;
  readonly #timers = new Set<Timer>();
  #shiftMs = 0;
  #order = 0;
  #advancing: Promise<void> = Promise.resolve();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  nowMs(): number {
    return this.#clock.nowMs() + Math.floor(this.#shiftMs);
  }

  monotonicMs(): number {
    return this.#clock.monotonicMs() + this.#shiftMs;
  }

  /** The offset from the underlying clock. */
  get shiftMs(): number {
    return this.#shiftMs;
  }

  schedule(delayMs: number, task: () => void): Cancel {
    const timer: Timer = {
      atMs: this.monotonicMs() + Math.max(0, delayMs),
      order: this.#order++,
      task,
      cancel: () => undefined,
    };
    this.#timers.add(timer);
    timer.cancel = this.#clock.schedule(delayMs, () => this.#run(timer));
    return () => {
      timer.cancel();
      this.#timers.delete(timer);
    };
  }

  /** Advances time by `byMs` (non-negative) and runs the timers that become due. Concurrent calls are queued. */
  advance(byMs: number): Promise<void> {
    const advanced = this.#advancing.then(() => this.#advance(byMs));
    // The caller receives any error that a timer throws; later advances still run.
    this.#advancing = advanced.catch(() => undefined);
    return advanced;
  }

  async #advance(byMs: number): Promise<void> {
    const finalShiftMs = this.#shiftMs + byMs;
    const stepMsMin = byMs / STEPS_MAX;
    while (this.#shiftMs < finalShiftMs) {
      const nextMs = this.#nextAtMs() - this.monotonicMs();
      this.#shiftMs = Math.min(finalShiftMs, this.#shiftMs + Math.max(nextMs, stepMsMin));
      this.#runDue();
      // Yield, so that work started by the timers runs before the next step.
      await new Promise<void>((resolve) => this.#clock.schedule(0, resolve));
    }
  }

  #nextAtMs(): number {
    let next = Number.POSITIVE_INFINITY;
    for (const { atMs } of this.#timers) next = Math.min(next, atMs);
    return next;
  }

  #runDue(): void {
    const nowMs = this.monotonicMs();
    const due = [...this.#timers].filter(({ atMs }) => atMs <= nowMs);
    due.sort((a, b) => a.atMs - b.atMs || a.order - b.order);
    for (const timer of due) this.#run(timer);
  }

  /**
   * Runs a timer at most once. Both the underlying clock and `advance` can trigger it, and another timer may have
   * cancelled it.
   */
  #run(timer: Timer): void {
    if (!this.#timers.delete(timer)) return;
    timer.cancel();
    timer.task();
  }
}
