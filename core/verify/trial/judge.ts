import { type Message, MessageError } from '#core/base/message.ts';
import type { DeliveryFinding } from '#core/checks/check-delivery.ts';
import type { StoredRecord } from '#core/checks/stored-records.ts';
import { verifyMessage } from '#core/lab-api/verify-messages.ts';
import { ANOMALIES, type Guarantee } from '#core/lab-api/views/verify-views.ts';
import { findInputIds, LAST_STEP } from '../workload.ts';
import type { Baseline } from './clean-run.ts';
import type { Trial } from './trial.ts';
import { runUserCheck } from './user-check.ts';

const SETTLE_MS = 300;
/** The time without progress, beyond the application's normal pauses, after which it is restarted. */
const STALL_MS = 8_000;
/** A fenced instance that has tried this often is looping, not backing off. */
const LOOP_RETRIES = 20;
/** The time that a fenced instance that only keeps fetching gets to recover. It exceeds the default of `max.block.ms`. */
const FENCED_WAIT_MS = 65_000;

/** The result of a trial that could be judged. */
export interface Judgement {
  readonly finding: DeliveryFinding | undefined;
  /** The first line of the user's check, if that rejected the output. */
  readonly rejection?: string;
  readonly note?: Message;
}

/**
 * Decides a trial after its last input. Surplus output is a fact at any time. Missing output counts only with evidence that it will
 * never come, because lag and silence are also what a slow machine produces.
 */
export class Judge {
  readonly #trial: Trial;
  readonly #baseline: Baseline;
  readonly #stuckRetriesMin: number;

  constructor(trial: Trial, baseline: Baseline, faultCount: number) {
    // After several faults, a client that fetches in the background may hang because of another one than its fencing.
    this.#stuckRetriesMin = faultCount > 1 ? LOOP_RETRIES : 1;
    this.#trial = trial;
    this.#baseline = baseline;
  }

  /** @throws {MessageError} If the trial is inconclusive. */
  async decide(): Promise<Judgement> {
    const trial = this.#trial;
    const first = await this.#waitForResult();
    if (first !== undefined) return first;
    if (this.#isFencedAndFetching)
      return { finding: { anomaly: 'stuck', id: null, outputs: [], isMissing: true } };
    const seconds = Math.round(trial.quietMs / 1000);
    await (trial.current.exitStatus === 0 ? trial.startInstance() : trial.current.kill());
    trial.resetQuiet();
    const note = verifyMessage('verify.note.restarted', { seconds });
    const second = await this.#waitForResult();
    if (second !== undefined) return { ...second, note };
    const findings = this.#check();
    const finding = findings?.find((each) => this.#isSkipped(each, true));
    if (finding !== undefined) return { finding, note };
    const topic = findings?.map((each) => this.#findOtherTopic(each)).find(Boolean);
    if (topic !== undefined) throw new MessageError(verifyMessage('verify.error.diverted', { topic }));
    throw new MessageError(
      verifyMessage(findings === null ? 'verify.error.differs' : 'verify.error.unfinished'),
    );
  }

  /** Returns undefined if the application stalls without a proven anomaly. */
  async #waitForResult(): Promise<Judgement | undefined> {
    const trial = this.#trial;
    const findSurplus = () => this.#check()?.find(({ isMissing }) => !isMissing);
    let isFinished = false;
    let loss: DeliveryFinding | undefined;
    await trial.waitUntil(() => {
      if (trial.quietMs < SETTLE_MS) return false;
      isFinished = this.#isFinished;
      loss =
        trial.quietMs > this.#baseline.patienceMs && this.#hasLastOutput
          ? this.#check()?.find((each) => this.#isSkipped(each, false))
          : undefined;
      return isFinished || loss !== undefined || trial.quietMs > this.#stallMs;
    });
    const finding = loss ?? findSurplus();
    if (finding !== undefined) return { finding };
    return isFinished ? this.#askUser() : undefined;
  }

  async #askUser(): Promise<Judgement> {
    const trial = this.#trial;
    if ((await runUserCheck(trial)) === null) return { finding: undefined };
    // Offsets can be committed before the output is written.
    await trial.waitUntil(() => trial.quietMs > this.#baseline.patienceMs);
    const rejection = await runUserCheck(trial);
    if (rejection === null) return { finding: undefined };
    const anomaly = ANOMALIES.find((name) => rejection.startsWith(name)) ?? 'check-failed';
    return { finding: { anomaly, id: null, outputs: [], isMissing: false }, rejection };
  }

  #check(guarantee: Guarantee = this.#trial.context.workload.guarantee): DeliveryFinding[] | null {
    const { inputs, output } = this.#trial.topics;
    const { expectation } = this.#baseline;
    return expectation === undefined ? [] : expectation.check(inputs, output, guarantee);
  }

  get #isFinished(): boolean {
    const { assignedInputs, traffic, openTransactions, isConsumed, quietMs } = this.#trial;
    const isDelivered = assignedInputs.every(
      ({ partition, offset }) => (traffic.positions.get(partition) ?? 0) > offset,
    );
    if (!isDelivered || openTransactions.length > 0 || !this.#check()?.every(({ isMissing }) => !isMissing))
      return false;
    return this.#hasLastOutput || (this.#baseline.commitsOffsets ? isConsumed : quietMs > this.#stallMs);
  }

  /** True if the last record of each input partition has its output. */
  get #hasLastOutput(): boolean {
    if (this.#baseline.expectation?.matching !== 'id') return false;
    const missing = new Set(
      this.#check('at-least-once')?.flatMap(({ id, isMissing }) => (isMissing ? id : [])),
    );
    return this.#trial.topics.inputs.every(({ id, step }) => step < LAST_STEP || !missing.has(id));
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

  get #stallMs(): number {
    const mayRecover =
      this.#isFencedAndFetching && (this.#trial.activity.fenced?.retries ?? 0) < LOOP_RETRIES;
    return Math.max(this.#baseline.patienceMs + STALL_MS, mayRecover ? FENCED_WAIT_MS : 0);
  }

  /** Returns whether output is missing for input that no instance will read again. */
  #isSkipped(finding: DeliveryFinding, hasRestarted: boolean): boolean {
    const { topics, openTransactions, isConsumed, activity } = this.#trial;
    if (
      !finding.isMissing ||
      openTransactions.length > 0 ||
      activity.readyMs === undefined ||
      this.#findOtherTopic(finding)
    )
      return false;
    const input = topics.inputs.find(({ id }) => id === finding.id);
    if (input === undefined) return isConsumed;
    return (
      topics.isConsumed(input) ||
      (hasRestarted && topics.findCommittedOffset(input) === undefined && this.#hasLastOutput)
    );
  }

  /** Returns a retry, dead-letter or repartition topic that has the record. It can be an output topic for other records. */
  #findOtherTopic({ id }: DeliveryFinding): string | undefined {
    const hasId = (record: StoredRecord) => findInputIds(record).includes(id ?? '');
    const expected = new Set(this.#baseline.output.filter(hasId).map(({ topic }) => topic));
    return this.#trial.topics.records.find(
      (record) => record.isCommitted && !expected.has(record.topic) && hasId(record),
    )?.topic;
  }
}
