/**
 * Claim C25: the throughput cost of idempotence. Both variants use acks=all and five in-flight requests, differ only in
 * enable.idempotence, and are warmed up first.
 *
 * The cost is computed per pair. A pair consists of several short runs of each variant in ABBA order, so that drift and
 * transient background load affect both alike. A variant's throughput in a pair is the median of its runs, which
 * ignores outliers. Each pair gets new processes, because JIT optimisation can differ between processes for their whole
 * lifetime.
 */

import { requireNonNull } from '#core/base/assert.ts';
import type { Run } from '../runner.ts';
import type { BenchmarkVariantView, IdempotenceResult, RunMetrics } from './benchmark-results.ts';
import { type RunTimeLimit, runBenchmark } from './run-benchmark.ts';
import { computeSummaryStats, mergeVariantResults } from './summary-stats.ts';

const DEFAULTS = {
  pairs: 7,
  /** Runs per variant in a pair. Should be even, so that each variant goes first equally often. */
  runsPerPair: 6,
  /** Reuses the same processes for all pairs. Faster, but a poorly optimised process then biases every pair. */
  reusesProcesses: false,
  /** Records that each variant sends before its first measured run. */
  warmupCount: 300_000,
  /** Records per run. */
  count: 100_000,
  partitions: 3,
  batchSize: 16_384,
};

/**
 * Measures the throughput and CPU cost of idempotence, in percent.
 * @throws {TaskCancelledError}
 */
export async function measureIdempotenceCost(
  run: Run,
  options: Partial<typeof DEFAULTS> & RunTimeLimit = {},
): Promise<IdempotenceResult> {
  const {
    pairs: pairCount,
    runsPerPair,
    reusesProcesses,
    warmupCount,
    count,
    runMsMax,
    partitions,
    batchSize,
  } = { ...DEFAULTS, ...options };
  const benchmarkCount = reusesProcesses ? 1 : pairCount;
  const [idempotentResults, nonIdempotentResults]: [BenchmarkVariantView[], BenchmarkVariantView[]] = [
    [],
    [],
  ];
  for (let i = 0; i < benchmarkCount; i++) {
    const benchmark = {
      experiment: 'idempotence',
      contenders: ['true', 'false'].map((enabled) => ({
        id: enabled === 'true' ? 'idempotent' : 'plain',
        config: { acks: 'all', 'enable.idempotence': enabled, 'batch.size': String(batchSize) },
      })),
      partitions,
      rounds: (runsPerPair * pairCount) / benchmarkCount,
      load: { ...(runMsMax === undefined ? {} : { durationMs: runMsMax }), count, warmupCount },
    };
    const [idempotent, plain] = await runBenchmark(run, benchmark);
    idempotentResults.push(requireNonNull(idempotent, 'the idempotent run'));
    nonIdempotentResults.push(requireNonNull(plain, 'the non-idempotent run'));
  }
  const idempotent = mergeVariantResults(idempotentResults);
  const plain = mergeVariantResults(nonIdempotentResults);
  const pairs = Array.from({ length: pairCount }, (_, i) => {
    const [from, to] = [i * runsPerPair, (i + 1) * runsPerPair];
    return { with: idempotent.runs.slice(from, to), without: plain.runs.slice(from, to) };
  });
  const costs = pairs.map(
    (pair) => (1 - computeMedianThroughput(pair.with) / computeMedianThroughput(pair.without)) * 100,
  );
  return {
    idempotent,
    plain,
    pairs: costs,
    costPercent: computeSummaryStats(costs),
  };
}

function computeMedianThroughput(runs: readonly RunMetrics[]): number {
  return computeSummaryStats(runs.map((run) => run.recordsPerSecond)).median;
}
