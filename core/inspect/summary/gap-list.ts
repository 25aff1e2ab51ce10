import type { Mutable } from '#core/base/mutable.ts';
import type { OffsetGap, OffsetGapCause } from '../views/summary-views.ts';

const GAPS_PER_CAUSE_MAX = 1000;

const CONTROL_CAUSES: readonly OffsetGapCause[] = ['commit-marker', 'abort-marker', 'other-control'];

/** A bounded list of a partition's offset gaps. Keeps the first gaps of each cause and counts the rest. */
export class GapList {
  readonly #gaps: Mutable<OffsetGap>[] = [];
  readonly #countByCause = new Map<OffsetGapCause, number>();
  #newest: Mutable<OffsetGap> | undefined;
  omittedCount = 0;

  /**
   * Adds a gap, in any order. It is merged into the previous one if they are adjacent and share a cause, except for
   * control records.
   */
  add(gap: OffsetGap): void {
    const newest = this.#newest;
    if (
      newest !== undefined &&
      newest.cause === gap.cause &&
      newest.toOffset + 1 === gap.fromOffset &&
      !CONTROL_CAUSES.includes(gap.cause)
    ) {
      newest.toOffset = gap.toOffset;
      return;
    }
    this.#newest = { ...gap };
    const count = this.#countByCause.get(gap.cause) ?? 0;
    this.#countByCause.set(gap.cause, count + 1);
    if (count < GAPS_PER_CAUSE_MAX) this.#gaps.push(this.#newest);
    else this.omittedCount++;
  }

  /** Changes the cause of all gaps with cause `from`. */
  reclassify(from: OffsetGapCause, to: OffsetGapCause): void {
    for (const gap of this.#gaps) if (gap.cause === from) gap.cause = to;
  }

  /** Returns the gaps in offset order. */
  getSorted(): readonly OffsetGap[] {
    return this.#gaps.sort((a, b) => a.fromOffset - b.fromOffset);
  }
}
