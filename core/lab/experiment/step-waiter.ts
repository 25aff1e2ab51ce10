import { sleep } from '#core/base/clock.ts';
import type { Lab } from '../lab.ts';
import { describeUnreplicated } from './lab-condition.ts';
import { listChangedClients, type RerunPlan } from './rerun.ts';

/** How often the player looks at the lab. */
export const POLL_MS = 10;
/**
 * How long a settled lab may take to show an expected outcome, because a request without a waiting sender keeps nothing busy. It is
 * short where another outcome is likely.
 */
const GRACE_MS = { unchanged: 8_000, changed: 600 };
/** How long a step may keep the lab busy beyond the time that it had in the original, and at most. The latter exceeds `delivery.timeout.ms`. */
const PATIENCE_MS = { extra: 30_000, max: 150_000, afterStall: 3_000 };
/** How long a high watermark must stand still until replication counts as held. */
const HELD_MS = 300;
/** How long the player waits for held replication beyond the step's original duration. This exceeds the sandbox's default `request.timeout.ms`. */
const OVERTIME_MS = 6_000;

/** What the waits depend on in a run that is being played. */
export interface WaitingRun {
  readonly plan: RerunPlan;
  isActive(): boolean;
  isLikelyDifferent(): boolean;
  /** Returns the letter that a client of this lab had in the original. */
  toLetter(label: string): string | undefined;
}

/** Decides how long the player waits for a condition. */
export class StepWaiter {
  /** Set once a step has not ended in time. Later waits are then short. */
  hasStalled = false;
  readonly #lab: Lab;
  readonly #run: WaitingRun;
  /** The result of `describeUnreplicated` at the last poll, and for how long it has been the same. */
  #unreplicated = '';
  #heldMs = 0;

  constructor(lab: Lab, run: WaitingRun) {
    this.#lab = lab;
    this.#run = run;
  }

  /**
   * Waits for a condition, or until the lab has been settled for the grace period. Returns false if neither happens in time.
   * @param index The original's step during whose time the condition came about.
   * @param isMet Is told whether only the clients are at work that were in the original, and the letters of those that are not waited for.
   */
  async waitUntil(
    index: number,
    isMet: (isQuiet: boolean, blocked: readonly string[]) => boolean,
    canGiveUp = () => true,
  ): Promise<boolean> {
    const { clock, recorder } = this.#lab;
    const run = this.#run;
    const { steps } = run.plan.experiment;
    const [step, next] = [steps[index], steps[index + 1]];
    const tookMs = step ? Math.max(0, (next?.atMs ?? Infinity) - step.atMs) : 0;
    const graceMs = run.isLikelyDifferent() ? GRACE_MS.changed : GRACE_MS.unchanged;
    const patienceMs = this.hasStalled
      ? PATIENCE_MS.afterStall
      : Math.min(tookMs + PATIENCE_MS.extra, PATIENCE_MS.max);
    // Counting polls instead of reading the clock keeps a stalled machine or a sleeping laptop from using up the time.
    let settledMs = 0;
    let quietMs = 0;
    for (let waitedMs = 0; run.isActive() && waitedMs < patienceMs; waitedMs += POLL_MS) {
      const blocked = this.#listBlocked((waitedMs > tookMs + OVERTIME_MS && step?.busy) || []);
      const busy = recorder.findBusy()?.map((label) => run.toLetter(label) ?? '');
      const isSettled =
        busy === undefined || (busy.length > 0 && busy.every((each) => blocked.includes(each)));
      const isAsThen = busy?.every((each) => blocked.includes(each) || step?.busy?.includes(each)) ?? true;
      settledMs = isSettled ? settledMs + POLL_MS : 0;
      quietMs = isAsThen ? quietMs + POLL_MS : 0;
      if (isMet(quietMs > 2 * POLL_MS, blocked) || (settledMs > graceMs && canGiveUp())) return true;
      await sleep(clock, POLL_MS);
    }
    return quietMs > 0;
  }

  /**
   * While replication is held, returns the letters of the producers with changed `acks`, and the `overdue` ones. The original went on without
   * their ACKs, and waiting for them would add timeouts and retries that its steps left no time for. Call it once in each poll.
   */
  #listBlocked(overdue: readonly string[]): readonly string[] {
    const letters = [...overdue, ...listChangedClients(this.#run.plan, 'acks')];
    if (letters.length === 0) return [];
    const unreplicated = describeUnreplicated(this.#lab);
    this.#heldMs = unreplicated !== '' && unreplicated === this.#unreplicated ? this.#heldMs + POLL_MS : 0;
    this.#unreplicated = unreplicated;
    return this.#heldMs >= HELD_MS ? letters : [];
  }
}
