import type { MomentView } from '#core/lab-api/views/moment-views.ts';

/** All marks of one colour on the slider. */
export interface StripPath {
  /** Colour token. */
  readonly colour: string;
  readonly d: string;
}

/** SVG path commands from a point on the slider's line: a triangle above it, a tall bar or a short tick. */
const SHAPES = { fault: 'v-6l-3-5h6l-3 5', outcome: 'm0-7v14', step: 'm0-3v6' } as const;

type Moment = Pick<MomentView, 'name' | 'seq' | 'isFault'>;

/** The colour tokens of the moments that are outcomes. */
const OUTCOME_COLOURS: { readonly [Name in Moment['name']]?: string } = {
  committed: 'status-committed',
  processed: 'status-committed',
  deduplicated: 'status-committed',
  aborted: 'status-aborted',
  duplicated: 'status-duplicate',
  outputDuplicated: 'status-duplicate',
  zombie: 'status-rejected',
  fenced: 'status-rejected',
  groupFenced: 'status-rejected',
  rejected: 'status-rejected',
};

function getMark({ name, isFault }: Moment): readonly [shape: string, colour: string] {
  const colour = OUTCOME_COLOURS[name];
  if (colour !== undefined) return [SHAPES.outcome, colour];
  return isFault ? [SHAPES.fault, 'status-open'] : [SHAPES.step, 'text-3'];
}

/** Draws a mark per moment on a slider from `start` to `end`. Identical marks on the same pixel are drawn once. */
export function drawMoments(
  moments: readonly Moment[],
  { start, end, width }: { readonly start: number; readonly end: number; readonly width: number },
): StripPath[] {
  const paths = new Map<string, Set<string>>();
  for (const moment of moments) {
    const x = Math.round(((moment.seq - start) / (end - start)) * width);
    const [shape, colour] = getMark(moment);
    paths.set(colour, (paths.get(colour) ?? new Set()).add(`M${x} 14${shape}`));
  }
  return [...paths].map(([colour, marks]) => ({ colour, d: [...marks].join('') }));
}
