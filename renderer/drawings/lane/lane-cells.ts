import { getErrorName } from '../error-labels.ts';
import { GLYPH_COLOURS } from '../glyphs/glyph-name.ts';
import { joinNames } from '../object-names.ts';
import { findDuplicateMark } from '../record-facts.ts';
import { BATCH_GAP, MARKER_TIP } from './lane-geometry.ts';
import { formatCellName, formatRejectionName } from './lane-labels.ts';
import { getRejectionBottom, placeRejections } from './lane-rejected-writes.ts';
import type { LaneCell, LaneContext } from './lane-scene.ts';

/** Returns the focusable cells of a lane in reading order. */
export function layoutCells(context: LaneContext): LaneCell[] {
  const { geometry, cellWidth } = context;
  const { columns } = context.columns;
  const cells: LaneCell[] = columns.map((column, index) => {
    const { batch } = column;
    const isFirst = columns[index - 1]?.batch !== batch || batch === null;
    const isLast = columns[index + 1]?.batch !== batch || batch === null;
    const isMarker = batch?.marker != null;
    const top = isMarker ? geometry.blockY - MARKER_TIP : geometry.blockY;
    const inset = isFirst && !isMarker ? 1 : 0;
    const tone = batch && (findDuplicateMark(context.lane, batch, column.first) ? 'fails' : batch.verdict);
    return {
      key: `c${column.first}`,
      offset: column.first,
      x: column.x + inset,
      y: top,
      width: Math.max(2, cellWidth - inset - (isLast ? BATCH_GAP : 0)),
      height: geometry.blockY + geometry.blockHeight - top + (isMarker ? 4 : 0),
      get name() {
        return formatCellName(context, column);
      },
      names: joinNames(batch?.marker?.type ?? column.record),
      colour: tone && tone !== 'plain' ? GLYPH_COLOURS[tone] : undefined,
      target: batch === null ? null : { kind: 'batch', batch, offset: column.first },
      isMarker,
      isFold: column.isFold,
    };
  });
  for (const { write, ...bounds } of placeRejections(context))
    cells.push({
      key: `r${write.id}`,
      ...bounds,
      y: geometry.blockY - MARKER_TIP,
      // Includes the caption, which the line under a selected cell would otherwise cross.
      height: getRejectionBottom(context, write) - geometry.blockY + MARKER_TIP,
      name: formatRejectionName(context.name, write, context.t),
      names: joinNames(getErrorName(write.errorCode), ...write.keys),
      colour: GLYPH_COLOURS.rejected,
      target: { kind: 'rejected', write },
      isMarker: false,
    });
  return cells.sort((a, b) => a.x - b.x);
}

/** Returns the index of the cell that a key press moves to, or undefined if the key is not handled. */
export function findCellForKey(cells: readonly LaneCell[], current: number, key: string): number | undefined {
  const last = cells.length - 1;
  switch (key) {
    case 'ArrowRight':
      return Math.min(last, current + 1);
    case 'ArrowLeft':
      return Math.max(0, current - 1);
    case 'Home':
      return 0;
    case 'End':
      return last;
    case 'm':
    case 'M': {
      const markers = cells.flatMap((cell, index) => (cell.isMarker ? [index] : []));
      return markers.find((index) => index > current) ?? markers[0] ?? current;
    }
    default:
      return undefined;
  }
}
