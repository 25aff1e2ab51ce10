import type { Cancel, Clock } from '#core/base/clock.ts';

/** The time from a change to its save, so that a series of steps is saved once. */
const DELAY_MS = 10_000;
const INTERVAL_MS_MIN = 60_000;
/** The pause after a save, as a multiple of its duration. Saving then takes less than 5 % of the time. */
const IDLE_FACTOR = 20;

/** Decides when to save in the background. It runs one save at a time, and repeats one that failed or was interrupted. */
export class BackgroundSaver {
  readonly #clock: Clock;
  readonly #save: (signal: AbortSignal) => Promise<void>;
  #isRequested = false;
  #isClosed = false;
  #holds = 0;
  #earliestMs = -Infinity;
  #cancelTimer: Cancel | undefined;
  #running: { readonly abort: AbortController; readonly ended: Promise<void> } | undefined;

  constructor(clock: Clock, save: (signal: AbortSignal) => Promise<void>) {
    this.#clock = clock;
    this.#save = save;
  }

  /** Schedules a save, unless one is scheduled already. */
  request(): void {
    this.#isRequested = true;
    if (this.#running || this.#isClosed || this.#holds > 0) return;
    const delayMs = Math.max(DELAY_MS, this.#earliestMs - this.#clock.monotonicMs());
    this.#cancelTimer ??= this.#clock.schedule(delayMs, () => this.#start());
  }

  /** Cancels a running save, and resolves when it has ended. A scheduled save is postponed by its delay. */
  async interrupt(): Promise<void> {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    if (this.#isRequested) this.request();
    this.#running?.abort.abort();
    await this.#running?.ended;
  }

  /** Cancels a running save, and starts none until the result is called. */
  hold(): Cancel {
    this.#holds++;
    void this.interrupt();
    return () => {
      this.#holds--;
      if (this.#isRequested) this.request();
    };
  }

  close(): void {
    this.#isClosed = true;
    void this.interrupt();
  }

  #start(): void {
    this.#cancelTimer = undefined;
    this.#isRequested = false;
    const startMs = this.#clock.monotonicMs();
    const abort = new AbortController();
    const end = (isFailed: boolean): void => {
      const nowMs = this.#clock.monotonicMs();
      this.#earliestMs = nowMs + Math.max(INTERVAL_MS_MIN, (nowMs - startMs) * IDLE_FACTOR);
      this.#running = undefined;
      if (isFailed || this.#isRequested) this.request();
    };
    const ended = this.#save(abort.signal).then(
      () => end(false),
      () => end(true),
    );
    this.#running = { abort, ended };
  }
}
