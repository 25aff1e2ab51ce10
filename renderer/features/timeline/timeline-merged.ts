/** Above 2,000 events in view, neighbours merge into bars with a count. */
import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import { drawRect, drawText, type Mark } from '../../drawings/marks/mark.ts';
import { measureText } from '../../drawings/marks/text-width.ts';
import type { HitArea, RowContext, RowDrawing } from './timeline-scene.ts';

/** Maximum distance in pixels between events in one bar. */
const MERGE_DISTANCE = 5;

/** Draws clusters of events as bars, with the event count if it fits. */
export function drawMerged<T extends { readonly atMs: number }>(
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
      if (count > 0 && (x - end > MERGE_DISTANCE || x - start > 60)) break;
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
