/**
 * Claim C19: the cost of waiting for acknowledgements. Runs the same load with acks=0, 1 and all, both unthrottled and
 * at a fixed rate. The topic has a replica on each of three brokers.
 */

import type { Load } from '../producer-actions.ts';
import type { Run } from '../runner.ts';
import type { AcksResult } from './benchmark-results.ts';
import { type RunTimeLimit, runBenchmark } from './run-benchmark.ts';
import type { BenchmarkVariantPlan } from './summary-stats.ts';

const DEFAULTS = {
  rounds: 5,
  /** Records per throughput run. */
  count: 200_000,
  /** Records per second in a latency run, which lasts `durationMs`. */
  ratePerSecond: 1_000,
  durationMs: 2_000,
};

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
export async function measureAcks(
  run: Run,
  options: Partial<typeof DEFAULTS> & RunTimeLimit = {},
): Promise<AcksResult> {
  const { rounds, count, runMsMax, ratePerSecond, durationMs } = { ...DEFAULTS, ...options };
  const limit = runMsMax === undefined ? {} : { durationMs: runMsMax };
  const warmupCount = Math.round(count / 4);
  const measure = (load: Load) =>
    runBenchmark(run, { experiment: 'acks', contenders: VARIANTS, ...TOPIC, rounds, load });
  return {
    throughput: await measure({ ...limit, count, warmupCount }),
    latency: await measure({
      durationMs,
      ratePerSecond,
      warmupCount: Math.min(warmupCount, LATENCY_WARMUP_MAX),
    }),
  };
}
