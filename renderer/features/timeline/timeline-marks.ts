import { findFirstIndex } from '#core/base/find-first-index.ts';
import type { ClusterEventItem, FaultItem, TimelineItem } from '#core/lab-api/views/lab-views.ts';
import { getErrorColour } from '../../drawings/error-labels.ts';
import { GLYPH_COLOURS } from '../../drawings/glyphs/glyph-name.ts';
import { getStateStyle } from '../../drawings/glyphs/state-style.ts';
import { drawLine, drawRect, drawText, type Mark } from '../../drawings/marks/mark.ts';
import { measureText } from '../../drawings/marks/text-width.ts';
import { formatSeconds } from '../../i18n/format-units.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { formatTimelineItem } from './timeline-labels.ts';
import type {
  AppendStatus,
  FrameItem,
  ProcessItem,
  StateItem,
  StateSpan,
  TimelineAppend,
  TimelineRow,
} from './timeline-rows.ts';
import { getTickStyle } from './timeline-strip.ts';

/** Inputs for drawing a row. `x` maps Unix time in milliseconds to body pixels, and `y` is the row's centre. */
export interface RowContext {
  readonly x: (atMs: number) => number;
  readonly y: number;
  readonly width: number;
  /** The time at which ongoing spans end, as Unix time in milliseconds. */
  readonly nowMs: number;
  readonly fromMs: number;
  readonly toMs: number;
  /** Whether adjacent events are drawn as one bar with a count. */
  readonly isMerged: boolean;
  readonly t: Translate;
}

/** The clickable area of an event. */
export interface HitArea {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
  readonly item: TimelineItem;
}

export interface RowDrawing {
  readonly marks: Mark[];
  readonly hits: HitArea[];
}

const LABEL_FONT_SIZE = 10;

/** Returns the marks and hit areas of one timeline row. */
export function drawRow(row: TimelineRow, context: RowContext): RowDrawing {
  switch (row.kind) {
    case 'process':
      return drawProcess(row.spans, context);
    case 'frames':
      return context.isMerged
        ? drawMerged(sliceVisible(row.frames, context), context, (item) => item)
        : drawFrames(row.frames, context);
    case 'cluster':
      return drawClusterEvents(row.events, context);
    case 'states':
      return drawStates(row.spans, context);
    case 'appends':
      return drawAppends(row.appends, context);
  }
}

/** Returns the items within a time range by binary search. The list must be sorted by time. */
export function sliceVisible<T extends { readonly atMs: number }>(
  items: readonly T[],
  view: { readonly fromMs: number; readonly toMs: number },
): readonly T[] {
  return items.slice(
    findFirstIndex(items, ({ atMs }) => atMs >= view.fromMs),
    findFirstIndex(items, ({ atMs }) => atMs >= view.toMs + 1),
  );
}

/** Returns a span's ends in pixels, clipped to the body, or undefined if it is out of view. */
function clipSpan<S, I>(span: StateSpan<S, I>, context: RowContext): { a: number; b: number } | undefined {
  const toMs = span.toMs ?? context.nowMs;
  if (toMs < context.fromMs || span.fromMs > context.toMs) return undefined;
  return { a: Math.max(-4, context.x(span.fromMs)), b: Math.min(context.width + 4, context.x(toMs)) };
}

function drawProcess(spans: readonly StateSpan<string, ProcessItem>[], context: RowContext): RowDrawing {
  const marks: Mark[] = [];
  const hits: HitArea[] = [];
  const { y } = context;
  for (const span of spans) {
    const bounds = clipSpan(span, context);
    if (bounds === undefined) continue;
    const { a, b } = bounds;
    const w = Math.max(2, b - a);
    hits.push({ x: a, y: y - 6, w, h: 12, item: span.item });
    if (span.state === 'dead') {
      marks.push({ kind: 'glyph', name: 'dead', x: a - 1, y: y - 5, size: 10 });
    } else if (span.state === 'running') {
      marks.push(drawRect([a, y - 3], [w, 6], { radius: 1.5, fill: 'process-running' }));
    } else if (span.state === 'starting') {
      marks.push(drawLine([a, y], [b, y], { stroke: 'process-dead', width: 2, dash: '3 3' }));
    } else if (span.state === 'paused') {
      marks.push(...drawPausedSpan(span, { a, w }, context));
    } else if (span.state === 'fenced') {
      marks.push(
        drawRect([a, y - 3], [Math.max(3, w), 6], { radius: 1.5, stroke: 'process-fenced', width: 1.3 }),
        drawLine([a, y - 7], [a, y + 7], { stroke: 'process-fenced', width: 2 }),
      );
    }
  }
  return { marks, hits };
}

function drawPausedSpan(
  span: StateSpan<string, ProcessItem>,
  bounds: { readonly a: number; readonly w: number },
  context: RowContext,
): Mark[] {
  const { a, w } = bounds;
  const { y } = context;
  const marks: Mark[] = [drawRect([a, y - 5], [w, 10], { radius: 1.5, fill: 'hatch-paused' })];
  for (const x of span.toMs === null ? [a] : [a, a + w]) {
    marks.push(drawLine([x, y - 7], [x, y + 7], { stroke: 'process-paused', width: 2 }));
  }
  const seconds = formatSeconds((span.toMs ?? context.nowMs) - span.fromMs);
  const text = context.t('timeline.paused', { seconds });
  const textW = measureText(text, { size: LABEL_FONT_SIZE }) + 10;
  if (w > textW + 10) {
    const centre = a + w / 2;
    marks.push(
      drawRect([centre - textW / 2, y - 6], [textW, 12], { radius: 2, fill: 'bg-0' }),
      drawText(text, [centre, y + 3.5], { size: LABEL_FONT_SIZE, fill: 'process-paused', anchor: 'middle' }),
    );
  }
  return marks;
}

/** Draws a tick per request. Errors are taller and show their code if it fits. */
function drawFrames(frames: readonly FrameItem[], context: RowContext): RowDrawing {
  const marks: Mark[] = [];
  const hits: HitArea[] = [];
  const codes: Mark[] = [];
  const { y } = context;
  const visible = sliceVisible(frames, context);
  const errors = visible.filter((item) => item.frame.errorCode !== 0).map((item) => context.x(item.atMs));
  let lastLabelEndX = Number.NEGATIVE_INFINITY;
  let errorIndex = -1;
  for (const item of visible) {
    const x = context.x(item.atMs);
    const code = item.frame.errorCode;
    const half = code === 0 ? 4 : 6;
    const stroke = code === 0 ? 'text-2' : getErrorColour(code);
    marks.push(drawLine([x, y - half], [x, y + half], { stroke, width: code === 0 ? 1.4 : 2 }));
    hits.push({ x: x - 3, y: y - 7, w: 6, h: 14, item });
    if (code === 0) continue;
    errorIndex++;
    const text = String(code);
    const w = measureText(text, { size: 10.5, weight: 600 });
    const next = errors[errorIndex + 1] ?? Number.POSITIVE_INFINITY;
    const goesRight = next > x + w + 8;
    const left = goesRight ? x + 5 : x - 5 - w;
    if (left < lastLabelEndX + 2) continue;
    lastLabelEndX = Math.max(x, left + w);
    codes.push(
      drawRect([left - 2, y - 6], [w + 4, 12], { fill: 'bg-0' }),
      drawText(text, [left, y + 3.5], { size: 10.5, weight: 600, fill: stroke }),
    );
  }
  return { marks: [...marks, ...codes], hits };
}

/** Draws a tick per event. Those of a broker's state are taller and show its node ID. */
function drawClusterEvents(
  events: readonly (ClusterEventItem | FaultItem)[],
  context: RowContext,
): RowDrawing {
  const { marks, hits } = drawGaps(events, context);
  const { y } = context;
  for (const item of sliceVisible(events, context)) {
    if (item.kind === 'cluster' && item.type === 'gap') continue;
    const x = context.x(item.atMs);
    const { colour, isTall } = getTickStyle(item);
    const half = isTall ? 7 : 4;
    marks.push(drawLine([x, y - half], [x, y + half], { stroke: colour, width: 2 }));
    hits.push({ x: x - 3, y: y - 7, w: 6, h: 14, item });
    if (isTall && item.kind === 'cluster' && item.nodeId !== undefined)
      marks.push(
        drawText(String(item.nodeId), [x - 4, y + 3.5], {
          size: LABEL_FONT_SIZE,
          fill: colour,
          anchor: 'end',
        }),
      );
  }
  return { marks, hits };
}

/** Draws each period whose requests were not recorded as a dashed bar, with their number if it fits. */
function drawGaps(events: readonly (ClusterEventItem | FaultItem)[], context: RowContext): RowDrawing {
  const marks: Mark[] = [];
  const hits: HitArea[] = [];
  const { y, t } = context;
  const reports = events.filter((item) => item.kind === 'cluster').filter((item) => item.type === 'gap');
  for (const item of new Map(reports.map((report) => [report.gap.id, report])).values()) {
    const bounds = clipSpan({ ...item.gap, state: 'gap', item }, context);
    if (bounds === undefined) continue;
    const { a, b } = bounds;
    const w = Math.max(4, b - a);
    marks.push(
      drawRect([a, y - 6], [w, 12], { radius: 2, fill: 'bg-0', stroke: 'text-2', width: 1, dash: '3 2' }),
    );
    hits.push({ x: a, y: y - 6, w, h: 12, item });
    const start = Math.max(a, 0) + 6;
    const labels = [formatTimelineItem(item, t), t('timeline.kindGap')];
    const text = labels.find((label) => measureText(label, { size: LABEL_FONT_SIZE }) <= b - start - 4);
    if (text) marks.push(drawText(text, [start, y + 3.5], { size: LABEL_FONT_SIZE, fill: 'text-2' }));
  }
  return { marks, hits };
}

function drawStates(spans: readonly StateSpan<string, StateItem>[], context: RowContext): RowDrawing {
  const marks: Mark[] = [];
  const hits: HitArea[] = [];
  const { y } = context;
  for (const span of spans) {
    const bounds = clipSpan(span, context);
    if (bounds === undefined) continue;
    const { a, b } = bounds;
    const width = b - a;
    if (width < 0.6) continue;
    const { colour, shape } = getStateStyle(span.state);
    const isIdleState = shape === 'ring' || shape === 'filled' || shape === 'slashed';
    const box = { x: a + 0.5, y: y - 5.5, w: Math.max(1.5, width - 1), h: 11, radius: 2 };
    marks.push(
      { kind: 'rect', ...box, fill: colour, opacity: isIdleState ? 0.13 : 0.22 },
      { kind: 'rect', ...box, stroke: colour, width: 1, ...(shape === 'dashed' ? { dash: '3 2' } : {}) },
    );
    hits.push({ x: a, y: y - 6, w: Math.max(4, width), h: 12, item: span.item });
    const labels = [`${span.state} e${span.item.epoch}`, span.state];
    const start = Math.max(a, 0) + 6;
    const text = labels.find((label) => measureText(label, { size: LABEL_FONT_SIZE }) <= b - start - 4);
    if (text) marks.push(drawText(text, [start, y + 3.5], { size: LABEL_FONT_SIZE, fill: colour }));
  }
  return { marks, hits };
}

const FILLED_STATUSES: ReadonlySet<AppendStatus> = new Set(['committed', 'plain', 'marker-commit']);

function drawAppends(appends: readonly TimelineAppend[], context: RowContext): RowDrawing {
  const baseline: Mark = drawLine(
    [Math.max(0, context.x(0)), context.y + 5],
    [Math.min(context.width, context.x(context.nowMs)), context.y + 5],
    { stroke: 'line-strong' },
  );
  const visible = sliceVisible(appends, context);
  if (context.isMerged) {
    const merged = drawMerged(visible, context, (append) => append.item);
    return { marks: [baseline, ...merged.marks], hits: merged.hits };
  }
  const marks: Mark[] = [baseline];
  const hits: HitArea[] = [];
  for (const append of visible) {
    const x = context.x(append.atMs);
    marks.push(...drawAppend(append.status, x, context.y));
    hits.push({ x: x - 5, y: context.y - 8, w: 10, h: 15, item: append.item });
  }
  return { marks, hits };
}

/** Draws a small status symbol for an append. Markers are taller. */
function drawAppend(status: AppendStatus, x: number, y: number): Mark[] {
  const stroke = GLYPH_COLOURS[status];
  const fill = FILLED_STATUSES.has(status) ? stroke : 'bg-0';
  switch (status) {
    case 'marker-commit':
    case 'marker-abort':
      return [
        { kind: 'path', d: `M${x - 2.2} ${y + 5}V${y - 3}l2.2-4 2.2 4V${y + 5}z`, fill, stroke, width: 1.3 },
      ];
    case 'rejected':
    case 'duplicate':
    case 'holds':
    case 'gap':
      return [{ kind: 'glyph', name: status, x: x - 6, y: y - 6, size: 12 }];
    default: {
      const dash = status === 'open' ? { dash: '2 1.5' } : {};
      const block: Mark = drawRect([x - 3, y - 2], [6, 7], { radius: 1, fill, stroke, width: 1.3, ...dash });
      if (status !== 'aborted') return [block];
      return [block, drawLine([x - 4.5, y + 6], [x + 4.5, y - 3], { stroke, width: 1.3 })];
    }
  }
}

/** Maximum distance in pixels between events in one bar. */
const MERGE_DISTANCE_PX = 5;

/** Draws clusters of events as bars, with the event count if it fits. */
function drawMerged<T extends { readonly atMs: number }>(
  items: readonly T[],
  context: RowContext,
  toTimelineItem: (item: T) => TimelineItem,
): RowDrawing {
  const marks: Mark[] = [];
  const hits: HitArea[] = [];
  const { y } = context;
  let index = 0;
  while (index < items.length) {
    const first = items[index];
    if (first === undefined) break;
    const start = context.x(first.atMs);
    let end = start;
    let count = 0;
    while (index < items.length) {
      const next = items[index];
      const x = next === undefined ? start : context.x(next.atMs);
      if (count > 0 && (x - end > MERGE_DISTANCE_PX || x - start > 60)) break;
      end = x;
      count++;
      index++;
    }
    const w = Math.max(2, end - start);
    const height = Math.min(12, 4 + Math.log2(count + 1));
    marks.push(drawRect([start, y - height / 2], [w, height], { radius: 1, fill: 'text-3' }));
    hits.push({ x: start - 1, y: y - 7, w: w + 2, h: 14, item: toTimelineItem(first) });
    const text = String(count);
    if (count > 1 && measureText(text, { size: 10 }) + 6 < w) {
      marks.push(
        drawText(text, [start + w / 2, y + 3.5], { size: 10, fill: 'bg-0', anchor: 'middle', weight: 600 }),
      );
    }
  }
  return { marks, hits };
}
