import { type Message, MessageError } from '#core/base/message.ts';
import type { DeliveryFinding } from '#core/checks/check-delivery.ts';
import { verifyMessage } from '#core/lab-api/verify-messages.ts';
import { ANOMALIES, type Guarantee } from '#core/lab-api/views/verify-views.ts';
import type { Baseline } from '../baseline.ts';
import type { OutputRecord } from '../observation.ts';
import { findInputIds } from '../workload.ts';
import { listHandledIds } from './clean-run.ts';
import type { Trial } from './trial.ts';
import { runUserCheck } from './user-check.ts';

const SETTLE_MS = 300;
/** The least time without progress, beyond the application's normal pauses, after which it counts as stalled. */
const STALL_MS = 8_000;
/** A fenced instance that has tried this often is looping, not backing off. */
const LOOP_RETRIES = 20;
/** The time that a fenced instance that only keeps fetching gets to recover. It exceeds the default of `max.block.ms`. */
const FENCED_WAIT_MS = 65_000;

/** A live application can abandon a transaction. The coordinator looks for expired ones every 10 s. */
const EXPIRY_WAIT_MS = { margin: 20_000, max: 150_000 };

/** An anomaly in a trial. */
export interface Finding extends DeliveryFinding {
  /** The IDs of all inputs with this anomaly. */
  readonly ids: readonly string[];
  /** The time for which the application had made no progress. */
  readonly quietMs: number;
  /** The first line of the user's check, if that rejected the output. */
  readonly rejection?: string;
}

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
  readonly #stuckRetriesMin: number;
  /** The time without progress by which every transaction that was seen open has timed out and the application has noticed. */
  #expiryMs = 0;

  constructor(trial: Trial, baseline: Baseline, reporter: LossReporter, faultCount: number) {
    // After several faults, a client that fetches in the background may hang because of another one than its fencing.
    this.#stuckRetriesMin = faultCount > 1 ? LOOP_RETRIES : 1;
    this.#trial = trial;
    this.#baseline = baseline;
    this.#reporter = reporter;
  }

  /** @throws {MessageError} If the trial is inconclusive. */
  async decide(): Promise<Judgement> {
    const trial = this.#trial;
    const first = await this.#waitForResult();
    if (first !== undefined) return first;
    if (this.#isFencedAndFetching)
      return { finding: this.#toFinding({ anomaly: 'stuck', id: null, outputs: [], isMissing: true }) };
    this.#rejectDiverted();
    const restart = verifyMessage('verify.note.restarted', { seconds: Math.round(trial.quietMs / 1000) });
    // A supervisor would start an application that has exited, but would leave a live one alone.
    const isAlive = trial.current.state !== 'dead';
    trial.restartSeq = trial.lab.history.last;
    await Promise.all(trial.instances.map((instance) => instance.kill()));
    await trial.startInstance();
    const second = await this.#waitForResult();
    if (second !== undefined) return isAlive ? { ...second, restart } : second;
    this.#rejectDiverted();
    throw new MessageError(
      verifyMessage(this.#check() === null ? 'verify.error.differs' : 'verify.error.unfinished'),
    );
  }

  /** Returns undefined if the application stalls without a proven anomaly. */
  async #waitForResult(): Promise<Judgement | undefined> {
    const trial = this.#trial;
    const suspectMs = Math.min(this.#baseline.patienceMs, trial.context.settleMs);
    for (;;) {
      await trial.waitForEvidence(
        () =>
          (trial.quietMs > SETTLE_MS && this.#isFinished) ||
          (trial.quietMs > suspectMs && (this.#findLoss() ?? this.#findSurplus()) !== undefined) ||
          this.#isStalled(),
      );
      if (this.#findLoss() === undefined) break;
      const loss = await this.#confirm(() => this.#findLoss());
      if (loss !== undefined) return { finding: loss };
    }
    const surplus = this.#findSurplus();
    if (surplus !== undefined) return { finding: surplus };
    return this.#isFinished ? { finding: await this.#askUser() } : undefined;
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
          ? { ...this.#toFinding({ anomaly, id: null, outputs: [], isMissing: false }), rejection }
          : undefined,
      );
      if (finding !== undefined) return finding;
    }
  }

  #check(guarantee: Guarantee = this.#trial.context.workload.guarantee): DeliveryFinding[] | null {
    const { expectation } = this.#baseline;
    return expectation === undefined ? [] : expectation.check(this.#trial.observation, guarantee);
  }

  #findSurplus(): Finding | undefined {
    return this.#toFirstFinding(this.#check()?.filter(({ isMissing }) => !isMissing));
  }

  #findLoss(): Finding | undefined {
    // Without the last output, the application may be hung instead of having skipped a record.
    const hasRestarted = this.#trial.restartSeq !== undefined;
    const isPast = this.#hasLastOutput || hasRestarted || this.#baseline.expectation?.matching !== 'id';
    return isPast ? this.#toFirstFinding(this.#check()?.filter((each) => this.#isSkipped(each))) : undefined;
  }

  #toFirstFinding([first, ...others]: readonly DeliveryFinding[] = []): Finding | undefined {
    return first && this.#toFinding(first, others);
  }

  #toFinding(finding: DeliveryFinding, others: readonly DeliveryFinding[] = []): Finding {
    const ids = [finding, ...others].flatMap(({ anomaly, id }) =>
      anomaly === finding.anomaly ? (id ?? []) : [],
    );
    return { ...finding, ids, quietMs: this.#trial.quietMs };
  }

  get #isFinished(): boolean {
    const { input, openTransactions, isConfirmed, quietMs } = this.#trial;
    if (
      !input.isDelivered ||
      openTransactions.length > 0 ||
      !this.#check()?.every(({ isMissing }) => !isMissing)
    )
      return false;
    return (
      this.#hasLastOutput ||
      (this.#baseline.confirmsInput ? isConfirmed : quietMs > this.#baseline.patienceMs + STALL_MS)
    );
  }

  /** True if the last input, of each partition, has its output. One that the application filters out must be confirmed instead. */
  get #hasLastOutput(): boolean {
    const { input, observation } = this.#trial;
    const { last, assigned } = input;
    if (last === undefined || this.#baseline.expectation?.matching !== 'id') return false;
    const missing = new Set(
      this.#check('at-least-once')?.flatMap(({ id, isMissing }) => (isMissing ? id : [])),
    );
    const handled = listHandledIds(observation);
    return last.every(
      (each) =>
        !missing.has(each.id) &&
        (handled.has(each.id) || input.isConfirmed(each) || !assigned.includes(each)),
    );
  }

  get #isFencedAndFetching(): boolean {
    const { activity, current, nowMs } = this.#trial;
    const { fenced } = activity;
    return (
      current.state === 'running' &&
      fenced !== undefined &&
      fenced.retries >= this.#stuckRetriesMin &&
      nowMs - fenced.lastFetchMs < STALL_MS
    );
  }

  #isStalled(): boolean {
    const { quietMs, openTransactions } = this.#trial;
    if (quietMs > this.#baseline.patienceMs)
      for (const { timeoutMs } of openTransactions)
        this.#expiryMs = Math.min(
          Math.max(this.#expiryMs, timeoutMs + EXPIRY_WAIT_MS.margin),
          EXPIRY_WAIT_MS.max,
        );
    return quietMs > this.#stallMs;
  }

  get #stallMs(): number {
    const { current, activity, context } = this.#trial;
    const leastMs = this.#baseline.patienceMs + STALL_MS;
    const isFenced = this.#isFencedAndFetching;
    if (current.state === 'dead' || (isFenced && (activity.fenced?.retries ?? 0) >= LOOP_RETRIES))
      return leastMs;
    return Math.max(leastMs, context.settleMs, this.#expiryMs, isFenced ? FENCED_WAIT_MS : 0);
  }

  /** Returns whether output is missing for input that no instance will get again. */
  #isSkipped(finding: DeliveryFinding): boolean {
    const { input, openTransactions, isConfirmed, current } = this.#trial;
    if (
      !finding.isMissing ||
      openTransactions.length > 0 ||
      !input.isReady(current) ||
      this.#findOtherTopic(finding)
    )
      return false;
    const missing = input.submitted.find(({ id }) => id === finding.id);
    if (missing === undefined) return isConfirmed;
    return input.isConfirmed(missing) || input.isPassedOver(missing, current);
  }

  /** @throws {MessageError} If a missing record is in a topic whose purpose is unknown. */
  #rejectDiverted(): void {
    const topic = this.#check()
      ?.map((each) => this.#findOtherTopic(each))
      .find(Boolean);
    if (topic !== undefined) throw new MessageError(verifyMessage('verify.error.diverted', { topic }));
  }

  /**
   * Returns a topic in which a record may have been parked: it is there now, but was not without faults. If the dead-letter topics are
   * known, any other is a retry topic, and a record that the application has consumed from it is no longer parked.
   */
  #findOtherTopic({ id }: DeliveryFinding): string | undefined {
    const { topics, context, input } = this.#trial;
    const hasId = (record: OutputRecord) => findInputIds(record).includes(id ?? '');
    const isCommand = input.submitted.some(({ record }) => record === undefined);
    const usual = new Set(
      this.#baseline.records.filter((each) => isCommand || hasId(each)).map(({ topic }) => topic),
    );
    const knowsDeadLetters = context.workload.deadLetters.length > 0;
    return topics.records.find(
      (record) =>
        record.isCommitted &&
        !usual.has(record.topic) &&
        hasId(record) &&
        !(knowsDeadLetters && topics.isConsumed(record)),
    )?.topic;
  }
}
