/**
 * Claims C05 and C07: compares round robin, the sticky partitioner of Kafka 2.4 to 3.2 and the built-in partitioner on
 * identical bursts of keyless records. Each burst is acknowledged before the next is sent, so batch and request counts
 * are the same on any machine.
 *
 * Several partition leaders are emulated. With only one, a round-robin producer would send all partitions' batches in a
 * single request, unlike in a real cluster. Round robin uses the 4.x implementation, which does not skip partitions
 * (KAFKA-9965).
 */
import type {
  BenchmarkVariantView,
  MetricName,
  PartitionersResult,
} from '#core/lab-api/views/experiment-views.ts';
import type { ExperimentContext } from './experiment-context.ts';
import type { ExperimentControl } from './experiment-control.ts';
import type { BenchmarkVariantPlan } from './run-benchmark.ts';
import { runBenchmark } from './run-benchmark.ts';

export interface PartitionersOptions {
  readonly partitions: number;
  readonly brokers: number;
  readonly rounds: number;
  readonly valueSize: number;
  /** Records per burst. */
  readonly burst: number;
  /** Bursts per run. */
  readonly bursts: number;
  readonly lingerMs: number;
  readonly compression: string;
}

const WARMUP_BURSTS = 40;

export const PARTITIONERS_DEFAULTS: PartitionersOptions = {
  partitions: 16,
  brokers: 16,
  rounds: 5,
  valueSize: 100,
  burst: 64,
  bursts: 300,
  lingerMs: 0,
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

/**
 * Measures batching, latency and CPU time for each partitioner.
 * @throws {TaskCancelledError}
 */
export async function measurePartitioners(
  context: ExperimentContext,
  options: Partial<PartitionersOptions> = {},
  control: ExperimentControl = {},
): Promise<PartitionersResult> {
  const { partitions, brokers, rounds, ...rest } = { ...PARTITIONERS_DEFAULTS, ...options };
  const { valueSize, burst, bursts, lingerMs, compression } = rest;
  const config = { 'linger.ms': String(lingerMs), 'compression.type': compression };
  const variants = await runBenchmark(
    context,
    {
      experiment: 'partitioner',
      contenders: createPartitionerVariants(config),
      partitions,
      brokers,
      rounds,
      load: {
        count: bursts * burst,
        warmupCount: WARMUP_BURSTS * burst,
        burst,
        keys: 'none',
        valueSize,
        valueKind: 'json',
        ratePerSecond: 0,
        inFlightMax: burst,
      },
    },
    control,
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
