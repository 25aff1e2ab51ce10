import type { Baseline } from '../baseline.ts';
import type { SubmittedInput } from '../observation.ts';
import type { Trial } from './trial.ts';

/** The times without progress that end a step: when its output is there, and after a fault, which may have lost some. */
const SETTLE_MS = { complete: 100, recovered: 600, incomplete: 3_000 };
/** Most faults fire at once, and further records would only lengthen their diagrams. */
const FLOW_DELAY_MS = 250;

/** One step of a trial's input, and the application's progress through it. */
export class InputStep {
  readonly trial: Trial;
  readonly baseline: Baseline;
  /** From 1. */
  readonly number: number;

  constructor(trial: Trial, baseline: Baseline, number: number) {
    this.trial = trial;
    this.baseline = baseline;
    this.number = number;
  }

  /** Its inputs that have been submitted. */
  get inputs(): readonly SubmittedInput[] {
    return this.trial.input.submitted.filter(({ step }) => step === this.number);
  }

  /** True once the application has confirmed any of them. */
  get isPartlyConfirmed(): boolean {
    return this.inputs.some((each) => this.trial.input.isConfirmed(each));
  }

  /** True if there is as much output as at its end without faults. */
  get hasOutput(): boolean {
    const { input, outputCount } = this.trial;
    return (
      input.isDelivered &&
      this.inputs.length > 0 &&
      outputCount >= (this.baseline.outputCounts[this.number - 1] ?? 0)
    );
  }

  /** Waits until it seems to be processed. Ending early or late moves the next fault, but cannot cause a false result. */
  async waitForEnd(isAfterFault: boolean): Promise<void> {
    const [completeMs, incompleteMs] = isAfterFault
      ? [SETTLE_MS.recovered, SETTLE_MS.incomplete]
      : [SETTLE_MS.complete, this.baseline.patienceMs];
    await this.trial.waitUntil(() => this.trial.quietMs > (this.hasOutput ? completeMs : incompleteMs));
  }

  /**
   * Keeps the application busy until a condition holds, or it has been idle for its usual pause. The backlog is spread over that
   * time, so that a periodic request, such as an automatic commit, finds records in the application's buffers.
   */
  async flowUntil(condition: () => boolean): Promise<void> {
    if (condition()) return;
    const { trial, number } = this;
    const { patienceMs, backlog } = this.baseline;
    const startMs = trial.nowMs + FLOW_DELAY_MS;
    const total = number === 1 ? 0 : backlog.count;
    let fedCount = 0;
    await trial.waitUntil(() => {
      if (condition()) return true;
      const dueCount = Math.min(total, Math.ceil(((trial.nowMs - startMs) / patienceMs) * total));
      for (; fedCount < dueCount; fedCount++) trial.feed(number, backlog.count);
      return trial.quietMs > patienceMs;
    });
  }
}
