import { describe, expect, test } from 'vitest';
import { computeMedianInterval, computeSummaryStats } from '#core/lab/runs/benchmarks/summary-stats.ts';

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

// The ranks are those of the sign test's table.
test.each([
  [5, 1, 5],
  [10, 2, 9],
  [20, 6, 15],
])('the confidence interval of the median of %i values is from rank %i to rank %i', (count, min, max) => {
  const values = Array.from({ length: count }, (_, index) => count - index);
  expect(computeMedianInterval(values)).toEqual({ median: (count + 1) / 2, min, max });
});
