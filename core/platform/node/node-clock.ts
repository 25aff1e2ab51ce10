import type { Cancel, Clock } from '#core/base/clock.ts';

/** The maximum delay of `setTimeout`. Node treats a larger value as 1 ms. */
const TIMEOUT_MS_MAX = 2 ** 31 - 1;

/** A `Clock` backed by the system clock and Node's timers. */
export class NodeClock implements Clock {
  nowMs(): number {
    return Date.now();
  }

  monotonicMs(): number {
    return performance.now();
  }

  schedule(delayMs: number, task: () => void): Cancel {
    if (delayMs <= 0) {
      const immediate = setImmediate(task);
      return () => clearImmediate(immediate);
    }
    // Node counts timeouts in whole milliseconds, so one can fire up to 1 ms early by the monotonic clock. Rearming until the
    // deadline corrects that, and also covers delays that are too long for a single timeout.
    const deadlineMs = this.monotonicMs() + delayMs;
    const arm = (waitMs: number): NodeJS.Timeout =>
      setTimeout(onTimeout, Math.min(Math.ceil(waitMs), TIMEOUT_MS_MAX));
    const onTimeout = (): void => {
      const remainingMs = deadlineMs - this.monotonicMs();
      if (remainingMs > 0) timeout = arm(remainingMs);
      else task();
    };
    let timeout = arm(delayMs);
    return () => clearTimeout(timeout);
  }
}
