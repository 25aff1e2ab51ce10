/** Cancels a subscription or scheduled task. Idempotent. */
export type Cancel = () => void;

/**
 * The source of time and timers. Other code in core must not read the system clock directly.
 *
 * Record timestamps and expiration use wall-clock time, which can jump. Timeouts and durations use monotonic time.
 */
export interface Clock {
  /** Returns the wall-clock time in integer milliseconds since the Unix epoch. */
  nowMs(): number;
  /** Returns the monotonic time in fractional milliseconds since an arbitrary origin. */
  monotonicMs(): number;
  /** Runs `task` once, in a later tick, when at least `delayMs` (0 or more) of monotonic time has elapsed. */
  schedule(delayMs: number, task: () => void): Cancel;
}

/** Resolves after `delayMs` on `clock`. */
export function sleep(clock: Clock, delayMs: number): Promise<void> {
  return new Promise((resolve) => {
    clock.schedule(delayMs, resolve);
  });
}

/** Runs `task` every `intervalMs`, the first time after one interval, until cancelled. A slow task delays the next run. */
export function repeat(clock: Clock, intervalMs: number, task: () => void): Cancel {
  let cancelled = false;
  let cancelNext: Cancel = () => undefined;
  const arm = (): void => {
    cancelNext = clock.schedule(intervalMs, () => {
      if (cancelled) return;
      task();
      if (!cancelled) arm();
    });
  };
  arm();
  return () => {
    cancelled = true;
    cancelNext();
  };
}
