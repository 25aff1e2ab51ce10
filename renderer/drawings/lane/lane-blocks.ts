/** Draws the batches and transaction markers of a lane. */

import type { RecordStatus } from '#core/inspect/views/log-views.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { GLYPH_BACKGROUNDS, GLYPH_COLOURS } from '../glyphs/glyph-name.ts';
import { createCirclePath } from '../glyphs/glyph-shapes.ts';
import { createCellPath, drawRect, drawText, type Mark } from '../marks/mark.ts';
import { findFittingLabel, fitText, measureText } from '../marks/text-width.ts';
import type { LaneColumn } from './lane-columns.ts';
import {
  BATCH_GAP,
  CELL_WIDTH_BAR,
  CELL_WIDTH_MIN,
  CELL_WIDTH_NARROW,
  STAGE_TEXT_SIZE,
} from './lane-geometry.ts';
import { createLazyGroup, type LaneBlock, type LaneContext } from './lane-scene.ts';

const CELL_RADIUS = 3;
/** Number of cells per group when a long batch is split for viewport culling. */
const CELLS_PER_GROUP = 8;

/** Cell styles by transaction status. The borders differ as well as the colours. */
const CELL_STYLES: Readonly<Partial<Record<RecordStatus, { fill?: string; width: number; dash?: string }>>> =
  {
    plain: { fill: 'bg-3', width: 1.2 },
    open: { fill: 'bg-2', width: 1.4, dash: '4 3' },
    committed: { fill: GLYPH_BACKGROUNDS.committed, width: 1.4 },
    aborted: { fill: 'hatch-aborted', width: 1.2 },
    rejected: { fill: GLYPH_BACKGROUNDS.rejected, width: 1.4, dash: '2 3' },
    duplicate: { fill: GLYPH_BACKGROUNDS.duplicate, width: 1.4, dash: '2 3' },
  };

const GAP_STYLE = { width: 1.2, dash: '1.2 2.4' } as const;

/** The position and content of one record cell. */
export interface CellBox {
  readonly x: number;
  readonly width: number;
  readonly status: RecordStatus;
  readonly isFirst: boolean;
  readonly isLast: boolean;
  readonly text: string | null;
  /** Drawn on a second line, in a lane that shows values or on a stage. */
  readonly value?: string;
  /** Whether the record was appended twice. In contrast, status `duplicate` means the broker deduplicated it. */
  readonly isDuplicate?: boolean;
}

/** Draws a cell, including its key and glyph if they fit. */
export function drawCell(context: LaneContext, cell: CellBox): Mark[] {
  const { blockY: y, blockHeight: h } = context.geometry;
  const { x, width, status } = cell;
  const style = CELL_STYLES[status] ?? GAP_STYLE;
  const marks: Mark[] = [
    {
      kind: 'path',
      d: createCellPath({
        x,
        y,
        w: width,
        h,
        left: cell.isFirst ? CELL_RADIUS : 0,
        right: cell.isLast ? CELL_RADIUS : 0,
      }),
      stroke: status === 'plain' ? 'line-strong' : GLYPH_COLOURS[status],
      ...style,
      ...(cell.isDuplicate && { stroke: GLYPH_COLOURS.fails, fill: GLYPH_BACKGROUNDS.fails }),
    },
  ];
  if (context.cellWidth >= CELL_WIDTH_BAR) marks.push(...drawCellContent(context, cell));
  return marks;
}

/**
 * Draws the key on the left and the glyph on the right, or stacked if they do not fit on one line. Below
 * `CELL_WIDTH_MIN` only the glyph is drawn.
 */
function drawCellContent(context: LaneContext, cell: CellBox): Mark[] {
  const { geometry, cellWidth } = context;
  const isNarrow = cellWidth < CELL_WIDTH_NARROW;
  const glyphSize = isNarrow ? Math.min(9.5, geometry.glyphSize) : geometry.glyphSize;
  const middle = geometry.blockY + geometry.blockHeight / 2;
  const glyph = cell.isDuplicate ? 'duplicate' : cell.status;
  if (cellWidth < CELL_WIDTH_MIN || cell.text === null) {
    const x =
      cell.x + (cellWidth < CELL_WIDTH_MIN ? (cell.width - glyphSize) / 2 : cell.width - glyphSize - 4);
    return drawGlyph(glyph, { x, y: middle - glyphSize / 2, size: glyphSize });
  }
  const text = cell.text;
  const start = cell.x + (isNarrow ? 5 : 7);
  const glyphX = cell.x + cell.width - glyphSize - 4;
  const availableWidth = glyphX - start - 2;
  if (cell.value !== undefined && context.showsValues && !(context.isStage && cell.value === text)) {
    const valueSize = context.isStage ? STAGE_TEXT_SIZE : 10;
    const value = fitText(cell.value, cell.width - 9, { size: valueSize });
    return [
      ...drawKey(cell, {
        x: start,
        y: middle - 3,
        text: fitText(text, availableWidth, { size: 12 }),
        size: 12,
      }),
      ...drawKey(cell, { x: start, y: middle + 12, text: value, size: valueSize }),
      ...drawGlyph(glyph, {
        x: glyphX,
        y: middle - 7 - glyphSize / 2,
        size: glyphSize,
      }),
    ];
  }
  if (context.isStage) return drawCentredContent(context, cell, text);
  const sizes = isNarrow ? [11] : [geometry.keySize, 12, 11];
  // Fit the key to the narrowest cell, which is at the end of a batch, so that keys of equal length get the same
  // layout.
  const minAvailableWidth = availableWidth - (cell.width - (cellWidth - 1 - BATCH_GAP));
  const fitting = sizes.find((fontSize) => measureText(text, { size: fontSize }) <= minAvailableWidth);
  const size = fitting ?? 11;
  const isStacked = fitting === undefined;
  const textWidth = isStacked ? cell.x + cell.width - 4 - start : availableWidth;
  const baseline = isStacked ? middle - 2.5 : middle + size * 0.35;
  const glyphY = isStacked ? middle + 2 : middle - glyphSize / 2;
  return [
    ...drawKey(cell, { x: start, y: baseline, text: fitText(text, textWidth, { size }), size }),
    ...drawGlyph(glyph, { x: glyphX, y: glyphY, size: glyphSize }),
  ];
}

/** Draws the key as large as the cell allows, above its status or, for a record outside a transaction, its value. */
function drawCentredContent({ geometry, cellWidth }: LaneContext, cell: CellBox, key: string): Mark[] {
  const { blockY, keySize, glyphSize } = geometry;
  const width = cellWidth - BATCH_GAP - 6;
  const size = [keySize, 12].find((each) => measureText(key, { size: each }) <= width) ?? STAGE_TEXT_SIZE;
  const text = fitText(key, width, { size });
  const centre = cell.x + cell.width / 2;
  const drawLine = (line: string, y: number, size: number) =>
    drawKey(cell, { x: centre - measureText(line, { size }) / 2, y: blockY + y, text: line, size });
  if (cell.status === 'plain' && !cell.isDuplicate) {
    if (cell.value === undefined || cell.value === key) return drawLine(text, 24, size);
    const value = fitText(cell.value, width, { size: STAGE_TEXT_SIZE });
    return [...drawLine(text, 16, size), ...drawLine(value, 31, STAGE_TEXT_SIZE)];
  }
  return [
    ...drawLine(text, 16, size),
    ...drawGlyph(cell.isDuplicate ? 'duplicate' : cell.status, {
      x: centre - glyphSize / 2,
      y: blockY + 23,
      size: glyphSize,
    }),
  ];
}

function drawKey(
  cell: CellBox,
  key: { readonly x: number; readonly y: number; readonly text: string; readonly size: number },
): Mark[] {
  const { x, y, text, size } = key;
  const isOnHatch = cell.status === 'aborted';
  const label: Mark = drawText(text, [x, y], {
    size,
    weight: 500,
    fill: isOnHatch || cell.status === 'rejected' ? GLYPH_COLOURS[cell.status] : 'text-1',
    ...(isOnHatch ? { isStruck: true } : {}),
  });
  if (!isOnHatch) return [label];
  const w = measureText(text, { size }) + 5;
  return [drawRect([x - 3, y - size + 1], [w, size + 3], { radius: 2, fill: 'bg-2' }), label];
}

function drawGlyph(
  status: RecordStatus,
  bounds: { readonly x: number; readonly y: number; readonly size: number },
): Mark[] {
  const { x, y, size } = bounds;
  const glyph: Mark = { kind: 'glyph', name: status, x, y, size };
  if (status !== 'aborted') return [glyph];
  return [drawRect([x - 1.5, y - 2], [size + 3, size + 4], { radius: 2, fill: 'bg-2' }), glyph];
}

/**
 * Returns a block for each marker, batch or part of a long batch, in offset order, and dotted cells for offset gaps.
 */
export function layoutBlocks(context: LaneContext): { blocks: LaneBlock[]; gaps: Mark[] } {
  const blocks: LaneBlock[] = [];
  const gaps: Mark[] = [];
  const { columns } = context.columns;
  for (let index = 0; index < columns.length; ) {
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
    const group = createLazyGroup(bounds, () => drawMarker(context, x, batch));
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
  const isDuplicate = context.lane.duplicates?.[batch.baseOffset] !== undefined;
  // The records of a batch that has since left the log are unknown, not missing.
  const missingText = batch.isRemoved ? '?' : null;
  const cells = batchColumns.slice(from, from + count).flatMap((column, at) => {
    const isFirst = from + at === 0;
    const isLast = from + at === batchColumns.length - 1;
    const inset = isFirst ? 1 : 0;
    return drawCell(context, {
      x: column.x + inset,
      width: context.cellWidth - inset - (isLast ? BATCH_GAP : 0),
      status: column.record === null && !batch.isRemoved ? 'gap' : batch.verdict,
      isFirst,
      isLast,
      isDuplicate,
      text: column.record === null ? missingText : (column.record.key ?? column.record.value),
      ...(column.record !== null && { value: column.record.value ?? 'null' }),
      ...(context.showsValues && column.record !== null && { text: column.record.key ?? 'null' }),
    });
  });
  return from === 0 && (context.showsValues || isDuplicate)
    ? [...cells, ...drawBatchLabel(context, batch, batchColumns)]
    : cells;
}

/** Labels a non-transactional batch with its producer, or as a duplicate. A transaction's span has its own label. */
function drawBatchLabel(
  context: LaneContext,
  batch: LaneBlock['batch'],
  batchColumns: readonly LaneColumn[],
): Mark[] {
  const style = { size: 11, font: 'ui' } as const;
  const position = [(batchColumns[0]?.x ?? 0) + 6, context.geometry.labelY] as const;
  const evidence = context.lane.duplicates?.[batch.baseOffset];
  if (evidence !== undefined)
    return [
      drawText(context.t(`sequence.duplicate.${evidence}`), position, {
        ...style,
        fill: GLYPH_COLOURS.fails,
      }),
    ];
  if (batch.verdict !== 'plain' || batch.process === null) return [];
  const writer = toProcessLabel(batch.process);
  const availableWidth = batchColumns.length * context.cellWidth - 10;
  const label =
    findFittingLabel([context.t('lane.fromProducer', { writer })], availableWidth, style) ??
    fitText(writer, availableWidth, style);
  return [drawText(label, position, { ...style, fill: 'text-2' })];
}

function drawGap(context: LaneContext, column: LaneColumn): Mark[] {
  const count = column.last - column.first + 1;
  if (column.isFold) {
    const x = column.x + (context.cellWidth - BATCH_GAP) / 2;
    const y = context.geometry.blockY + context.geometry.blockHeight / 2;
    const style = { size: 11, font: 'ui', anchor: 'middle', fill: 'text-2' } as const;
    return [
      drawText('· · ·', [x, y - 3], { ...style, weight: 600 }),
      drawText(context.t('lane.folded', { count }), [x, y + 12], style),
    ];
  }
  return drawCell(context, {
    x: column.x + 1,
    width: context.cellWidth - 1 - BATCH_GAP,
    status: 'gap',
    isFirst: true,
    isLast: true,
    text: count > 1 ? `×${count}` : null,
  });
}

/** Returns the left edge of a 15 px marker symbol, inset 4 px from its column (2 px in narrow cells). */
export function getMarkerX(context: LaneContext, x: number): number {
  if (context.cellWidth < CELL_WIDTH_BAR) return x;
  return x + (context.cellWidth < CELL_WIDTH_NARROW ? 2 : 4);
}

function drawMarker(context: LaneContext, x: number, batch: LaneBlock['batch']): Mark[] {
  const { geometry, cellWidth } = context;
  const left = getMarkerX(context, x);
  const top = geometry.railY - 13;
  const end = geometry.blockY + geometry.blockHeight + 4;
  const isCommit = batch.marker?.type === 'COMMIT';
  const colour = isCommit ? 'status-committed' : 'status-aborted';
  const marks = isCommit
    ? drawCommitMarker(left, top, end, geometry.railY)
    : drawAbortMarker(left, top, end, geometry.railY);
  const availableWidth = cellWidth - (left - x) - 18.5;
  const { lastStableOffset, highWatermark } = context.lane;
  // The LSO line is drawn inside the cell that precedes it.
  const lsoInset = lastStableOffset === batch.baseOffset + 1 && lastStableOffset !== highWatermark ? 3 : 0;
  const size = (context.isStage ? [] : [10.5, 9.5, 8.5]).find(
    (fontSize) =>
      measureText('COMMIT', { size: fontSize, weight: 600 }) <=
      availableWidth - lsoInset - (fontSize > 9 ? 2 : 1),
  );
  if (context.isStage) {
    const style = { size: STAGE_TEXT_SIZE, weight: 600, fill: colour, anchor: 'middle' } as const;
    marks.push(drawText(batch.marker?.type ?? '', [left + 7.5, top - 6], style));
  }
  const middle = geometry.blockY + geometry.blockHeight / 2;
  if (size !== undefined) {
    marks.push(
      drawText(batch.marker?.type ?? '', [left + 18.5, middle - 3], { size, weight: 600, fill: colour }),
    );
  }
  const labels = [context.t('lane.epoch', { epoch: batch.producerEpoch }), `e${batch.producerEpoch}`];
  const style = { size: context.isStage ? STAGE_TEXT_SIZE : Math.min(10, size ?? 10), fill: 'text-2' };
  const epoch = findFittingLabel(labels, availableWidth - 3, style);
  if (epoch !== undefined && context.draws('producerIds')) {
    const y = size === undefined ? middle + 4 : middle + 10;
    marks.push(drawText(epoch, [left + 18.5, y], style));
  }
  return marks;
}

/** Draws a COMMIT marker: a filled bar with a pointed, coloured tip. */
function drawCommitMarker(x: number, top: number, end: number, railY: number): Mark[] {
  return [
    { kind: 'path', d: `M${x} ${end}V${top + 10}l7.5-10 7.5 10V${end}z`, fill: 'brand' },
    { kind: 'path', d: `M${x} ${top + 10}l7.5-10 7.5 10v4h-15z`, fill: 'status-committed' },
    { kind: 'path', d: createCirclePath(x + 7.5, railY + 4, 1.3), fill: 'bg-2' },
  ];
}

/** Draws an ABORT marker: a crossed-out hollow bar with a jagged top. */
function drawAbortMarker(x: number, top: number, end: number, railY: number): Mark[] {
  return [
    {
      kind: 'path',
      d: `M${x + 0.8} ${end}V${top + 5}l4-2 2.5 3 3-4 2.9 2V${end}z`,
      fill: 'bg-2',
      stroke: 'brand',
      width: 1.6,
    },
    {
      kind: 'path',
      d: `M${x - 3.5} ${railY - 2}l21 13M${x + 17.5} ${railY - 2}l-21 13`,
      stroke: 'status-aborted',
      width: 2.6,
      hasRoundCaps: true,
    },
  ];
}
