import { abbreviateNamePrefix } from '#core/lab-api/name-prefix.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import { drawLine, drawText, type Mark } from '../../drawings/marks/mark.ts';
import { fitMiddle } from '../../drawings/marks/text-width.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';
import { type AxisTick, type AxisView, computeTicks, formatTick } from './timeline-axis.ts';
import { drawRow, type HitArea, sliceVisible } from './timeline-marks.ts';
import { fitRows, type TimelineRow } from './timeline-rows.ts';

export const LABEL_WIDTH = 120;
const RIGHT_MARGIN = 14;
export const AXIS_HEIGHT = 17;
/** Lets the demo's six rows fit in the smallest timeline. */
const ROW_HEIGHT_MIN = 13;
const ROW_HEIGHT_MAX = 30;
const TOP_GAP = 2;
/** Above this many visible events, adjacent ones are drawn as one bar. */
const UNMERGED_EVENTS_MAX = 2000;

export interface TimelineLayoutOptions {
  /** Width of the whole drawing in pixels. */
  readonly width: number;
  readonly height: number;
  readonly view: AxisView;
  readonly startedAtMs: number;
  /** The time at which ongoing spans end. */
  readonly nowMs: number;
  readonly selected: TimelineItem | undefined;
  /** Shows all rows even if they overflow the height. */
  readonly isExpanded: boolean;
  readonly t: Translate;
}

export interface TimelineScene {
  readonly bodyWidth: number;
  /** Height of all rows that are drawn. */
  readonly bodyHeight: number;
  readonly rowHeight: number;
  readonly labels: readonly Mark[];
  readonly axis: readonly Mark[];
  readonly body: readonly Mark[];
  readonly hits: readonly HitArea[];
  readonly hiddenCount: number;
}

/**
 * Converts rows to marks and hit areas without using the DOM. The labels, the axis and the clipped body are separate
 * drawings. Body coordinates are relative to the body's left edge.
 */
export function layoutTimeline(
  allRows: readonly TimelineRow[],
  options: TimelineLayoutOptions,
): TimelineScene {
  const { width, height, view, startedAtMs, nowMs, t } = options;
  const bodyWidth = Math.max(1, width - LABEL_WIDTH - RIGHT_MARGIN);
  const availableHeight = Math.max(ROW_HEIGHT_MIN, height - AXIS_HEIGHT - TOP_GAP - 2);
  const count = options.isExpanded
    ? allRows.length
    : Math.max(1, Math.floor(availableHeight / ROW_HEIGHT_MIN));
  const { rows, hiddenCount } = fitRows(allRows, { count, selected: options.selected });
  const slots = rows.length + (hiddenCount > 0 ? 1 : 0);
  const rowHeight = Math.min(ROW_HEIGHT_MAX, Math.max(ROW_HEIGHT_MIN, availableHeight / Math.max(1, slots)));
  const x = (atMs: number) => ((atMs - startedAtMs - view.from) / (view.to - view.from)) * bodyWidth;
  const span = { fromMs: startedAtMs + view.from, toMs: startedAtMs + view.to };
  const isMerged = countVisibleEvents(rows, span) > UNMERGED_EVENTS_MAX;
  const body: Mark[] = [];
  const hits: HitArea[] = [];
  rows.forEach((row, index) => {
    const y = TOP_GAP + (index + 0.5) * rowHeight;
    const drawing = drawRow(row, { x, y, width: bodyWidth, nowMs, ...span, isMerged, t });
    body.push(...drawing.marks);
    hits.push(...drawing.hits);
  });
  const bodyHeight = TOP_GAP + slots * rowHeight;
  return {
    bodyWidth,
    bodyHeight,
    rowHeight,
    labels: drawLabels(rows, rowHeight, t),
    axis: drawAxis(options, bodyWidth, Math.max(bodyHeight, height - AXIS_HEIGHT)),
    body: [...drawRowSeparators(rows, rowHeight, bodyWidth), ...body],
    hits,
    hiddenCount,
  };
}

function countVisibleEvents(
  rows: readonly TimelineRow[],
  span: { readonly fromMs: number; readonly toMs: number },
): number {
  return rows.reduce((sum, row) => {
    if (row.kind === 'frames') return sum + sliceVisible(row.frames, span).length;
    if (row.kind === 'appends') return sum + sliceVisible(row.appends, span).length;
    return sum;
  }, 0);
}

/** Returns the label of a row. */
export function formatRowLabel(row: TimelineRow, t: Translate): string {
  switch (row.kind) {
    case 'process': {
      const { id, workspace } = row.process;
      const label = toProcessLabel(id);
      return workspace === null ? label : `${label} (${t(`workspace.${workspace}`)})`;
    }
    case 'frames':
      return row.client === undefined ? t('timeline.frames') : toProcessLabel(row.client);
    case 'cluster':
      return t('timeline.cluster');
    case 'states':
      return row.transactionalId;
    case 'appends':
      return row.partition;
  }
}

function drawLabels(rows: readonly TimelineRow[], rowHeight: number, t: Translate): Mark[] {
  return rows.map((row, index) =>
    drawText(
      fitMiddle(abbreviateNamePrefix(formatRowLabel(row, t)), LABEL_WIDTH - 18, { size: 11 }),
      [12, TOP_GAP + (index + 0.5) * rowHeight + 3.5],
      { size: 11, fill: 'text-2' },
    ),
  );
}

/** Draws row separators, emphasised where the row kind changes. */
function drawRowSeparators(rows: readonly TimelineRow[], rowHeight: number, width: number): Mark[] {
  return rows.slice(1).map((row, index) => {
    const y = TOP_GAP + (index + 1) * rowHeight;
    const isNewKind = rows[index]?.kind !== row.kind;
    return drawLine([0, y], [width, y], { stroke: 'line', opacity: isNewKind ? 1 : 0.35 });
  });
}

function drawAxis(options: TimelineLayoutOptions, bodyWidth: number, height: number): Mark[] {
  const { view, t } = options;
  return computeTicks(view, bodyWidth).flatMap((tick): Mark[] => {
    const x = LABEL_WIDTH + ((tick.atMs - view.from) / (view.to - view.from)) * bodyWidth;
    return [
      drawLine([x, AXIS_HEIGHT], [x, AXIS_HEIGHT + height], { stroke: 'line', opacity: 0.7 }),
      drawText(formatTickWithUnit(tick, t), [x, 11], { size: 10, fill: 'text-3', anchor: 'middle' }),
    ];
  });
}

function formatTickWithUnit(tick: AxisTick, t: Translate): string {
  const label = formatTick(tick);
  return label.includes(':') ? label : t('timeline.seconds', { n: label });
}

/** Returns the nearest hit area within 5 px of a point. Ties go to the narrowest, then to the last drawn. */
export function findHit(hits: readonly HitArea[], x: number, y: number): HitArea | undefined {
  let found: HitArea | undefined;
  let best = Number.POSITIVE_INFINITY;
  for (const hit of hits) {
    if (y < hit.y - 2 || y > hit.y + hit.h + 2) continue;
    const distance = Math.max(hit.x - x, 0, x - hit.x - hit.w);
    if (distance > 5) continue;
    const rank = distance * 1000 + hit.w;
    if (rank <= best) {
      best = rank;
      found = hit;
    }
  }
  return found;
}
