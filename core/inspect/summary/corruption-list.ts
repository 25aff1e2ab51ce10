import type { CorruptionView } from '../views/corruption-views.ts';

const ENTRIES_MAX = 1000;

/** A bounded list of the corruption found in a partition. Entries beyond the limit are only counted. */
export class CorruptionList {
  readonly #entries: CorruptionView[] = [];
  omittedCount = 0;

  get entries(): readonly CorruptionView[] {
    return this.#entries;
  }

  /**
   * Returns the entries with their startup effects adjusted for the recovery point. Crash recovery skips segments below
   * `firstRecoveredSegment`, so they behave as after a clean shutdown.
   * @see Kafka's `LogLoader.recoverLog`
   */
  applyRecoveryPoint(firstRecoveredSegment: number): readonly CorruptionView[] {
    return this.#entries.map((corruption) =>
      corruption.segment < 0 || corruption.segment >= firstRecoveredSegment
        ? corruption
        : { ...corruption, uncleanStart: corruption.cleanStart },
    );
  }

  add(corruption: CorruptionView): void {
    if (this.#entries.length < ENTRIES_MAX) this.#entries.push(corruption);
    else this.omittedCount++;
  }

  /** Adds an auxiliary file's corruption, replacing an earlier and less specific mismatch for the same file. */
  addAuxiliary(corruption: CorruptionView): void {
    const index = this.#entries.findIndex(({ file }) => file === corruption.file);
    if (index >= 0) this.#entries[index] = corruption;
    else this.add(corruption);
  }

  /** Replaces the latest entry once the position of the next valid batch is known. */
  replaceLast(corruption: CorruptionView): void {
    if (this.omittedCount === 0) this.#entries[this.#entries.length - 1] = corruption;
  }
}
