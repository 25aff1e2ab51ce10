import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import { getErrorColour } from '../../drawings/error-labels.ts';
import { GLYPH_COLOURS } from '../../drawings/glyphs/glyph-name.ts';
import type { AxisView } from './timeline-axis.ts';

/** All ticks of one colour in the collapsed timeline. */
export interface StripPath {
  /** Colour token. */
  readonly colour: string;
  readonly d: string;
}

/** Returns the colour token and height of an event's tick. */
export function getTickStyle(item: TimelineItem): { readonly colour: string; readonly isTall: boolean } {
  switch (item.kind) {
    case 'append':
      if (item.mark === 'transactional' || item.mark === 'plain') return { colour: 'text-2', isTall: false };
      return { colour: GLYPH_COLOURS[item.mark === 'deduplicated' ? 'holds' : item.mark], isTall: true };
    case 'frame':
      return item.frame.errorCode === 0
        ? { colour: 'text-3', isTall: false }
        : { colour: getErrorColour(item.frame.errorCode), isTall: false };
    case 'cluster': {
      if (item.type === 'leadership') return { colour: 'text-2', isTall: false };
      const state = item.type === 'truncation' ? undefined : item.state;
      const colour =
        state === 'running' ? 'process-running' : state === 'paused' ? 'process-paused' : 'status-aborted';
      return { colour, isTall: state !== undefined };
    }
    case 'fault':
      return { colour: 'status-open', isTall: true };
    case 'process':
      return { colour: GLYPH_COLOURS[item.state], isTall: false };
    case 'state':
      return { colour: 'text-3', isTall: false };
  }
}

/** Draws a tick per event for the collapsed timeline. Identical ticks on the same pixel are drawn once. */
export function drawStrip(
  items: readonly TimelineItem[],
  options: { readonly view: AxisView; readonly startedAtMs: number; readonly width: number },
): StripPath[] {
  const { view, startedAtMs, width } = options;
  const paths = new Map<string, { d: string; readonly drawn: Set<number> }>();
  for (const item of items) {
    const x = Math.round(((item.atMs - startedAtMs - view.from) / (view.to - view.from)) * width);
    if (x < 0 || x > width) continue;
    const { colour, isTall } = getTickStyle(item);
    const path = paths.get(colour) ?? { d: '', drawn: new Set<number>() };
    const key = 2 * x + Number(isTall);
    if (path.drawn.has(key)) continue;
    path.drawn.add(key);
    path.d += `M${x + 0.5} ${isTall ? '3v14' : '6v8'}`;
    paths.set(colour, path);
  }
  return [...paths].map(([colour, { d }]) => ({ colour, d }));
}
