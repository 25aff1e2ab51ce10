import { corruptionMessage } from '#core/format/corruption-messages.ts';
import type { SegmentFile } from '../read/partition-directory.ts';
import { baseName } from '../read/partition-files.ts';
import { toCorruptionView } from '../scan/corruption.ts';
import type { CorruptionView } from '../views/corruption-views.ts';
import type { GapRange } from './gap-classifier.ts';

const GAPS_MAX = 100;

/**
 * Detects missing segments from offset gaps between consecutive segments. Compaction also leaves such gaps, so they are
 * reported only if there are no gaps within segments.
 */
export class MissingSegmentDetector {
  readonly #gaps: { readonly gap: GapRange; readonly segment: SegmentFile }[] = [];
  /** True if the log may have been compacted. */
  hasOtherGaps = false;

  /** Records a gap that ends just before `segment`. */
  addGap(gap: GapRange, segment: SegmentFile): void {
    if (this.#gaps.length < GAPS_MAX) this.#gaps.push({ gap, segment });
  }

  /** True if no gap between segments was recorded. */
  get isEmpty(): boolean {
    return this.#gaps.length === 0;
  }

  collectCorruptions(): readonly CorruptionView[] {
    if (this.hasOtherGaps) return [];
    return this.#gaps.map(({ gap, segment: { baseOffset, path } }) =>
      toCorruptionView(
        {
          kind: 'missing-segment',
          position: 0,
          at: 0,
          expected: corruptionMessage('lab.damage.offset', { offset: gap.from }),
          found: corruptionMessage('lab.damage.offset', { offset: baseOffset }),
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
