/**
 * Converts a diagram on screen to an image. The SVG consists of plain shapes and text with resolved colours, because slide
 * software and librsvg support neither `foreignObject` nor CSS variables.
 */
import { tick } from 'svelte';
import { imageCapture } from '../../drawings/marks/image-capture.svelte.ts';
import { insertFullCopy } from './full-copy.ts';
import { drawElement } from './svg/draw-element.ts';
import { embedFonts } from './svg/embed-fonts.ts';
import { parseColour, SvgDocument, tag, toPaint } from './svg/svg-document.ts';

const PNG_SCALE = 2;
/** Canvas limits that every supported browser meets, in pixels. */
const PNG_SIDE_MAX = 16_384;
const PNG_AREA_MAX = 64_000_000;

/** Returns a self-contained SVG file that shows an element, including the content that is scrolled out of view. */
export async function createSvg(element: HTMLElement): Promise<string> {
  await document.fonts.ready;
  const copy = await copyCompleteDrawing(element);
  const svg = new SvgDocument();
  const { x, y, width, height } = copy.getBoundingClientRect();
  const size = { width: Math.ceil(width), height: Math.ceil(height) };
  let shapes: string;
  try {
    shapes = drawElement(copy, svg);
  } finally {
    copy.remove();
  }
  const content = [
    tag('defs', {}, tag('style', {}, await embedFonts(svg.texts)) + svg.definitions),
    tag('rect', { ...size, ...toPaint('fill', findBackground(element)) }),
    tag('g', { transform: `translate(${-x} ${-y})` }, shapes),
  ];
  const attributes = {
    xmlns: 'http://www.w3.org/2000/svg',
    'xml:lang': document.documentElement.lang,
    viewBox: `0 0 ${size.width} ${size.height}`,
    ...size,
  };
  return `<?xml version="1.0" encoding="UTF-8"?>\n${tag('svg', attributes, content.join(''))}`;
}

/** Returns the image of `createSvg` as a PNG at twice its size, or less if it is very large. */
export async function createPng(element: HTMLElement): Promise<Blob> {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(await createSvg(element))}`;
  await image.decode();
  const { width, height } = image;
  const scale = Math.min(
    PNG_SCALE,
    PNG_SIDE_MAX / Math.max(width, height),
    Math.sqrt(PNG_AREA_MAX / (width * height)),
  );
  const canvas = new OffscreenCanvas(Math.floor(width * scale), Math.floor(height * scale));
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob({ type: 'image/png' });
}

/** Both updates are microtasks, so the window never paints the intermediate state. */
async function copyCompleteDrawing(element: HTMLElement): Promise<HTMLElement> {
  imageCapture.isActive = true;
  try {
    await tick();
    return insertFullCopy(element);
  } finally {
    imageCapture.isActive = false;
  }
}

/** Returns the nearest opaque background colour behind an element. */
function findBackground(element: HTMLElement): string {
  const { backgroundColor } = getComputedStyle(element);
  const isOpaque = parseColour(backgroundColor)?.alpha === 1;
  return isOpaque || element.parentElement === null ? backgroundColor : findBackground(element.parentElement);
}
