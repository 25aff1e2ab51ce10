/**
 * Claim C19: the cost of waiting for acknowledgements. Runs the same load with acks=0, 1 and all, both unthrottled and
 * at a fixed rate. The topic has a replica on each of three brokers.
 */

import type { Run } from '../runner.ts';
import type { AcksResult } from './benchmark-results.ts';
import { type BenchmarkLoad, runBenchmark } from './run-benchmark.ts';
import type { BenchmarkVariantPlan } from './summary-stats.ts';

interface AcksOptions {
  readonly rounds: number;
  /** Records per throughput run. */
  readonly count: number;
  /** Records per second in a latency run, which lasts `durationMs`. */
  readonly ratePerSecond: number;
  readonly durationMs: number;
  /** Time limit of each throughput run. */
  readonly runMsMax: number;
}

const TOPIC = { partitions: 1, brokers: 3, replicationFactor: 3 } as const;

/** Maximum warm-up records before a latency run. */
const LATENCY_WARMUP_MAX = 5_000;

/** Idempotence requires acks=all, so it is disabled in all variants to isolate the effect of acks. */
const VARIANTS: readonly BenchmarkVariantPlan[] = ['0', '1', 'all'].map((acks) => ({
  id: `acks-${acks}`,
  config: { acks, 'enable.idempotence': 'false', 'linger.ms': '0' },
}));

/**
 * Measures throughput and latency for each acks setting.
 * @throws {TaskCancelledError}
 */
export async function measureAcks(run: Run, options: AcksOptions): Promise<AcksResult> {
  const { rounds, count, runMsMax, ratePerSecond, durationMs } = options;
  const warmupCount = Math.round(count / 4);
  const measure = (load: BenchmarkLoad) =>
    runBenchmark(run, { experiment: 'acks', contenders: VARIANTS, ...TOPIC, rounds, load });
  return {
    throughput: await measure({ durationMs: runMsMax, count, warmupCount }),
    latency: await measure({
      durationMs,
      ratePerSecond,
      warmupCount: Math.min(warmupCount, LATENCY_WARMUP_MAX),
    }),
  };
}
