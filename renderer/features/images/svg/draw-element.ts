/** Draws a tree of laid-out HTML elements as SVG, in CSS painting order. */
import { drawBox, drawOutline } from './draw-box.ts';
import { drawInlineSvg } from './draw-inline-svg.ts';
import { drawTextNode, type TextContext } from './draw-text.ts';
import { type SvgDocument, tag } from './svg-document.ts';

/** Markup and its z-index in the enclosing stacking context. */
interface Layer {
  readonly zIndex: number;
  readonly markup: string;
}

/** Controls and screen reader text, which mean nothing in an image. */
const OMITTED = '[data-no-image], [role="tablist"], .link:not([data-omitted] > *), .sr-only';
/** Content in the normal flow is above negative z-indexes and below positioned elements. */
const FLOW_Z_INDEX = -0.5;

/** Returns the SVG markup of an element and its descendants, in viewport coordinates. */
export function drawElement(root: HTMLElement, svg: SvgDocument): string {
  const context = { clip: root.getBoundingClientRect(), hasEllipsis: false, isStruck: false };
  return flatten(drawLayers(root, svg, context));
}

function flatten(layers: readonly Layer[]): string {
  return layers
    .toSorted((a, b) => a.zIndex - b.zIndex)
    .map(({ markup }) => markup)
    .join('');
}

function drawLayers(element: Element, svg: SvgDocument, outer: TextContext): readonly Layer[] {
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.opacity === '0' || element.matches(OMITTED)) return [];
  const isVisible = style.visibility === 'visible';
  const boxes = isVisible ? [...element.getClientRects()] : [];
  const background = boxes.map((box) => drawBox(box, style, svg)).join('');
  const content = drawContent(element, style, svg, outer);
  if (style.zIndex !== 'auto' || style.opacity !== '1' || style.clipPath !== 'none') {
    const markup = applyEffects(background + flatten(content), element, style, svg);
    return [{ zIndex: Number(style.zIndex) || 0, markup }];
  }
  const layers = [{ zIndex: FLOW_Z_INDEX, markup: background }, ...content];
  if (style.position === 'static') return layers;
  return layers.map((layer) => (layer.zIndex === FLOW_Z_INDEX ? { ...layer, zIndex: 0 } : layer));
}

function drawContent(
  element: Element,
  style: CSSStyleDeclaration,
  svg: SvgDocument,
  outer: TextContext,
): readonly Layer[] {
  const box = element.getBoundingClientRect();
  const clips = style.overflow !== 'visible' && box.width > 0;
  if (element instanceof SVGSVGElement) {
    const markup = drawInlineSvg(element, svg);
    return [{ zIndex: FLOW_Z_INDEX, markup: clips ? svg.clip(markup, drawOutline(box, style, {})) : markup }];
  }
  const isTooWide = element.scrollWidth > element.clientWidth;
  const overflows = clips && (isTooWide || element.scrollHeight > element.clientHeight);
  const paddingRight = Number.parseFloat(style.paddingRight);
  const context: TextContext = {
    ...outer,
    ...(overflows && {
      clip: new DOMRect(box.x, box.y, box.width - paddingRight, box.height),
      hasEllipsis: style.textOverflow === 'ellipsis' || style.webkitLineClamp !== 'none',
    }),
    ...(style.textDecorationLine === 'line-through' && { isStruck: true }),
  };
  const layers = [...element.childNodes].flatMap((child) => {
    if (child instanceof Element) return drawLayers(child, svg, context);
    const isText = child instanceof Text && style.visibility === 'visible';
    return isText ? [{ zIndex: FLOW_Z_INDEX, markup: drawTextNode(child, style, svg, context) }] : [];
  });
  if (!overflows) return layers;
  // Leave room for text that is wider in a substitute font.
  const room = isTooWide ? 0 : box.width;
  const outline = drawOutline(new DOMRect(box.x, box.y, box.width + room, box.height), style, {});
  return [...new Set(layers.map(({ zIndex }) => zIndex))].map((zIndex) => ({
    zIndex,
    markup: svg.clip(flatten(layers.filter((layer) => layer.zIndex === zIndex)), outline),
  }));
}

/** Applies `opacity` and a `clip-path` polygon. */
function applyEffects(
  markup: string,
  element: Element,
  style: CSSStyleDeclaration,
  svg: SvgDocument,
): string {
  const faded = style.opacity === '1' ? markup : tag('g', { opacity: style.opacity }, markup);
  const corners = /^polygon\((.+)\)$/.exec(style.clipPath)?.[1];
  if (corners === undefined) return faded;
  const { x, y, width, height } = element.getBoundingClientRect();
  const resolve = (length: string, size: number) =>
    Number.parseFloat(length) * (length.endsWith('%') ? size / 100 : 1);
  const points = corners.split(', ').map((corner) => {
    const [left = '0', top = '0'] = corner.split(' ');
    return `${x + resolve(left, width)},${y + resolve(top, height)}`;
  });
  return svg.clip(faded, tag('polygon', { points: points.join(' ') }));
}
