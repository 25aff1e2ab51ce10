/** Copies the shapes of an inline `svg` element, with attributes in place of the page's style sheets. */
import { type Attributes, type SvgDocument, tag, toPaint } from './svg-document.ts';

/** The geometry attributes of each supported shape. */
const GEOMETRY: { readonly [shape: string]: readonly string[] } = {
  path: ['d'],
  line: ['x1', 'y1', 'x2', 'y2'],
  rect: ['x', 'y', 'width', 'height', 'rx'],
  circle: ['cx', 'cy', 'r'],
  ellipse: ['cx', 'cy', 'rx', 'ry'],
  polyline: ['points'],
  polygon: ['points'],
};
const PATTERN_ATTRIBUTES = ['width', 'height', 'patternUnits', 'patternTransform'];

/** Returns the markup of an element's visible descendants, in viewport coordinates. */
export function drawInlineSvg(parent: SVGElement, svg: SvgDocument): string {
  const shapes = [...parent.children].map((child) => {
    if (!(child instanceof SVGGraphicsElement) || child instanceof SVGDefsElement) return '';
    const style = getComputedStyle(child);
    if (style.display === 'none') return '';
    const markup =
      child instanceof SVGGElement || child instanceof SVGSVGElement
        ? drawInlineSvg(child, svg)
        : drawShape(child, svg, formatTransform(child.getScreenCTM()));
    return style.opacity === '1' ? markup : tag('g', { opacity: style.opacity }, markup);
  });
  return shapes.join('');
}

function formatTransform(matrix: DOMMatrix | null): Attributes {
  const { a, b, c, d, e, f } = matrix ?? new DOMMatrix();
  return { transform: `matrix(${[a, b, c, d, e, f].map((value) => Number(value.toFixed(4))).join(' ')})` };
}

function drawShape(shape: Element, svg: SvgDocument, placement: Attributes): string {
  const style = getComputedStyle(shape);
  if (style.visibility !== 'visible') return '';
  const attributes = { ...placement, ...resolveFill(style.fill, svg), ...resolveStroke(style) };
  if (shape instanceof SVGTextElement) {
    const text = style.whiteSpace === 'pre' ? shape.textContent : shape.textContent.trim();
    return svg.drawText(text, style, shape.getComputedTextLength(), {
      ...readAttributes(shape, ['x', 'y']),
      'text-anchor': style.textAnchor,
      'text-decoration': style.textDecorationLine === 'none' ? undefined : style.textDecorationLine,
      ...attributes,
    });
  }
  const names = GEOMETRY[shape.localName];
  return names ? tag(shape.localName, { ...readAttributes(shape, names), ...attributes }) : '';
}

/** Returns the attributes that are set. Percentages become pixels, because the image has another viewport. */
function readAttributes(element: Element, names: readonly string[]): Attributes {
  const entries = names.map((name) => {
    const written = element.getAttribute(name) ?? undefined;
    const length: unknown = Reflect.get(element, name);
    return [name, written && length instanceof SVGAnimatedLength ? length.baseVal.value : written];
  });
  return Object.fromEntries(entries);
}

function resolveFill(fill: string, svg: SvgDocument): Attributes {
  const id = /^url\("#(.+)"\)$/.exec(fill)?.[1];
  const pattern = id === undefined ? null : document.getElementById(id);
  if (pattern === null) return toPaint('fill', fill);
  const tile = [...pattern.children].map((shape) =>
    drawShape(shape, svg, { opacity: getComputedStyle(shape).opacity }),
  );
  return { fill: svg.define('pattern', readAttributes(pattern, PATTERN_ATTRIBUTES), tile.join('')) };
}

function resolveStroke(style: CSSStyleDeclaration): Attributes {
  if (style.stroke === 'none') return {};
  return {
    ...toPaint('stroke', style.stroke),
    'stroke-width': Number.parseFloat(style.strokeWidth),
    'stroke-dasharray':
      style.strokeDasharray === 'none' ? undefined : style.strokeDasharray.replaceAll('px', ''),
    'stroke-linecap': style.strokeLinecap,
    'stroke-linejoin': style.strokeLinejoin,
  };
}
