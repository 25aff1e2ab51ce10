import type { Clock } from '#core/base/clock.ts';
import { sleep } from '#core/base/clock.ts';

/** Target length of a slice. A slice overruns until the caller next checks `shouldYield`. */
const SLICE_MS = 3;

/** Splits long-running work into short time slices so that it does not block the event loop. */
export class TimeSlices {
  readonly #clock: Clock;
  #startedMs: number;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#startedMs = clock.monotonicMs();
  }

  /** True once the current slice is used up. */
  get shouldYield(): boolean {
    return this.#clock.monotonicMs() - this.#startedMs >= SLICE_MS;
  }

  /** Yields to the event loop, then starts a new slice. */
  async yieldNow(): Promise<void> {
    await sleep(this.#clock, 0);
    this.#startedMs = this.#clock.monotonicMs();
  }

  /** Starts a new slice after the caller has yielded by awaiting other work. */
  restart(): void {
    this.#startedMs = this.#clock.monotonicMs();
  }
}
