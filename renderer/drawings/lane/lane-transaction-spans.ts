import { drawLine, drawText, type Mark } from '../marks/mark.ts';
import { findFittingLabel } from '../marks/text-width.ts';
import { getMarkerX } from './lane-blocks.ts';
import { formatProducerLabels } from './lane-labels.ts';
import type { LaneContext, MarkGroup } from './lane-scene.ts';
import { type LaneTransaction, LEVELS_MAX } from './lane-transactions.ts';

const RAIL_DISTANCE = 4.5;
const RAISED_BY = 15;
const LEVEL_STEP = 5;
const OPEN_DASH = '5 4';
const COLOURS = { open: 'status-open', committed: 'status-committed', aborted: 'status-aborted' } as const;
const LABEL_STYLE = { size: 11.5, font: 'ui', weight: 500 } as const;

/**
 * Draws a span from each transaction's first record to its marker. It is a double line (rail) up to the transaction's
 * last record, then a raised single line over other producers' records.
 */
export function drawTransactionSpans(
  context: LaneContext,
  transactions: readonly LaneTransaction[],
): MarkGroup[] {
  const groups = transactions.map((transaction, index) => {
    const next = transactions.slice(index + 1).find((other) => other.data.length > 0);
    return drawSpan(context, transaction, next);
  });
  const hidden = transactions.filter((transaction) => (transaction.level ?? 0) >= LEVELS_MAX);
  const first = hidden[0];
  if (first !== undefined) {
    const x = context.columns.getX(first.ownEnd) + 4;
    const y = context.geometry.railY - RAISED_BY - (LEVELS_MAX - 1) * LEVEL_STEP - 2;
    const text = context.t('lane.moreLines', { count: hidden.length });
    groups.push({
      key: 'more',
      x,
      width: 30,
      marks: [drawText(text, [x, y], { size: 10.5, weight: 600, fill: 'text-2' })],
    });
  }
  return groups;
}

function drawSpan(
  context: LaneContext,
  transaction: LaneTransaction,
  next: LaneTransaction | undefined,
): MarkGroup {
  const { columns, geometry, cellWidth } = context;
  const { marker, level } = transaction;
  const startsInView = transaction.firstOffset >= context.lane.fromOffset;
  const x1 = startsInView ? columns.getX(transaction.firstOffset) + 1 : 0;
  const closeX = marker
    ? getMarkerX(context, columns.getX(marker.baseOffset)) + 8
    : columns.getX(transaction.closeOffset) + cellWidth * 0.55;
  const hasData = transaction.data.length > 0;
  const x2 = level === null ? closeX : hasData ? columns.getX(transaction.ownEnd) - 6 : x1;
  const style = getSpanStyle(transaction);
  const marks: Mark[] = [];
  if (hasData) {
    for (const y of [geometry.railY, geometry.railY + RAIL_DISTANCE]) {
      marks.push(drawLine([x1, y], [x2, y], { ...style, width: 1.6 }));
    }
    if (transaction.verdict === 'aborted') marks.push(...drawSlashes(x1, x2, geometry.railY));
  }
  if (level !== null && level < LEVELS_MAX) {
    const y = geometry.railY - RAISED_BY - level * LEVEL_STEP;
    const down = marker ? `V${geometry.railY}` : '';
    marks.push({
      kind: 'path',
      d: `M${x2} ${geometry.railY}V${y}H${closeX}${down}`,
      ...style,
      width: 1.4,
    });
  }
  if (hasData && startsInView) {
    const { railY, blockY } = geometry;
    marks.push(drawLine([x1, railY - 3], [x1, blockY], { stroke: COLOURS[transaction.verdict], width: 2 }));
  }
  marks.push(...drawLabel(context, transaction, { x1, x2, next }));
  return { key: transaction.key, marks, x: x1, width: closeX - x1 };
}

function getSpanStyle(transaction: LaneTransaction): { stroke: string; dash?: string } {
  const stroke = COLOURS[transaction.verdict];
  return transaction.verdict === 'open' ? { stroke, dash: OPEN_DASH } : { stroke };
}

/** Draws the two slashes that mark a span as aborted. */
function drawSlashes(x1: number, x2: number, railY: number): Mark[] {
  return [1, 2].flatMap((third): Mark[] => {
    const x = x1 + ((x2 - x1) * third) / 3;
    return [
      drawLine([x - 4, railY + 8], [x + 4, railY - 4], { stroke: 'bg-2', width: 5 }),
      drawLine([x - 3.5, railY + 7], [x + 3.5, railY - 3], { stroke: 'status-aborted', width: 1.5 }),
    ];
  });
}

/** Draws the longest producer and epoch label that fits before the marker and the next transaction. */
function drawLabel(
  context: LaneContext,
  transaction: LaneTransaction,
  bounds: { readonly x1: number; readonly x2: number; readonly next: LaneTransaction | undefined },
): Mark[] {
  const first = transaction.data[0];
  if (first === undefined) return [];
  const start = Math.max(bounds.x1, 0) + 6;
  const nextX = bounds.next ? context.columns.getX(bounds.next.firstOffset) - 4 : Number.POSITIVE_INFINITY;
  const markerEdge =
    transaction.marker && transaction.level === null ? bounds.x2 - 14 : Number.POSITIVE_INFINITY;
  const lineX =
    transaction.level !== null && transaction.level < LEVELS_MAX ? bounds.x2 - 2 : Number.POSITIVE_INFINITY;
  // The label of an open transaction must not cross the log end flag.
  const poleX =
    transaction.verdict === 'open'
      ? context.columns.getX(context.lane.logEndOffset) - 3
      : Number.POSITIVE_INFINITY;
  const room = Math.min(poleX, nextX, markerEdge, lineX) - start;
  const text = findFittingLabel(formatProducerLabels(first, context.t), room, LABEL_STYLE);
  if (text === undefined) return [];
  const colour = COLOURS[transaction.verdict];
  const y = context.geometry.labelY;
  return [drawText(text, [start, y], { fill: colour, ...LABEL_STYLE })];
}
