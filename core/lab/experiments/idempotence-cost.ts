/**
 * Claim C25: the throughput cost of idempotence. Both variants use acks=all and five in-flight requests, differ only in
 * enable.idempotence, and are warmed up first.
 *
 * The cost is computed per pair. A pair consists of several short runs of each variant in ABBA order, so that drift and
 * transient background load affect both alike. A variant's throughput in a pair is the median of its runs, which
 * ignores outliers. Each pair gets new processes, because JIT optimisation can differ between processes for their whole
 * lifetime. The increase in producer CPU time per record is also reported, because it does not depend on CPU
 * contention.
 */
import { requireNonNull } from '#core/base/assert.ts';
import type {
  BenchmarkVariantView,
  IdempotenceResult,
  RunMetrics,
} from '#core/lab-api/views/experiment-views.ts';
import type { ExperimentContext } from './experiment-context.ts';
import type { ExperimentControl } from './experiment-control.ts';
import type { BenchmarkOptions } from './run-benchmark.ts';
import { runBenchmark } from './run-benchmark.ts';
import { computeSummaryStats, mergeVariantResults } from './summary-stats.ts';

export interface IdempotenceOptions {
  readonly pairs: number;
  /** Runs per variant in a pair. Should be even, so that each variant goes first equally often. */
  readonly runsPerPair: number;
  /** Reuses the same processes for all pairs. Faster, but a poorly optimised process then biases every pair. */
  readonly keepsProcesses: boolean;
  readonly valueSize: number;
  /** Records that each variant sends before its first measured run. */
  readonly warmupCount: number;
  /** Records per run. */
  readonly count: number;
  /** Time limit per run; unlimited if omitted. */
  readonly runMsMax?: number;
  readonly partitions: number;
}

export const IDEMPOTENCE_DEFAULTS: IdempotenceOptions = {
  pairs: 7,
  runsPerPair: 6,
  keepsProcesses: false,
  valueSize: 100,
  warmupCount: 300_000,
  count: 100_000,
  partitions: 3,
};

/**
 * Measures the throughput and CPU cost of idempotence, in percent.
 * @throws {TaskCancelledError}
 */
export async function measureIdempotenceCost(
  context: ExperimentContext,
  options: Partial<IdempotenceOptions> = {},
  control: ExperimentControl = {},
): Promise<IdempotenceResult> {
  const {
    pairs: pairCount,
    runsPerPair,
    keepsProcesses,
    valueSize,
    warmupCount,
    count,
    runMsMax,
    partitions,
  } = { ...IDEMPOTENCE_DEFAULTS, ...options };
  const benchmarkCount = keepsProcesses ? 1 : pairCount;
  const total = 2 * runsPerPair * pairCount;
  const [idempotentResults, plainResults]: [BenchmarkVariantView[], BenchmarkVariantView[]] = [[], []];
  for (let i = 0; i < benchmarkCount; i++) {
    const options: BenchmarkOptions = {
      experiment: 'idempotence',
      contenders: ['true', 'false'].map((enabled) => ({
        id: enabled === 'true' ? 'idempotent' : 'plain',
        config: { acks: 'all', 'enable.idempotence': enabled },
      })),
      partitions,
      rounds: (runsPerPair * pairCount) / benchmarkCount,
      load: {
        ...(runMsMax === undefined ? {} : { durationMs: runMsMax }),
        count,
        warmupCount,
        keys: 'none',
        valueSize,
        valueKind: 'json',
        ratePerSecond: 0,
        inFlightMax: 10_000,
      },
    };
    const completedRuns = (i * total) / benchmarkCount;
    const [idempotent, plain] = await runBenchmark(context, options, {
      ...control,
      progress: ({ done, label }) => control.progress?.({ done: completedRuns + done, total, label }),
    });
    idempotentResults.push(requireNonNull(idempotent, 'the idempotent run'));
    plainResults.push(requireNonNull(plain, 'the non-idempotent run'));
  }
  const idempotent = mergeVariantResults(idempotentResults);
  const plain = mergeVariantResults(plainResults);
  const pairs = Array.from({ length: pairCount }, (_, i) => {
    const [from, to] = [i * runsPerPair, (i + 1) * runsPerPair];
    return { with: idempotent.runs.slice(from, to), without: plain.runs.slice(from, to) };
  });
  const costs = pairs.map(
    (pair) => (1 - computeMedianThroughput(pair.with) / computeMedianThroughput(pair.without)) * 100,
  );
  const cpu = pairs.map(
    (pair) => (computeMedianCpuPerRecord(pair.with) / computeMedianCpuPerRecord(pair.without) - 1) * 100,
  );
  return {
    idempotent,
    plain,
    pairs: costs,
    costPercent: computeSummaryStats(costs),
    cpuPercent: computeSummaryStats(cpu),
  };
}

function computeMedianThroughput(runs: readonly RunMetrics[]): number {
  return computeSummaryStats(runs.map((run) => run.recordsPerSecond)).median;
}

function computeMedianCpuPerRecord(runs: readonly RunMetrics[]): number {
  return computeSummaryStats(runs.map(({ cpuMs, acknowledged }) => cpuMs / acknowledged)).median;
}
