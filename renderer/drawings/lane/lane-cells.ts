import { BATCH_GAP } from './lane-geometry.ts';
import { formatCellName, formatRejectionName } from './lane-labels.ts';
import { getRejectedWriteBounds } from './lane-rejected-writes.ts';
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
    const top = isMarker ? geometry.railY - 13 : geometry.blockY;
    const inset = isFirst && !isMarker ? 1 : 0;
    return {
      key: `c${column.first}`,
      x: column.x + inset,
      y: top,
      width: Math.max(2, cellWidth - inset - (isLast ? BATCH_GAP : 0)),
      height: geometry.blockY + geometry.blockHeight - top + (isMarker ? 4 : 0),
      get name() {
        return formatCellName(context, column);
      },
      target: batch === null ? null : { kind: 'batch', batch, offset: column.first },
      isMarker,
      isFold: column.isFold,
    };
  });
  const box = getRejectedWriteBounds(context);
  const newest = context.lane.rejectedWrites.at(-1);
  if (box !== undefined && newest !== undefined) {
    cells.push({
      key: `r${newest.id}`,
      x: box.x,
      y: geometry.blockY,
      width: box.width - BATCH_GAP + 1,
      height: geometry.blockHeight,
      name: formatRejectionName(context.name, newest, context.t),
      target: { kind: 'rejected', write: newest },
      isMarker: false,
    });
  }
  return cells;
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
