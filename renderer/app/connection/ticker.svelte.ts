import { createSubscriber } from 'svelte/reactivity';

const FAST_TICK_MS = 100;
const SLOW_TICK_MS = 1000;
const CLOCK_TOLERANCE_MS = 1000;

/** The window's clock as reactive state: the lab's wall clock, or the time of an earlier position. It does not update a hidden window. */
export class Ticker {
  /** Called when the system clock has been set back, which invalidates the start times of countdowns. */
  onSetBack = (): void => undefined;
  /** The lab's clock minus the local clock. */
  #offsetMs = $state(0);
  readonly #subscribeSlow = createSubscriber((update) => repeatWhileVisible(SLOW_TICK_MS, update));
  readonly #subscribeFast = createSubscriber((update) => repeatWhileVisible(FAST_TICK_MS, update));
  readonly #getPastMs: () => number | null;

  /** @param getPastMs Returns the time of the position on screen, or null for the present. */
  constructor(getPastMs: () => number | null) {
    this.#getPastMs = getPastMs;
  }

  /** The time that the window shows, in ms since the epoch. In the present, an effect that reads it reruns once per second. */
  get nowMs(): number {
    return this.#read(this.#subscribeSlow);
  }

  /** `nowMs`, updated ten times per second. Read it only while fractions of a second are on screen, because each update repaints. */
  get fineNowMs(): number {
    return this.#read(this.#subscribeFast);
  }

  #read(subscribe: () => void): number {
    const pastMs = this.#getPastMs();
    if (pastMs !== null) return pastMs;
    subscribe();
    return Date.now() + this.#offsetMs;
  }

  /** Starts checking whether the system clock has been set back. Returns a function that stops it. */
  start(): () => void {
    let originMs = Date.now() - performance.now();
    return repeatWhileVisible(SLOW_TICK_MS, () => {
      const previousMs = originMs;
      originMs = Date.now() - performance.now();
      if (originMs < previousMs - CLOCK_TOLERANCE_MS) this.onSetBack();
    });
  }

  /** Aligns this clock with the lab's current time. */
  synchronise(labNowMs: number): void {
    this.#offsetMs = labNowMs - Date.now();
  }
}

/** Runs a task periodically while the window is visible, and as soon as it becomes visible. Returns a function that stops it. */
function repeatWhileVisible(intervalMs: number, task: () => void): () => void {
  const startTimer = () =>
    document.visibilityState === 'visible' ? setInterval(task, intervalMs) : undefined;
  let timer = startTimer();
  const onChange = (): void => {
    clearInterval(timer);
    timer = startTimer();
    if (timer !== undefined) task();
  };
  document.addEventListener('visibilitychange', onChange);
  return () => {
    clearInterval(timer);
    document.removeEventListener('visibilitychange', onChange);
  };
}
