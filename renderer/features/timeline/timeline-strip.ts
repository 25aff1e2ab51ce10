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

/** Returns the colour token of a moment's mark. Only faults and outcomes stand out. */
function getColour({ item, kind }: Moment): string {
  if (kind === 'step' || kind === 'prelude') return 'text-3';
  switch (item.kind) {
    case 'append':
      if (item.mark === 'transactional') return 'text-3';
      return GLYPH_COLOURS[item.mark === 'deduplicated' ? 'holds' : item.mark];
    case 'cluster':
      return item.type === 'broker' && item.state === 'paused' ? 'process-paused' : 'status-aborted';
    case 'process':
      return GLYPH_COLOURS[item.state];
    default:
      return 'status-open';
  }
}

/** Draws a mark per moment on a slider from `start` to `end`. Identical marks on the same pixel are drawn once. */
export function drawMoments(
  moments: readonly Moment[],
  { start, end, width }: { readonly start: number; readonly end: number; readonly width: number },
): StripPath[] {
  const paths = new Map<string, Set<string>>();
  for (const moment of moments) {
    const { kind, seq } = moment;
    const x = Math.round(((seq - start) / (end - start)) * width);
    const colour = getColour(moment);
    paths.set(colour, (paths.get(colour) ?? new Set()).add(`M${x} 14${SHAPES[kind]}`));
  }
  return [...paths].map(([colour, marks]) => ({ colour, d: [...marks].join('') }));
}
