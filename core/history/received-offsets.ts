import type { OffsetRun, ReceivedRecord } from '#core/events/client-fields.ts';
import { countBy, type Seq, trimList } from './timeline.ts';

/** The most offsets that a lane can request. As many runs survive trimming, because a lane draws older records too. */
const OFFSETS_MAX = 5_000;

/** The offsets that one consumer received from one topic. */
export class ReceivedOffsets {
  readonly #runs: (OffsetRun & { readonly seq: Seq })[] = [];
  /** The offset after the highest one received, by partition. */
  readonly #ends = new Map<number, number>();

  add(seq: Seq, runs: readonly OffsetRun[]): void {
    for (const run of runs) {
      this.#runs.push({ seq, ...run });
      this.#ends.set(run.partition, Math.max(run.toOffset, this.#ends.get(run.partition) ?? 0));
    }
  }

  /** Returns true if a record has been received. */
  has({ partition, offset }: Pick<ReceivedRecord, 'partition' | 'offset'>): boolean {
    return (
      offset < (this.#ends.get(partition) ?? 0) &&
      this.#runs.some(
        (run) => run.partition === partition && run.fromOffset <= offset && offset < run.toOffset,
      )
    );
  }

  /** Returns the offsets in a range that had been received at a position, ascending. At most 10,000. `toOffset` is exclusive. */
  list(partition: number, fromOffset: number, at: Seq, toOffset = Number.POSITIVE_INFINITY): number[] {
    const count = countBy(this.#runs, at);
    const runs = this.#runs
      .filter((run, index) => index < count && run.partition === partition && run.toOffset > fromOffset)
      .sort((a, b) => a.fromOffset - b.fromOffset);
    const offsets: number[] = [];
    let next = fromOffset;
    for (const run of runs)
      for (next = Math.max(next, run.fromOffset); next < Math.min(run.toOffset, toOffset); next++)
        if (offsets.push(next) === 2 * OFFSETS_MAX) return offsets;
    return offsets;
  }

  /** Returns the latest `countMax` ranges that had been received at a position, in order of receipt. */
  listRuns(at: Seq, countMax: number): readonly (OffsetRun & { readonly seq: Seq })[] {
    const count = countBy(this.#runs, at);
    return this.#runs.slice(Math.max(0, count - countMax), count);
  }

  trim(firstSeq: Seq): void {
    trimList(this.#runs, firstSeq, OFFSETS_MAX);
  }
}
