/** Helpers for scenarios that run a benchmark. */

import type { BenchmarkVariantView, MetricName } from '#core/lab/runs/benchmarks/benchmark-results.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import type { ScenarioChart } from '#core/lab-api/views/scenario-views.ts';

/** Checks that every variant completed all its runs without a failed record. */
export function checkBenchmarkRuns(
  context: ScenarioContext,
  variants: readonly BenchmarkVariantView[],
  rounds: number,
): void {
  const successful = variants.filter(
    ({ runs, summary }) => runs.length === rounds && summary.failed.max === 0 && summary.acknowledged.min > 0,
  );
  context.check('runs', {
    expected: `${variants.length} × ${rounds}`,
    observed: `${successful.length} × ${rounds}`,
  });
}

/** Adds a chart of one metric with a bar for each variant. */
export function addMetricChart(
  context: ScenarioContext,
  variants: readonly BenchmarkVariantView[],
  metric: MetricName,
  chart: string = metric,
): void {
  context.addChart(
    chart,
    variants.map(({ id, summary }) => ({ label: id, stats: summary[metric] })),
  );
}

/** Creates a chart bar for a single value, which has no range. */
export function createBar(label: string, value: number): ScenarioChart['bars'][number] {
  return { label, stats: { median: value, min: value, max: value } };
}

/** Returns one variant's median for a metric, or NaN if there is no such variant. */
export function getMedian(variants: readonly BenchmarkVariantView[], id: string, metric: MetricName): number {
  return variants.find((variant) => variant.id === id)?.summary[metric].median ?? Number.NaN;
}

/** Formats each variant's median for a metric, such as `RoundRobin 8.2, Sticky 64.0`. */
export function formatMedians(
  variants: readonly BenchmarkVariantView[],
  metric: MetricName,
  digits = 0,
): string {
  return variants
    .map(
      ({ id, summary }) =>
        `${id.charAt(0).toUpperCase()}${id.slice(1)} ${summary[metric].median.toFixed(digits)}`,
    )
    .join(', ');
}
