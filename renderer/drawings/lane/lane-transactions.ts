import type { BatchView } from '#core/inspect/views/log-views.ts';
import { drawLine, drawText, type Mark } from '../marks/mark.ts';
import { findFittingLabel } from '../marks/text-width.ts';
import { getMarkerX } from './lane-blocks.ts';
import { formatProducer, formatProducerLabels } from './lane-labels.ts';
import type { LaneContext, MarkGroup } from './lane-scene.ts';

/** A transaction as drawn in a lane: its batches, its marker and the level of its span. */
export interface LaneTransaction {
  readonly key: string;
  /** Data batches in view, in offset order. */
  readonly data: readonly BatchView[];
  readonly marker: BatchView | null;
  readonly firstOffset: number;
  /** Offset after the transaction's last record in view, or `firstOffset` if none is in view. */
  readonly dataEndOffset: number;
  /** Offset of the marker, or the log end while it is open. */
  readonly closeOffset: number;
  readonly status: 'open' | 'committed' | 'aborted';
  /**
   * Stacking level of the line that passes over other producers' records between this transaction's last record and its
   * marker. Null if no such records exist.
   */
  readonly level: number | null;
}

/** Maximum number of stacked lines. Further transactions are shown as a count. */
const LEVELS_MAX = 3;

/** Groups batches into transactions, ordered by first offset. */
export function groupTransactions(batches: readonly BatchView[], logEndOffset: number): LaneTransaction[] {
  const groups = new Map<string, { data: BatchView[]; marker: BatchView | null; first: number }>();
  for (const batch of batches) {
    // Group by the marker's offset if the transaction's first offset is unknown, as it can be for a long transaction.
    const markerOffset = batch.marker === null ? batch.markerOffset : batch.baseOffset;
    const key = `${batch.producerId}:${batch.transactionFirstOffset ?? markerOffset}`;
    const first = groups.get(key)?.first ?? getFirstOffset(batch);
    if (first === null || batch.verdict === 'gap') continue;
    let group = groups.get(key);
    if (group === undefined) {
      group = { data: [], marker: null, first };
      groups.set(key, group);
    }
    if (batch.marker === null) group.data.push(batch);
    else group.marker = batch;
  }
  const found = [...groups].map(([key, { data, marker, first }]) => {
    const dataEndOffset = (data.at(-1)?.lastOffset ?? first - 1) + 1;
    const closeOffset = marker?.baseOffset ?? logEndOffset;
    return {
      key,
      data,
      marker,
      firstOffset: first,
      dataEndOffset,
      closeOffset,
      status: getStatus(data, marker),
    };
  });
  found.sort((a, b) => a.firstOffset - b.firstOffset);
  return assignLevels(found);
}

function getFirstOffset(batch: BatchView): number | null {
  if (batch.marker !== null) return batch.transactionFirstOffset;
  return batch.isTransactional ? (batch.transactionFirstOffset ?? batch.baseOffset) : null;
}

function getStatus(data: readonly BatchView[], marker: BatchView | null): LaneTransaction['status'] {
  if (marker?.marker) return marker.marker.type === 'COMMIT' ? 'committed' : 'aborted';
  const status = data[0]?.verdict;
  return status === 'committed' || status === 'aborted' ? status : 'open';
}

function assignLevels(transactions: readonly Omit<LaneTransaction, 'level'>[]): LaneTransaction[] {
  /** The last offset at which each level is occupied. */
  const levelEndOffsets: number[] = [];
  return transactions.map((transaction) => {
    if (transaction.closeOffset <= transaction.dataEndOffset) return { ...transaction, level: null };
    let level = levelEndOffsets.findIndex((until) => until < transaction.dataEndOffset);
    if (level < 0) level = levelEndOffsets.length;
    levelEndOffsets[level] = transaction.closeOffset;
    return { ...transaction, level };
  });
}

const RAIL_SPACING_PX = 4.5;
/** Vertical distance from the baseline of the transaction labels to the lowest line that passes over them. */
const RAISED_LINE_OFFSET_PX = 13;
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
    const x = context.columns.getX(first.dataEndOffset) + 4;
    const y = context.geometry.labelY - RAISED_LINE_OFFSET_PX - (LEVELS_MAX - 1) * LEVEL_STEP;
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
  const x2 = level === null ? closeX : hasData ? columns.getX(transaction.dataEndOffset) - 6 : x1;
  const style = getSpanStyle(transaction);
  const marks: Mark[] = [];
  if (hasData) {
    for (const y of [geometry.railY, geometry.railY + RAIL_SPACING_PX]) {
      marks.push(drawLine([x1, y], [x2, y], { ...style, width: 1.6 }));
    }
    if (transaction.status === 'aborted') marks.push(...drawSlashes(x1, x2, geometry.railY));
  }
  if (level !== null && level < LEVELS_MAX) {
    const y = geometry.labelY - RAISED_LINE_OFFSET_PX - level * LEVEL_STEP;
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
    marks.push(drawLine([x1, railY - 3], [x1, blockY], { stroke: COLOURS[transaction.status], width: 2 }));
  }
  marks.push(...drawLabel(context, transaction, { x1, x2, next }));
  return { key: transaction.key, marks, x: x1, width: closeX - x1 };
}

function getSpanStyle(transaction: LaneTransaction): { stroke: string; dash?: string } {
  const stroke = COLOURS[transaction.status];
  return transaction.status === 'open' ? { stroke, dash: OPEN_DASH } : { stroke };
}

/** Draws the two slashes that mark a span as aborted. */
function drawSlashes(x1: number, x2: number, railY: number): Mark[] {
  return [1, 2].flatMap((third): Mark[] => {
    const x = x1 + ((x2 - x1) * third) / 3;
    return [
      drawLine([x - 4, railY + 8], [x + 4, railY - 4], { stroke: 'bg-2', width: 5 }),
      drawLine([x - 3.5, railY + 7], [x + 3.5, railY - 1.5], { stroke: 'status-aborted', width: 1.5 }),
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
    transaction.level !== null && transaction.level < LEVELS_MAX ? bounds.x2 - 6 : Number.POSITIVE_INFINITY;
  // The label of an open transaction must not cross the log end flag.
  const poleX =
    transaction.status === 'open'
      ? context.columns.getX(context.lane.logEndOffset) - 3
      : Number.POSITIVE_INFINITY;
  const room = Math.min(poleX, nextX, markerEdge, lineX) - start;
  const labels = context.draws('producerIds')
    ? formatProducerLabels(first, context.t)
    : [formatProducer(first, context.t)];
  const text = findFittingLabel(labels, room, LABEL_STYLE);
  if (text === undefined) return [];
  const colour = COLOURS[transaction.status];
  const y = context.geometry.labelY;
  return [drawText(text, [start, y], { fill: colour, ...LABEL_STYLE })];
}
