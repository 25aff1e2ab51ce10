import { partitionName } from '#core/base/topic-partition.ts';
import { abbreviateNamePrefix } from '#core/lab-api/name-prefix.ts';
import type { ConsumerView, LaneView } from '#core/lab-api/views/lab-views.ts';
import { formatBytes } from '../../i18n/format-units.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { drawLine, drawRect, drawText, type Mark } from '../marks/mark.ts';
import { fitMiddle, measureText } from '../marks/text-width.ts';
import { layoutBlocks } from './lane-blocks.ts';
import { layoutCells } from './lane-cells.ts';
import { LaneColumns, type LaneFold } from './lane-columns.ts';
import { layoutFlags, measureFlagRoom } from './lane-flags.ts';
import {
  CELL_WIDTH_WITH_VALUE,
  fitCellWidth,
  getLabelWidth,
  LABEL_GAP,
  LABEL_WIDTH,
  LANE_GEOMETRY,
  type LaneSize,
  REJECTED_WRITE_CELLS,
  REJECTION_GAP,
  SEGMENT_BAR_HEIGHT,
  STAGE_TEXT_SIZE,
  TRACK_END,
  TRACK_START,
} from './lane-geometry.ts';
import { drawMemberLabels, drawMemberRows, getMemberY } from './lane-members.ts';
import {
  drawBarrier,
  drawEarlierRejections,
  drawIncomingBatch,
  drawRejectedWrite,
  findRejectionAtEnd,
} from './lane-rejected-writes.ts';
import {
  drawConsumerRows,
  drawOffsets,
  drawSegmentTabs,
  findConsumer,
  ISOLATION_LEVELS,
} from './lane-rows.ts';
import type { IncomingBatch, LaneContext, LaneScene } from './lane-scene.ts';
import { drawTransactionSpans, groupTransactions } from './lane-transactions.ts';

/** More ticks after the log end than the widest screen can show. */
const FUTURE_TICKS_MAX = 200;
const CAPTION_STYLE = { size: 10.5, fill: 'text-3', font: 'ui' } as const;
const STAGE_LABEL_STYLE = { size: STAGE_TEXT_SIZE, fill: 'text-2' } as const;

export interface LaneLayoutOptions {
  readonly size: LaneSize;
  /** Width of the lane in pixels, including the label column. */
  readonly width: number;
  readonly t: Translate;
  /** Number of cells to fit. Defaults to the lane's own count. */
  readonly cellCount?: number | undefined;
  readonly incoming?: IncomingBatch | null;
  /** Defaults to drawing every layer. */
  readonly draws?: LaneContext['draws'];
}

/** Returns the number of cells a lane needs for its offsets, a rejected write and the log end flag. */
export function countLaneCells(lane: LaneView, hasIncoming = false): number {
  const columns = new LaneColumns(lane.batches, lane, 1);
  const newest = findRejectionAtEnd(lane);
  const cellsAfterLogEnd = newest
    ? Math.min(3, Math.max(1, newest.recordCount ?? 1)) + REJECTED_WRITE_CELLS - 2
    : 1;
  return columns.columns.length + Math.max(cellsAfterLogEnd, hasIncoming ? 3.2 : 1);
}

/** Returns the height of a lane of size `stage`, which keeps no room for consumers if it has none. */
export function measureStageLane({ consumers, members = [] }: LaneView): number {
  const { stage } = LANE_GEOMETRY;
  if (consumers.length + members.length === 0) return stage.consumerY[0];
  return Math.max(stage.height, getMemberY(stage, members.length));
}

/** Returns the offsets to fold so that the LSO is among the last `count` columns, or undefined if it already is. */
function findFold({ columns }: LaneColumns, lastStableOffset: number, count: number): LaneFold | undefined {
  const unstable = columns.filter(({ last }) => last >= lastStableOffset);
  // The record at the LSO stays visible, unless it is older than the loaded records.
  const headCount = (unstable[0]?.first ?? 0) <= lastStableOffset ? 1 : 0;
  const tailCount = Math.max(1, count - headCount - 1);
  const [first, ...others] = unstable.slice(headCount, -tailCount);
  const last = others.at(-1);
  return first && last && { first: headCount === 0 ? lastStableOffset : first.first, last: last.last };
}

/**
 * Converts a lane view to marks without using the DOM. The label column and the track are separate drawings, so that
 * the labels stay fixed while the track scrolls. Positions along the track come from `LaneColumns`.
 */
export function layoutLane(lane: LaneView, options: LaneLayoutOptions): LaneScene {
  const { size, width, t, incoming = null, draws = () => true } = options;
  const showsValues = lane.members !== undefined;
  const memberCount = lane.members?.length ?? 0;
  const geometry = LANE_GEOMETRY[showsValues && size === 'compact' ? 'normal' : size];
  const isStage = size === 'stage';
  const left = isStage
    ? measureStageLabels(lane)
    : getLabelWidth(width) + measureLongCounts(lane) + measureCountUnit(lane, t);
  const cells = options.cellCount ?? countLaneCells(lane, incoming !== null);
  const visible = Math.max(0, width - left);
  const cellWidth = Math.max(
    showsValues ? CELL_WIDTH_WITH_VALUE : 4,
    fitCellWidth({ trackWidth: visible - measureRejectionGaps(lane), cells }),
  );
  const unfolded = new LaneColumns(lane.batches, lane, cellWidth);
  // A short lane would be scrolled past its records if it were as long as its neighbours.
  const trackCells = Math.min(cells, countLaneCells(lane, incoming !== null));
  const endWidth = (trackCells - unfolded.columns.length) * cellWidth + TRACK_END;
  const fittingCount = Math.floor(
    (visible - measureRejectionGaps(lane) - TRACK_START - endWidth) / cellWidth,
  );
  const fold = showsValues ? findFold(unfolded, lane.lastStableOffset, fittingCount) : undefined;
  const columns = fold ? new LaneColumns(lane.batches, lane, cellWidth, fold) : unfolded;
  const needed = Math.max(columns.endX + endWidth, measureFlagRoom({ lane, columns, isStage }));
  const transactions = groupTransactions(lane.batches, lane.logEndOffset).filter(
    ({ firstOffset, closeOffset }) => !fold || firstOffset < fold.first || closeOffset > fold.last,
  );
  const context: LaneContext = {
    lane,
    name: partitionName(lane),
    columns,
    geometry,
    cellWidth,
    trackWidth: needed > visible + 1 ? needed : visible,
    incoming,
    showsValues,
    isStage,
    draws,
    t,
  };
  const consumersBottom =
    memberCount > 0 ? getMemberY(geometry, memberCount) : geometry.consumerY[1] + geometry.consumerHeight;
  const tabs = drawSegmentTabs(context, consumersBottom + 2);
  const { blocks, gaps } = layoutBlocks(context);
  const height =
    isStage && tabs.length === 0 ? measureStageLane(lane) : Math.max(geometry.height, consumersBottom);
  // End the vertical lines of the offset flags above the member rows, so that they do not cross the lag labels.
  const flags = layoutFlags(
    context,
    memberCount > 0 ? getMemberY(geometry, 0) : Math.min(height, consumersBottom),
  );
  return {
    height: height + (tabs.length > 0 ? SEGMENT_BAR_HEIGHT : 0),
    labelWidth: left,
    trackWidth: context.trackWidth,
    cellWidth,
    label: isStage ? drawStageLabels(context, left) : drawLabels(context, left),
    background: [...drawBackground(context), ...gaps],
    spans: drawTransactionSpans(context, transactions),
    blocks,
    rows: [
      ...drawOffsets(context),
      ...(memberCount > 0 ? drawMemberRows(context) : drawConsumerRows(context)),
      ...tabs,
      ...drawEarlierRejections(context, flags),
    ],
    flags,
    barrier: drawBarrier(context),
    rejections: drawRejectedWrite(context),
    incoming: drawIncomingBatch(context),
    cells: layoutCells(context),
  };
}

function measureRejectionGaps({ rejectedWrites, fromOffset, logEndOffset }: LaneView): number {
  const offsets = rejectedWrites.map((write) => write.logEndOffset);
  return (
    new Set(offsets.filter((offset) => offset >= fromOffset && offset < logEndOffset)).size * REJECTION_GAP
  );
}

/** Returns the extra label width for counts of more than three digits. Counts are never abbreviated, so they stay comparable. */
function measureLongCounts({ consumers }: LaneView): number {
  const widths = consumers.map((consumer) =>
    measureText(formatReceived(consumer).slice(3), { size: 10.5, weight: 600 }),
  );
  return Math.ceil(Math.max(0, ...widths));
}

/** Returns the extra label width for the word after the counts of the lab's consumers. */
function measureCountUnit({ members }: LaneView, t: Translate): number {
  return members?.length ? 0 : Math.ceil(measureText(t('lane.received'), CAPTION_STYLE)) + 3;
}

/** Returns the reason why the counts do not cover the whole log, if any. */
function formatCountNote({ consumers }: LaneView, t: Translate): string | undefined {
  if (consumers.some(({ deliveredCount }) => deliveredCount === 'failed')) return t('lane.consumerFailed');
  const from = consumers[0]?.countedFrom ?? null;
  return from === null ? undefined : t('lane.receivedFrom', { from });
}

function formatReceived(consumer: ConsumerView | undefined): string {
  const count = consumer?.deliveredCount ?? 'reading';
  return typeof count === 'number' ? String(count) : { reading: '…', failed: '?' }[count];
}

function drawLabels(context: LaneContext, left: number): Mark[] {
  const { geometry, lane, t } = context;
  const unitWidth = measureCountUnit(lane, t);
  const fontSize = left - measureLongCounts(lane) - unitWidth < LABEL_WIDTH ? 10 : 10.5;
  const isOffline = lane.replication !== undefined && lane.replication.leader < 0;
  const subtitle =
    lane.fromOffset > lane.logStartOffset || lane.sizeBytes < 0
      ? t('lane.from', { offset: lane.fromOffset })
      : t('lane.bytesOnDisk', { size: formatBytes(lane.sizeBytes) });
  const marks: Mark[] = [
    drawText(
      fitMiddle(abbreviateNamePrefix(context.name), left - LABEL_GAP, { size: 13, weight: 600 }),
      [0, geometry.blockY + 7],
      {
        size: 13,
        weight: 600,
        fill: 'text-1',
      },
    ),
    drawText(isOffline ? t('lane.offline') : subtitle, [0, geometry.blockY + 22], {
      size: 10.5,
      ...(isOffline ? { weight: 600, fill: 'text-1' } : { fill: 'text-3' }),
    }),
    drawText(t('lane.offset'), [0, geometry.offsetY], CAPTION_STYLE),
  ];
  if (lane.members?.length) return [...marks, ...drawMemberLabels(context, left - LABEL_GAP)];
  if (lane.consumers.length === 0) return marks;
  const note = formatCountNote(lane, t);
  if (note !== undefined) marks.push(drawText(note, [0, geometry.blockY - 10], CAPTION_STYLE));
  ISOLATION_LEVELS.forEach((isolation, row) => {
    const y = geometry.consumerY[row as 0 | 1] + geometry.consumerHeight / 2 + 3.7;
    marks.push(drawText(isolation, [0, y], { size: fontSize, fill: 'text-2' }));
    marks.push(
      drawText(formatReceived(findConsumer(context, isolation)), [left - LABEL_GAP - unitWidth, y], {
        size: 10.5,
        weight: 600,
        fill: 'text-1',
        anchor: 'end',
      }),
      drawText(t('lane.received'), [left - LABEL_GAP, y], { ...CAPTION_STYLE, anchor: 'end' }),
    );
  });
  return marks;
}

function measureStageLabels({ consumers }: LaneView): number {
  const labels = ['read_committed', ...consumers.map(({ isolation }) => isolation)];
  return Math.ceil(Math.max(...labels.map((label) => measureText(label, STAGE_LABEL_STYLE)))) + LABEL_GAP;
}

function drawStageLabels(context: LaneContext, left: number): Mark[] {
  const { geometry, lane, name, t } = context;
  const middle = geometry.blockY + geometry.blockHeight / 2;
  const partition = fitMiddle(abbreviateNamePrefix(name), left - LABEL_GAP, STAGE_LABEL_STYLE);
  return [
    drawText(t('sequence.log'), [0, middle - 3], { size: 13, weight: 600, font: 'ui', fill: 'text-1' }),
    drawText(partition, [0, middle + 12], STAGE_LABEL_STYLE),
    drawText(t('lane.offset'), [0, geometry.offsetY], CAPTION_STYLE),
    ...drawMemberLabels(context, left - LABEL_GAP),
    ...(lane.members?.length ? [] : ISOLATION_LEVELS).flatMap((isolation, row) => {
      const y = geometry.consumerY[row as 0 | 1] + geometry.consumerHeight / 2 + 3.7;
      return findConsumer(context, isolation) ? drawText(isolation, [0, y], STAGE_LABEL_STYLE) : [];
    }),
  ];
}

/** Draws the baseline, ticks for future offsets, and the shading from the last stable offset to the high watermark. */
function drawBackground(context: LaneContext): Mark[] {
  const { columns, geometry, lane, trackWidth, cellWidth } = context;
  const end = geometry.blockY + geometry.blockHeight;
  const right = trackWidth - 4;
  const start = columns.columns[0]?.x ?? columns.endX;
  const marks: Mark[] = [
    drawLine([start, end + 0.5], [right, end + 0.5], { stroke: 'line-strong', width: 1 }),
  ];
  const rejectionEndX = findRejectionAtEnd(lane) ? getRejectionEndX(context) : 0;
  const tickCount = Math.min(FUTURE_TICKS_MAX, Math.ceil((right - 2 - columns.endX) / cellWidth) - 1);
  for (let index = 0; index < tickCount; index++) {
    const x = columns.endX + index * cellWidth;
    if (x < rejectionEndX || cellWidth < 44 || context.isStage) continue;
    marks.push(
      drawLine([x, end - 3], [x, end], { stroke: 'line-strong' }),
      drawText(String(columns.endOffset + index), [x + 5, geometry.offsetY], {
        size: 10.5,
        fill: 'text-off',
      }),
    );
  }
  if (lane.lastStableOffset < lane.highWatermark) {
    const x = columns.getX(lane.lastStableOffset);
    marks.push(
      drawRect(
        [x - 3, geometry.railY - 3],
        [columns.getX(lane.highWatermark) - x + 1, end - geometry.railY + 3],
        { fill: 'status-open-tint', opacity: 0.75 },
      ),
    );
  }
  return marks;
}

/** Returns the x position after a rejected write's caption, where the ticks for future offsets resume. */
function getRejectionEndX(context: LaneContext): number {
  return context.columns.getX(context.lane.logEndOffset) + Math.max(190, context.cellWidth * 3.2);
}
