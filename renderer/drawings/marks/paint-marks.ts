/** Canvas rendering for drawings with too many marks for SVG. The geometry is identical in both. */

import { createSubscriber } from 'svelte/reactivity';
import { GLYPH_COLOURS } from '../glyphs/glyph-name.ts';
import { GLYPH_SHAPES } from '../glyphs/glyph-shapes.ts';
import type { Mark, ShapeStyle } from './mark.ts';
import type { TextStyle } from './text-width.ts';

/** Resolves colour and font tokens from an element's computed style. */
export class CanvasPalette {
  readonly #style: CSSStyleDeclaration;
  readonly #values = new Map<string, string>();

  constructor(element: Element) {
    this.#style = getComputedStyle(element);
  }

  /** Returns the value of a token and caches it. */
  resolveToken(token: string): string {
    let value = this.#values.get(token);
    if (value === undefined) {
      value = this.#style.getPropertyValue(`--${token}`).trim();
      this.#values.set(token, value);
    }
    return value;
  }

  resolveFont(mark: TextStyle): string {
    const family = this.resolveToken(mark.font === 'ui' ? 'font-ui' : 'font-mono');
    return `${mark.weight ?? 400} ${mark.size}px ${family}`;
  }
}

/** Paints marks in order. The context must already be transformed to the drawing's coordinates. */
export function paintMarks(
  context: CanvasRenderingContext2D,
  marks: readonly Mark[],
  palette: CanvasPalette,
): void {
  for (const mark of marks) {
    if (mark.kind === 'text') paintText(context, mark, palette);
    else if (mark.kind === 'glyph') paintGlyph(context, mark, palette);
    else paintShape(context, toPath(mark), mark, palette);
  }
}

function toPath(mark: Mark & { readonly kind: 'path' | 'line' | 'rect' }): Path2D {
  if (mark.kind === 'path') return new Path2D(mark.d);
  const path = new Path2D();
  if (mark.kind === 'line') {
    path.moveTo(mark.x1, mark.y1);
    path.lineTo(mark.x2, mark.y2);
  } else {
    path.roundRect(mark.x, mark.y, Math.max(0, mark.w), Math.max(0, mark.h), mark.radius ?? 0);
  }
  return path;
}

function paintShape(
  context: CanvasRenderingContext2D,
  path: Path2D,
  style: ShapeStyle,
  palette: CanvasPalette,
): void {
  context.globalAlpha = style.opacity ?? 1;
  if (style.fill !== undefined) {
    context.fillStyle = palette.resolveToken(style.fill);
    context.fill(path);
  }
  if (style.stroke !== undefined) {
    context.strokeStyle = palette.resolveToken(style.stroke);
    context.lineWidth = style.width ?? 1;
    context.lineJoin = 'round';
    context.lineCap = style.hasRoundCaps ? 'round' : 'butt';
    context.setLineDash(style.dash === undefined ? [] : style.dash.split(' ').map(Number));
    context.stroke(path);
    context.setLineDash([]);
  }
  context.globalAlpha = 1;
}

function paintText(
  context: CanvasRenderingContext2D,
  mark: Mark & { readonly kind: 'text' },
  palette: CanvasPalette,
): void {
  context.font = palette.resolveFont(mark);
  context.textRendering = 'geometricPrecision';
  context.fillStyle = palette.resolveToken(mark.fill);
  context.textAlign = mark.anchor === 'middle' ? 'center' : (mark.anchor ?? 'start');
  context.textBaseline = 'alphabetic';
  context.fillText(mark.text, mark.x, mark.y);
}

function paintGlyph(
  context: CanvasRenderingContext2D,
  mark: Mark & { readonly kind: 'glyph' },
  palette: CanvasPalette,
): void {
  const ink = GLYPH_COLOURS[mark.name];
  context.save();
  context.translate(mark.x, mark.y);
  context.scale(mark.size / 12, mark.size / 12);
  for (const { d, fill, stroke, ...line } of GLYPH_SHAPES[mark.name]) {
    const paints = {
      ...(fill && { fill: ink }),
      ...(stroke && { stroke: stroke === 'ink' ? ink : 'status-on' }),
    };
    paintShape(context, new Path2D(d), { ...line, ...paints, hasRoundCaps: !line.dash }, palette);
  }
  context.restore();
}

let version = 0;

const subscribe = createSubscriber((update) => {
  const onChange = () => {
    version++;
    update();
  };
  const observer = new MutationObserver(onChange);
  observer.observe(document.documentElement, { attributeFilter: ['data-theme', 'style', 'class'] });
  const system = matchMedia('(prefers-color-scheme: dark)');
  system.addEventListener('change', onChange);
  document.fonts.addEventListener('loadingdone', onChange);
  return () => {
    observer.disconnect();
    system.removeEventListener('change', onChange);
    document.fonts.removeEventListener('loadingdone', onChange);
  };
});

/** Returns a reactive counter that increases when colours or fonts change and canvases must be repainted. */
export function getThemeVersion(): number {
  subscribe();
  return version;
}
