/**
 * Claims C05 and C07: compares round robin, the sticky partitioner of Kafka 2.4 to 3.2 and the built-in partitioner on
 * identical bursts of keyless records. Each burst is acknowledged before the next is sent, so batch and request counts
 * are the same on any machine.
 *
 * The partitions have one replica each and are spread over three brokers. With one broker, a round-robin producer would send
 * all partitions' batches in a single request. Round robin uses the 4.x implementation, which does not skip partitions
 * (KAFKA-9965).
 */

import type {
  BenchmarkVariantView,
  MetricName,
  PartitionersResult,
} from '#core/lab-api/views/experiment-views.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import type { Run } from '../runner.ts';
import { type RunListener, runBenchmark } from './run-benchmark.ts';
import type { BenchmarkVariantPlan } from './summary-stats.ts';

const WARMUP_BURSTS = 40;

const DEFAULTS = {
  partitions: 16,
  brokers: 3 as BrokerCount,
  rounds: 5,
  /** Records per burst. */
  burst: 64,
  /** Bursts per run. */
  bursts: 300,
  compression: 'none',
};

/** Returns a benchmark variant for each of the three partitioners, based on a shared `config`. */
export function createPartitionerVariants(config: {
  readonly [key: string]: string;
}): readonly BenchmarkVariantPlan[] {
  return [
    { id: 'roundRobin', config: { ...config, 'partitioner.class': 'RoundRobinPartitioner' } },
    { id: 'sticky', config: { ...config, acks: 'all', 'enable.idempotence': 'true' }, release: '3.2' },
    { id: 'builtIn', config },
  ];
}

/** The number of measured runs with the default options. */
export const PARTITIONERS_RUN_COUNT = createPartitionerVariants({}).length * DEFAULTS.rounds;

/**
 * Measures batching, latency and CPU time for each partitioner.
 * @throws {TaskCancelledError}
 */
export async function measurePartitioners(
  run: Run,
  options: Partial<typeof DEFAULTS> = {},
  onRun?: RunListener,
): Promise<PartitionersResult> {
  const { partitions, brokers, rounds, burst, bursts, compression } = { ...DEFAULTS, ...options };
  const config = { 'linger.ms': '0', 'compression.type': compression };
  const variants = await runBenchmark(
    run,
    {
      experiment: 'partitioner',
      contenders: createPartitionerVariants(config),
      partitions,
      brokers,
      rounds,
      load: { count: bursts * burst, warmupCount: WARMUP_BURSTS * burst, burst, inFlightMax: burst },
    },
    onRun,
  );
  return {
    partitions,
    brokers,
    contenders: variants,
    p50LowerPercent: computeReductionPercent(variants, 'p50Ms'),
    cpuLowerPercent: computeReductionPercent(variants, 'cpuMs'),
  };
}

/** Returns the percentage by which each variant's median is lower than the first variant's. */
function computeReductionPercent(
  variants: readonly BenchmarkVariantView[],
  metric: MetricName,
): { readonly [id: string]: number } {
  const [first, ...others] = variants;
  const base = first?.summary[metric].median ?? Number.NaN;
  return Object.fromEntries(others.map(({ id, summary }) => [id, (1 - summary[metric].median / base) * 100]));
}
