import { partitionName } from '#core/base/topic-partition.ts';
import { abbreviateNamePrefix } from '#core/lab-api/name-prefix.ts';
import type { ConsumerView, LaneView } from '#core/lab-api/views/lab-views.ts';
import { formatBytes } from '../../i18n/format-units.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { hasAmbiguousKeys, Neighbours } from '../labels/neighbours.ts';
import { drawLine, drawText, type Mark } from '../marks/mark.ts';
import { measureText } from '../marks/text-width.ts';
import { isTombstone, labelRecord, stripPadding } from '../record-facts.ts';
import { BLOCKING_HEIGHT, drawBlocking, findBlocking } from './lane-blocking.ts';
import { drawWriterLabels, layoutBlocks } from './lane-blocks.ts';
import { layoutCells } from './lane-cells.ts';
import { getTrackStart, LaneColumns, type LaneFold } from './lane-columns.ts';
import { layoutFlags, measureFlagRoom } from './lane-flags.ts';
import {
  CELL_WIDTH_MAX,
  CELL_WIDTH_MIN,
  CELL_WIDTH_WITH_VALUE,
  EDGE_WIDTH,
  fitCellWidth,
  getCardGeometry,
  getLabelWidth,
  getLessonGeometry,
  isCardSize,
  LABEL_GAP,
  LABEL_WIDTH,
  LANE_GEOMETRY,
  type LaneGeometry,
  type LaneSize,
  REJECTION_GAP,
  SEGMENT_GAP,
  STAGE_TEXT_SIZE,
  TRACK_END,
  TRACK_START,
  toLegible,
} from './lane-geometry.ts';
import { drawMemberLabels, drawMemberRows, getMemberY, layoutPointers } from './lane-members.ts';
import {
  drawIncomingBatch,
  drawRejections,
  findRejectionAtEnd,
  measureRejectionAtEnd,
} from './lane-rejected-writes.ts';
import { drawConsumerRows, drawOffsets, findConsumer, ISOLATION_LEVELS } from './lane-rows.ts';
import type { IncomingBatch, LaneContext, LaneScene } from './lane-scene.ts';
import { drawSegmentBrackets, measureSegmentRoom } from './lane-segments.ts';
import { drawTransactionSpans } from './lane-transactions.ts';

/** Width, in cells, reserved after the log end for a rejected or incoming write. */
const WRITE_CELLS = 3.2;
const CARD_CELL_WIDTH_MIN = 60;
/** Fits the label of a COMMIT marker. */
const LESSON_CELL_WIDTH_MIN = 54;
/** Fits a value such as `item-1`. Cells shrink to this width before a card omits offsets. */
const TIGHT_CELL_WIDTH = 48;
/** Fits the label of a segment, a tombstone or a wrong commit, or the word in which long values differ. */
const LABELLED_CELL_WIDTH_MIN = 76;
const SHORT_VALUE_LENGTH_MAX = 16;
/** A lesson's cells shrink to this share of their width if the whole log then fits beside a rejected write's caption. */
const LESSON_CELL_SHARE_MIN = 0.85;
/** Width of a cell's glyph and padding. */
const KEY_MARGIN = 25;
/** A slide makes room for this many offsets. A longer log scrolls. */
const SLIDE_CELLS_MAX = 10;
/** Fits the caption of a write that was rejected for its epoch. */
const SLIDE_REJECTION_WIDTH = 190;
const EMPTY_CARD_HEIGHT = 24;
const CAPTION_STYLE = { size: 10.5, fill: 'text-3', font: 'ui' } as const;
const STAGE_LABEL_STYLE = { size: STAGE_TEXT_SIZE, fill: 'text-2' } as const;

export interface LaneLayoutOptions extends Partial<Pick<LaneContext, 'isSelected' | 'isLinked'>> {
  readonly size: LaneSize;
  /** Width of the lane in pixels, including the label column. */
  readonly width: number;
  readonly t: Translate;
  /** Number of cells to fit. Defaults to the lane's own count. */
  readonly cellCount?: number | undefined;
  readonly incoming?: IncomingBatch | null;
  /** Marks the records that wait for another producer's transaction. */
  readonly marksBlocking?: boolean | undefined;
  /** Defaults to the lane's own records. */
  readonly neighbours?: Neighbours;
  /** Defaults to drawing every layer. */
  readonly draws?: LaneContext['draws'];
}

/** Returns the number of cells a lane needs for its offsets, a rejected write and the log end flag. */
export function countLaneCells(lane: LaneView, hasIncoming = false): number {
  const columns = new LaneColumns(lane.batches, lane, 1);
  return columns.columns.length + (hasIncoming || findRejectionAtEnd(lane) ? WRITE_CELLS : 1);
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

function getGeometry(lane: LaneView, size: LaneSize): LaneGeometry {
  if (!isCardSize(size)) return LANE_GEOMETRY[size];
  // The row is kept wherever flags come and go, so that the records do not move with each commit or fetch.
  return (size === 'card' ? getCardGeometry : getLessonGeometry)(
    lane.lastStableOffset < lane.logEndOffset ||
      lane.rejectedWrites.length > 0 ||
      (lane.replication?.replicas.length ?? 1) > 1 ||
      lane.batches.some(({ isTransactional }) => isTransactional),
    lane.members !== undefined &&
      (hasAmbiguousKeys(lane) ||
        lane.batches.some(
          ({ verdict, records }) =>
            verdict === 'plain' && records.some(({ key, value }) => key !== null && key !== value),
        )),
  );
}

/** Returns the least cell width in a card. It grows with the keys. */
function measureCardCell(
  lane: LaneView,
  geometry: LaneGeometry,
  { size, cellCount }: Pick<LaneLayoutOptions, 'size' | 'cellCount'>,
  shortKeyWidth = size === 'lesson' ? LESSON_CELL_WIDTH_MIN : CARD_CELL_WIDTH_MIN,
): number {
  const { batches, segments, wrongCommits } = lane;
  const records = batches.flatMap((batch) => (batch.marker ? [] : batch.records));
  let width = cellCount === undefined ? shortKeyWidth : CELL_WIDTH_MIN;
  const hasLongLabels = segments.length > 1 || wrongCommits || records.some(isTombstone);
  const long = records.filter(({ value }) => (stripPadding(value)?.length ?? 0) > SHORT_VALUE_LENGTH_MAX);
  const isToldByValues = long.some(({ key }) => key === null) || (long.length > 0 && hasAmbiguousKeys(lane));
  if ((size === 'lesson' && hasLongLabels) || isToldByValues) width = LABELLED_CELL_WIDTH_MIN;
  // A record without a key is named by its value, which must stay legible on a slide that scrolls.
  const fitsValues = size === 'lesson' && cellCount === undefined;
  for (const { key, value } of records)
    width = Math.max(
      width,
      measureText(
        labelRecord({ key, value: fitsValues ? value : null }),
        toLegible(geometry, { size: STAGE_TEXT_SIZE }),
      ) + KEY_MARGIN,
    );
  return Math.min(CELL_WIDTH_MAX, width);
}

/** Returns the width at which a lane of size `lesson` that is fitted to its own cells shows its latest offsets without scrolling. */
export function measureSlideLane(lane: LaneView): number {
  const hasEmptySegment = lane.segments.at(-1)?.baseOffset === lane.logEndOffset;
  const cellCount = new LaneColumns(lane.batches, lane, 1).columns.length + Number(hasEmptySegment);
  const cell = measureCardCell(lane, getGeometry(lane, 'lesson'), { size: 'lesson', cellCount });
  const gaps = cellCount > SLIDE_CELLS_MAX ? 0 : measureRejectionGaps(lane) + measureSegmentGaps(lane);
  const end = findRejectionAtEnd(lane) ? SLIDE_REJECTION_WIDTH : TRACK_END;
  return Math.ceil(TRACK_START + Math.min(SLIDE_CELLS_MAX, cellCount) * cell + gaps + end);
}

/** Returns the track width at whose end the first visible column is whole, next to the count of the earlier ones. */
function alignTrackEnd({ columns, trackWidth }: LaneContext, visible: number): number {
  const hidden = trackWidth - visible;
  const first = columns.columns.find(({ x }) => x - EDGE_WIDTH >= hidden);
  return hidden <= TRACK_START || first === undefined ? trackWidth : first.x - EDGE_WIDTH + visible;
}

/**
 * Returns the cell width for `room` pixels of track, and the margin after the last cell, which contains any rejected write. Before a
 * card omits offsets, it narrows its cells, and then gives up the margin except for the mark of that write.
 */
function fitCells(
  context: Pick<LaneContext, 'lane' | 'geometry' | 'labels'>,
  options: LaneLayoutOptions,
  room: number,
) {
  const { lane, geometry } = context;
  const { size, t, incoming } = options;
  const fitted = fitCellWidth({
    trackWidth: room,
    cells: options.cellCount ?? countLaneCells(lane, Boolean(incoming)),
  });
  const captioned = measureRejectionAtEnd({ ...context, t });
  if (!isCardSize(size))
    return {
      cellWidth: Math.max(lane.members ? CELL_WIDTH_WITH_VALUE : 0, fitted),
      margin: captioned || TRACK_END,
    };
  const preferred = Math.max(
    measureCardCell(lane, geometry, options),
    Math.min(CELL_WIDTH_WITH_VALUE, fitted),
  );
  const tight = measureCardCell(lane, geometry, options, TIGHT_CELL_WIDTH);
  const count = new LaneColumns(lane.batches, lane, 1).columns.length;
  const fitBefore = (margin: number) => Math.min(preferred, (room - TRACK_START - margin) / count);
  const least =
    size === 'lesson' && captioned > 0 ? Math.min(tight, preferred * LESSON_CELL_SHARE_MIN) : tight;
  const margins = captioned > 0 ? [captioned, REJECTION_GAP] : [TRACK_END, 0];
  const margin = margins.find((each) => fitBefore(each) >= least);
  if (margin !== undefined) return { cellWidth: fitBefore(margin), margin };
  return captioned > 0
    ? { cellWidth: tight, margin: REJECTION_GAP }
    : { cellWidth: preferred, margin: TRACK_END };
}

/** Fits the columns to a track of which `visible` pixels are in view. */
function createContext(lane: LaneView, options: LaneLayoutOptions, visible: number): LaneContext {
  const {
    size,
    t,
    incoming = null,
    neighbours = new Neighbours([lane]),
    draws = () => true,
    isSelected = () => false,
    isLinked = () => false,
  } = options;
  const [isStage, isCard, showsValues] = [size === 'stage', isCardSize(size), lane.members !== undefined];
  const geometry = getGeometry(lane, size);
  const labels = neighbours.getRecords(lane.topic);
  const ownCells = countLaneCells(lane, incoming !== null);
  const cells = options.cellCount ?? ownCells;
  const indent = getTrackStart(lane.fromOffset, lane.logStartOffset) - TRACK_START;
  const room = visible - indent - measureRejectionGaps(lane) - measureSegmentGaps(lane);
  const { cellWidth, margin } = fitCells({ lane, geometry, labels }, options, room);
  const unfolded = new LaneColumns(lane.batches, lane, cellWidth);
  // A short lane would be scrolled past its records if it were as long as its neighbours.
  const endCells = isCard && !incoming ? 0 : Math.min(cells, ownCells) - unfolded.columns.length;
  const endWidth = Math.max(
    margin + (findRejectionAtEnd(lane) ? 0 : endCells * cellWidth),
    measureSegmentRoom({ lane, columns: unfolded, geometry, t }) - unfolded.endX,
  );
  const scrolls = unfolded.endX + endWidth > visible + 1;
  const startX = scrolls ? getTrackStart(lane.lastStableOffset, lane.logStartOffset) : TRACK_START;
  const fittingCount = Math.floor((room + indent - startX - endWidth) / cellWidth);
  const fold = showsValues && scrolls ? findFold(unfolded, lane.lastStableOffset, fittingCount) : undefined;
  const columns = fold ? new LaneColumns(lane.batches, lane, cellWidth, fold) : unfolded;
  const blocking = options.marksBlocking ? findBlocking(lane) : undefined;
  const needed = Math.max(
    columns.endX + endWidth,
    measureFlagRoom({ lane, columns, geometry, isStage, isCard, blocking }),
  );
  return {
    lane,
    name: partitionName(lane),
    labels,
    topicLabels: neighbours.topics,
    columns,
    geometry,
    cellWidth,
    trackWidth: needed > visible + 1 ? needed : visible,
    hasCaption: margin > REJECTION_GAP,
    incoming,
    blocking,
    showsValues,
    needsValues: (size === 'lesson' ? showsValues : isStage) && hasAmbiguousKeys(lane),
    isStage,
    isCard,
    isSelected,
    isLinked,
    draws,
    t,
  };
}

/**
 * Converts a lane view to marks without using the DOM. The label column and the track are separate drawings, so that
 * the labels stay fixed while the track scrolls. Positions along the track come from `LaneColumns`.
 */
export function layoutLane(lane: LaneView, options: LaneLayoutOptions): LaneScene {
  const labelWidth = measureLabels(lane, options);
  const context = createContext(lane, options, Math.max(0, options.width - labelWidth));
  const { geometry, isStage, isCard, cellWidth } = context;
  const blocking = drawBlocking(context, geometry.height);
  const height = measureHeight(context) + (blocking.length > 0 ? BLOCKING_HEIGHT : 0);
  const brackets = drawSegmentBrackets(context, height);
  const { blocks, gaps } = layoutBlocks(context);
  const drawConsumers = lane.members?.length ? drawMemberRows : drawConsumerRows;
  return {
    height: height + brackets.height,
    labelWidth,
    trackWidth: alignTrackEnd(context, Math.max(0, options.width - labelWidth)),
    cellWidth,
    label: isCard ? [] : (isStage ? drawStageLabels : drawLabels)(context, labelWidth),
    background: [...drawBackground(context), ...gaps],
    spans: drawTransactionSpans(context),
    blocks,
    offsets: drawOffsets(context),
    rows: [
      ...drawWriterLabels(context),
      ...(isCard ? [] : drawConsumers(context)),
      ...blocking,
      ...brackets.groups,
    ],
    flags: layoutFlags(context, geometry.offsetY),
    pointers: isCard && !isBlank(context) ? layoutPointers(context) : [],
    rejections: drawRejections(context),
    incoming: drawIncomingBatch(context),
    cells: layoutCells(context),
  };
}

function isBlank({ lane, columns, incoming }: LaneContext): boolean {
  return columns.columns.length === 0 && incoming === null && !findRejectionAtEnd(lane);
}

function measureHeight(context: LaneContext): number {
  const { lane, geometry, isCard, isStage } = context;
  if (isCard) return isBlank(context) ? EMPTY_CARD_HEIGHT : geometry.height;
  return isStage
    ? measureStageLane(lane)
    : Math.max(geometry.height, getMemberY(geometry, lane.members?.length ?? 0));
}

function measureLabels(lane: LaneView, { size, width, t }: LaneLayoutOptions): number {
  if (isCardSize(size)) return 0;
  if (size === 'stage') return measureStageLabels(lane);
  return getLabelWidth(width) + measureLongCounts(lane) + measureCountUnit(lane, t);
}

function measureRejectionGaps({ rejectedWrites, fromOffset, logEndOffset }: LaneView): number {
  const offsets = rejectedWrites.map((write) => write.logEndOffset);
  return (
    new Set(offsets.filter((offset) => offset >= fromOffset && offset < logEndOffset)).size * REJECTION_GAP
  );
}

function measureSegmentGaps({ segments, fromOffset }: LaneView): number {
  return segments.filter(({ baseOffset }) => baseOffset > fromOffset).length * SEGMENT_GAP;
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
      context.topicLabels.fitPartition(abbreviateNamePrefix(context.name), left - LABEL_GAP, {
        size: 13,
        weight: 600,
      }),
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
  const partition = context.topicLabels.fitPartition(
    abbreviateNamePrefix(name),
    left - LABEL_GAP,
    STAGE_LABEL_STYLE,
  );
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

/** Draws the baseline. A card has none, and labels an empty log instead. */
function drawBackground(context: LaneContext): Mark[] {
  const { lane, columns, geometry, trackWidth, t } = context;
  if (context.isCard)
    return isBlank(context)
      ? [
          drawText(t(lane.logStartOffset > 0 ? 'lane.deleted' : 'lane.empty'), [0, 16], {
            ...CAPTION_STYLE,
            size: geometry.keySize,
          }),
        ]
      : [];
  const y = geometry.blockY + geometry.blockHeight + 0.5;
  const endX = findRejectionAtEnd(lane) ? columns.endX : trackWidth - 4;
  return [drawLine([TRACK_START, y], [endX, y], { stroke: 'line-strong' })];
}
