import type { ExperimentStep, Outcome, RecordChange } from '#core/lab-api/experiment/experiment.ts';
import {
  type ExperimentClient,
  listActors,
  listClients,
} from '#core/lab-api/experiment/experiment-clients.ts';
import { hasSameErrors, isSameOutcome, renameClients } from '#core/lab-api/experiment/outcome.ts';
import { listChangedClients, type RerunPlan } from './rerun.ts';
import { differsOnlyInCounts } from './unrepeated-cause.ts';

/** The steps that act on their own clients only. */
const CLIENT_CALL = /^(producers|consumers|transactions)\./;
/** The steps that take their turn behind their client's unfinished work. */
const PATIENT_CALL = /^producers\.(begin|send|sendTombstone|flush|commit|setRecords|rewindList)$/;
const RESTARTING_CALL = /^producers\.(restart|configure)$/;

/** An anomaly, and the values of a setting that rule it out. Null is the default value. */
interface Guarantee {
  readonly values: readonly (string | null)[];
  isAnomaly(row: RecordChange): boolean;
}

const GUARANTEES: ReadonlyMap<string, Guarantee> = new Map([
  ['acks', { values: [null, 'all', '-1'], isAnomaly: ({ status }) => status === 'lost' }],
  ['enable.idempotence', { values: [null, 'true'], isAnomaly: ({ copies }) => copies > 1 }],
  ['retries', { values: ['0'], isAnomaly: ({ copies }) => copies > 1 }],
]);

/**
 * Follows the clients that were still at work in both runs when a later step began. How far such a client gets until that step depends on
 * the pace of each run. All lists have the clients' letters.
 */
export class Races {
  readonly #plan: RerunPlan;
  readonly #clients: readonly ExperimentClient[];
  readonly #consumers: readonly string[];
  /** The clients that were at work at the end of the latest step, and those of them whose work is their start. */
  #working: readonly string[] = [];
  #starting: readonly string[] = [];
  /** The clients whose work a step has interrupted, until that work has ended. */
  #interrupted: readonly string[] = [];
  /** The clients that had a waiting message at the end of the latest step, and those of them that have been given more records meanwhile. */
  #waiting: readonly string[] = [];
  #queued: readonly string[] = [];
  readonly #paused = new Set<string>();
  /** The latest step's index in the plan. */
  #index = -1;

  constructor(plan: RerunPlan) {
    this.#plan = plan;
    this.#clients = listClients(plan.experiment.steps);
    this.#consumers = this.#clients.flatMap(({ process, settings }) => (settings.consumer ? process : []));
  }

  /** Moves on to a step, at whose end the `busy` clients are at work in this run. */
  follow(step: ExperimentStep, busy: readonly string[]): void {
    this.#index++;
    const actors = listActors(step);
    const unfinished = [...this.#working, ...this.#waiting, ...this.#paused];
    const interrupted = [
      ...this.#interrupted.filter((letter) => unfinished.includes(letter)),
      ...this.#listInterrupted(step),
    ];
    const launched = RESTARTING_CALL.test(step.call) ? actors : step.started;
    // The player waits for a start, and the speaker can have waited for earlier work. Otherwise a change has done away with the work.
    const working = [...busy, ...launched, ...this.#working];
    this.#working = step.busy?.filter((letter) => working.includes(letter)) ?? [];
    this.#starting = [...this.#starting, ...launched].filter((letter) => this.#working.includes(letter));
    // The end of the recording cuts all work short.
    const isLast = this.#index === this.#plan.steps.length - 1;
    this.#interrupted = [...new Set([...interrupted, ...(isLast ? this.#working : [])])];
    const queued =
      step.call === 'producers.send' ? actors.filter((each) => this.#waiting.includes(each)) : [];
    this.#waiting = step.waiting.map(({ process }) => process);
    this.#queued = [...this.#queued, ...queued].filter((letter) => this.#waiting.includes(letter));
    for (const letter of actors)
      if (step.call === 'producers.pause') this.#paused.add(letter);
      else if (/^producers\.(resume|kill|configure)$/.test(step.call)) this.#paused.delete(letter);
  }

  /** Returns true if a race can explain how two outcomes of the latest step differ. */
  canExplain(expected: Outcome, observed: Outcome): boolean {
    // The number of retries depends on when the next step begins.
    const beganEarly = this.#plan.steps[this.#index - 1]?.step.busy !== undefined;
    if (beganEarly && differsOnlyInCounts(expected, observed)) return true;
    if (isSameOutcome(expected, observed) || this.#isPurposeOfChange(expected, observed)) return false;
    if (this.#canRegroup && expected.errors.length > 0 && hasSameErrors(expected, observed)) return true;
    const affected = [...this.#interrupted, ...this.#consumers];
    const keepOthers = (outcome: Outcome) =>
      renameClients(outcome, (letter) => (affected.includes(letter) ? undefined : letter));
    return this.#interrupted.length > 0 && isSameOutcome(keepOthers(expected), keepOthers(observed));
  }

  /** True if a fault can meet a request with other records, because a client learns of new leaders only when its metadata expires. */
  get #canRegroup(): boolean {
    const played = this.#plan.steps.slice(0, this.#index + 1);
    const has = (pattern: RegExp) => played.some(({ step }) => pattern.test(step.call));
    return this.#plan.experiment.brokerCount > 1 && has(/^broker\.(stop|crash)$/) && has(/^faults\.add$/);
  }

  /** Returns the clients whose work a step interrupts. */
  #listInterrupted(step: ExperimentStep): readonly string[] {
    const { call, input, waiting } = step;
    const actors = [...listActors(step), ...step.started];
    const isHit = (letter: string) =>
      !CLIENT_CALL.test(call) ||
      (actors.includes(letter) && !PATIENT_CALL.test(call)) ||
      this.#listRivals(letter).some((rival) => actors.includes(rival)) ||
      // A consumer depends on its input and on its group, and a waiting message stops its sender's clock.
      this.#consumers.includes(letter) ||
      waiting.some(({ process }) => process === letter);
    const hit = this.#working.filter(isHit);
    const isGivenUp = call === 'faults.timeOut' || (call === 'faults.release' && input.outcome === 'dropped');
    return [
      ...hit,
      // A start fences them at a moment that is not recorded.
      ...hit.flatMap((letter) => (this.#starting.includes(letter) ? this.#listRivals(letter) : [])),
      // The retry races with the queued records.
      ...this.#queued.filter((letter) => isGivenUp && actors.includes(letter)),
    ];
  }

  /** Returns the other clients that have a client's transactional ID. */
  #listRivals(letter: string): readonly string[] {
    const ids = this.#clients.flatMap(({ process, settings }) =>
      process === letter ? (settings.transactionalId ?? []) : [],
    );
    return this.#clients.flatMap(({ process, settings }) =>
      process !== letter && ids.some((id) => id === settings.transactionalId) ? process : [],
    );
  }

  /** Returns true if one run has what a change is meant to bring about or to prevent, and the other has not. */
  #isPurposeOfChange(expected: Outcome, observed: Outcome): boolean {
    const { transactionVersion, settings } = this.#plan.changes;
    const changesFencing =
      transactionVersion !== null || listChangedClients(this.#plan, 'transactional.id').length > 0;
    if (changesFencing && !hasSameErrors(expected, observed)) return true;
    return settings.some(({ process, key, was, value }) => {
      const guarantee = GUARANTEES.get(key);
      if (!guarantee || guarantee.values.includes(was) === guarantee.values.includes(value)) return false;
      const has = ({ records }: Outcome) =>
        records.some((row) => row.count > 0 && row.process === process && guarantee.isAnomaly(row));
      return has(expected) !== has(observed);
    });
  }
}
