const TICK_MS = 100;

/** A reactive copy of the lab's wall clock, updated ten times per second while the window is visible. */
export class Ticker {
  nowMs = $state(Date.now());
  /** The lab's clock minus the local clock. */
  #offsetMs = 0;

  /** Starts the updates. Returns a function that stops them. */
  start(): () => void {
    const timer = setInterval(() => {
      if (document.visibilityState === 'visible') this.nowMs = Date.now() + this.#offsetMs;
    }, TICK_MS);
    return () => clearInterval(timer);
  }

  /** Aligns this clock with the lab's current time. */
  synchronise(labNowMs: number): void {
    this.#offsetMs = labNowMs - Date.now();
    this.nowMs = labNowMs;
  }
}
