import type { Message } from '#core/base/message.ts';
import type { Experiment, ExperimentStep, Outcome } from '#core/lab-api/experiment/experiment.ts';
import type { PlayedStep } from '#core/lab-api/experiment/experiment-contract.ts';
import {
  addOutcomes,
  hasReached,
  isSameOutcome,
  NO_OUTCOME,
  sumOutcomes,
  toRecorded,
} from '#core/lab-api/experiment/outcome.ts';

/**
 * Compares the outcomes of a run that is being played with its recording's. It names no cause. A step that was unsettled in the recording
 * is compared together with the next one that had settled.
 */
export class StepChecker {
  readonly played: PlayedStep[] = [];
  readonly #experiment: Experiment;
  /** The outcomes since the last comparison, in the recording and now, of the latest step alone, and of the whole run. */
  #expected = NO_OUTCOME;
  #observed = NO_OUTCOME;
  #latest = NO_OUTCOME;
  #total = NO_OUTCOME;

  constructor(experiment: Experiment) {
    this.#experiment = experiment;
  }

  /** True if a step so far was skipped or had another outcome. */
  get hasDeviated(): boolean {
    return this.played.some(({ status }) => status === 'differs' || status === 'skipped');
  }

  /** True if the run has performed every step, and has the outcome of the whole recording, at whichever steps. */
  get hasRecordedSum(): boolean {
    const recorded = sumOutcomes(this.#experiment.steps.map(({ outcome }) => outcome));
    return this.played.every(({ status }) => status !== 'skipped') && isSameOutcome(this.#total, recorded);
  }

  /** Adds the outcome that the next step had in the recording. */
  expect({ outcome }: ExperimentStep): void {
    this.#expected = addOutcomes(this.#expected, outcome);
  }

  /** Gives what follows to the next step. */
  beginStep(): void {
    this.#latest = NO_OUTCOME;
  }

  /** Adds an outcome of this run. One of a command of the user's own belongs to no step. */
  observe(change: Outcome, isOfStep: boolean): void {
    const recorded = toRecorded(change, this.#experiment);
    this.#total = addOutcomes(this.#total, recorded);
    if (!isOfStep) return;
    this.#observed = addOutcomes(this.#observed, recorded);
    this.#latest = addOutcomes(this.#latest, recorded);
  }

  /** Returns true if the step that is playing has the recorded outcome, or at least that if it was unsettled. */
  hasOutcomeOf({ autoSends, busy }: ExperimentStep): boolean {
    // An auto-send is not waited for, but driven.
    const records = this.#expected.records.filter(
      (row) => !row.isUncounted || !autoSends?.some(({ process }) => process === row.process),
    );
    // A consumer that was at work can receive more than it had, and is compared once it has settled.
    const received = busy === undefined ? this.#expected.received : [];
    return (
      hasReached(this.#observed, { ...this.#expected, records, received }) &&
      (busy !== undefined || isSameOutcome(this.#observed, this.#expected))
    );
  }

  /**
   * Ends the step that is playing.
   * @param reason Why it failed, if it did.
   * @param isUnneeded True if this run has no use for it.
   */
  endStep(step: ExperimentStep, reason: Message | undefined, isUnneeded = false): void {
    const number = this.played.length + 1;
    const [expected, outcome] = [this.#expected, this.#observed];
    const isSame = isSameOutcome(expected, outcome);
    const isLast = number === this.#experiment.steps.length;
    const isDeferred = reason === undefined && step.busy !== undefined && !isLast && !isSame;
    if (!isDeferred) {
      // A client that is still at work can yet throw the exception of an error that it has got.
      const errors = isSame ? expected.errors.filter(({ process }) => step.busy?.includes(process)) : [];
      this.#expected = { ...NO_OUTCOME, errors };
      this.#observed = this.#expected;
    }
    this.played.push(
      isDeferred || (reason === undefined && isSame)
        ? { number, step, outcome: this.#latest, status: isUnneeded ? 'unneeded' : 'same' }
        : {
            number,
            step: { ...step, outcome: expected },
            outcome,
            status: reason ? 'skipped' : 'differs',
            reason,
          },
    );
  }
}
