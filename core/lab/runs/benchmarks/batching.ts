/**
 * Claim C15: measures each combination of batch.size and linger.ms, both unthrottled and at a fixed rate. Each
 * combination uses its own process, which exits before the next one starts.
 */

import { requireNonNull } from '#core/base/assert.ts';
import type { Run } from '../runner.ts';
import type { BatchingCell, RunMetrics } from './benchmark-results.ts';
import { withVariants } from './run-benchmark.ts';
import { toVariantView } from './summary-stats.ts';

const PARTITIONS = 3;

interface BatchingOptions {
  readonly batchSizes: readonly number[];
  readonly lingersMs: readonly number[];
  readonly rounds: number;
  /** Records per throughput run. */
  readonly count: number;
  /** Records per second in a latency run, which lasts `durationMs`. */
  readonly ratePerSecond: number;
  readonly durationMs: number;
}

/**
 * Measures throughput and latency for each cell of the batch.size × linger.ms grid.
 * @throws {TaskCancelledError}
 */
export async function measureBatching(run: Run, options: BatchingOptions): Promise<readonly BatchingCell[]> {
  const { batchSizes, lingersMs, rounds, count, ...fixedRate } = options;
  const grid = batchSizes.flatMap((batchSize) => lingersMs.map((lingerMs) => ({ batchSize, lingerMs })));
  const cells: BatchingCell[] = [];
  for (const { batchSize, lingerMs } of grid) {
    const config = { 'batch.size': String(batchSize), 'linger.ms': String(lingerMs) };
    const plan = { id: `${batchSize}-${lingerMs}`, config };
    const throughput: RunMetrics[] = [];
    const latency: RunMetrics[] = [];
    const setup = { experiment: 'batching', contenders: [plan], partitions: PARTITIONS };
    await withVariants(run, setup, async ([variant]) => {
      const { measure } = requireNonNull(variant, 'the started variant');
      for (let round = 0; round < rounds; round++) {
        throughput.push(await measure({ count, warmupCount: round === 0 ? Math.round(count / 2) : 0 }));
        latency.push(await measure(fixedRate));
      }
    });
    cells.push({
      batchSize,
      lingerMs,
      throughput: toVariantView(plan, throughput),
      latency: toVariantView(plan, latency),
    });
  }
  return cells;
}
