/** Draws the rows below the batches: offsets and the two consumers. */

import type { LaneMemberView } from '#core/lab-api/views/client-views.ts';
import type { ConsumerView } from '#core/lab-api/views/lab-views.ts';
import { drawRect, drawText, type Mark } from '../marks/mark.ts';
import { findFittingLabel, measureText } from '../marks/text-width.ts';
import { labelRecord } from '../record-facts.ts';
import type { LaneColumn } from './lane-columns.ts';
import { createLazyGroup, type LaneContext, type MarkGroup } from './lane-scene.ts';

const LABEL_FONT_SIZE = 10.5;

export const ISOLATION_LEVELS = ['read_committed', 'read_uncommitted'] as const;

/** Draws offset labels from the first column, skipping columns where labels would overlap. */
export function drawOffsets(context: LaneContext): MarkGroup[] {
  const { columns, geometry, cellWidth } = context;
  const style = { size: context.isCard ? geometry.keySize : LABEL_FONT_SIZE, fill: 'text-3' };
  const widest = measureText(String(columns.endOffset), style) + 10;
  const labelInterval = Math.max(1, Math.ceil(widest / cellWidth));
  return columns.columns
    .filter((_, index) => index % labelInterval === 0)
    .map(({ first, last, isFold }) => {
      const labels = last > first && !isFold ? [`${first}..${last}`, `${first}..`] : [];
      const label = labels.find((each) => measureText(each, style) < cellWidth) ?? String(first);
      const width = measureText(label, style);
      const x = Math.max(0, columns.getCentreX(first) - width / 2);
      return { key: `o${first}`, x, width, marks: [drawText(label, [x, geometry.offsetY], style)] };
    });
}

/** Returns the lane's consumer with an isolation level, if any. */
export function findConsumer(
  context: LaneContext,
  isolation: ConsumerView['isolation'],
): ConsumerView | undefined {
  return context.lane.consumers.find((consumer) => consumer.isolation === isolation);
}

/** Draws a row per consumer that shows the records it received, skipped or is waiting for. */
export function drawConsumerRows(context: LaneContext): MarkGroup[] {
  return ISOLATION_LEVELS.flatMap((isolation, row) => {
    const consumer = findConsumer(context, isolation);
    return consumer === undefined
      ? []
      : drawConsumerRow(context, consumer, context.geometry.consumerY[row as 0 | 1]);
  });
}

/** Draws one consumer's cells in the row whose top is `y`. */
export function drawConsumerRow(
  context: LaneContext,
  consumer: ConsumerView | LaneMemberView,
  y: number,
): MarkGroup[] {
  const delivered = new Set(consumer.delivered);
  const groups: MarkGroup[] = [];
  const blockingLso = consumer.blockingLso;
  if (blockingLso !== null && blockingLso < context.lane.logEndOffset) {
    groups.push(drawWaitingRange(context, { y, blockingLso }));
  }
  const { columns } = context.columns;
  columns.forEach((column) => {
    if (column.isFold || (blockingLso !== null && column.first >= blockingLso)) return;
    const cell: ConsumerCell = {
      y,
      column,
      isDelivered: delivered.has(column.first),
      isBelowPosition: consumer.isolation === 'read_committed' && column.first < (consumer.position ?? 0),
    };
    const bounds = {
      key: `${consumer.isolation}${column.first}@${y}`,
      x: column.x,
      width: context.cellWidth,
    };
    groups.push(createLazyGroup(bounds, () => drawConsumerCell(context, cell)));
  });
  return groups;
}

interface ConsumerCell {
  readonly y: number;
  readonly column: LaneColumn;
  readonly isDelivered: boolean;
  readonly isBelowPosition: boolean;
}

function drawConsumerCell(context: LaneContext, cell: ConsumerCell): Mark[] {
  const { column } = cell;
  if (column.batch?.marker) return [];
  if (cell.isDelivered) return drawDelivered(context, cell);
  if (cell.isBelowPosition && column.batch?.verdict === 'aborted' && column.record !== null) {
    return drawSkipped(context, cell);
  }
  return [];
}

function drawDelivered(context: LaneContext, { column, y }: ConsumerCell): Mark[] {
  const { cellWidth, geometry } = context;
  const status = column.batch?.verdict;
  const isUncommitted = status === 'aborted' || status === 'open';
  const w = Math.max(1, cellWidth - 5);
  const x = column.x + 1;
  const middle = y + geometry.consumerHeight / 2;
  const fill = isUncommitted ? `status-${status}-tint` : 'bg-4';
  const marks: Mark[] = [drawRect([x, y], [w, geometry.consumerHeight], { radius: 2, fill })];
  const key = labelRecord(column.record);
  const hasGlyph = isUncommitted && measureText(key, { size: LABEL_FONT_SIZE }) <= w - 21;
  const record = column.record && { ...column.record, partition: context.lane.partition };
  const label =
    record && key ? context.labels.fitName(record, w - (hasGlyph ? 21 : 9), { size: LABEL_FONT_SIZE }) : '';
  marks.push(
    drawText(label, [x + 6, middle + 3.7], {
      size: LABEL_FONT_SIZE,
      fill: isUncommitted ? `status-${status}` : 'text-1',
    }),
  );
  if (hasGlyph) marks.push({ kind: 'glyph', name: status, x: x + w - 13, y: middle - 4.5, size: 9 });
  return marks;
}

function drawSkipped({ columns, geometry, t }: LaneContext, { column, y }: ConsumerCell): Mark[] {
  const position = [columns.getCentreX(column.first), y + geometry.consumerHeight / 2 + 3.7] as const;
  return [
    drawText(t('lane.skips'), position, { size: LABEL_FONT_SIZE, anchor: 'middle', fill: 'status-aborted' }),
  ];
}

function drawWaitingRange(
  context: LaneContext,
  bounds: { readonly y: number; readonly blockingLso: number },
): MarkGroup {
  const { columns, geometry } = context;
  const { y, blockingLso } = bounds;
  const x = columns.getX(blockingLso);
  const w = Math.max(8, columns.getX(context.lane.logEndOffset) - x - 4);
  const marks: Mark[] = [
    drawRect([x + 1, y], [w - 1, geometry.consumerHeight], {
      radius: 2,
      stroke: 'status-open',
      width: 1,
    }),
  ];
  const labels = [
    context.t('lane.waitsAt', { offset: blockingLso }),
    context.isStage ? context.t('glyph.waiting') : `LSO ${blockingLso}`,
    context.isStage ? '…' : String(blockingLso),
  ];
  const text = findFittingLabel(labels, w - 14, { size: LABEL_FONT_SIZE });
  if (text !== undefined) {
    const middle = y + geometry.consumerHeight / 2;
    marks.push(drawText(text, [x + 9, middle + 3.7], { size: LABEL_FONT_SIZE, fill: 'status-open' }));
  }
  return { key: `wait${y}`, x, width: w, marks };
}
