import type { Cancel, Clock } from '#core/base/clock.ts';
import { findFirstIndex } from '#core/base/find-first-index.ts';

interface Timer {
  readonly atMs: number;
  readonly task: () => void;
}

/**
 * A deterministic clock that moves only when the caller advances it. Timers run by due time, then in scheduling order, and
 * microtasks are drained between them.
 *
 * Wall-clock and monotonic time have different origins so that tests detect code that confuses them.
 */
export class SimClock implements Clock {
  readonly #startMs: number;
  #elapsedMs = 0;
  /** The next timer to run is last. */
  readonly #timers: Timer[] = [];

  /** @param startMs The initial wall-clock time, in ms since the Unix epoch. */
  constructor(startMs = 1_700_000_000_000) {
    this.#startMs = startMs;
  }

  nowMs(): number {
    return this.#startMs + Math.floor(this.#elapsedMs);
  }

  monotonicMs(): number {
    return this.#elapsedMs;
  }

  /** The number of pending timers. */
  get pendingCount(): number {
    return this.#timers.length;
  }

  schedule(delayMs: number, task: () => void): Cancel {
    const timer = { atMs: this.#elapsedMs + Math.max(0, delayMs), task };
    const timers = this.#timers;
    timers.splice(
      findFirstIndex(timers, ({ atMs }) => atMs <= timer.atMs),
      0,
      timer,
    );
    return () => {
      const index = timers.lastIndexOf(timer);
      if (index >= 0) timers.splice(index, 1);
    };
  }

  /** Advances the clock by `byMs`, running the timers that become due. */
  async advance(byMs: number): Promise<void> {
    const untilMs = this.#elapsedMs + byMs;
    await drainMicrotasks();
    while (this.runNext(untilMs)) await drainMicrotasks();
    this.#elapsedMs = untilMs;
  }

  /** Advances to the next timer and runs it, without draining microtasks. Returns false if none is due by the monotonic time `untilMs`. */
  runNext(untilMs: number): boolean {
    const timer = this.#timers.at(-1);
    if (timer === undefined || timer.atMs > untilMs) return false;
    this.#timers.pop();
    this.#elapsedMs = Math.max(this.#elapsedMs, timer.atMs);
    timer.task();
    return true;
  }

  /** Advances the clock without running timers, as a blocked event loop does. */
  stall(byMs: number): void {
    this.#elapsedMs += byMs;
  }
}

/** Resolves once the microtask queue is empty. */
export function drainMicrotasks(): Promise<void> {
  return new Promise((resolve) => {
    setImmediate(resolve);
  });
}
