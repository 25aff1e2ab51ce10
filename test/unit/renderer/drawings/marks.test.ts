import { describe, expect, it } from 'vitest';
import { ERRORS } from '#core/protocol/errors.ts';
import { getErrorColour, getErrorName } from '../../../../renderer/drawings/error-labels.ts';
import { GLYPH_COLOURS } from '../../../../renderer/drawings/glyphs/glyph-name.ts';
import { GLYPH_SHAPES } from '../../../../renderer/drawings/glyphs/glyph-shapes.ts';
import { createCellPath } from '../../../../renderer/drawings/marks/mark.ts';
import { findFittingLabel, measureText } from '../../../../renderer/drawings/marks/text-width.ts';
import {
  formatBytes,
  formatDateTime,
  formatOffsets,
  formatRelativeTime,
  formatRunTime,
  formatSeconds,
} from '../../../../renderer/i18n/format-units.ts';

describe('text measurement', () => {
  it('uses 0.6 em per character in the monospace font', () => {
    expect(measureText('LSO 17', { size: 10 })).toBeCloseTo(36);
  });

  it('uses glyph widths in the UI font, and 1 em for Hangul', () => {
    expect(measureText('ij', { size: 100, font: 'ui' })).toBeCloseTo(50);
    expect(measureText('에포크', { size: 10, font: 'ui' })).toBeCloseTo(30);
  });

  it('chooses the first label that fits', () => {
    const style = { size: 10 } as const;
    expect(findFittingLabel(['A, epoch 1', 'A, e1', 'e1'], 40, style)).toBe('A, e1');
    expect(findFittingLabel(['A, epoch 1'], 10, style)).toBeUndefined();
  });
});

describe('number formatting', () => {
  it('shows exact bytes up to 9,999 and larger sizes with two decimals', () => {
    expect([0, 642, 9999, 10_000, 1_372_585, 2_190_433_321].map(formatBytes)).toEqual([
      '0 B',
      '642 B',
      '9,999 B',
      '9.77 KiB',
      '1.31 MiB',
      '2.04 GiB',
    ]);
  });

  it('formats elapsed times, durations and offset ranges', () => {
    expect([6330, 75_000, 3_723_450].map(formatRunTime)).toEqual(['00:06.33', '01:15.00', '1:02:03.45']);
    expect([formatSeconds(6540), formatSeconds(6540, 2)]).toEqual(['6.5', '6.54']);
    expect([formatOffsets(5, 6), formatOffsets(5, 5)]).toEqual(['5..6', '5']);
  });

  it('shows elapsed time during the run and a date for earlier timestamps', () => {
    const startMs = Date.UTC(2026, 11, 1);
    expect(formatRelativeTime(startMs + 6330, startMs)).toBe('+00:06.33');
    expect(formatRelativeTime(startMs, startMs)).toBe('+00:00.00');
    expect(formatRelativeTime(startMs - 1, startMs)).toBe(formatDateTime(startMs - 1));
    expect(formatRelativeTime(-1, startMs)).toBe('-1');
  });
});

describe('glyphs', () => {
  it('each have a shape and a colour', () => {
    expect(Object.keys(GLYPH_SHAPES).sort()).toEqual(Object.keys(GLYPH_COLOURS).sort());
  });

  it('have a distinct shape for each status', () => {
    const statuses = [
      'plain',
      'open',
      'committed',
      'aborted',
      'marker-commit',
      'marker-abort',
      'rejected',
      'duplicate',
      'gap',
    ] as const;
    const shapes = statuses.map((name) => JSON.stringify(GLYPH_SHAPES[name]));
    expect(new Set(shapes).size).toBe(statuses.length);
  });
});

describe('error labels', () => {
  it("match the protocol's error names", () => {
    for (const [name, { code }] of Object.entries(ERRORS)) {
      const known = getErrorName(code);
      if (known !== '') expect(known).toBe(name);
    }
    expect(getErrorName(47)).toBe('INVALID_PRODUCER_EPOCH');
    expect(getErrorName(999)).toBe('');
  });

  it('are coloured by error category', () => {
    expect([0, 47, 90, 51, 10].map(getErrorColour)).toEqual([
      'text-3',
      'status-rejected',
      'status-rejected',
      'status-open',
      'status-aborted',
    ]);
  });
});

describe('joined cells', () => {
  it('are rounded only at the ends of their batch', () => {
    const box = { x: 0, y: 0, w: 10, h: 10 };
    expect(createCellPath({ ...box, left: 3, right: 0 }).match(/a3 3/g)).toHaveLength(2);
    expect(createCellPath({ ...box, left: 0, right: 0 })).toBe('M0 0H10V10H0V0z');
  });
});
