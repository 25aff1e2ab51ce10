import type { Rectangle } from 'electron';

const DEFAULT_SIZE = { width: 1440, height: 900 };
/** The width is half of a 1920 px screen at 150 %, so that the window fits beside an IDE. */
const MINIMUM_SIZE = { width: 640, height: 640 };

/**
 * Returns the window's bounds and minimum size, in device-independent pixels. The window lies wholly within the work
 * area that `saved` overlaps most. If `saved` overlaps no work area, the window is centred on the primary display.
 */
export function fitWindowBounds(
  saved: Rectangle | undefined,
  primary: Rectangle,
  workAreas: readonly Rectangle[],
) {
  const overlapped = saved && findMostOverlapped(saved, workAreas);
  const area = overlapped ?? primary;
  const size = saved ?? DEFAULT_SIZE;
  const width = clamp(size.width, MINIMUM_SIZE.width, area.width);
  const height = clamp(size.height, MINIMUM_SIZE.height, area.height);
  const centred = { x: area.x + ((area.width - width) >> 1), y: area.y + ((area.height - height) >> 1) };
  const { x, y } = (overlapped && saved) ?? centred;
  return {
    x: clamp(x, area.x, area.x + area.width - width),
    y: clamp(y, area.y, area.y + area.height - height),
    width,
    height,
    minWidth: Math.min(MINIMUM_SIZE.width, area.width),
    minHeight: Math.min(MINIMUM_SIZE.height, area.height),
  };
}

function findMostOverlapped(bounds: Rectangle, areas: readonly Rectangle[]): Rectangle | undefined {
  const measureOverlap = ({ x, y, width, height }: Rectangle): number =>
    Math.max(0, Math.min(bounds.x + bounds.width, x + width) - Math.max(bounds.x, x)) *
    Math.max(0, Math.min(bounds.y + bounds.height, y + height) - Math.max(bounds.y, y));
  return areas
    .filter((area) => measureOverlap(area) > 0)
    .sort((a, b) => measureOverlap(b) - measureOverlap(a))[0];
}

/** Limits a value to a range. `max` takes precedence over `min`. */
function clamp(value: number, min: number, max: number): number {
  return Math.min(Math.max(value, min), max);
}
