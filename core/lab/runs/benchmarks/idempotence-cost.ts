/**
 * Claim C25: the throughput cost of idempotence. Both variants use acks=all and five in-flight requests, differ only in
 * enable.idempotence, and are warmed up first.
 *
 * The cost is computed per pair. A pair consists of several short runs of each variant in ABBA order, so that drift and
 * transient background load affect both alike. A variant's throughput in a pair is the median of its runs, which
 * ignores outliers.
 */

import { requireNonNull } from '#core/base/assert.ts';
import type { Run } from '../runner.ts';
import type { IdempotenceResult, RunMetrics } from './benchmark-results.ts';
import { runBenchmark } from './run-benchmark.ts';
import { computeSummaryStats } from './summary-stats.ts';

interface IdempotenceOptions {
  readonly pairs: number;
  /** Runs per variant in a pair. Should be even, so that each variant goes first equally often. */
  readonly runsPerPair: number;
  /** Records that each variant sends before its first measured run. */
  readonly warmupCount: number;
  /** Records per run. */
  readonly count: number;
  /** Time limit of each throughput run. */
  readonly runMsMax: number;
}

/**
 * Measures the throughput cost of idempotence, in percent.
 * @throws {TaskCancelledError}
 */
export async function measureIdempotenceCost(
  run: Run,
  options: IdempotenceOptions,
): Promise<IdempotenceResult> {
  const { pairs: pairCount, runsPerPair, warmupCount, count, runMsMax } = options;
  const benchmark = {
    experiment: 'idempotence',
    contenders: ['true', 'false'].map((enabled) => ({
      id: enabled === 'true' ? 'idempotent' : 'plain',
      config: { acks: 'all', 'enable.idempotence': enabled, 'batch.size': '16384' },
    })),
    partitions: 3,
    rounds: runsPerPair * pairCount,
    load: { durationMs: runMsMax, count, warmupCount },
  };
  const variants = await runBenchmark(run, benchmark);
  const idempotent = requireNonNull(variants[0], 'the idempotent run');
  const plain = requireNonNull(variants[1], 'the non-idempotent run');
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
