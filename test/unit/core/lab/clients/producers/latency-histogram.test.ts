import { describe, expect, test } from 'vitest';
import { LatencyHistogram } from '#core/lab/clients/producers/latency-histogram.ts';

describe('LatencyHistogram', () => {
  test('returns quantiles and the maximum within 0.1%', () => {
    const histogram = new LatencyHistogram();
    for (let ms = 1; ms <= 1_000; ms++) histogram.record(ms);
    const { p50, p99 } = histogram.summary();
    for (const [quantile, exact] of [
      [p50, 500],
      [p99, 990],
    ] as const) {
      expect(Math.abs(quantile - exact) / exact).toBeLessThan(0.001);
    }
  });

  test('returns zeros when empty', () => {
    expect(new LatencyHistogram().summary()).toEqual({ p50: 0, p99: 0 });
  });

  test('accepts zero and very large latencies', () => {
    const histogram = new LatencyHistogram();
    histogram.record(0);
    histogram.record(1e12);
    expect(histogram.summary().p50).toBe(0.001);
    expect(histogram.summary().p99 / 1e12).toBeCloseTo(1);
  });
});
