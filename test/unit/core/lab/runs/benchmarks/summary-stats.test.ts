import { describe, expect, test } from 'vitest';
import { computeSummaryStats } from '#core/lab/runs/benchmarks/summary-stats.ts';

describe('summary statistics', () => {
  test('returns the median, minimum and maximum', () => {
    expect(computeSummaryStats([5, 1, 3])).toEqual({ median: 3, min: 1, max: 5 });
    expect(computeSummaryStats([4, 1, 2, 3])).toEqual({ median: 2.5, min: 1, max: 4 });
    expect(computeSummaryStats([7])).toEqual({ median: 7, min: 7, max: 7 });
  });

  test('does not modify its input', () => {
    const values = [2, 1];
    computeSummaryStats(values);
    expect(values).toEqual([2, 1]);
  });

  test('returns NaN for an empty input', () => {
    expect(computeSummaryStats([])).toEqual({ median: Number.NaN, min: Number.NaN, max: Number.NaN });
  });
});
