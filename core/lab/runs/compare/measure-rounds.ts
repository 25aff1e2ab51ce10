/** Runs the rounds of a comparison, and turns them into its rows. */
import { requireNonNull } from '#core/base/assert.ts';
import type { Clock } from '#core/base/clock.ts';
import {
  type ComparePlan,
  type CompareRow,
  type CompareView,
  TIMED_MIN,
} from '#core/lab-api/compare/compare-contract.ts';
import { rankRows } from '#core/lab-api/compare/rank-rows.ts';
import type { MetricName, RunMetrics } from '../benchmarks/benchmark-results.ts';
import type { Variant } from '../benchmarks/run-benchmark.ts';
import { computeMedianInterval, computeSummaryStats } from '../benchmarks/summary-stats.ts';

/** Rounds are added in steps, so that chance has few opportunities to end a comparison. */
const ROUNDS = { step: 5, budgetMs: 10_000 };
/** More rounds are run while a larger difference than this could be missed. */
const MISSED_PERCENT_MAX = 15;

type Setup = Pick<CompareView, 'plan' | 'workload'>;

/** Returns the least number of runs of a comparison, including the warm-ups. */
export function countPlannedRuns({ values }: ComparePlan): number {
  return values.length * (1 + ROUNDS.step);
}

/**
 * Runs a warm-up and five rounds, and more while the setting's effect is unclear and the budget lasts. The order is reversed in
 * every other round, so that a drift in machine speed favours no value. The rows have no `configNotes`.
 * @throws {TaskCancelledError}
 */
export async function measureRounds(
  clock: Clock,
  variants: readonly Variant[],
  setup: Setup,
  onRun: (done: number, total: number) => void,
): Promise<Pick<CompareView, 'rounds' | 'rows'>> {
  const { plan, workload } = setup;
  const entries = variants.map(({ measure }) => ({ measure, runs: [] as RunMetrics[] }));
  let done = 0;
  const runRound = async (round: number, lastRound: number): Promise<void> => {
    for (const { measure, runs } of round % 2 === 0 ? entries : entries.toReversed()) {
      // A running producer has learnt the ratio. The estimate that a round leaves is distorted by the small batches of its flush().
      const compressionEstimate = 1 / (runs.at(-1)?.compressionRatio || Number.POSITIVE_INFINITY);
      runs.push(await measure({ count: workload.records, ratePerSecond: plan.rate, compressionEstimate }));
      onRun(++done, entries.length * (1 + lastRound));
    }
  };
  await runRound(0, ROUNDS.step);
  const startedMs = clock.monotonicMs();
  for (let rounds = ROUNDS.step; ; rounds += ROUNDS.step) {
    for (let round = rounds - ROUNDS.step + 1; round <= rounds; round++) await runRound(round, rounds);
    const rows = entries.map(({ runs }, index) => toRow(plan.values[index] ?? '', runs, setup));
    const rankings = rankRows({ plan, rows });
    // Codecs differ in size at once, and their similar times would always use up the budget.
    if (rounds === ROUNDS.step && rankings[0]?.worst) return { rounds, rows };
    const isNoisy = rankings.some(({ missedPercent }) => missedPercent > MISSED_PERCENT_MAX);
    const nextEndMs = ((clock.monotonicMs() - startedMs) * (rounds + ROUNDS.step)) / rounds;
    const isTimed = rows.some(({ latencyMs }) => latencyMs !== null);
    if (!isNoisy || !isTimed || nextEndMs > ROUNDS.budgetMs) return { rounds, rows };
  }
}

/** Summarises the runs of one value, of which the first is the warm-up. */
function toRow(value: string, allRuns: readonly RunMetrics[], { plan, workload }: Setup): CompareRow {
  const { records, bytes } = workload;
  const runs = allRuns.slice(1);
  const stats = (metric: MetricName) => computeMedianInterval(runs.map((run) => run[metric]));
  // With acks=0, a rejected record has no error.
  const failures = allRuns.map((run) => Math.max(run.failed, records - run.stored));
  const hasRecords = runs.every((run) => run.stored > 0 && run.acknowledged > 0);
  const hasSecondBatch = (run: RunMetrics) => run.batches > run.recordsByPartition.filter(Boolean).length;
  const hasSingleBatches = runs.filter(hasSecondBatch).length < runs.length / 2;
  // The warm-up shows whether the records fill a batch before compression.
  const isFilled =
    hasRecords && (!hasSingleBatches || hasSecondBatch(requireNonNull(allRuns[0], 'the warm-up')));
  const isSlowed =
    plan.rate > 0 && records >= Math.max(TIMED_MIN.pacedRecords, plan.rate * TIMED_MIN.pacedSeconds);
  const isTimed = hasRecords && (isSlowed || records >= TIMED_MIN.records || bytes >= TIMED_MIN.bytes);
  const spreads = runs.map((run) => run.recordsByPartition).sort((a, b) => Math.max(...a) - Math.max(...b));
  const hasSpread = plan.setting.startsWith('partitioner.');
  return {
    value,
    records: computeSummaryStats(runs.map((run) => run.stored)),
    batches: stats('batches'),
    requests: stats('requests'),
    bytesOnDisk: stats('bytesOnDisk'),
    recordsPerBatch: isFilled ? stats('recordsPerBatch') : null,
    ratio: isFilled ? stats('compressionRatio') : null,
    latencyMs: isTimed ? stats('p50Ms') : null,
    recordsPerSecond: isTimed ? stats('recordsPerSecond') : null,
    recordsByPartition: (hasSpread && spreads[spreads.length >> 1]) || null,
    fullestPartition: hasSpread ? computeMedianInterval(spreads.map((counts) => Math.max(...counts))) : null,
    hasSingleBatches,
    failed: Math.max(...failures),
    hasFailedOnlyInWarmUp: failures.findLastIndex((failed) => failed > 0) === 0,
    errors: [...new Set(allRuns.flatMap((run) => run.errors))],
    configNotes: [],
  };
}
