import type { Cancel, Clock } from '#core/base/clock.ts';

/** The time from a change to its save, so that a series of steps is saved once. */
const DELAY_MS = 10_000;
/** The time to a prompt save. Any other save that interrupts it must be queued by then. */
const PROMPT_DELAY_MS = 100;
const INTERVAL_MS_MIN = 60_000;
/** The pause after a save, as a multiple of its duration. Saving then takes less than 5 % of the time. */
const IDLE_FACTOR = 20;

/** A `prompt` save waits neither for the pause after the last save nor for the end of a hold. */
type Urgency = 'routine' | 'prompt';

/** Decides when to save in the background. It runs one save at a time, and repeats one that failed or was interrupted. */
export class BackgroundSaver {
  readonly #clock: Clock;
  readonly #save: (signal: AbortSignal) => Promise<void>;
  #requested: Urgency | undefined;
  #isClosed = false;
  #holds = 0;
  #earliestMs = -Infinity;
  #cancelTimer: Cancel | undefined;
  #running: { readonly abort: AbortController; readonly ended: Promise<void> } | undefined;

  constructor(clock: Clock, save: (signal: AbortSignal) => Promise<void>) {
    this.#clock = clock;
    this.#save = save;
  }

  /** Schedules a save, unless one of that urgency is scheduled already. */
  request(urgency: Urgency = 'routine'): void {
    if (urgency === 'prompt' && this.#requested !== 'prompt') this.#unschedule();
    if (this.#requested !== 'prompt') this.#requested = urgency;
    if (this.#running || this.#isClosed || (this.#holds > 0 && this.#requested !== 'prompt')) return;
    const routineMs = Math.max(DELAY_MS, this.#earliestMs - this.#clock.monotonicMs());
    const delayMs = this.#requested === 'prompt' ? PROMPT_DELAY_MS : routineMs;
    this.#cancelTimer ??= this.#clock.schedule(delayMs, () => this.#start());
  }

  /** Cancels a running save, and resolves when it has ended. A scheduled save is postponed by its delay. */
  async interrupt(): Promise<void> {
    this.#unschedule();
    if (this.#requested) this.request();
    this.#running?.abort.abort();
    await this.#running?.ended;
  }

  /** Cancels a running save, and starts no routine one until the result is called. */
  hold(): Cancel {
    this.#holds++;
    void this.interrupt();
    return () => {
      this.#holds--;
      if (this.#requested) this.request();
    };
  }

  close(): void {
    this.#isClosed = true;
    void this.interrupt();
  }

  #unschedule(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }

  #start(): void {
    const urgency = this.#requested;
    this.#cancelTimer = undefined;
    this.#requested = undefined;
    const startMs = this.#clock.monotonicMs();
    const abort = new AbortController();
    const end = (isFailed: boolean): void => {
      const nowMs = this.#clock.monotonicMs();
      this.#earliestMs = nowMs + Math.max(INTERVAL_MS_MIN, (nowMs - startMs) * IDLE_FACTOR);
      this.#running = undefined;
      // A save that failed by itself, as on a full disk, is not repeated at once.
      if (isFailed || this.#requested) this.request(abort.signal.aborted ? urgency : 'routine');
    };
    const ended = this.#save(abort.signal).then(
      () => end(false),
      () => end(true),
    );
    this.#running = { abort, ended };
  }
}
