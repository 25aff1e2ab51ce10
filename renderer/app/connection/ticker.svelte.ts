import { createSubscriber } from 'svelte/reactivity';

const FAST_TICK_MS = 100;
const SLOW_TICK_MS = 1000;
const CLOCK_TOLERANCE_MS = 1000;

/** The window's clock as reactive state: the lab's wall clock, or the time of an earlier position. It does not update a hidden window. */
export class Ticker {
  /** Called when the system clock has been set back, which invalidates the start times of countdowns. */
  onSetBack = (): void => undefined;
  /** The present time in ms since the epoch, updated once per second. */
  coarseNowMs = $state(Date.now());
  /** The lab's clock minus the local clock. */
  #offsetMs = $state(0);
  /** The fast timer runs only while it has a subscriber, because it would double the CPU use of an idle window. */
  readonly #subscribe = createSubscriber((update) => {
    const timer = setInterval(() => isVisible() && update(), FAST_TICK_MS);
    return () => clearInterval(timer);
  });
  readonly #getPastMs: () => number | null;

  /** @param getPastMs Returns the time of the position on screen, or null for the present. */
  constructor(getPastMs: () => number | null) {
    this.#getPastMs = getPastMs;
  }

  /** The time that the window shows, in ms since the epoch. */
  get nowMs(): number {
    return this.#getPastMs() ?? this.presentMs;
  }

  /** The present time in ms since the epoch. An effect that reads it reruns ten times per second. */
  get presentMs(): number {
    this.#subscribe();
    return Date.now() + this.#offsetMs;
  }

  /** Starts updating `coarseNowMs` and checking the system clock. Returns a function that stops both. */
  start(): () => void {
    let originMs = Date.now() - performance.now();
    const timer = setInterval(() => {
      const previousMs = originMs;
      originMs = Date.now() - performance.now();
      if (originMs < previousMs - CLOCK_TOLERANCE_MS) this.onSetBack();
      if (isVisible()) this.coarseNowMs = this.presentMs;
    }, SLOW_TICK_MS);
    return () => clearInterval(timer);
  }

  /** Aligns this clock with the lab's current time. */
  synchronise(labNowMs: number): void {
    this.#offsetMs = labNowMs - Date.now();
    this.coarseNowMs = labNowMs;
  }
}

function isVisible(): boolean {
  return document.visibilityState === 'visible';
}
