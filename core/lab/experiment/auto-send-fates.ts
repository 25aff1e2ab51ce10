import type { ExperimentStep, RecordChange } from '#core/lab-api/experiment/experiment.ts';
import { listClients } from '#core/lab-api/experiment/experiment-clients.ts';
import { addOutcomes, isUsual, NO_OUTCOME } from '#core/lab-api/experiment/outcome.ts';
import { listChangedClients, type RerunPlan } from './rerun.ts';

/** The rows of each played step. */
type Run = (readonly RecordChange[])[];

/** Where the fates of two runs' auto-sent records first differ. */
export interface FateDifference {
  /** The index of the played step at which it begins. */
  readonly index: number;
  /** That step's rows with those fates, in the original and now. */
  readonly original: readonly RecordChange[];
  readonly observed: readonly RecordChange[];
  /** True if the original has more records with one of them. */
  readonly isMissing: boolean;
  /** False if the moments of the sends can explain it. */
  readonly isCertain: boolean;
}

/**
 * Compares what became of the producers' auto-sent records in two whole runs, because the step in which a record falls depends on timing.
 * A record's fate is its status, and whether it is duplicated.
 */
export class AutoSendFates {
  readonly #steps: readonly ExperimentStep[];
  /** The letters of the producers whose `acks` was changed. */
  readonly #changedAcks: readonly string[];
  readonly #producers: ReadonlySet<string>;
  readonly #original: Run;
  readonly #observed: Run;

  constructor(plan: RerunPlan) {
    const { experiment, steps } = plan;
    this.#changedAcks = listChangedClients(plan, 'acks');
    const producers = listClients(experiment.steps).filter(({ settings }) => !settings.consumer);
    this.#producers = new Set(producers.map(({ process }) => process));
    this.#steps = steps.map(({ step }) => step);
    this.#original = this.#steps.map(({ outcome }) => this.#select(outcome.records));
    this.#observed = steps.map(() => []);
  }

  /** Adds the rows of this run that came at or after a step. */
  observe(index: number, rows: readonly RecordChange[]): void {
    const earlier = { ...NO_OUTCOME, records: this.#observed[index] ?? [] };
    this.#observed[index] = addOutcomes(earlier, { records: this.#select(rows) }).records;
  }

  /**
   * Returns the first difference. If both runs sent the same records, their numbers are compared, for all instances together. Otherwise
   * only whether a producer has any with a fate is.
   */
  findDifference(hasSameSteps: boolean): FateDifference | undefined {
    const rows = [...this.#original, ...this.#observed].flat();
    const letters = [...new Set(rows.map(({ process }) => process))];
    const isExact = hasSameSteps && letters.every((letter) => repeatsAutoSend(this.#steps, letter));
    // How many records a retry repeats depends on the moments of the sends.
    const repeating = letters.filter(
      (letter) => hasDuplicates(this.#original, letter) && hasDuplicates(this.#observed, letter),
    );
    const toFate = ({ process, status, copies }: RecordChange) =>
      [isExact || process, status, copies > 1 && !repeating.includes(process)].join(' ');
    const examples = new Map(rows.map((row) => [toFate(row), row]));
    const differences = [...examples].flatMap(
      ([fate, row]) => this.#compareFate(row, (each) => toFate(each) === fate, isExact) ?? [],
    );
    if (differences.length === 0) return undefined;
    const certain = differences.filter(({ isCertain }) => isCertain);
    // A loss, an abort or a duplicate explains the other numbers, which can differ earlier because a send is slower.
    const causes = certain.filter(({ original, observed }) => ![...original, ...observed].every(isUsual));
    const preferred = [causes, certain].find(({ length }) => length > 0) ?? differences;
    const index = Math.min(...preferred.map((each) => each.index));
    const first = differences.filter((each) => each.index === index);
    return {
      index,
      original: first.flatMap(({ original }) => original),
      observed: first.flatMap(({ observed }) => observed),
      isMissing: first.some(({ isMissing }) => isMissing),
      isCertain: first.some(({ isCertain }) => isCertain),
    };
  }

  /** Compares the records that have the fate of one row. */
  #compareFate(
    row: RecordChange,
    isAlike: (other: RecordChange) => boolean,
    isExact: boolean,
  ): FateDifference | undefined {
    const pick = (run: Run) => run.map((rows) => rows.filter(isAlike));
    const [original, observed] = [pick(this.#original), pick(this.#observed)];
    const [was, is] = [accumulate(original, isExact), accumulate(observed, isExact)];
    const shortfall = (was.at(-1) ?? 0) - (is.at(-1) ?? 0);
    if (shortfall === 0) return undefined;
    const index = was.findLastIndex((count, at) => count === is[at]) + 1;
    const isMissing = shortfall > 0;
    const isCertain = this.#isCertain(row, index, isMissing);
    return { index, original: original[index] ?? [], observed: observed[index] ?? [], isMissing, isCertain };
  }

  /** Returns false if the moments of the sends can explain that one run lacks a row's fate from a step on. */
  #isCertain(row: RecordChange, index: number, isMissing: boolean): boolean {
    if (repeatsAutoSend(this.#steps.slice(0, index + 1), row.process)) return true;
    if (row.status === 'lost' && this.#changedAcks.includes(row.process)) return true;
    // Both runs send in the same steps, which is enough to meet a fault, and to store a record.
    if (!isMissing) return this.#steps[index]?.call === 'faults.add';
    return isUsual(row) && !this.#observed.flat().some(({ process }) => process === row.process);
  }

  #select(rows: readonly RecordChange[]): RecordChange[] {
    return rows.filter((row) => row.isUncounted && row.status !== 'open' && this.#producers.has(row.process));
  }
}

/** Returns true if a producer has duplicated records at the end of a run. */
function hasDuplicates(run: Run, letter: string): boolean {
  const rows = run.flat().filter(({ process, copies }) => process === letter && copies > 1);
  return rows.reduce((sum, { count }) => sum + count, 0) > 0;
}

/** Returns the number of records after each step, or else 1 for any. */
function accumulate(run: Run, isExact: boolean): number[] {
  let total = 0;
  return run.map((rows) => {
    for (const { count } of rows) total += count;
    return isExact ? total : Number(total > 0);
  });
}

/** Returns true if these steps repeat a producer's auto-send exactly, because none began in the middle of a send. */
function repeatsAutoSend(steps: readonly ExperimentStep[], letter: string): boolean {
  const ends = steps.flatMap(({ autoSends = [] }) => autoSends).filter(({ process }) => process === letter);
  return ends.length > 0 && !ends.some(({ isSending }) => isSending);
}
