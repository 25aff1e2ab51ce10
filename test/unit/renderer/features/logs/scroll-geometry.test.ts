import { describe, expect, test } from 'vitest';
import {
  findRowByOffset,
  fromScrollbar,
  getEdgePosition,
  getRenderedRows,
  getVisibleOffsets,
  movePosition,
  type RowSpan,
  revealOffset,
  type ScrollLayout,
  type ScrollPosition,
  toScrollbar,
} from '../../../../../renderer/features/logs/paging/scroll-geometry.ts';

const ROW_HEIGHT = 28;
const VIEW_HEIGHT = 280;

/** Builds the layout of a log of `end` offsets, with one row per offset or gap in the loaded range. */
function createLayout(
  loadedRange: readonly [from: number, to: number] | null,
  options: {
    readonly end?: number;
    readonly isNewestFirst?: boolean;
    readonly holes?: readonly RowSpan[];
  } = {},
): ScrollLayout {
  const { end = 1_000_000, isNewestFirst = true, holes: gaps = [] } = options;
  const spans: RowSpan[] = [];
  if (loadedRange !== null) {
    for (let offset = loadedRange[0]; offset <= loadedRange[1];) {
      const gap = gaps.find(({ first }) => first === offset);
      const span = gap ?? { first: offset, last: offset };
      spans.push(span);
      offset = span.last + 1;
    }
  }
  if (isNewestFirst) spans.reverse();
  const isAtEnd = loadedRange !== null && loadedRange[1] >= end - 1;
  const isAtStart = loadedRange !== null && loadedRange[0] <= 0;
  return {
    spans,
    isNewestFirst,
    range: { start: 0, end },
    isAtFirst: isNewestFirst ? isAtEnd : isAtStart,
    isAtLast: isNewestFirst ? isAtStart : isAtEnd,
    rowHeight: ROW_HEIGHT,
    viewHeight: VIEW_HEIGHT,
  };
}

const at = (offset: number, shiftPx = 0): ScrollPosition => ({ offset, shiftPx });

describe('the scroll position', () => {
  test('moves row by row and treats a gap as one row', () => {
    const table = createLayout([400, 600], { holes: [{ first: 450, last: 548 }] });
    expect(findRowByOffset(table, 500)).toBe(findRowByOffset(table, 450));
    expect(movePosition(table, at(550), ROW_HEIGHT)).toEqual(at(549));
    expect(movePosition(table, at(550), 2 * ROW_HEIGHT)).toEqual(at(548));
    expect(movePosition(table, at(550), 3 * ROW_HEIGHT)).toEqual(at(449));
    expect(movePosition(table, at(449), -3 * ROW_HEIGHT)).toEqual(at(550));
    expect(movePosition(table, at(550), 10)).toEqual(at(550, 10));
  });

  test('assumes one offset per row outside the loaded range', () => {
    const table = createLayout([400, 600]);
    expect(movePosition(table, at(401), 30 * ROW_HEIGHT)).toEqual(at(371));
    expect(movePosition(table, at(599), -30 * ROW_HEIGHT)).toEqual(at(629));
    expect(movePosition(createLayout(null), at(1000), 30 * ROW_HEIGHT)).toEqual(at(970));
  });

  test('is clamped to both ends of the log', () => {
    const newest = createLayout([999_000, 999_999]);
    expect(movePosition(newest, at(999_998), -1e6)).toEqual(at(999_999));
    const oldest = createLayout([0, 500]);
    expect(movePosition(oldest, at(5), 1e6)).toEqual(at(9));
    expect(movePosition(createLayout(null), at(3), 1e6).offset).toBe(0);
    expect(movePosition(createLayout([0, 4], { end: 5 }), at(2), 1e6)).toEqual(at(4));
  });

  test('moves and is clamped in oldest-first order too', () => {
    const up = createLayout([400, 600], { isNewestFirst: false });
    expect(movePosition(up, at(450), 3 * ROW_HEIGHT)).toEqual(at(453));
    expect(movePosition(createLayout([0, 500], { isNewestFirst: false }), at(5), -1e6)).toEqual(at(0));
    expect(getEdgePosition(createLayout([999_000, 999_999], { isNewestFirst: false }), 'bottom')).toEqual(
      at(999_990),
    );
  });

  test('is anchored to the row above a divider', () => {
    const divider = { first: 500, last: 499 };
    const table = createLayout([400, 600]);
    const spans = table.spans.flatMap((span) => (span.first === 499 ? [divider, span] : [span]));
    const withDivider = { ...table, spans };
    const below = movePosition(withDivider, at(500), ROW_HEIGHT + 4);
    expect(below).toEqual(at(500, ROW_HEIGHT + 4));
    expect(movePosition(withDivider, below, ROW_HEIGHT)).toEqual(at(499, 4));
    expect(findRowByOffset(withDivider, 499)).toBe(findRowByOffset(withDivider, 500) + 2);
  });

  test('centres an offset unless it is already visible', () => {
    const table = createLayout([400, 600]);
    expect(revealOffset(table, at(550), 545)).toEqual(at(550));
    const shown = revealOffset(table, at(550), 450);
    const { low, high } = getVisibleOffsets(table, shown);
    expect((low + high) / 2).toBeCloseTo(450, -1);
    const far = getVisibleOffsets(table, revealOffset(table, at(550), 20_000));
    expect(far.low).toBeLessThan(20_000);
    expect(far.high).toBeGreaterThan(20_000);
  });
});

describe('rendered rows', () => {
  test('fill the viewport, with blanks for rows that are not loaded', () => {
    const tables = [
      createLayout([400, 600]),
      createLayout(null),
      createLayout([0, 30]),
      createLayout([999_990, 999_999]),
      createLayout([400, 600], { isNewestFirst: false }),
    ];
    for (const table of tables) {
      for (const position of [at(615), at(605, 13), at(500, 5), at(401), at(380, 27), at(20), at(999_999)]) {
        const inside = movePosition(table, position, 0);
        const { first, end, topPx, blanksBefore, blanksAfter } = getRenderedRows(table, inside);
        const rows = blanksBefore + (end - first) + blanksAfter;
        expect(topPx).toBeLessThanOrEqual(0);
        expect(topPx + rows * ROW_HEIGHT).toBeGreaterThanOrEqual(VIEW_HEIGHT);
        expect(rows).toBeLessThanOrEqual(VIEW_HEIGHT / ROW_HEIGHT + 1);
      }
    }
  });

  test('include every row of a short table', () => {
    const table = createLayout([0, 39], { end: 40 });
    expect(getRenderedRows(table, at(20))).toEqual({
      first: 0,
      end: 40,
      topPx: -19 * ROW_HEIGHT,
      blanksBefore: 0,
      blanksAfter: 0,
    });
  });
});

describe('the scroll bar', () => {
  test("represents a log of any length within the browser's element height limit", () => {
    for (const end of [10_000, 1_000_000, 100_000_000, 2 ** 52]) {
      const middle = Math.floor(end / 2);
      const table = createLayout([middle - 100, middle + 100], { end });
      const { heightPx, topPx } = toScrollbar(table, at(middle));
      expect(heightPx).toBeLessThanOrEqual(8_000_000);
      expect(topPx / (heightPx - VIEW_HEIGHT)).toBeCloseTo(0.5, 1);
    }
  });

  test('maps its ends to the ends of the log', () => {
    const table = createLayout([400, 600]);
    const { heightPx } = toScrollbar(table, at(500));
    expect(fromScrollbar(table, 0, heightPx).offset).toBe(999_999);
    const bottom = fromScrollbar(table, heightPx - VIEW_HEIGHT, heightPx);
    expect(getVisibleOffsets(table, bottom).low).toBe(0);
    expect(toScrollbar(createLayout([0, 500]), at(9)).topPx).toBe(heightPx - VIEW_HEIGHT);
    expect(toScrollbar(createLayout([999_000, 999_999]), at(999_999)).topPx).toBe(0);
  });

  test('round-trips a scroll position to within one offset', () => {
    for (const isNewestFirst of [true, false]) {
      for (const end of [5_000, 1_000_000]) {
        for (const offset of [1_000, 2_500, 4_000]) {
          const table = createLayout([offset - 100, offset + 100], { end, isNewestFirst });
          const { heightPx, topPx } = toScrollbar(table, at(offset));
          expect(Math.abs(fromScrollbar(table, topPx, heightPx).offset - offset)).toBeLessThanOrEqual(1);
        }
      }
    }
  });

  test('is exact when all rows are loaded', () => {
    const table = createLayout([0, 99], { end: 100, holes: [{ first: 20, last: 60 }] });
    const { heightPx } = toScrollbar(table, at(50));
    expect(heightPx).toBe(60 * ROW_HEIGHT);
    for (const px of [0, 17, 300, 1000]) {
      expect(toScrollbar(table, fromScrollbar(table, px, heightPx)).topPx).toBe(px);
    }
  });
});
