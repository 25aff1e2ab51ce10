/**
 * Marks are drawing primitives. Layout functions produce them without the DOM; `Marks.svelte` renders them as SVG and
 * `paint-marks.ts` on a canvas.
 */
import type { GlyphName } from '../glyphs/glyph-name.ts';

/** A token of tokens.css without `--`. */
export type Paint = string;

export interface ShapeStyle {
  readonly fill?: Paint;
  readonly stroke?: Paint;
  /** Stroke width in pixels. Defaults to 1. */
  readonly width?: number;
  /** Dash pattern in `stroke-dasharray` syntax. */
  readonly dash?: string;
  readonly opacity?: number;
  readonly hasRoundCaps?: boolean;
}

export type Mark =
  | (ShapeStyle & { readonly kind: 'path'; readonly d: string })
  | (ShapeStyle & {
      readonly kind: 'line';
      readonly x1: number;
      readonly y1: number;
      readonly x2: number;
      readonly y2: number;
    })
  | (ShapeStyle & {
      readonly kind: 'rect';
      readonly x: number;
      readonly y: number;
      readonly w: number;
      readonly h: number;
      readonly radius?: number;
    })
  | {
      readonly kind: 'text';
      readonly x: number;
      /** Baseline. */
      readonly y: number;
      readonly text: string;
      readonly size: number;
      readonly fill: Paint;
      readonly weight?: number;
      readonly font?: 'mono' | 'ui';
      readonly anchor?: 'start' | 'middle' | 'end';
    }
  | {
      readonly kind: 'glyph';
      readonly name: GlyphName;
      readonly x: number;
      readonly y: number;
      readonly size: number;
    };

type Point = readonly [x: number, y: number];
type Style<Kind> = Omit<Extract<Mark, { kind: Kind }>, 'kind' | 'x' | 'y' | 'w' | 'h' | 'text'>;

/** Returns a line between two points. */
export function drawLine([x1, y1]: Point, [x2, y2]: Point, style: ShapeStyle): Mark {
  return { kind: 'line', x1, y1, x2, y2, ...style };
}

/** Returns a text mark whose baseline passes through a point. */
export function drawText(text: string, [x, y]: Point, style: Style<'text'>): Mark {
  return { kind: 'text', x, y, text, ...style };
}

/** Returns a rectangle from its top left corner and size. */
export function drawRect([x, y]: Point, [w, h]: Point, style: Style<'rect'>): Mark {
  return { kind: 'rect', x, y, w, h, ...style };
}

/** Above this many marks a drawing is painted on a canvas. */
export const SVG_MARKS_MAX = 400;

/** Returns the SVG path of a rectangle with separate radii for its `left` and `right` corners. */
export function createCellPath(box: {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
  readonly left: number;
  readonly right: number;
}): string {
  const { x, y, w, h, left, right } = box;
  const corner = (r: number, dx: number, dy: number) => (r > 0 ? `a${r} ${r} 0 0 1 ${dx * r} ${dy * r}` : '');
  return (
    `M${x + left} ${y}H${x + w - right}${corner(right, 1, 1)}V${y + h - right}${corner(right, -1, 1)}` +
    `H${x + left}${corner(left, -1, -1)}V${y + left}${corner(left, 1, -1)}z`
  );
}
