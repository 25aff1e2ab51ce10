import type { SummaryStats } from '#core/lab-api/views/scenario-views.ts';
import type { BenchmarkVariantView, MetricName, RunMetrics } from './benchmark-results.ts';

/** The producer configuration of one benchmark variant. */
export interface BenchmarkVariantPlan {
  readonly id: string;
  readonly config: { readonly [key: string]: string };
  /** The Java client release whose defaults and behaviour the producer follows. Defaults to the latest. */
  readonly release?: string | undefined;
}

const METRICS = [
  'acknowledged',
  'failed',
  'stored',
  'batches',
  'recordsPerSecond',
  'p50Ms',
  'p99Ms',
  'cpuMs',
  'requests',
  'recordsPerBatch',
  'bytesOnDisk',
  'ratio',
  'compressionRatio',
] satisfies readonly MetricName[];

/**
 * Returns the median, minimum and maximum, all NaN for empty input. For an even count, the median is the mean of the
 * middle two.
 */
export function computeSummaryStats(values: readonly number[]): SummaryStats {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  const [low = Number.NaN, high = Number.NaN] = [sorted[Math.floor(middle)], sorted[Math.ceil(middle)]];
  return { median: (low + high) / 2, min: sorted[0] ?? Number.NaN, max: sorted.at(-1) ?? Number.NaN };
}

/**
 * Returns the median and its 95 % confidence interval, from the ranks of the values. Five values give their whole range, and
 * more values narrow it.
 */
export function computeMedianInterval(values: readonly number[]): SummaryStats {
  const outliers = Math.max(0, Math.floor((values.length - 1.96 * Math.sqrt(values.length)) / 2));
  return computeSummaryStats(values.toSorted((a, b) => a - b).slice(outliers, values.length - outliers));
}

/** Returns summary statistics for each metric. */
function summarizeRuns(runs: readonly RunMetrics[]): BenchmarkVariantView['summary'] {
  const entries = METRICS.map(
    (metric) => [metric, computeSummaryStats(runs.map((run) => run[metric]))] as const,
  );
  return Object.fromEntries(entries) as BenchmarkVariantView['summary'];
}

/** Returns a variant's configuration, runs and summary statistics. */
export function toVariantView(
  { id, config }: BenchmarkVariantPlan,
  runs: readonly RunMetrics[],
): BenchmarkVariantView {
  return { id, config, runs, summary: summarizeRuns(runs) };
}
