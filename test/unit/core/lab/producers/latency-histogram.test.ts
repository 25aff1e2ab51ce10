import { describe, expect, test } from 'vitest';
import { LatencyHistogram } from '#core/lab/producers/latency-histogram.ts';

describe('LatencyHistogram', () => {
  test('returns quantiles within about 1% and the exact maximum', () => {
    const histogram = new LatencyHistogram();
    for (let ms = 1; ms <= 1_000; ms++) histogram.record(ms);
    const { p50, p90, p99, max } = histogram.summary();
    for (const [quantile, exact] of [
      [p50, 500],
      [p90, 900],
      [p99, 990],
    ] as const) {
      expect(Math.abs(quantile - exact) / exact).toBeLessThan(0.011);
    }
    expect(max).toBe(1_000);
  });

  test('returns zeros when empty', () => {
    expect(new LatencyHistogram().summary()).toEqual({ p50: 0, p90: 0, p99: 0, max: 0 });
  });

  test('accepts latencies outside the bucket range', () => {
    const histogram = new LatencyHistogram();
    histogram.record(0);
    histogram.record(1e12);
    expect(histogram.summary()).toMatchObject({ p50: 0.01, max: 1e12 });
  });
});
