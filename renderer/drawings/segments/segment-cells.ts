/** Divides a segment into the cells that the map draws, so that every offset and corrupt range is in one. */
import { isRebuildable } from '#core/format/corruption-messages.ts';
import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import type { SegmentView } from '#core/inspect/views/log-views.ts';
import type { SegmentBatch } from '#core/lab-api/views/disk-views.ts';

/** The size of `TXN_INDEX_ENTRY`, whose codec needs Node's Buffer. */
const TXN_INDEX_ENTRY_BYTES = 34;

/** A part of a segment. A `fold` stands for offsets that are not drawn, and a `gap` for offsets that the file lacks. */
export type SegmentCell = {
  readonly segment: SegmentView;
  readonly firstOffset: number;
  /** Inclusive. Below `firstOffset` if the cell has no offsets. */
  readonly lastOffset: number;
} & (
  | { readonly kind: 'batch'; readonly batch: SegmentBatch }
  | { readonly kind: 'corruption'; readonly corruption: CorruptionView }
  | { readonly kind: 'fold'; readonly abort?: 'certain' | 'possible' }
  | { readonly kind: 'gap' | 'deleted' | 'empty' }
);

/**
 * Returns at least one cell, in file order.
 * @param batches The partition's loaded batches, in offset order.
 */
export function listCells(
  segment: SegmentView,
  batches: readonly SegmentBatch[],
  corruptions: readonly CorruptionView[],
): SegmentCell[] {
  const cells: SegmentCell[] = [];
  const pending = corruptions
    .filter((each) => each.segment === segment.baseOffset && each.kind !== 'side-file')
    .sort((a, b) => a.position - b.position);
  let nextOffset = segment.baseOffset;
  let nextPosition = 0;

  function fillUpTo(offset: number, position: number, corrupt: readonly CorruptionView[]): void {
    const range = { segment, firstOffset: nextOffset, lastOffset: offset - 1 };
    const readPosition = corrupt.reduce(
      (end, each) => (each.position === end ? (each.nextPosition ?? position) : end),
      nextPosition,
    );
    // Offsets are known to be absent or corrupt only if no unread bytes lie between their neighbours.
    const isRead = readPosition === position;
    if (offset > nextOffset && (!isRead || corrupt.length === 0))
      cells.push({ ...range, kind: isRead ? 'gap' : 'fold' });
    for (const corruption of corrupt)
      cells.push({ ...range, kind: 'corruption', corruption, firstOffset: isRead ? nextOffset : offset });
  }

  for (const batch of batches) {
    const { baseOffset, lastOffset, position, size, verdict } = batch;
    if (verdict === 'gap' || baseOffset < nextOffset || baseOffset >= segment.nextOffset) continue;
    const earlierCount = pending.findLastIndex((each) => each.position < position) + 1;
    fillUpTo(baseOffset, position, pending.splice(0, earlierCount));
    cells.push({ kind: 'batch', segment, firstOffset: baseOffset, lastOffset, batch });
    nextOffset = lastOffset + 1;
    nextPosition = position + size;
  }
  fillUpTo(segment.nextOffset, segment.sizeBytes, pending);
  if (cells.length > 0) return cells;
  return [{ kind: 'empty', segment, firstOffset: nextOffset, lastOffset: nextOffset - 1 }];
}

/** Returns the number of entries in a segment's transaction index, or 0 if the segment is corrupt. Each has an ABORT marker. */
export function countIndexedAborts(
  { baseOffset, files }: SegmentView,
  corruptions: readonly CorruptionView[],
): number {
  if (corruptions.some((each) => each.segment === baseOffset && !isRebuildable(each))) return 0;
  return Math.floor((files.find(({ kind }) => kind === 'txnindex')?.sizeBytes ?? 0) / TXN_INDEX_ENTRY_BYTES);
}

/**
 * Marks the folds of one segment that hide an ABORT marker. A marker that is indexed but not loaded can be in any unloaded range.
 * @param loaded The segment's cells before folding.
 */
export function markAborts(
  cells: readonly SegmentCell[],
  loaded: readonly SegmentCell[],
  indexedCount: number,
): SegmentCell[] {
  const markers = loaded.filter((cell) => cell.kind === 'batch' && cell.batch.verdict === 'marker-abort');
  const candidates = indexedCount > markers.length ? loaded.filter(({ kind }) => kind === 'fold') : [];
  return cells.map((cell) => {
    if (cell.kind !== 'fold') return cell;
    const isHidden = ({ firstOffset }: SegmentCell) =>
      firstOffset >= cell.firstOffset && firstOffset <= cell.lastOffset;
    if (markers.some(isHidden)) return { ...cell, abort: 'certain' };
    if (!candidates.some(isHidden)) return cell;
    return { ...cell, abort: candidates.every(isHidden) ? 'certain' : 'possible' };
  });
}

/** Replaces a fold below the log start offset. DeleteRecords leaves its bytes in the segment, but they are never loaded. */
export function markDeleted(cell: SegmentCell, logStartOffset = 0): SegmentCell {
  return cell.kind === 'fold' && cell.lastOffset < logStartOffset ? { ...cell, kind: 'deleted' } : cell;
}

/** Returns a segment's cells among those that are drawn, between folds for its other offsets. */
export function foldOthers(segment: SegmentView, drawn: readonly SegmentCell[]): SegmentCell[] {
  const own = drawn.filter((cell) => cell.segment === segment && cell.kind !== 'fold');
  const [first, last] = [own[0], own.at(-1)];
  if (first === undefined || last === undefined) return listCells(segment, [], []);
  const fold = (firstOffset: number, end: number): SegmentCell[] =>
    firstOffset < end ? [{ kind: 'fold', segment, firstOffset, lastOffset: end - 1 }] : [];
  return [
    ...fold(segment.baseOffset, first.firstOffset),
    ...drawn.slice(drawn.indexOf(first), drawn.indexOf(last) + 1),
    ...fold(last.lastOffset + 1, segment.nextOffset),
  ];
}
