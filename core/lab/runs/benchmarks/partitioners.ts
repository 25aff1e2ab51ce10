/**
 * Claims C05 and C07: compares round robin, the sticky partitioner of Kafka 2.4 to 3.2 and the built-in partitioner on
 * identical bursts of keyless records. Each burst is acknowledged before the next is sent, so batch and request counts
 * are the same on any machine.
 *
 * The partitions have one replica each and are spread over three brokers. With one broker, a round-robin producer would send
 * all partitions' batches in a single request. Round robin uses the 4.x implementation, which does not skip partitions
 * (KAFKA-9965).
 */

import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import type { Run } from '../runner.ts';
import type { BenchmarkVariantView } from './benchmark-results.ts';
import { runBenchmark } from './run-benchmark.ts';
import type { BenchmarkVariantPlan } from './summary-stats.ts';

const WARMUP_BURSTS = 40;

interface PartitionersOptions {
  readonly partitions: number;
  /** Defaults to 3. */
  readonly brokers?: BrokerCount;
  readonly rounds: number;
  /** Records per burst. */
  readonly burst: number;
  /** Bursts per run. */
  readonly bursts: number;
  readonly compression?: string;
}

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
export function measurePartitioners(
  run: Run,
  options: PartitionersOptions,
): Promise<readonly BenchmarkVariantView[]> {
  const { partitions, brokers = 3, rounds, burst, bursts, compression = 'none' } = options;
  const config = { 'linger.ms': '0', 'compression.type': compression };
  return runBenchmark(run, {
    experiment: 'partitioner',
    contenders: createPartitionerVariants(config),
    partitions,
    brokers,
    rounds,
    load: { count: bursts * burst, warmupCount: WARMUP_BURSTS * burst, burst, inFlightMax: burst },
  });
}
