/** Draws the batches and transaction markers of a lane. */

import { formatRecordPart } from '#core/format/record-content.ts';
import type { RecordStatus } from '#core/inspect/views/log-views.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { GLYPH_BACKGROUNDS, GLYPH_COLOURS } from '../glyphs/glyph-name.ts';
import { fitName, fitText } from '../labels/labels.ts';
import type { DrawnRecord } from '../labels/record-labels.ts';
import { createCellPath, drawLine, drawText, type Mark } from '../marks/mark.ts';
import { findFittingLabel, measureText } from '../marks/text-width.ts';
import {
  findDuplicateMark,
  hasUnknownRecords,
  isTombstone,
  isWronglyCommitted,
  labelRecord,
} from '../record-facts.ts';
import type { LaneColumn } from './lane-columns.ts';
import { BATCH_GAP, MARKER_TIP, STAGE_TEXT_SIZE, toLegible } from './lane-geometry.ts';
import { formatWriterLabels } from './lane-labels.ts';
import { createLazyGroup, type LaneBlock, type LaneContext, type MarkGroup } from './lane-scene.ts';

const CELL_RADIUS = 3;
/** Number of cells per group when a long batch is split for viewport culling. */
const CELLS_PER_GROUP = 8;

const GAP_STYLE = { size: STAGE_TEXT_SIZE, font: 'ui', anchor: 'middle', fill: 'text-3' } as const;
const WRITER_STYLE = { size: 11.5, font: 'ui', weight: 500 } as const;

/** The position and content of one record cell. */
export interface CellBox {
  readonly x: number;
  readonly width: number;
  readonly status: RecordStatus;
  readonly isFirst: boolean;
  readonly isLast: boolean;
  /** The whole name of `record`, or else any text. */
  readonly text: string | null;
  readonly record?: DrawnRecord;
  /** Replaces the record's value, which is drawn on a second line in a lane that shows values or on a stage. */
  readonly note?: string;
  /** Whether the record was appended twice. In contrast, status `duplicate` means the broker deduplicated it. */
  readonly isDuplicate?: boolean;
  /** Whether the record shows a violation that a fault search found, or was wrongly committed. */
  readonly isViolating?: boolean | undefined;
  /** Whether the record has a key and a null value. It is drawn hollow. */
  readonly isTombstone?: boolean;
}

/** Draws a cell in the colour of its status. */
export function drawCell(context: LaneContext, cell: CellBox): Mark[] {
  const { blockY: y, blockHeight: h } = context.geometry;
  const tone = cell.isDuplicate || cell.isViolating ? 'fails' : cell.status;
  const [left, right] = [cell.isFirst ? CELL_RADIUS : 0, cell.isLast ? CELL_RADIUS : 0];
  return [
    {
      kind: 'path',
      d: createCellPath({ x: cell.x, y, w: cell.width, h, left, right }),
      width: 1.2,
      stroke: GLYPH_COLOURS[tone],
      ...(tone === 'gap' ? { dash: '1.2 2.4' } : { fill: GLYPH_BACKGROUNDS[tone] }),
      ...(tone === 'plain' && { fill: 'bg-3', stroke: 'line-strong' }),
      ...(cell.isTombstone && { fill: 'bg-2', stroke: GLYPH_COLOURS[tone], dash: '5 2.5' }),
    },
    ...(context.isCard && tone === 'gap' && cell.text === null
      ? [
          drawText(
            context.t('glyph.gap'),
            [cell.x + cell.width / 2, y + h / 2 + 4],
            toLegible(context.geometry, GAP_STYLE),
          ),
        ]
      : drawCellContent(context, cell)),
  ];
}

/** Draws the glyph and the key, above the value if there is one. In a narrow cell without a value, the glyph is below the key. */
function drawCellContent(context: LaneContext, cell: CellBox): Mark[] {
  const { geometry, cellWidth, showsValues, needsValues, isStage, labels } = context;
  const { record, note } = cell;
  const { blockY, blockHeight, keySize, glyphSize } = geometry;
  const status = cell.isViolating ? 'fails' : cell.status;
  const name = cell.isDuplicate ? 'duplicate' : status;
  const hasGlyph = name !== 'plain' && name !== 'gap';
  const key = cell.text ?? '';
  // On a slide, a transaction status matters more than a value, which would be too small to read.
  const hasRoom =
    (showsValues && !(geometry.textSizeMin && status !== 'plain' && hasGlyph)) || (isStage && !hasGlyph);
  const second = note ?? (record && formatRecordPart(record, 'value'));
  const value = (hasRoom || needsValues) && second !== key ? second : undefined;
  // The room is that of a batch's narrowest cell, so that keys of equal length get the same layout.
  const room = cellWidth - BATCH_GAP - 6;
  const shorten = (width: number, size: number) =>
    record && key ? labels.fitName(record, width, { size }) : fitText(key, width, { size });
  // The words in which long texts differ are often short enough for the full size.
  const longest = shorten(room, STAGE_TEXT_SIZE);
  const isStacked =
    hasGlyph && value === undefined && measureText(longest, { size: keySize }) + glyphSize + 3 > room;
  // A duplicate must have its original's label, which had no glyph beside it. The caption above it names it anyway.
  const omitsGlyph =
    status === 'plain' &&
    !isStacked &&
    measureText(longest, { size: STAGE_TEXT_SIZE }) + glyphSize + 3 > room;
  const showsGlyph = hasGlyph && !omitsGlyph;
  const indent = showsGlyph && !isStacked ? glyphSize + 3 : 0;
  const size =
    [keySize, 12].find((each) => measureText(longest, { size: each }) <= room - indent) ?? STAGE_TEXT_SIZE;
  const text = size === STAGE_TEXT_SIZE ? shorten(room - indent, size) : longest;
  const [centre, middle] = [cell.x + cell.width / 2, blockY + blockHeight / 2];
  const x = centre - (indent + measureText(text, { size })) / 2;
  const y = isStacked || value !== undefined ? middle - 7 : middle;
  const marks = [drawText(text, [x + indent, y + size * 0.35], { size, weight: 600, fill: 'text-1' })];
  const position = isStacked
    ? { x: centre - glyphSize / 2, y: middle + blockHeight / 4 - glyphSize / 2 }
    : { x, y: y - glyphSize / 2 };
  if (showsGlyph) marks.push({ kind: 'glyph', name, ...position, size: glyphSize });
  const style = toLegible(geometry, {
    size: STAGE_TEXT_SIZE,
    anchor: 'middle',
    fill: 'text-2',
    ...(geometry.textSizeMin && { font: 'ui' as const }),
  } as const);
  if (value === undefined) return marks;
  const label = record && !note ? labels.fitValue(record, room, style) : fitText(value, room, style);
  return [...marks, drawText(label, [centre, middle + 12], style)];
}

/**
 * Returns a block for each marker, batch or part of a long batch, in offset order, and dotted cells for offset gaps.
 */
export function layoutBlocks(context: LaneContext): { blocks: LaneBlock[]; gaps: Mark[] } {
  const blocks: LaneBlock[] = [];
  const gaps: Mark[] = [];
  const { columns } = context.columns;
  for (let index = 0; index < columns.length;) {
    const start = columns[index];
    if (start === undefined) break;
    let end = index;
    while (end + 1 < columns.length && columns[end + 1]?.batch === start.batch) end++;
    const batchColumns = columns.slice(index, end + 1);
    if (start.batch === null) gaps.push(...batchColumns.flatMap((column) => drawGap(context, column)));
    else blocks.push(...createBlocks(context, start.batch, batchColumns));
    index = end + 1;
  }
  return { blocks, gaps };
}

function createBlocks(
  context: LaneContext,
  batch: LaneBlock['batch'],
  batchColumns: readonly LaneColumn[],
): readonly LaneBlock[] {
  if (batch.marker !== null) {
    const x = batchColumns[0]?.x ?? 0;
    const bounds = { key: String(batch.baseOffset), x, width: batchColumns.length * context.cellWidth };
    const group = createLazyGroup(bounds, () => drawMarker(context, batch));
    return [Object.assign(group, { kind: 'marker' as const, batch })];
  }
  const blocks: LaneBlock[] = [];
  for (let from = 0; from < batchColumns.length; from += CELLS_PER_GROUP) {
    const count = Math.min(CELLS_PER_GROUP, batchColumns.length - from);
    const bounds = {
      key: String(batchColumns[from]?.first),
      x: batchColumns[from]?.x ?? 0,
      width: count * context.cellWidth,
    };
    const group = createLazyGroup(bounds, () => drawBatch(context, batch, { batchColumns, from, count }));
    blocks.push(Object.assign(group, { kind: 'batch' as const, batch }));
  }
  return blocks;
}

/** Draws `count` adjoining cells of a batch. */
function drawBatch(
  context: LaneContext,
  batch: LaneBlock['batch'],
  part: { readonly batchColumns: readonly LaneColumn[]; readonly from: number; readonly count: number },
): Mark[] {
  const { batchColumns, from, count } = part;
  const isUnknown = hasUnknownRecords(batch);
  const missingText = isUnknown ? '?' : null;
  return batchColumns.slice(from, from + count).flatMap((column, at) => {
    const isFirst = from + at === 0;
    const isLast = from + at === batchColumns.length - 1;
    const inset = isFirst ? 1 : 0;
    return drawCell(context, {
      x: column.x + inset,
      width: context.cellWidth - inset - (isLast ? BATCH_GAP : 0),
      status: column.record === null && !isUnknown ? 'gap' : batch.verdict,
      isFirst,
      isLast,
      isDuplicate:
        findDuplicateMark(context.lane, batch, column.first) !== undefined &&
        (column.record !== null || isUnknown),
      isViolating:
        context.lane.violatingOffsets?.includes(column.first) || isWronglyCommitted(context.lane, batch),
      text: column.record === null ? missingText : labelRecord(column.record),
      ...(column.record !== null && { record: { ...column.record, partition: context.lane.partition } }),
      ...(context.showsValues &&
        !context.geometry.textSizeMin &&
        column.record?.key === null &&
        column.record.value !== null && { note: context.t('lane.noKey') }),
      ...(isTombstone(column.record) && { isTombstone: true, note: context.t('lane.tombstone') }),
    });
  });
}

/** Labels each run of records with its producer, or as a duplicate. A long run repeats its label, so that one stays in view. */
export function drawWriterLabels(context: LaneContext): MarkGroup[] {
  const { lane, columns, cellWidth, geometry } = context;
  const runs: { id: string; column: LaneColumn; count: number }[] = [];
  for (const column of columns.columns) {
    const { batch } = column;
    const id = batch
      ? [
          batch.processId,
          batch.producerId,
          batch.producerEpoch,
          batch.verdict,
          findDuplicateMark(lane, batch, column.first),
        ].join()
      : '';
    const run = runs.at(-1);
    if (run?.id === id && run.count < CELLS_PER_GROUP) run.count++;
    else runs.push({ id, column, count: 1 });
  }
  return runs.flatMap(({ column: { batch, first, x }, count }) => {
    if (batch === null || batch.marker !== null) return [];
    const width = count * cellWidth - BATCH_GAP;
    const style = toLegible(geometry, WRITER_STYLE);
    const tone =
      findDuplicateMark(lane, batch, first) || isWronglyCommitted(lane, batch) ? 'fails' : batch.verdict;
    // The label of a fault is a word, and any other is a producer's name.
    const shorten = tone === 'fails' ? fitText : fitName;
    return createLazyGroup({ key: `w${first}`, x, width }, () => {
      const labels = formatWriterLabels(context, batch, first, (name, rest) =>
        fitName(name, width - measureText(rest, style), style),
      );
      const text = findFittingLabel(labels, width, style) ?? shorten(labels.at(-1) ?? '', width, style);
      const fill = tone === 'plain' ? 'text-2' : GLYPH_COLOURS[tone];
      // At the left edge, a short name would read as a part of the preceding marker's label.
      const indent = Math.max(2, (cellWidth - BATCH_GAP - measureText(text, style)) / 2);
      return text === '' ? [] : [drawText(text, [x + indent, geometry.labelY], { ...style, fill })];
    });
  });
}

function drawGap(context: LaneContext, column: LaneColumn): Mark[] {
  const count = column.last - column.first + 1;
  if (column.isFold) {
    const x = context.columns.getCentreX(column.first);
    const y = context.geometry.blockY + context.geometry.blockHeight / 2;
    const style = { size: 11, font: 'ui', anchor: 'middle', fill: 'text-2' } as const;
    return [
      drawText('· · ·', [x, y - 3], { ...style, weight: 600 }),
      drawText(context.t('lane.folded', { count }), [x, y + 12], style),
    ];
  }
  const removed = count === 1 && context.lane.removedRecords?.find(({ offset }) => offset === column.first);
  const cell = drawCell(context, {
    x: column.x + 1,
    width: context.cellWidth - 1 - BATCH_GAP,
    status: 'gap',
    isFirst: true,
    isLast: true,
    text: count > 1 ? `×${count}` : null,
    ...(removed && { text: labelRecord(removed), record: { ...removed, partition: context.lane.partition } }),
  });
  if (!removed) return cell;
  const { geometry, columns, t } = context;
  const label = drawText(
    t('lane.removed'),
    [columns.getCentreX(column.first), geometry.labelY],
    toLegible(geometry, GAP_STYLE),
  );
  return [...cell.flatMap(strikeOut), label];
}

function strikeOut(mark: Mark): Mark[] {
  // Only the key is bold. A line through a short value would hide it.
  if (mark.kind !== 'text' || !mark.weight) return [mark];
  const width = measureText(mark.text, mark);
  const [x, y] = [mark.x, mark.y - mark.size * 0.3];
  return [{ ...mark, fill: 'text-3' }, drawLine([x - 2, y], [x + width + 2, y], { stroke: 'text-3' })];
}

/** Draws a marker as a post below its type. The post shows the marker's producer epoch, or whose transaction it ends. */
function drawMarker({ lane, columns, geometry, draws }: LaneContext, batch: LaneBlock['batch']): Mark[] {
  const { labelY, blockY, blockHeight } = geometry;
  const x = columns.getCentreX(batch.baseOffset);
  const fill =
    batch.marker?.type === 'COMMIT' && !isWronglyCommitted(lane, batch)
      ? 'status-committed'
      : 'status-aborted';
  const style = toLegible(geometry, { size: STAGE_TEXT_SIZE, weight: 600, anchor: 'middle' } as const);
  const epoch = draws('markerEpochs') && draws('producerIds') ? `e${batch.producerEpoch}` : '';
  const ended =
    lane.namesMarkers && lane.batches.find(({ markerOffset }) => markerOffset === batch.baseOffset);
  const label = ended ? (toProcessLabel(ended.processId) ?? '') : epoch;
  const half = Math.max(8, measureText(label, style) / 2 + 3);
  return [
    {
      kind: 'path',
      d: `M${x} ${blockY - MARKER_TIP}l${half} 8V${blockY + blockHeight}h${-2 * half}V${blockY - MARKER_TIP + 8}z`,
      fill,
    },
    drawText(batch.marker?.type ?? '', [x, labelY], { ...style, fill }),
    ...(label ? [drawText(label, [x, blockY + blockHeight / 2 + 5], { ...style, fill: 'status-on' })] : []),
  ];
}
