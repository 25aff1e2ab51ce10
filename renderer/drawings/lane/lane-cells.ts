import type { RejectedWriteView } from '#core/lab-api/views/lab-views.ts';
import { BATCH_GAP, REJECTION_GAP } from './lane-geometry.ts';
import { formatCellName, formatRejectionName } from './lane-labels.ts';
import {
  findRejectionAtEnd,
  getRejectedWriteBounds,
  type RejectedWriteBounds,
} from './lane-rejected-writes.ts';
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
  const newest = findRejectionAtEnd(context.lane);
  if (box !== undefined && newest !== undefined)
    cells.push(createRejectionCell(context, newest, { x: box.x, width: box.width - BATCH_GAP + 1 }));
  for (const { x, rejectedBefore } of columns)
    if (rejectedBefore)
      cells.push(
        createRejectionCell(context, rejectedBefore, { x: x - REJECTION_GAP - 2, width: REJECTION_GAP }),
      );
  return cells.sort((a, b) => a.x - b.x);
}

function createRejectionCell(
  { geometry, name, t }: LaneContext,
  write: RejectedWriteView,
  bounds: RejectedWriteBounds,
): LaneCell {
  return {
    key: `r${write.id}`,
    ...bounds,
    y: geometry.blockY,
    height: geometry.blockHeight,
    name: formatRejectionName(name, write, t),
    target: { kind: 'rejected', write },
    isMarker: false,
  };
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
