import { isMissingFile } from '#core/format/corruption-messages.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import type { BatchView, RecordStatus, SegmentView } from '#core/inspect/views/log-views.ts';
import { GLYPH_BACKGROUNDS, GLYPH_COLOURS } from '../../../drawings/glyphs/glyph-name.ts';
import { drawRect, drawText, type Mark } from '../../../drawings/marks/mark.ts';
import { findFittingLabel, measureText } from '../../../drawings/marks/text-width.ts';
import { formatBytes, formatOffsets } from '../../../i18n/format-units.ts';
import type { Translate } from '../../../i18n/use-text.svelte.ts';

export const SEGMENT_MAP_HEIGHT = 74;
const SEGMENT_GAP_PX = 26;
const TAB_TOP = 14.5;
const BOX_TOP = 22.5;
const BOX_BOTTOM = 54;
const BLOCK_Y = 26;
const BLOCK_HEIGHT = 24;
const BLOCK_WIDTH_MIN = 3;

export interface SegmentBlock {
  readonly batch: BatchView;
  readonly x: number;
  readonly width: number;
  readonly name: string;
  readonly marks: readonly Mark[];
}

export interface SegmentFileLabel {
  readonly segment: SegmentView;
  readonly name: string;
  /** The file's suffix and size, such as `.index 0 B`. */
  readonly label: string;
  readonly x: number;
  readonly width: number;
  readonly isCorrupt: boolean;
  /** Whether the file is expected but does not exist. */
  readonly isMissing: boolean;
}

/** A corrupt byte range in the segment map. */
export interface CorruptionBlock extends Omit<SegmentBlock, 'batch'> {
  readonly corruption: CorruptionView;
}

export interface SegmentDrawing {
  readonly segment: SegmentView;
  readonly x: number;
  readonly width: number;
  readonly marks: readonly Mark[];
  readonly blocks: readonly SegmentBlock[];
  readonly corruptions: readonly CorruptionBlock[];
  readonly files: readonly SegmentFileLabel[];
}

/**
 * Gives each segment up to 120 px, so that an empty one is visible, and divides the remaining width by size in bytes.
 */
function computeSegmentWidths(segments: readonly SegmentView[], width: number): number[] {
  const space = Math.max(0, width - SEGMENT_GAP_PX * (segments.length - 1));
  const minWidth = Math.min(120, space / Math.max(1, segments.length));
  const total = segments.reduce((sum, segment) => sum + segment.sizeBytes, 0);
  const spare = space - minWidth * segments.length;
  return segments.map(
    (segment) => minWidth + (total > 0 ? (segment.sizeBytes / total) * spare : spare / segments.length),
  );
}

/** Lays out segments side by side, scaled by size, with their batches, corrupt ranges and auxiliary files. */
export function layoutSegments(
  segments: readonly SegmentView[],
  batches: readonly BatchView[],
  options: {
    readonly width: number;
    readonly t: Translate;
    readonly corruptions?: readonly CorruptionView[];
  },
): SegmentDrawing[] {
  const widths = computeSegmentWidths(segments, options.width);
  let x = 0;
  // Any further segments would begin beyond the right edge.
  const drawn = segments.slice(0, Math.floor(options.width / SEGMENT_GAP_PX) + 1);
  return drawn.map((segment, index) => {
    const width = widths[index] ?? 0;
    const segmentBatches = batches.filter((batch) => batch.segment === segment.baseOffset);
    const corrupt = (options.corruptions ?? []).filter(
      (corruption) => corruption.segment === segment.baseOffset && corruption.kind !== 'side-file',
    );
    const context = { x, width, t: options.t };
    const corruptions = corrupt.map((corruption) => drawCorruption(corruption, segment, context));
    const files = layoutFileLabels(segment, options.corruptions ?? [], context);
    const drawing = { ...drawSegment(segment, segmentBatches, context), corruptions, files };
    x += width + SEGMENT_GAP_PX;
    return drawing;
  });
}

interface SegmentContext {
  readonly x: number;
  readonly width: number;
  readonly t: Translate;
}

const TITLE_STYLE = { size: 11, weight: 500 } as const;
const CAPTION_STYLE = { size: 10.5 } as const;
/** Spacing between a segment's name and its size. */
const CAPTION_GAP = 8;

/**
 * Returns the longest name and state that fit. Numbers are never truncated, and the state is dropped before the name.
 */
function fitCaption(
  { baseOffset, sizeBytes, isActive }: SegmentView,
  { width, t }: SegmentContext,
): { readonly name: string; readonly state: string } {
  const size = formatBytes(sizeBytes);
  const file = segmentFileName(baseOffset, 'log');
  const short = `${baseOffset}.log`;
  const state = t(isActive ? 'segments.active' : 'segments.closed', { size });
  const candidates = [
    { name: file, state },
    { name: short, state },
    { name: short, state: size },
    { name: String(baseOffset), state: size },
    { name: short, state: '' },
    { name: String(baseOffset), state: '' },
  ];
  const fits = (candidate: { readonly name: string; readonly state: string }) => {
    const gap = candidate.state === '' ? 0 : CAPTION_GAP;
    return (
      2 + measureText(candidate.name, TITLE_STYLE) + gap + measureText(candidate.state, CAPTION_STYLE) <=
      width
    );
  };
  return candidates.find(fits) ?? { name: '', state: '' };
}

function drawSegment(
  segment: SegmentView,
  batches: readonly BatchView[],
  context: SegmentContext,
): Omit<SegmentDrawing, 'corruptions' | 'files'> {
  const { x, width } = context;
  const { name, state } = fitCaption(segment, context);
  const tab = Math.min(Math.max(24, width - 20), 236);
  const marks: Mark[] = [
    {
      kind: 'path',
      d: `M${x + 0.5} ${BOX_BOTTOM}V${TAB_TOP + 4}q0-4 4-4h${tab}l8 8H${x + width - 0.5}V${BOX_BOTTOM}z`,
      fill: 'bg-well',
      stroke: 'line-strong',
    },
    drawText(name, [x + 2, 10], { fill: 'text-1', ...TITLE_STYLE }),
    drawText(state, [x + width, 10], { fill: 'text-3', anchor: 'end', ...CAPTION_STYLE }),
  ];
  return {
    segment,
    x,
    width,
    marks,
    blocks: batches.map((batch) => drawBlock(batch, segment, context)),
  };
}

function drawBlock(batch: BatchView, segment: SegmentView, context: SegmentContext): SegmentBlock {
  const inner = context.width - 8;
  const scale = inner / Math.max(1, segment.sizeBytes);
  const x = context.x + 4 + batch.position * scale;
  const width = Math.max(BLOCK_WIDTH_MIN, batch.size * scale);
  const offsets = formatOffsets(batch.baseOffset, batch.lastOffset);
  const name = context.t('segments.batch', {
    offset: offsets,
    count: batch.lastOffset - batch.baseOffset + 1,
    status: context.t(`glyph.${batch.verdict}`),
    size: formatBytes(batch.size),
  });
  const marks = batch.marker ? drawMarker(batch, x + width / 2) : drawBatch(batch, { x, width, offsets });
  return { batch, x, width, name, marks };
}

/** Draws the range from the first corrupt byte to the next valid batch. */
function drawCorruption(
  corruption: CorruptionView,
  segment: SegmentView,
  context: SegmentContext,
): CorruptionBlock {
  const scale = (context.width - 8) / Math.max(1, segment.sizeBytes);
  const x = context.x + 4 + corruption.position * scale;
  const end = corruption.nextPosition ?? segment.sizeBytes;
  const width = Math.max(BLOCK_WIDTH_MIN, (end - corruption.position) * scale);
  const name = context.t('corruption.block', { byte: corruption.position });
  const box = { x: x + 1, y: BLOCK_Y, w: Math.max(1, width - 2), h: BLOCK_HEIGHT, radius: 2 } as const;
  const marks: Mark[] = [{ kind: 'rect', ...box, stroke: 'status-aborted', width: 1.3, dash: '2 3' }];
  const style = { size: 11 } as const;
  const label = findFittingLabel([formatBytes(end - corruption.position)], width - 14, style);
  if (label !== undefined) {
    marks.push(drawText(label, [x + 7, 42], { fill: 'status-aborted', ...style }));
  }
  return { corruption, x, width, name, marks };
}

const BATCH_STYLES: Readonly<Partial<Record<RecordStatus, { fill?: string; dash?: string }>>> = {
  plain: { fill: 'bg-4' },
  open: { fill: GLYPH_BACKGROUNDS.open, dash: '4 3' },
  committed: { fill: GLYPH_BACKGROUNDS.committed },
  aborted: { fill: GLYPH_BACKGROUNDS.aborted },
};

function drawBatch(
  batch: BatchView,
  context: { readonly x: number; readonly width: number; readonly offsets: string },
): Mark[] {
  const { x, width, offsets } = context;
  const { verdict } = batch;
  const hasGlyph = width >= 22 && verdict !== 'plain';
  const marks: Mark[] = [
    drawRect([x + 1, BLOCK_Y], [Math.max(1, width - 2), BLOCK_HEIGHT], {
      radius: 2,
      stroke: verdict === 'plain' ? 'line-strong' : GLYPH_COLOURS[verdict],
      width: 1.3,
      ...BATCH_STYLES[verdict],
      // Without a glyph, only the hue would distinguish it from a committed batch.
      ...(verdict === 'aborted' && !hasGlyph && { fill: GLYPH_COLOURS.aborted }),
    }),
  ];
  if (hasGlyph) marks.push({ kind: 'glyph', name: verdict, x: x + 7, y: 32, size: 11 });
  const style = { size: 11 } as const;
  const indent = hasGlyph ? 22 : 7;
  const label = findFittingLabel([offsets, String(batch.baseOffset)], width - indent - 5, style);
  if (label === undefined) return marks;
  marks.push(drawText(label, [x + indent, 42], { fill: 'text-1', ...style }));
  return marks;
}

function drawMarker(batch: BatchView, centre: number): Mark[] {
  const name = batch.marker?.type === 'COMMIT' ? 'marker-commit' : 'marker-abort';
  return [{ kind: 'glyph', name, x: centre - 13, y: 24, size: 26 }];
}

/** Returns the suffix of a segment's file, or the full name of a partition-level file. */
function formatFileLabel({ kind, name }: SegmentView['files'][number]): string {
  return kind === 'leader-epoch-checkpoint' || kind === 'partition-metadata' ? name : `.${kind}`;
}

/** Lays out as many auxiliary files as fit below a segment, corrupt ones first. */
function layoutFileLabels(
  segment: SegmentView,
  corruptions: readonly CorruptionView[],
  context: SegmentContext,
): SegmentFileLabel[] {
  const corrupt = new Set(corruptions.map(({ file }) => file));
  const findIndexKind = (kind: string) => INDEX_KINDS.find((candidate) => kind.endsWith(`.${candidate}`));
  const missing = corruptions
    .filter(
      (corruption) => corruption.segment === segment.baseOffset && isMissingFile(corruption.messages.found),
    )
    .map(({ file }) => ({
      name: file,
      label: context.t('segments.missing', { file: `.${findIndexKind(file) ?? ''}` }),
      isMissing: true,
    }));
  const existing = segment.files
    .filter(({ kind }) => kind !== 'log')
    .map((file) => ({
      name: file.name,
      label: `${formatFileLabel(file)} ${formatBytes(file.sizeBytes)}`,
      isMissing: false,
    }));
  const corruptFiles = [...existing.filter(({ name }) => corrupt.has(name)), ...missing];
  const files: SegmentFileLabel[] = [];
  let x = context.x + 2;
  for (const file of [...corruptFiles, ...existing.filter(({ name }) => !corrupt.has(name))]) {
    const isCorrupt = corrupt.has(file.name);
    const width = measureText(file.label, { size: 10.5 }) + (isCorrupt ? CORRUPTION_ICON_WIDTH : 0);
    if (x + width > context.x + context.width) break;
    files.push({ ...file, segment, x, width, isCorrupt });
    x += width + 16;
  }
  return files;
}

/** Width of the icon before a corrupt file's label. */
const CORRUPTION_ICON_WIDTH = 13;
const INDEX_KINDS = ['index', 'timeindex', 'txnindex'] as const;

/** Vertical bounds of a block's click target. */
export const SEGMENT_BLOCK_BOX = { y: BOX_TOP + 1, height: BOX_BOTTOM - BOX_TOP - 2 } as const;
