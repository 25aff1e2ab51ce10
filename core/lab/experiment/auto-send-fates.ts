import type { ExperimentStep, RecordChange } from '#core/lab-api/experiment/experiment.ts';
import { listClients } from '#core/lab-api/experiment/experiment-clients.ts';
import type { RerunPlan } from './rerun.ts';

/** Where some of a producer's auto-sent records first ended in one way, and how many end so now. */
interface Fate {
  /** The index of a played step. */
  readonly index: number;
  readonly row: RecordChange;
  count: number;
}

/**
 * Compares what became of auto-sent records in two whole runs: whether a producer has any that are stored, committed, aborted, lost or
 * duplicated. Their number in each step depends on timing, and so does a processor's share of them.
 */
export class AutoSendFates {
  readonly #producers: ReadonlySet<string>;
  readonly #original = new Map<string, Fate>();
  readonly #observed = new Map<string, Fate>();

  constructor({ experiment, steps }: RerunPlan) {
    const producers = listClients(experiment.steps).filter(({ settings }) => !settings.consumer);
    this.#producers = new Set(producers.map(({ process }) => process));
    for (const [index, { step }] of steps.entries()) this.#add(this.#original, index, step.outcome.records);
  }

  /** Adds the rows of this run that came at or after a step. */
  observe(index: number, rows: readonly RecordChange[]): void {
    this.#add(this.#observed, index, rows);
  }

  /** Returns the first fate that only one run has, with its row as a counted one. */
  findDifference(): (Omit<Fate, 'count'> & { readonly isOriginal: boolean }) | undefined {
    const listOwn = (own: Map<string, Fate>, other: Map<string, Fate>) =>
      [...own].flatMap(([key, { index, row, count }]) =>
        count > 0 && (other.get(key)?.count ?? 0) <= 0
          ? { index, row: { ...row, isUncounted: false }, isOriginal: own === this.#original }
          : [],
      );
    const fates = [...listOwn(this.#original, this.#observed), ...listOwn(this.#observed, this.#original)];
    return fates.sort((a, b) => a.index - b.index)[0];
  }

  #add(fates: Map<string, Fate>, index: number, rows: readonly RecordChange[]): void {
    for (const row of rows) {
      if (!row.isUncounted || row.status === 'open' || !this.#producers.has(row.process)) continue;
      const key = [row.process, row.status, row.copies > 1].join(' ');
      const fate = fates.get(key) ?? { index, row, count: 0 };
      fate.count += row.count;
      fates.set(key, fate);
    }
  }
}

/** Returns true if these steps repeat a producer's auto-send exactly: it is from a list, and no step began in the middle of a send. */
export function repeatsAutoSend(steps: readonly ExperimentStep[], letter: string): boolean {
  const ends = steps.flatMap(({ autoSends = [] }) => autoSends.filter(({ process }) => process === letter));
  return ends.length > 0 && !ends.some(({ isSending }) => isSending);
}
