import { MessageError } from '#core/base/message.ts';
import type { DeliveryFinding } from '#core/checks/check-delivery.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import type { Guarantee } from '#core/lab-api/views/verify-views.ts';
import type { Baseline } from '../baseline.ts';
import type { OutputRecord } from '../observation.ts';
import { findInputIds } from '../workload.ts';
import { listHandledIds } from './clean-run.ts';
import type { TrialInput } from './ends.ts';
import type { Instance } from './instance.ts';
import type { Trial } from './trial.ts';

/** The least time without progress, beyond the application's normal pauses, after which it counts as stalled. */
const STALL_MS = 8_000;
/** A fenced instance that has tried this often is looping, not backing off. */
const LOOP_RETRIES = 20;
/** The time that a fenced instance that only keeps fetching gets to recover. It exceeds the default of `max.block.ms`. */
const FENCED_WAIT_MS = 65_000;

/** A live application can abandon a transaction. The coordinator looks for expired ones every 10 s. */
const EXPIRY_WAIT_MS = { margin: 20_000, max: 150_000 };
/** After an outage, an exponential backoff can wait for longer than the outage lasted. */
const BACKOFF = { factor: 2, msMax: 150_000 };

/** An anomaly in a trial. */
export interface Finding extends DeliveryFinding {
  /** The findings of the other identified inputs with this anomaly. */
  readonly others: readonly DeliveryFinding[];
  /** The time for which the application had made no progress. */
  readonly quietMs: number;
  /** The first line of the user's check, if that rejected the output. */
  readonly rejection?: string;
}

/** The state of a trial on which its verdict depends. None of it needs a process or a broker. */
export interface TrialFacts
  extends Pick<Trial, 'observation' | 'quietMs' | 'nowMs' | 'isConfirmed' | 'restartSeq'> {
  readonly context: Pick<Trial['context'], 'workload' | 'settleMs'>;
  readonly input: Pick<
    TrialInput,
    'submitted' | 'assigned' | 'last' | 'isDelivered' | 'isReady' | 'isConfirmed' | 'isPassedOver'
  >;
  readonly topics: Pick<Trial['topics'], 'records' | 'isConsumed'>;
  readonly current: Pick<Instance, 'clientId' | 'state'>;
  readonly activity: Pick<Trial['activity'], 'fenced'>;
  readonly openTransactions: readonly { readonly timeoutMs: number }[];
  readonly database: { readonly outageMs: number } | undefined;
}

type NormalBehaviour = Pick<Baseline, 'expectation' | 'patienceMs' | 'confirmsInput' | 'records'>;

/** The conclusions that the present state of a trial supports. `Judge` decides how long to wait for them. */
export class TrialEvidence {
  readonly #trial: TrialFacts;
  readonly #baseline: NormalBehaviour;
  readonly #stuckRetriesMin: number;
  /** The time without progress by which every transaction that was seen open has timed out and the application has noticed. */
  #expiryMs = 0;

  constructor(trial: TrialFacts, baseline: NormalBehaviour, faultCount: number) {
    // After several faults, a client that fetches in the background may hang because of another one than its fencing.
    this.#stuckRetriesMin = faultCount > 1 ? LOOP_RETRIES : 1;
    this.#trial = trial;
    this.#baseline = baseline;
  }

  /** @see Expectation.check */
  check(guarantee: Guarantee = this.#trial.context.workload.guarantee): DeliveryFinding[] | null {
    const { expectation } = this.#baseline;
    return expectation === undefined ? [] : expectation.check(this.#trial.observation, guarantee);
  }

  /** Returns an anomaly that no further output can undo. */
  findSurplus(): Finding | undefined {
    return this.#toFirstFinding(this.check()?.filter(({ isMissing }) => !isMissing));
  }

  /** Returns missing output whose input the application is past. It may still arrive late. */
  findLoss(): Finding | undefined {
    // Without the last output, the application may be hung instead of having skipped a record.
    const hasRestarted = this.#trial.restartSeq !== undefined;
    const isPast = this.#hasLastOutput || hasRestarted || this.#baseline.expectation?.matching !== 'id';
    return isPast ? this.#toFirstFinding(this.check()?.filter((each) => this.#isSkipped(each))) : undefined;
  }

  #toFirstFinding([first, ...others]: readonly DeliveryFinding[] = []): Finding | undefined {
    return first && this.toFinding(first, others);
  }

  toFinding(finding: DeliveryFinding, rest: readonly DeliveryFinding[] = []): Finding {
    const others = rest.filter(({ anomaly, id }) => anomaly === finding.anomaly && id !== null);
    return { ...finding, others, quietMs: this.#trial.quietMs };
  }

  /** True if the application is past its last input, and no output is missing. */
  get isFinished(): boolean {
    const { input, openTransactions, isConfirmed, quietMs } = this.#trial;
    if (
      !input.isDelivered ||
      openTransactions.length > 0 ||
      !this.check()?.every(({ isMissing }) => !isMissing)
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
      this.check('at-least-once')?.flatMap(({ id, isMissing }) => (isMissing ? id : [])),
    );
    const handled = listHandledIds(observation);
    return last.every(
      (each) =>
        !missing.has(each.id) &&
        (handled.has(each.id) || input.isConfirmed(each) || !assigned.includes(each)),
    );
  }

  get isFencedAndFetching(): boolean {
    const { activity, current, nowMs } = this.#trial;
    const { fenced } = activity;
    return (
      current.state === 'running' &&
      fenced !== undefined &&
      fenced.retries >= this.#stuckRetriesMin &&
      nowMs - fenced.lastFetchMs < STALL_MS
    );
  }

  /** Returns whether the application has made no progress for longer than any timer explains. Call it at every poll. */
  isStalled(): boolean {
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
    const { current, activity, context, database } = this.#trial;
    const leastMs = this.#baseline.patienceMs + STALL_MS;
    const isFenced = this.isFencedAndFetching;
    if (current.state === 'dead' || (isFenced && (activity.fenced?.retries ?? 0) >= LOOP_RETRIES))
      return leastMs;
    const backoffMs = Math.min(BACKOFF.factor * (database?.outageMs ?? 0), BACKOFF.msMax);
    return Math.max(leastMs, backoffMs, context.settleMs, this.#expiryMs, isFenced ? FENCED_WAIT_MS : 0);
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
  rejectDiverted(): void {
    const topic = this.check()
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
