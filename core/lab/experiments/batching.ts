/**
 * Claim C15: measures each combination of batch.size and linger.ms, both unthrottled and at a fixed rate. Each
 * combination uses its own process, which exits before the next one starts.
 */
import type { BatchingCell, BatchingResult, RunMetrics } from '#core/lab-api/views/experiment-views.ts';
import { BenchmarkVariant } from './benchmark-variant.ts';
import type { ExperimentContext } from './experiment-context.ts';
import type { ExperimentControl } from './experiment-control.ts';
import { toVariantView } from './summary-stats.ts';

export interface BatchingOptions {
  readonly batchSizes: readonly number[];
  readonly lingersMs: readonly number[];
  readonly rounds: number;
  readonly valueSize: number;
  readonly partitions: number;
  /** Records per throughput run. */
  readonly count: number;
  /** Records per second in a latency run, which lasts `durationMs`. */
  readonly ratePerSecond: number;
  readonly durationMs: number;
}

export const BATCHING_DEFAULTS: BatchingOptions = {
  batchSizes: [1_024, 16_384, 131_072],
  lingersMs: [0, 5, 50],
  rounds: 3,
  valueSize: 100,
  partitions: 3,
  count: 100_000,
  ratePerSecond: 2_000,
  durationMs: 1_500,
};

/**
 * Measures throughput and latency for each cell of the batch.size × linger.ms grid.
 * @throws {TaskCancelledError}
 */
export async function measureBatching(
  context: ExperimentContext,
  options: Partial<BatchingOptions> = {},
  control: ExperimentControl = {},
): Promise<BatchingResult> {
  const settings = { ...BATCHING_DEFAULTS, ...options };
  const pairs = settings.batchSizes.flatMap((batchSize) =>
    settings.lingersMs.map((lingerMs) => ({ batchSize, lingerMs })),
  );
  const total = pairs.length * settings.rounds;
  const cells: BatchingCell[] = [];
  for (const [index, pair] of pairs.entries()) {
    cells.push(
      await measureCell(context, pair, settings, {
        signal: control.signal,
        progress: ({ done, label }) =>
          control.progress?.({ done: index * settings.rounds + done, total, label }),
      }),
    );
  }
  control.progress?.({ done: total, total, label: '' });
  return { cells };
}

async function measureCell(
  context: ExperimentContext,
  { batchSize, lingerMs }: Pick<BatchingCell, 'batchSize' | 'lingerMs'>,
  options: BatchingOptions,
  { signal, progress }: ExperimentControl,
): Promise<BatchingCell> {
  const { rounds, valueSize, partitions, count, ratePerSecond, durationMs } = options;
  const id = `${batchSize}-${lingerMs}`;
  const config = { 'batch.size': String(batchSize), 'linger.ms': String(lingerMs) };
  const load = { keys: 'none', valueSize, valueKind: 'json', inFlightMax: 10_000 } as const;
  const variant = await BenchmarkVariant.start(context, {
    experiment: 'batching',
    id,
    config,
    profile: '4.x',
    partitions,
  });
  const throughput: RunMetrics[] = [];
  const latency: RunMetrics[] = [];
  try {
    for (let round = 0; round < rounds; round++) {
      progress?.({ done: round, total: rounds, label: id });
      const warmupCount = round === 0 ? Math.round(count / 2) : 0;
      throughput.push(await variant.run({ ...load, count, warmupCount, ratePerSecond: 0 }, signal));
      latency.push(await variant.run({ ...load, durationMs, ratePerSecond }, signal));
    }
  } finally {
    await variant.close();
  }
  return {
    batchSize,
    lingerMs,
    throughput: toVariantView(variant.options, throughput),
    latency: toVariantView(variant.options, latency),
  };
}
