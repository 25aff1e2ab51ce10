import { findFirstIndex } from '#core/base/find-first-index.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { RecordView } from '#core/inspect/views/record-views.ts';
import type { LaneView, RejectedWriteView } from '#core/lab-api/views/lab-views.ts';
import { BATCH_GAP, EDGE_WIDTH, REJECTION_GAP, SEGMENT_GAP, TRACK_START } from './lane-geometry.ts';

/** Runs of missing offsets longer than this take one column. */
const EXPANDED_GAP_MAX = 8;

/** A column for one offset, a collapsed offset gap, or a fold (a range of records hidden to save space). */
export interface LaneColumn {
  readonly first: number;
  readonly last: number;
  /** Null in a gap between batches. */
  readonly batch: BatchView | null;
  /** Null for a marker or a missing offset. */
  readonly record: RecordView | null;
  /** Distance from the left edge of the track. */
  readonly x: number;
  /** Base offset of the segment that covers `first`, or −1 if unknown. */
  readonly segment: number;
  /** Whether the column stands for records that are not drawn. It has no batch. */
  readonly isFold?: boolean;
  /** The latest write that was rejected while the log ended before this column. */
  readonly rejectedBefore: RejectedWriteView | undefined;
}

/** An inclusive range of offsets that is drawn as one column. */
export type LaneFold = Pick<LaneColumn, 'first' | 'last'>;

/** Returns the position of the first column, which leaves room for the count of any offsets that are not loaded. */
export function getTrackStart(fromOffset: number, logStartOffset = fromOffset): number {
  return fromOffset > logStartOffset ? EDGE_WIDTH : TRACK_START;
}

/** Maps offsets to x positions. Each offset has one column of equal width, but a long offset gap collapses into one. */
export class LaneColumns {
  readonly columns: readonly LaneColumn[];
  readonly cellWidth: number;
  /** First offset after the last column. */
  readonly endOffset: number;
  readonly endX: number;

  constructor(
    batches: readonly BatchView[],
    bounds: Pick<LaneView, 'fromOffset' | 'untilOffset' | 'logEndOffset'> &
      Partial<Pick<LaneView, 'logStartOffset' | 'rejectedWrites' | 'segments'>>,
    cellWidth: number,
    fold?: LaneFold,
  ) {
    this.cellWidth = cellWidth;
    const columns: LaneColumn[] = [];
    const rejections = new Map(bounds.rejectedWrites?.map((write) => [write.logEndOffset, write]));
    let x = getTrackStart(Math.min(bounds.fromOffset, fold?.first ?? Infinity), bounds.logStartOffset);
    let next = bounds.fromOffset;
    const { segments = [] } = bounds;
    const push = (column: Omit<LaneColumn, 'x' | 'segment' | 'rejectedBefore'>) => {
      next = column.last + 1;
      const isFold = fold !== undefined && column.first >= fold.first && column.first <= fold.last;
      if (isFold && columns.at(-1)?.isFold) return;
      const previous = columns.at(-1)?.segment ?? -1;
      const listed = segments[findFirstIndex(segments, ({ baseOffset }) => baseOffset > column.first) - 1];
      const segment = listed?.baseOffset ?? column.batch?.segment ?? previous;
      if (previous >= 0 && segment !== previous) x += SEGMENT_GAP;
      const rejectedBefore = rejections.get(column.first);
      if (rejectedBefore) x += REJECTION_GAP;
      columns.push({
        ...(isFold ? { ...fold, batch: null, record: null, isFold } : column),
        x,
        segment,
        rejectedBefore,
      });
      x += cellWidth;
    };
    const pushGaps = (until: number, batch: BatchView | null) => {
      // The columns are counted, because the offsets in a file can be too large to increment.
      const [first, count] = [next, until - next];
      if (count > EXPANDED_GAP_MAX) return push({ first, last: until - 1, batch, record: null });
      for (let index = 0; index < count; index++)
        push({ first: first + index, last: first + index, batch, record: null });
    };
    for (const batch of batches) {
      const { from, to } = batch.slice ?? { from: batch.baseOffset, to: batch.lastOffset };
      pushGaps(from, null);
      for (const record of batch.records) {
        pushGaps(record.offset, batch);
        push({ first: record.offset, last: record.offset, batch, record });
      }
      pushGaps(to + 1, batch);
    }
    if (bounds.untilOffset !== undefined && next < bounds.logEndOffset)
      push({ first: next, last: bounds.logEndOffset - 1, batch: null, record: null, isFold: true });
    pushGaps(bounds.logEndOffset, null);
    this.columns = columns;
    this.endOffset = Math.max(next, bounds.logEndOffset);
    this.endX = x;
  }

  /** Returns the left edge of an offset, clamped to the track, so that no mark is wider than the columns. */
  getX(offset: number): number {
    const first = this.columns[0];
    if (first === undefined || offset >= this.endOffset) return this.endX;
    if (offset < first.first) return first.x;
    return this.columns[this.indexOf(offset)]?.x ?? this.endX;
  }

  /** Returns the centre of an offset's cell. */
  getCentreX(offset: number): number {
    return this.getX(offset) + (this.cellWidth - BATCH_GAP) / 2;
  }

  /** Returns the index of the column that contains an offset, which must be in range. */
  indexOf(offset: number): number {
    let low = 0;
    let high = this.columns.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.columns[middle]?.first ?? 0) <= offset) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}
