import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import { getErrorColour } from '../../drawings/error-labels.ts';
import { GLYPH_COLOURS } from '../../drawings/glyphs/glyph-name.ts';
import type { Moment } from './moments.ts';

/** All marks of one colour on the slider. */
export interface StripPath {
  /** Colour token. */
  readonly colour: string;
  readonly d: string;
}

/** SVG path commands from a point on the slider's line: a triangle above it, a tall bar or a short tick. */
const SHAPES = { fault: 'v-6l-3-5h6l-3 5', outcome: 'm0-7v14', step: 'm0-3v6', prelude: 'm0-3v6' } as const;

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
      if (item.type === 'leadership' || item.type === 'gap') return { colour: 'text-2', isTall: false };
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

/** Draws a mark per moment on a slider from `start` to `end`. Identical marks on the same pixel are drawn once. */
export function drawMoments(
  moments: readonly Moment[],
  { start, end, width }: { readonly start: number; readonly end: number; readonly width: number },
): StripPath[] {
  const paths = new Map<string, Set<string>>();
  for (const { item, kind, seq } of moments) {
    const x = Math.round(((seq - start) / (end - start)) * width);
    const colour = kind === 'fault' || kind === 'outcome' ? getTickStyle(item).colour : 'text-3';
    paths.set(colour, (paths.get(colour) ?? new Set()).add(`M${x} 14${SHAPES[kind]}`));
  }
  return [...paths].map(([colour, marks]) => ({ colour, d: [...marks].join('') }));
}
