/** Draws HTML text as one SVG text element per line, where the browser has placed it. */
import { type SvgDocument, toPaint } from './svg-document.ts';

/** The properties of a text's ancestors that affect it without being inherited. */
export interface TextContext {
  /** The area outside which text is hidden. */
  readonly clip: DOMRectReadOnly;
  /** Whether an ellipsis replaces the hidden text. */
  readonly hasEllipsis: boolean;
  /** Underlines are omitted, because they only mark terms and links. */
  readonly isStruck: boolean;
}

interface Line {
  text: string;
  left: number;
  right: number;
  readonly top: number;
}

const ELLIPSIS = '…';
const graphemes = new Intl.Segmenter();
const measurer = new OffscreenCanvas(1, 1).getContext('2d');

/** Returns the markup of a text node whose parent has the computed `style`. Hidden text is left out of the file. */
export function drawTextNode(
  node: Text,
  style: CSSStyleDeclaration,
  svg: SvgDocument,
  context: TextContext,
): string {
  if (measurer === null || node.data.trim() === '') return '';
  measurer.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
  const { width: ellipsisWidth, fontBoundingBoxAscent: ascent } = measurer.measureText(ELLIPSIS);
  const attributes = {
    ...toPaint('fill', style.color),
    'text-decoration': context.isStruck ? 'line-through' : undefined,
  };
  return findLines(node, context, ellipsisWidth)
    .map(({ text, left, right, top }) =>
      svg.drawText(text, style, right - left, { x: left, y: top + ascent, ...attributes }),
    )
    .join('');
}

function findLines(node: Text, { clip, hasEllipsis }: TextContext, ellipsisWidth: number): readonly Line[] {
  const range = document.createRange();
  range.selectNodeContents(node);
  const whole = range.getBoundingClientRect();
  const isStartCut = hasEllipsis && whole.left < clip.left - 0.5;
  const isCut = hasEllipsis && !isStartCut && whole.right > clip.right;
  const lines: Line[] = [];
  for (const { segment, index } of graphemes.segment(node.data)) {
    range.setStart(node, index);
    range.setEnd(node, index + segment.length);
    // Collapsed white space and line breaks have no width.
    const box = [...range.getClientRects()].findLast(({ width }) => width > 0);
    if (box === undefined || (isStartCut && box.left < clip.left + ellipsisWidth)) continue;
    const line = lines.at(-1);
    const isHidden = isCut ? box.right > clip.right - ellipsisWidth : box.left > clip.right;
    if (isHidden || box.top + box.height / 2 > clip.bottom) {
      if (line && hasEllipsis)
        Object.assign(line, { text: line.text + ELLIPSIS, right: line.right + ellipsisWidth });
      break;
    }
    const text = segment.replace(/[\t\n\r]/g, ' ');
    if (line && box.top < line.top + box.height / 2) {
      line.text += text;
      line.left = Math.min(line.left, box.left);
      line.right = Math.max(line.right, box.right);
    } else lines.push({ text, left: box.left, right: box.right, top: box.top });
  }
  return isStartCut
    ? lines.map((line) => ({ ...line, text: ELLIPSIS + line.text, left: line.left - ellipsisWidth }))
    : lines;
}
