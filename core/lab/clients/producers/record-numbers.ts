import { BoundedMap } from '#core/base/bounded-map.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { LabProcess } from './lab-process.ts';

/** The number of transactional IDs whose record numbers are kept. */
export const NUMBERED_IDS_MAX = 1000;

interface Progress {
  committed: number;
  /** The number in a prepared commit, which is lost if its coordinator fails before replicating it. */
  prepared?: number | undefined;
  /** The newest instance, which alone can commit. */
  holder?: LabProcess;
  isCommitting?: boolean;
}

/** Follows the last committed record number (`{n}`) of each transactional ID in the sandbox, as an application's checkpoint would. */
export class RecordNumbers {
  readonly #byId = new BoundedMap<string, Progress>(NUMBERED_IDS_MAX);

  /** Returns each transactional ID that has committed a record, with its number. */
  list(): [string, number][] {
    return [...this.#byId].flatMap(([id, { committed, prepared = committed }]) =>
      prepared > 0 ? [[id, prepared]] : [],
    );
  }

  /** Restores the result of `list` from an earlier launch. */
  restore(numbers: readonly (readonly [string, number])[]): void {
    for (const [id, committed] of numbers) this.#byId.set(id, { committed });
  }

  /** Returns the number after which an initialised process continues. Without a transactional ID, that is its own last number. */
  takeOver(holder: LabProcess): number {
    const id = holder.settings.transactionalId;
    if (id === null || holder.workspace !== 'sandbox') return holder.generatedCount;
    const committed = this.#byId.get(id)?.committed ?? holder.generatedCount;
    this.#byId.set(id, { committed, holder });
    return committed;
  }

  handle({ type, data }: AnyEvent): void {
    if (type === 'txn.stateChanged') {
      const progress = this.#byId.get(data.transactionalId);
      if (progress === undefined) return;
      const { committed, prepared, holder } = progress;
      if (data.to === 'CompleteCommit') progress.committed = prepared ?? committed;
      const decided = data.cause === 'endTxn' ? holder?.generatedCount : prepared;
      progress.prepared = data.to === 'PrepareCommit' ? decided : undefined;
      if (data.to === 'Dead') this.#byId.delete(data.transactionalId);
    } else if (type === 'process.belief') {
      // On a remote cluster, the producer's report is the only evidence of a commit.
      for (const [id, progress] of this.#byId) {
        const { holder, isCommitting } = progress;
        if (holder?.id !== data.process || holder.settings.transactionalId !== id) continue;
        if (isCommitting && data.state === 'READY') progress.committed = holder.generatedCount;
        progress.isCommitting = data.state === 'COMMITTING_TRANSACTION';
      }
    }
  }
}
