/** Draws the background, border and sharp shadows of a CSS box. Blurred shadows are decoration and are omitted. */
import {
  type Attributes,
  type Box,
  isVisibleColour,
  type SvgDocument,
  tag,
  toPaint,
} from './svg-document.ts';

/** Splits a computed list at the commas that are outside a colour function. */
const LIST_SEPARATOR = /, (?![^(]*\))/;
const COLOUR = /(?:rgba?|color)\([^)]*\)/;
const LINEAR_GRADIENT = /(repeating-)?linear-gradient\(((?:[^()]|\([^)]*\))*)\)/g;
const SIDE_ANGLES: { readonly [side: string]: number } = { 'to top': 0, 'to right': 90, 'to left': 270 };

/** Returns the markup of one box of an element. */
export function drawBox(box: Box, style: CSSStyleDeclaration, svg: SvgDocument): string {
  const border = Number.parseFloat(style.borderLeftWidth);
  const inner = { x: box.x + border, y: box.y, width: box.width - 2 * border, height: box.height };
  const fills = [
    ...(isVisibleColour(style.backgroundColor) ? [toPaint('fill', style.backgroundColor)] : []),
    ...[...style.backgroundImage.matchAll(LINEAR_GRADIENT)].toReversed().map(([, repeating, list = '']) => ({
      fill: defineGradient(list, repeating !== undefined, inner, svg),
    })),
  ];
  return [
    ...fills.map((fill) => drawOutline(box, style, fill)),
    ...style.boxShadow.split(LIST_SEPARATOR).map((shadow) => drawShadow(shadow, box, style)),
    drawBorder(box, style),
  ].join('');
}

/** Returns a box as a rectangle with its corner radius, reduced by `inset` pixels on every side. */
export function drawOutline(box: Box, style: CSSStyleDeclaration, attributes: Attributes, inset = 0): string {
  const width = Math.max(0, box.width - 2 * inset);
  const height = Math.max(0, box.height - 2 * inset);
  const declared = style.borderTopLeftRadius;
  const radius = Number.parseFloat(declared) * (declared.endsWith('%') ? box.width / 100 : 1);
  const rx = radius > Math.max(0, inset) ? Math.min(radius - inset, width / 2, height / 2) : undefined;
  return tag('rect', { x: box.x + inset, y: box.y + inset, width, height, rx, ...attributes });
}

/** Defines the SVG equivalent of a computed `linear-gradient()` with the arguments `list`. */
function defineGradient(list: string, isRepeating: boolean, box: Box, svg: SvgDocument): string {
  const parts = list.split(LIST_SEPARATOR);
  const direction = COLOUR.test(parts[0] ?? '') ? '' : (parts.shift() ?? '');
  const degrees = direction.endsWith('deg') ? Number.parseFloat(direction) : (SIDE_ANGLES[direction] ?? 180);
  const [dx, dy] = [Math.sin((degrees * Math.PI) / 180), -Math.cos((degrees * Math.PI) / 180)];
  const length = Math.abs(box.width * dx) + Math.abs(box.height * dy);
  const stops = parts.flatMap((part, index) => {
    const colour = COLOUR.exec(part)?.[0] ?? '';
    const positions = part.slice(colour.length).trim() || `${(100 * index) / (parts.length - 1)}%`;
    return positions
      .split(' ')
      .map((at) => ({ colour, at: Number.parseFloat(at) * (at.endsWith('%') ? length / 100 : 1) }));
  });
  const period = (isRepeating ? stops.at(-1)?.at : length) || 1;
  const [x1, y1] = [box.x + (box.width - dx * length) / 2, box.y + (box.height - dy * length) / 2];
  const line = { x1, y1, x2: x1 + dx * period, y2: y1 + dy * period };
  return svg.define(
    'linearGradient',
    { ...line, gradientUnits: 'userSpaceOnUse', spreadMethod: isRepeating ? 'repeat' : undefined },
    stops.map(({ colour, at }) => tag('stop', { offset: at / period, ...toPaint('stop', colour) })).join(''),
  );
}

/** Draws a shadow that forms a ring around the box, or an inset bar at its left edge. */
function drawShadow(shadow: string, box: Box, style: CSSStyleDeclaration): string {
  const colour = COLOUR.exec(shadow)?.[0] ?? '';
  const [left = 0, , blur, spread = 0] = shadow.slice(colour.length).trim().split(' ').map(Number.parseFloat);
  if (blur !== 0) return '';
  const isInset = shadow.endsWith('inset');
  if (isInset && left > 0)
    return tag('rect', { x: box.x, y: box.y, width: left, height: box.height, ...toPaint('fill', colour) });
  if (spread === 0) return '';
  const inset = isInset ? Number.parseFloat(style.borderTopWidth) + spread / 2 : -spread / 2;
  return drawOutline(box, style, toStroke({ colour, width: spread, kind: 'solid' }), inset);
}

interface Edge {
  readonly colour: string;
  readonly width: number;
  /** The `border-style`. */
  readonly kind: string;
}

function drawBorder(box: Box, style: CSSStyleDeclaration): string {
  const { x, y, width, height } = box;
  const edges = (['top', 'right', 'bottom', 'left'] as const)
    .map((side) => ({
      side,
      colour: style.getPropertyValue(`border-${side}-color`),
      width: Number.parseFloat(style.getPropertyValue(`border-${side}-width`)),
      kind: style.getPropertyValue(`border-${side}-style`),
    }))
    .filter((edge) => edge.width > 0 && isVisibleColour(edge.colour));
  // A closed border follows the corner radius. Its sides that differ from the thinnest are drawn over it.
  const frame = edges.length === 4 ? edges.toSorted((a, b) => a.width - b.width)[0] : undefined;
  const lines = edges
    .filter((edge) => edge.colour !== frame?.colour || edge.width !== frame.width || edge.kind !== frame.kind)
    .map((edge) => {
      const half = edge.width / 2;
      const d = {
        top: `M${x} ${y + half}h${width}`,
        right: `M${x + width - half} ${y}v${height}`,
        bottom: `M${x} ${y + height - half}h${width}`,
        left: `M${x + half} ${y}v${height}`,
      }[edge.side];
      const length = edge.side === 'top' || edge.side === 'bottom' ? width : height;
      return tag('path', { d, ...toStroke(edge, length) });
    });
  return (frame ? drawOutline(box, style, toStroke(frame), frame.width / 2) : '') + lines.join('');
}

/** Like Chromium, adjusts the gaps of a straight line of `length` pixels so that it ends with a whole dash. */
function toStroke({ colour, width, kind }: Edge, length = 0): Attributes {
  const dash = 3 * width;
  const gapCount = Math.round((length - dash) / (5 * width));
  const gap = gapCount > 0 ? (length - dash) / gapCount - dash : 2 * width;
  const dashes = kind === 'dashed' ? `${dash} ${gap.toFixed(3)}` : kind === 'dotted' ? width : undefined;
  return { fill: 'none', ...toPaint('stroke', colour), 'stroke-width': width, 'stroke-dasharray': dashes };
}
