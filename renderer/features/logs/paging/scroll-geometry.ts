/**
 * Virtual scrolling for a log of any length. Only rows near the viewport are loaded, so a position is an anchor offset
 * plus a pixel shift, and the scrollbar spans the offset range. Rows have equal height; sizes are CSS pixels.
 */
import type { LogBounds } from './log-pages.ts';

/** The inclusive offset range of a row. For a divider it is empty (`last` is `first` - 1). */
export interface RowSpan {
  readonly first: number;
  readonly last: number;
}

/** A scroll position: the top of the viewport is `shiftPx` below the top of the row that contains `offset`. */
export interface ScrollPosition {
  readonly offset: number;
  readonly shiftPx: number;
}

export interface ScrollLayout {
  /** The loaded rows, top to bottom. */
  readonly spans: readonly RowSpan[];
  readonly isNewestFirst: boolean;
  readonly range: LogBounds;
  /** Whether the table's first row is loaded. */
  readonly isAtFirst: boolean;
  readonly isAtLast: boolean;
  readonly rowHeight: number;
  readonly viewHeight: number;
}

/** Chromium limits element height to about 33 million px, and other engines to less. */
const SCROLL_HEIGHT_MAX = 8_000_000;
const SCROLL_HEIGHT_MIN_SCREENS = 2;
/** Tables with at most this many rows are not virtualised. */
const UNVIRTUALISED_ROWS_MAX = 60;

/** The range of rows to render, the placeholder rows around it, and their distance from the top of the viewport. */
export interface RenderedRows {
  readonly first: number;
  readonly end: number;
  readonly topPx: number;
  readonly blanksBefore: number;
  readonly blanksAfter: number;
}

function countOffsets({ range }: ScrollLayout): number {
  return Math.max(0, range.end - range.start);
}

/** Returns the number of offsets that precede an offset in the table's order. */
function toRank({ range, isNewestFirst }: ScrollLayout, offset: number): number {
  return isNewestFirst ? range.end - 1 - offset : offset - range.start;
}

function toOffset(layout: ScrollLayout, rank: number): number {
  const { range, isNewestFirst } = layout;
  const clamped = Math.max(0, Math.min(countOffsets(layout) - 1, Math.round(rank)));
  return isNewestFirst ? range.end - 1 - clamped : range.start + clamped;
}

/** Returns the ranks of the first and last loaded offsets, or undefined if nothing is loaded. */
function getLoadedRanks(layout: ScrollLayout): { readonly first: number; readonly last: number } | undefined {
  const top = layout.spans[0];
  const bottom = layout.spans.at(-1);
  if (top === undefined || bottom === undefined) return undefined;
  return layout.isNewestFirst
    ? { first: toRank(layout, top.last), last: toRank(layout, bottom.first) }
    : { first: toRank(layout, top.first), last: toRank(layout, bottom.last) };
}

/** Estimates the offsets per row from the loaded rows. */
function estimateOffsetsPerRow(layout: ScrollLayout): number {
  const ranks = getLoadedRanks(layout);
  return ranks === undefined ? 1 : Math.max(1, (ranks.last - ranks.first + 1) / layout.spans.length);
}

/** Returns the index of the row that covers an offset, or -1 if it is not loaded. */
export function findRowByOffset({ spans, isNewestFirst }: ScrollLayout, offset: number): number {
  let low = 0;
  let high = spans.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const span = spans[middle] as RowSpan;
    const isBefore = isNewestFirst ? span.first > offset : span.last < offset;
    if (isBefore) low = middle + 1;
    else high = middle;
  }
  const span = spans[low];
  return span !== undefined && span.first <= offset && span.last >= offset ? low : -1;
}

/** Returns the pixels from the first loaded row to the top of the viewport, estimated outside the loaded rows. */
export function toScrollTop(layout: ScrollLayout, { offset, shiftPx }: ScrollPosition): number {
  const { rowHeight, spans } = layout;
  const index = findRowByOffset(layout, offset);
  if (index >= 0) return index * rowHeight + shiftPx;
  const ranks = getLoadedRanks(layout);
  if (ranks === undefined) return shiftPx;
  const rank = toRank(layout, offset);
  const perRow = estimateOffsetsPerRow(layout);
  if (rank < ranks.first) return shiftPx - ((ranks.first - rank) / perRow) * rowHeight;
  return (spans.length + Math.max(0, rank - ranks.last - 1) / perRow) * rowHeight + shiftPx;
}

function toPosition(layout: ScrollLayout, top: number): ScrollPosition {
  const { rowHeight, spans } = layout;
  const ranks = getLoadedRanks(layout);
  const perRow = estimateOffsetsPerRow(layout);
  const row = Math.floor(top / rowHeight);
  if (ranks !== undefined && row >= 0 && row < spans.length) return anchorToRow(layout, row, top);
  const rank =
    ranks === undefined
      ? row
      : row < 0
        ? ranks.first + row * perRow
        : ranks.last + 1 + (row - spans.length) * perRow;
  const isWithinLog = rank >= 0 && rank <= countOffsets(layout) - 1;
  return { offset: toOffset(layout, rank), shiftPx: isWithinLog ? top - row * rowHeight : 0 };
}

/** Anchors a position to a row. A divider has no offset, so the row above (or else below) is used. */
function anchorToRow(
  { spans, rowHeight, isNewestFirst }: ScrollLayout,
  row: number,
  top: number,
): ScrollPosition {
  const hasOffsets = (index: number) => {
    const span = spans[index];
    return span !== undefined && span.last >= span.first;
  };
  let anchorRow = row;
  while (anchorRow >= 0 && !hasOffsets(anchorRow)) anchorRow--;
  if (anchorRow < 0) anchorRow = spans.findIndex((_, index) => hasOffsets(index));
  const span = spans[Math.max(0, anchorRow)] as RowSpan;
  return {
    offset: isNewestFirst ? span.last : span.first,
    shiftPx: top - Math.max(0, anchorRow) * rowHeight,
  };
}

/** Returns the bounds of `toScrollTop`. An edge that is not loaded is infinite. */
function getScrollLimits({ spans, isAtFirst, isAtLast, rowHeight, viewHeight }: ScrollLayout): {
  readonly min: number;
  readonly max: number;
} {
  const min = isAtFirst ? 0 : -Infinity;
  return { min, max: isAtLast ? Math.max(min, spans.length * rowHeight - viewHeight) : Infinity };
}

function clampScrollTop(layout: ScrollLayout, top: number): number {
  const { min, max } = getScrollLimits(layout);
  return Math.max(min, Math.min(max, top));
}

/** Moves a position down by `byPx`, clamped to the first and last rows. */
export function movePosition(layout: ScrollLayout, position: ScrollPosition, byPx: number): ScrollPosition {
  if (layout.spans.length === 0) {
    const rows = Math.floor((position.shiftPx + byPx) / layout.rowHeight);
    const rank = toRank(layout, position.offset) + rows;
    if (rank < 0) return getEdgePosition(layout, 'top');
    return { offset: toOffset(layout, rank), shiftPx: position.shiftPx + byPx - rows * layout.rowHeight };
  }
  return toPosition(layout, clampScrollTop(layout, toScrollTop(layout, position) + byPx));
}

/** Returns whether a position is at the top or bottom of the table. An edge that is not loaded gives false. */
export function detectEdges(
  layout: ScrollLayout,
  position: ScrollPosition,
): { readonly isTop: boolean; readonly isBottom: boolean } {
  const { min, max } = getScrollLimits(layout);
  const top = toScrollTop(layout, position);
  return { isTop: top <= min, isBottom: top >= max };
}

/** Returns the position at the top or bottom of the table. */
export function getEdgePosition(layout: ScrollLayout, edge: 'top' | 'bottom'): ScrollPosition {
  const { spans, isAtFirst, isAtLast, rowHeight, viewHeight } = layout;
  if (edge === 'top')
    return isAtFirst && spans.length > 0
      ? toPosition(layout, 0)
      : { offset: toOffset(layout, 0), shiftPx: 0 };
  if (isAtLast && spans.length > 0) return toPosition(layout, clampScrollTop(layout, Infinity));
  return { offset: toOffset(layout, countOffsets(layout) - 1), shiftPx: rowHeight - viewHeight };
}

/** Returns the position that centres an offset, or the same position if its row is fully visible. */
export function revealOffset(layout: ScrollLayout, position: ScrollPosition, offset: number): ScrollPosition {
  const { rowHeight, viewHeight } = layout;
  const top = toScrollTop(layout, position);
  const index = findRowByOffset(layout, offset);
  const isVisible = index >= 0 && index * rowHeight >= top && (index + 1) * rowHeight <= top + viewHeight;
  if (isVisible) return position;
  const wanted = { offset, shiftPx: -Math.max(0, Math.floor((viewHeight - rowHeight) / 2)) };
  return index < 0 ? wanted : movePosition(layout, wanted, 0);
}

/** Returns the rows and placeholders to render at a position. */
export function getRenderedRows(layout: ScrollLayout, position: ScrollPosition): RenderedRows {
  const { spans, rowHeight, viewHeight, isAtFirst, isAtLast } = layout;
  const top = toScrollTop(layout, position);
  if (isAtFirst && isAtLast && spans.length <= UNVIRTUALISED_ROWS_MAX) {
    return { first: 0, end: spans.length, topPx: -top, blanksBefore: 0, blanksAfter: 0 };
  }
  const firstVisible = Math.floor(top / rowHeight);
  const endVisible = Math.ceil((top + viewHeight) / rowHeight);
  const first = Math.max(0, Math.min(spans.length, firstVisible));
  const end = Math.max(first, Math.min(spans.length, endVisible));
  const visibleCount = Math.max(0, endVisible - firstVisible);
  const blanksBefore = isAtFirst && spans.length > 0 ? 0 : Math.min(visibleCount, Math.max(0, -firstVisible));
  const blanksAfter =
    isAtLast && spans.length > 0
      ? 0
      : Math.min(visibleCount - blanksBefore, Math.max(0, endVisible - Math.max(spans.length, firstVisible)));
  const topPx =
    first < end
      ? first * rowHeight - top - blanksBefore * rowHeight
      : Math.min(0, firstVisible * rowHeight - top);
  return { first, end, topPx, blanksBefore, blanksAfter };
}

/** Returns the visible offset range, estimated where rows are not loaded. */
export function getVisibleOffsets(
  layout: ScrollLayout,
  position: ScrollPosition,
): { readonly low: number; readonly high: number } {
  const { spans, rowHeight, viewHeight, isNewestFirst } = layout;
  const { first, end, blanksBefore, blanksAfter } = getRenderedRows(layout, position);
  const perRow = estimateOffsetsPerRow(layout);
  if (first >= end) {
    const rank = toRank(layout, position.offset) + (position.shiftPx / rowHeight) * perRow;
    const a = toOffset(layout, rank);
    const b = toOffset(layout, rank + Math.ceil(viewHeight / rowHeight) * perRow);
    return { low: Math.min(a, b), high: Math.max(a, b) };
  }
  const top = spans[first] as RowSpan;
  const bottom = spans[end - 1] as RowSpan;
  const before = Math.round(blanksBefore * perRow);
  const after = Math.round(blanksAfter * perRow);
  return isNewestFirst
    ? { low: bottom.first - after, high: top.last + before }
    : { low: top.first - before, high: bottom.last + after };
}

/** Returns the content height and scroll offset for the native scrollbar. */
export function toScrollbar(
  layout: ScrollLayout,
  position: ScrollPosition,
): { readonly heightPx: number; readonly topPx: number } {
  const { spans, isAtFirst, isAtLast, rowHeight, viewHeight } = layout;
  if (isAtFirst && isAtLast)
    return { heightPx: spans.length * rowHeight, topPx: Math.max(0, toScrollTop(layout, position)) };
  const perRow = estimateOffsetsPerRow(layout);
  const heightPx = Math.max(
    viewHeight * SCROLL_HEIGHT_MIN_SCREENS,
    Math.min(SCROLL_HEIGHT_MAX, (countOffsets(layout) / perRow) * rowHeight),
  );
  const maxScroll = heightPx - viewHeight;
  const edge = spans.length === 0 ? { isTop: false, isBottom: false } : detectEdges(layout, position);
  if (edge.isTop) return { heightPx, topPx: 0 };
  if (edge.isBottom) return { heightPx, topPx: maxScroll };
  const last = Math.max(1, countOffsets(layout) - (viewHeight / rowHeight) * perRow);
  const rank = toRank(layout, position.offset) + (position.shiftPx / rowHeight) * perRow;
  return { heightPx, topPx: Math.max(0, Math.min(1, rank / last)) * maxScroll };
}

/** Converts a scrollbar offset to a position. */
export function fromScrollbar(layout: ScrollLayout, topPx: number, heightPx: number): ScrollPosition {
  const { isAtFirst, isAtLast, rowHeight, viewHeight } = layout;
  if (isAtFirst && isAtLast) return toPosition(layout, clampScrollTop(layout, topPx));
  const maxScroll = Math.max(1, heightPx - viewHeight);
  if (topPx <= 0) return getEdgePosition(layout, 'top');
  if (topPx >= maxScroll - 1) return getEdgePosition(layout, 'bottom');
  const last = Math.max(0, countOffsets(layout) - (viewHeight / rowHeight) * estimateOffsetsPerRow(layout));
  return { offset: toOffset(layout, (topPx / maxScroll) * last), shiftPx: 0 };
}
