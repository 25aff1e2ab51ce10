import { sleep } from '#core/base/clock.ts';
import type { ExperimentStep } from '#core/lab-api/experiment/experiment.ts';
import { type Performer, POLL_MS } from './performer.ts';

/**
 * How long a settled lab may take to show an expected outcome, because a request without a waiting sender keeps nothing busy. It is
 * short once the run has left its recording.
 */
const GRACE_MS = { expected: 8_000, deviated: 600 };
/** How long a step may keep the lab busy beyond its recorded time, and at most. The latter exceeds `delivery.timeout.ms`. */
const PATIENCE_MS = { extra: 30_000, max: 150_000, afterStall: 3_000 };

/** What the waits depend on in a run that is being played. */
export interface WaitingRun {
  readonly steps: readonly ExperimentStep[];
  isActive(): boolean;
  hasDeviated(): boolean;
}

/** Decides how long the player waits for a condition. */
export class StepWaiter {
  /** Set once a step has not ended in time. Later waits are then short. */
  hasStalled = false;
  readonly #performer: Performer;
  readonly #run: WaitingRun;

  constructor(performer: Performer, run: WaitingRun) {
    this.#performer = performer;
    this.#run = run;
  }

  /**
   * Waits for a condition, or until the lab has been settled for the grace period. Returns false if neither happens in time.
   * @param index The recorded step during whose time the condition came about.
   * @param isMet Is told whether only the clients are at work that were in the recording.
   */
  async waitUntil(
    index: number,
    isMet: (isQuiet: boolean) => boolean,
    canGiveUp = () => true,
  ): Promise<boolean> {
    const { lab, toLetter } = this.#performer;
    const run = this.#run;
    const [step, next] = [run.steps[index], run.steps[index + 1]];
    const tookMs = step ? Math.max(0, (next?.atMs ?? Infinity) - step.atMs) : 0;
    const graceMs = run.hasDeviated() ? GRACE_MS.deviated : GRACE_MS.expected;
    const patienceMs = this.hasStalled
      ? PATIENCE_MS.afterStall
      : Math.min(tookMs + PATIENCE_MS.extra, PATIENCE_MS.max);
    // Counting polls instead of reading the clock keeps a stalled machine or a sleeping laptop from using up the time.
    let settledMs = 0;
    let quietMs = 0;
    for (let waitedMs = 0; run.isActive() && waitedMs < patienceMs; waitedMs += POLL_MS) {
      const busy = lab.recorder.findBusy()?.map(toLetter);
      settledMs = busy === undefined ? settledMs + POLL_MS : 0;
      quietMs = (busy ?? []).every((each) => step?.busy?.includes(each)) ? quietMs + POLL_MS : 0;
      if (isMet(quietMs > 2 * POLL_MS) || (settledMs > graceMs && canGiveUp())) return true;
      await sleep(lab.clock, POLL_MS);
    }
    return quietMs > 0;
  }
}
