import type { GlyphName } from './glyph-name.ts';

/**
 * One path of a glyph on a 12 × 12 grid, rendered as SVG or with Path2D. `ink` is the glyph's colour, and `cut` is the
 * contrasting colour drawn on a filled glyph.
 */
export interface GlyphShape {
  readonly d: string;
  readonly fill?: 'ink';
  readonly stroke?: 'ink' | 'cut';
  readonly width?: number;
  readonly dash?: string;
}

/** Returns the SVG path of a circle. */
export function createCirclePath(cx: number, cy: number, r: number): string {
  return `M${cx - r} ${cy}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0z`;
}

/** Returns the SVG path of a rounded square. */
function createSquarePath(x: number, y: number, size: number, radius: number): string {
  const side = size - 2 * radius;
  const arc = (dx: number, dy: number) => `a${radius} ${radius} 0 0 1 ${dx} ${dy}`;
  return `M${x + radius} ${y}h${side}${arc(radius, radius)}v${side}${arc(-radius, radius)}h${-side}${arc(-radius, -radius)}v${-side}${arc(radius, -radius)}z`;
}

const POST: GlyphShape = { d: 'M2.5 12V3.5L6 0l3.5 3.5V12z', fill: 'ink' };
const RING: readonly GlyphShape[] = [{ d: createCirclePath(6, 6, 3.8), stroke: 'ink', width: 1.4 }];

export const GLYPH_SHAPES: Readonly<Record<GlyphName, readonly GlyphShape[]>> = {
  plain: [{ d: createCirclePath(6, 6, 2.2), fill: 'ink' }],
  open: [{ d: createCirclePath(6, 6, 4.2), stroke: 'ink', width: 1.6 }],
  committed: [{ d: 'M1.8 6.4l2.9 3 5.5-6.8', stroke: 'ink', width: 1.8 }],
  aborted: [{ d: `${createCirclePath(6, 6, 4.5)}M2.9 9.1l6.2-6.2`, stroke: 'ink', width: 1.5 }],
  'marker-commit': [POST],
  'marker-abort': [POST, { d: 'M4 9l4-4', stroke: 'cut', width: 1.3 }],
  rejected: [{ d: 'M2 2l8 8M10 2l-8 8', stroke: 'ink', width: 2.2 }],
  duplicate: [
    { d: createSquarePath(1, 1, 7, 1.5), stroke: 'ink', width: 1.3 },
    { d: createSquarePath(4, 4, 7, 1.5), fill: 'ink' },
  ],
  gap: [{ d: createSquarePath(1.5, 1.5, 9, 2), stroke: 'ink', width: 1.2, dash: '1.2 2' }],
  notStarted: RING,
  starting: [{ d: createCirclePath(6, 6, 3.8), stroke: 'ink', width: 1.4, dash: '3 2' }],
  running: [{ d: 'M3.5 2.2v7.6L10 6z', fill: 'ink' }],
  paused: [
    {
      d: 'M6 1v10M1.7 3.5l8.6 5M10.3 3.5l-8.6 5M4.6 1.8 6 3.2l1.4-1.4M4.6 10.2 6 8.8l1.4 1.4',
      stroke: 'ink',
      width: 1.3,
    },
  ],
  fenced: [
    {
      d: 'M1.2 11V4.5L2.4 3l1.2 1.5V11zM4.8 11V3L6 1.3 7.2 3v8zM8.4 11V4.5L9.6 3l1.2 1.5V11z',
      fill: 'ink',
    },
    { d: 'M.2 7.2h11.6', stroke: 'ink', width: 1.3 },
  ],
  dead: [{ d: 'M2.5 2.5l7 7M9.5 2.5l-7 7', stroke: 'ink', width: 1.9 }],
  holds: [{ d: 'M2 6.5l2.8 2.8L10 3', stroke: 'ink', width: 1.9 }],
  depends: [{ d: 'M6 11V6.5M6 6.5 2.5 2M6 6.5 9.5 2', stroke: 'ink', width: 1.7 }],
  contradicted: [{ d: 'M2 4.3h8M2 7.7h8M8 1.5l-4 9', stroke: 'ink', width: 1.4 }],
  fails: [
    { d: 'M6 1.5v5.5', stroke: 'ink', width: 2.2 },
    { d: createCirclePath(6, 10, 1.3), fill: 'ink' },
  ],
  inconclusive: [
    { d: 'M3.6 3.8a2.4 2.4 0 1 1 3.6 2C6.4 6.3 6 6.6 6 7.4', stroke: 'ink', width: 1.6 },
    { d: createCirclePath(6, 10.3, 1.1), fill: 'ink' },
  ],
  observed: [{ d: 'M2.5 10V6.5M6 10V2M9.5 10V4.5', stroke: 'ink', width: 1.8 }],
  notRun: RING,
  waiting: [
    { d: createCirclePath(6, 6, 4.5), stroke: 'ink', width: 1.4 },
    { d: 'M6 3.5V6l1.7 1.2', stroke: 'ink', width: 1.4 },
  ],
};
