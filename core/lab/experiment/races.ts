import type { ExperimentStep, Outcome, RecordChange } from '#core/lab-api/experiment/experiment.ts';
import {
  type ExperimentClient,
  listActors,
  listClients,
} from '#core/lab-api/experiment/experiment-clients.ts';
import { hasSameErrors, isSameOutcome, renameClients } from '#core/lab-api/experiment/outcome.ts';
import { listChangedClients, type RerunPlan } from './rerun.ts';
import { differsOnlyInCounts } from './unrepeated-cause.ts';

/** The steps that take their turn behind their client's unfinished work. */
const PATIENT_CALL = /^producers\.(begin|send|sendTombstone|flush|commit|setRecords|rewindList)$/;
/** The settings that can rule an anomaly out. */
const GUARANTEES: readonly (readonly [setting: string, isAnomaly: (row: RecordChange) => boolean])[] = [
  ['acks', ({ status }) => status === 'lost'],
  ['enable.idempotence', ({ copies }) => copies > 1],
  ['retries', ({ copies }) => copies > 1],
];

/**
 * Follows the clients that were still at work in the original when a later step began. How far such a client gets until that step depends
 * on the pace of each run.
 */
export class Races {
  readonly #plan: RerunPlan;
  readonly #clients: readonly ExperimentClient[];
  /** The letters of the clients that were busy at the end of the latest step. */
  #busy: readonly string[] = [];
  /** True if any was at its start. */
  #beganEarly = false;
  /** The letters of the clients whose work a step has interrupted, until that work has ended. */
  #interrupted: readonly string[] = [];
  /** The letters of the clients that had a waiting message at the end of the latest step. */
  #waiting: readonly string[] = [];
  /** Those of them that have been given more records meanwhile. */
  #queued: readonly string[] = [];
  readonly #paused = new Set<string>();
  /** True once one of several brokers has stopped. A client learns of the new leaders when its metadata expires, or from an error. */
  #hasNewLeaders = false;
  #hasFaults = false;

  constructor(plan: RerunPlan) {
    this.#plan = plan;
    this.#clients = listClients(plan.experiment.steps);
  }

  /** Moves on to a step. */
  follow(step: ExperimentStep): void {
    const actors = listActors(step);
    const unfinished = [...this.#busy, ...this.#waiting, ...this.#paused];
    // A retry then races with the queued records, because both wait for the sender's clock.
    const overtaken = isGivenUp(step) ? this.#queued.filter((letter) => actors.includes(letter)) : [];
    const senders =
      step.call === 'producers.send' ? actors.filter((each) => this.#waiting.includes(each)) : [];
    this.#waiting = step.waiting.map(({ process }) => process);
    this.#queued = [...this.#queued, ...senders].filter((letter) => this.#waiting.includes(letter));
    const isInterrupted = (letter: string) =>
      !PATIENT_CALL.test(step.call) ||
      // A waiting message stops its sender's clock.
      this.#waiting.includes(letter) ||
      this.#listRivals(letter).some((rival) => actors.includes(rival));
    this.#interrupted = [
      ...new Set([
        ...this.#interrupted.filter((letter) => unfinished.includes(letter)),
        ...this.#busy.filter(isInterrupted),
        ...overtaken,
        // The recording's end cuts the work short.
        ...((step === this.#plan.steps.at(-1)?.step && step.busy) || []),
      ]),
    ];
    this.#hasNewLeaders ||= this.#plan.experiment.brokerCount > 1 && /^broker\.(stop|crash)$/.test(step.call);
    this.#hasFaults ||= step.call === 'faults.add';
    this.#beganEarly = this.#busy.length > 0;
    this.#busy = step.busy ?? [];
    for (const letter of actors)
      if (step.call === 'producers.pause') this.#paused.add(letter);
      else if (/^producers\.(resume|kill|configure)$/.test(step.call)) this.#paused.delete(letter);
  }

  /** Returns true if a race can explain how two outcomes of the latest step differ. */
  canExplain(expected: Outcome, observed: Outcome): boolean {
    // The number of retries depends on when the next step begins.
    if (this.#beganEarly && differsOnlyInCounts(expected, observed)) return true;
    if (isSameOutcome(expected, observed) || this.#isPurposeOfChange(expected, observed)) return false;
    // The known leaders decide which records share the request that meets a fault.
    if (
      this.#hasNewLeaders &&
      this.#hasFaults &&
      expected.errors.length > 0 &&
      hasSameErrors(expected, observed)
    )
      return true;
    if (this.#interrupted.length === 0) return false;
    const affected = [
      ...this.#interrupted.flatMap((letter) => [letter, ...this.#listRivals(letter)]),
      ...this.#clients.flatMap(({ process, settings }) => (settings.consumer ? process : [])),
    ];
    const keepOthers = (outcome: Outcome) =>
      renameClients(outcome, (letter) => (affected.includes(letter) ? undefined : letter));
    return isSameOutcome(keepOthers(expected), keepOthers(observed));
  }

  /** Returns the letters of the other clients that have a client's transactional ID. */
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
    const plan = this.#plan;
    const changesFencing =
      plan.changes.transactionVersion !== null || listChangedClients(plan, 'transactional.id').length > 0;
    return (
      (changesFencing && !hasSameErrors(expected, observed)) ||
      GUARANTEES.some(([setting, isAnomaly]) => {
        const changed = listChangedClients(plan, setting);
        const has = ({ records }: Outcome) =>
          records.some((row) => row.count > 0 && changed.includes(row.process) && isAnomaly(row));
        return has(expected) !== has(observed);
      })
    );
  }
}

/** Returns true if a step makes a client give up on a waiting message. */
function isGivenUp({ call, input }: ExperimentStep): boolean {
  return call === 'faults.timeOut' || (call === 'faults.release' && input.outcome === 'dropped');
}
