import { findFirstIndex } from '#core/base/find-first-index.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { baseName, type SegmentFile } from '../read/partition-files.ts';
import { toCorruptionView } from '../scan/corruption.ts';
import type { CorruptionView } from '../views/corruption-views.ts';
import type { AbortedRange } from './auxiliary-state.ts';
import type { BatchReference, OffsetCounter } from './offset-counter.ts';

/** An inclusive range of offsets. */
export interface GapRange {
  readonly from: number;
  readonly to: number;
}

/**
 * Attributes offset gaps between batches to corruption, a deleted segment or compaction. Compaction is inferred from
 * the cleaner checkpoint, a delete horizon, or a batch with fewer records than offsets.
 */
export class GapClassifier {
  readonly #offsetCounter: OffsetCounter;
  readonly #cleanerCheckpointOffset: number;
  /** Sorted by first offset. */
  readonly #aborted: readonly AbortedRange[];
  #deferredGap: GapRange | null = null;
  /** True if the scan has just skipped corruption. */
  isAfterCorruption = false;
  /** True if the previous segment was deleted during the scan. */
  isSegmentDeleted = false;
  /** True once a batch has shown signs of compaction. */
  isCompacted = false;

  constructor(
    offsets: OffsetCounter,
    options: { readonly cleanerCheckpointOffset: number; readonly aborted: readonly AbortedRange[] },
  ) {
    this.#offsetCounter = offsets;
    this.#cleanerCheckpointOffset = options.cleanerCheckpointOffset;
    this.#aborted = [...options.aborted].sort((a, b) => a.firstOffset - b.firstOffset);
  }

  /** Defers classifying a gap until the marker after it has been decoded. */
  deferUntilMarker(gap: GapRange, neighbor: BatchReference): void {
    if (this.isAfterCorruption) this.add(gap, neighbor);
    else this.#deferredGap = gap;
  }

  /** Classifies the deferred gap. `isEmptyAbort` is true for an ABORT marker whose transaction has no records left. */
  resolveDeferred(neighbor: BatchReference, isEmptyAbort: boolean): void {
    const gap = this.#deferredGap;
    if (gap === null) return;
    this.#deferredGap = null;
    if (isEmptyAbort && this.#isCompactedAt(gap.from))
      this.#offsetCounter.addGap(gap.from, gap.to, 'compacted-aborted', neighbor);
    else this.add(gap, neighbor);
  }

  add({ from, to }: GapRange, neighbor: BatchReference | undefined): void {
    if (this.isAfterCorruption || this.isSegmentDeleted) {
      this.#offsetCounter.addGap(from, to, this.isSegmentDeleted ? 'deleted' : 'corrupt', neighbor);
      return;
    }
    if (!this.#isCompactedAt(from)) {
      this.#offsetCounter.addGap(from, to, 'missing', neighbor);
      return;
    }
    const aborted = this.#aborted[findFirstIndex(this.#aborted, ({ firstOffset }) => firstOffset >= from)];
    if (aborted === undefined || aborted.firstOffset > to || aborted.lastOffset <= to) {
      this.#offsetCounter.addGap(from, to, 'compacted', neighbor);
      return;
    }
    // An aborted transaction starts in this gap, so count the offsets from its first offset on as compacted aborted
    // records.
    if (aborted.firstOffset > from)
      this.#offsetCounter.addGap(from, aborted.firstOffset - 1, 'compacted', neighbor);
    this.#offsetCounter.addGap(aborted.firstOffset, to, 'compacted-aborted', neighbor);
  }

  #isCompactedAt(offset: number): boolean {
    return this.isCompacted || offset < this.#cleanerCheckpointOffset;
  }
}

const GAPS_MAX = 100;

/**
 * Detects missing segments from offset gaps between consecutive segments. Compaction also leaves such gaps, so they are
 * reported only if there are no gaps within segments.
 */
export class MissingSegmentDetector {
  readonly #gaps: { readonly gap: GapRange; readonly segment: SegmentFile }[] = [];
  /** True if the log may have been compacted. */
  mayBeCompacted = false;

  /** Records a gap that ends just before `segment`. */
  addGap(gap: GapRange, segment: SegmentFile): void {
    if (this.#gaps.length < GAPS_MAX) this.#gaps.push({ gap, segment });
  }

  /** True if no gap between segments was recorded. */
  get isEmpty(): boolean {
    return this.#gaps.length === 0;
  }

  collectCorruptions(): readonly CorruptionView[] {
    if (this.mayBeCompacted) return [];
    return this.#gaps.map(({ gap, segment: { baseOffset, path } }) =>
      toCorruptionView(
        {
          kind: 'missing-segment',
          position: 0,
          at: 0,
          expected: corruptionMessage('lab.corruption.offset', { offset: gap.from }),
          found: corruptionMessage('lab.corruption.offset', { offset: baseOffset }),
        },
        {
          file: baseName(path),
          segment: baseOffset,
          isNewest: false,
          next: { position: 0, baseOffset },
        },
      ),
    );
  }
}
