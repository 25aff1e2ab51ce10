/** Draws each rejected write at the log end of its time: in full behind a barrier until the log grows, and then as a thin mark. */
import type { LaneView, RejectedWriteView } from '#core/lab-api/views/lab-views.ts';
import { getErrorName, getErrorTone } from '../error-labels.ts';
import { drawLine, drawRect, drawText, type Mark } from '../marks/mark.ts';
import { findFittingLabel, measureText } from '../marks/text-width.ts';
import { drawCell } from './lane-blocks.ts';
import { BATCH_GAP, CELL_WIDTH_NARROW, REJECTION_GAP } from './lane-geometry.ts';
import { formatRejectionLabels, formatSender } from './lane-labels.ts';
import type { LaneContext, LaneFlag, MarkGroup } from './lane-scene.ts';

const BATCH_CELLS_MAX = 3;
const BARRIER_WIDTH = 31;
const LABEL_FONT_SIZE = 10.5;

/** Horizontal bounds of a rejected write or its caption. */
export interface RejectedWriteBounds {
  readonly x: number;
  readonly width: number;
}

/** Returns the latest rejected write, unless a record has been appended since. */
export function findRejectionAtEnd({
  rejectedWrites,
  logEndOffset,
}: LaneView): RejectedWriteView | undefined {
  const newest = rejectedWrites.at(-1);
  return newest && newest.logEndOffset >= logEndOffset ? newest : undefined;
}

/** Draws the rejected writes that later records have followed. A caption is drawn on the side that has room beside the flags. */
export function drawEarlierRejections(context: LaneContext, flags: readonly LaneFlag[]): MarkGroup[] {
  const { columns, geometry, trackWidth, t } = context;
  const style = { size: LABEL_FONT_SIZE, weight: 600, font: 'ui', fill: 'status-rejected' } as const;
  const taken: RejectedWriteBounds[] = flags.map(({ hint }) => hint);
  const isFree = ({ x, width }: RejectedWriteBounds) =>
    x >= 0 &&
    x + width <= trackWidth &&
    taken.every((other) => x + width <= other.x || other.x + other.width <= x);
  return columns.columns.toReversed().flatMap(({ x: columnX, rejectedBefore: write }) => {
    if (write === undefined) return [];
    const x = columnX - REJECTION_GAP / 2 - 2;
    const { blockY, blockHeight } = geometry;
    const text = t('lane.rejectedHere', { writer: formatSender(write, t) });
    const width = measureText(text, style) + 8;
    const caption = [x - width / 2, x - width + 8, x - 8].map((left) => ({ x: left, width })).find(isFree);
    if (caption) taken.push(caption);
    const marks: Mark[] = [
      drawLine([x, 14], [x, blockY + blockHeight], { stroke: 'status-rejected', width: 1.6, dash: '3 3' }),
      drawRect([x - 7, blockY + blockHeight / 2 - 8], [14, 16], { fill: 'bg-2' }),
      { kind: 'glyph', name: 'rejected', x: x - 6, y: blockY + blockHeight / 2 - 6, size: 12 },
      ...(caption ? [drawText(text, [caption.x + 4, 10], style)] : []),
    ];
    return { key: `r${write.id}`, marks, x: x - width, width: 2 * width };
  });
}

/** Left edge of the barrier. */
function getBarrierX(context: LaneContext): number {
  return context.columns.getX(context.lane.logEndOffset) + (context.cellWidth < CELL_WIDTH_NARROW ? 4 : 6);
}

function countShownCells(context: LaneContext): number {
  const newest = findRejectionAtEnd(context.lane);
  return Math.min(BATCH_CELLS_MAX, Math.max(1, newest?.recordCount ?? 0));
}

/** Returns the bounds of the rejected write at the log end, or undefined if there is none. */
export function getRejectedWriteBounds(context: LaneContext): RejectedWriteBounds | undefined {
  if (findRejectionAtEnd(context.lane) === undefined) return undefined;
  const x = getBarrierX(context) + BARRIER_WIDTH;
  return { x, width: countShownCells(context) * (context.cellWidth - 1) };
}

/** Draws the barrier between the log end and a rejected write: a fence for epoch fencing, and otherwise a bar. */
export function drawBarrier(context: LaneContext): Mark[] {
  const newest = findRejectionAtEnd(context.lane);
  if (newest === undefined) return [];
  const { railY, blockY, blockHeight } = context.geometry;
  const x = getBarrierX(context);
  const end = blockY + blockHeight;
  if (getErrorTone(newest.errorCode) !== 'rejected')
    return [{ kind: 'path', d: `M${x + 11} ${blockY}V${end}`, stroke: 'status-rejected', width: 3 }];
  const rails = `M${x - 3} ${blockY + 5}h28M${x - 3} ${end - 11}h28`;
  return [
    ...[0, 8, 16].map(
      (dx): Mark => ({
        kind: 'path',
        d: `M${x + dx} ${end}V${railY - 4}l3-5 3 5V${end}z`,
        fill: 'status-rejected',
      }),
    ),
    { kind: 'path', d: rails, stroke: 'status-rejected', width: 3 },
    { kind: 'path', d: rails, stroke: 'bg-2', width: 0.8 },
  ];
}

/** Draws the rejected write at the log end and its caption. */
export function drawRejectedWrite(context: LaneContext): MarkGroup[] {
  const newest = findRejectionAtEnd(context.lane);
  const box = getRejectedWriteBounds(context);
  if (newest === undefined || box === undefined) return [];
  const { cellWidth, geometry, t } = context;
  const count = countShownCells(context);
  const marks: Mark[] = [];
  for (let index = 0; index < count; index++) {
    const isLast = index === count - 1;
    const rest = (newest.recordCount ?? count) - count;
    marks.push(
      ...drawCell(context, {
        x: box.x + index * (cellWidth - 1),
        width: cellWidth - (isLast ? BATCH_GAP : 0),
        status: 'rejected',
        isFirst: index === 0,
        isLast,
        text: isLast && rest > 0 ? `+${rest + 1}` : (newest.keys[index] ?? null),
      }),
    );
  }
  const style = { size: 11.5, weight: 500, font: 'ui' } as const;
  const room = Math.max(box.width, context.trackWidth - box.x);
  const label = findFittingLabel(formatRejectionLabels(newest, t), room, style) ?? '';
  marks.push(drawText(label, [box.x, geometry.blockY - 6], { ...style, fill: 'status-rejected' }));
  return [
    { key: `r${newest.id}`, marks, x: box.x, width: box.width },
    { key: 'rejectionLabels', marks: drawCaption(context), x: box.x - BARRIER_WIDTH, width: 180 },
  ];
}

/** Draws the error code, the error name if it fits, and a note that the write is not in the log. */
function drawCaption(context: LaneContext): Mark[] {
  const newest = findRejectionAtEnd(context.lane);
  if (newest === undefined) return [];
  const { geometry, t, trackWidth } = context;
  const x = getBarrierX(context) - 2;
  const code = newest.errorCode;
  const style = { size: LABEL_FONT_SIZE, weight: 600 } as const;
  const label = `${code} ${getErrorName(code)}`.trim();
  const layouts = [[label], ...splitAtUnderscores(label), [t('lane.rejectedShort', { code })]];
  const fits = (line: string): boolean => findFittingLabel([line], trackWidth - x, style) === line;
  const [text = String(code), wrapped] = layouts.find((lines) => lines.every(fits)) ?? [];
  const marks: Mark[] = [drawText(text, [x, geometry.offsetY + 1], { fill: 'status-rejected', ...style })];
  const notes = [
    t('lane.notAppended'),
    ...(newest.ordinal > 1 ? [t('lane.moreRejected', { count: newest.ordinal - 1 })] : []),
  ];
  const rows = wrapped === undefined ? notes : [wrapped, ...notes.slice(-1)];
  rows.forEach((row, index) => {
    const y = geometry.consumerY[index as 0 | 1] + geometry.consumerHeight / 2 + 4.5;
    const rowStyle =
      row === wrapped
        ? ({ ...style, fill: 'status-rejected' } as const)
        : ({ size: LABEL_FONT_SIZE, fill: 'text-3' } as const);
    marks.push(drawText(row, [x, y], { ...rowStyle }));
  });
  return marks;
}

/** Returns every way to break an error label into two lines after an underscore. */
function splitAtUnderscores(label: string): string[][] {
  return [...label.matchAll(/_/g)].map(({ index }) => [label.slice(0, index + 1), label.slice(index + 1)]);
}

/** Draws a batch that the broker has not received yet. */
export function drawIncomingBatch(context: LaneContext): Mark[] {
  const { incoming, cellWidth, geometry, columns, trackWidth, t } = context;
  if (incoming === null) return [];
  const count = Math.min(BATCH_CELLS_MAX, Math.max(1, incoming.keys.length));
  const end = columns.getX(context.lane.logEndOffset);
  const x = Math.min(end + cellWidth * 1.1, trackWidth - count * cellWidth - 6);
  const middle = geometry.blockY + geometry.blockHeight / 2;
  const marks: Mark[] = [];
  for (let index = 0; index < count; index++) {
    const isLast = index === count - 1;
    marks.push(
      ...drawCell(context, {
        x: x + index * cellWidth,
        width: cellWidth - (isLast ? BATCH_GAP : 0),
        status: 'gap',
        isFirst: index === 0,
        isLast,
        text: incoming.keys[index] ?? null,
      }).filter((mark) => mark.kind !== 'glyph'),
    );
  }
  const arrowLength = Math.max(8, Math.min(cellWidth * 0.62, x - end - 16));
  marks.push(
    {
      kind: 'path',
      d: `M${x - 8} ${middle}h${-arrowLength}m6-4.5-6 4.5 6 4.5`,
      stroke: 'text-2',
      width: 1.5,
    },
    drawText(
      t('lane.writerEpoch', { writer: incoming.writer, epoch: incoming.epoch }),
      [x, geometry.blockY - 6],
      { size: 11.5, font: 'ui', fill: 'text-2' },
    ),
  );
  return marks;
}
