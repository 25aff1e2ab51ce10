import { type Message, MessageError } from '#core/base/message.ts';
import { isForbidden } from '#core/checks/check-delivery.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import { ANOMALIES, type Schedule } from '#core/lab-api/views/verify-views.ts';
import type { Baseline } from '../baseline.ts';
import { invitesLateDuplicate } from '../faults/fault-table.ts';
import { type Finding, TrialEvidence } from './evidence.ts';
import type { Trial } from './trial.ts';
import { runUserCheck } from './user-check.ts';

const SETTLE_MS = 300;

/** The result of a trial that could be judged. */
export interface Judgement {
  readonly finding: Finding | undefined;
  /** Set if the application was alive but stalled, and had to be restarted. */
  readonly restart?: Message;
}

/** The search's part in confirming a loss. */
export interface LossReporter {
  /** Shows a loss before it is confirmed, and returns a function that tells whether another trial has confirmed the same one. */
  suspect(finding: Finding): Promise<() => boolean>;
  withdraw(): void;
}

/**
 * Decides a trial after its last input. Surplus output is a fact at any time. Missing output counts only if its input will never be
 * read again and it stays missing for `--settle`, because lag and silence are also what a slow machine or a timer produces.
 */
export class Judge {
  readonly #trial: Trial;
  readonly #baseline: Baseline;
  readonly #reporter: LossReporter;
  readonly #evidence: TrialEvidence;
  /** The time for which complete output must stay as it is. */
  readonly #finishMs: number;

  constructor(trial: Trial, baseline: Baseline, reporter: LossReporter, injected: Schedule) {
    const { workload, settleMs } = trial.context;
    const awaitsDuplicate =
      injected.length === 1 &&
      injected.every(invitesLateDuplicate) &&
      isForbidden('duplicate', workload.guarantee);
    this.#finishMs = awaitsDuplicate ? settleMs : SETTLE_MS;
    this.#evidence = new TrialEvidence(trial, baseline, injected.length);
    this.#trial = trial;
    this.#baseline = baseline;
    this.#reporter = reporter;
  }

  /** @throws {MessageError} If the trial is inconclusive. */
  async decide(): Promise<Judgement> {
    const trial = this.#trial;
    const first = await this.#waitForResult();
    if (first !== undefined) return first;
    if (this.#evidence.isFencedAndFetching)
      return {
        finding: this.#evidence.toFinding({ anomaly: 'stuck', id: null, outputs: [], isMissing: true }),
      };
    this.#evidence.rejectDiverted();
    const restart = verifyMessage('verify.note.restarted', { seconds: Math.round(trial.quietMs / 1000) });
    // A supervisor would start an application that has exited, but would leave a live one alone.
    if (trial.current.state !== 'dead') trial.stalled = trial.current;
    trial.restartSeq = trial.lab.history.last;
    await Promise.all(trial.instances.map((instance) => instance.kill()));
    await trial.startInstance();
    const second = await this.#waitForResult();
    if (second !== undefined) return trial.stalled ? { ...second, restart } : second;
    this.#evidence.rejectDiverted();
    throw new MessageError(
      verifyMessage(this.#evidence.check() === null ? 'verify.error.differs' : 'verify.error.unfinished'),
    );
  }

  /** Returns undefined if the application stalls without a proven anomaly. */
  async #waitForResult(): Promise<Judgement | undefined> {
    const trial = this.#trial;
    const suspectMs = Math.min(this.#baseline.patienceMs, trial.context.settleMs);
    for (;;) {
      await trial.waitForEvidence(
        () =>
          (trial.quietMs > this.#finishMs && this.#evidence.isFinished) ||
          (trial.quietMs > suspectMs &&
            (this.#evidence.findLoss() ?? this.#evidence.findSurplus()) !== undefined) ||
          this.#evidence.isStalled(),
      );
      if (this.#evidence.findLoss() === undefined) break;
      const loss = await this.#confirm(() => this.#evidence.findLoss());
      if (loss !== undefined) return { finding: loss };
    }
    const surplus = this.#evidence.findSurplus();
    if (surplus !== undefined) return { finding: surplus };
    return this.#evidence.isFinished ? { finding: await this.#askUser() } : undefined;
  }

  /** Waits for late output. Returns the finding if it lasts for `--settle`, or until another trial has confirmed the same. */
  async #confirm(find: () => Finding | undefined): Promise<Finding | undefined> {
    const trial = this.#trial;
    const suspected = find();
    if (suspected === undefined) return undefined;
    const isKnown = await this.#reporter.suspect(suspected);
    await trial.waitForEvidence(
      () => find() === undefined || isKnown() || trial.quietMs > trial.context.settleMs,
    );
    const confirmed = find();
    if (confirmed === undefined) this.#reporter.withdraw();
    return confirmed;
  }

  /** Offsets can be committed before the output is written, so a rejection is confirmed like a loss. */
  async #askUser(): Promise<Finding | undefined> {
    const trial = this.#trial;
    for (;;) {
      const rejection = await runUserCheck(trial);
      if (rejection === null) return undefined;
      const anomaly = ANOMALIES.find((name) => rejection.startsWith(name)) ?? 'check-failed';
      const { outputCount } = trial;
      const finding = await this.#confirm(() =>
        trial.outputCount === outputCount
          ? { ...this.#evidence.toFinding({ anomaly, id: null, outputs: [], isMissing: false }), rejection }
          : undefined,
      );
      if (finding !== undefined) return finding;
    }
  }
}
