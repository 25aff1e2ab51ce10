/**
 * Claim C19: the cost of waiting for acknowledgements. Runs the same load with acks=0, 1 and all, both unthrottled and
 * at a fixed rate. With a single broker, `all` waits for no more replicas than `1`.
 */
import type { AcksResult } from '#core/lab-api/views/experiment-views.ts';
import type { ExperimentContext } from './experiment-context.ts';
import type { ExperimentControl } from './experiment-control.ts';
import type { BenchmarkVariantPlan } from './run-benchmark.ts';
import { runBenchmark } from './run-benchmark.ts';

export interface AcksOptions {
  readonly rounds: number;
  readonly valueSize: number;
  /** Records per throughput run. */
  readonly count: number;
  /** Time limit per throughput run; unlimited if omitted. */
  readonly runMsMax?: number;
  /** Records per second in a latency run, which lasts `durationMs`. */
  readonly ratePerSecond: number;
  readonly durationMs: number;
}

export const ACKS_DEFAULTS: AcksOptions = {
  rounds: 5,
  valueSize: 100,
  count: 200_000,
  ratePerSecond: 1_000,
  durationMs: 2_000,
};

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
  context: ExperimentContext,
  options: Partial<AcksOptions> = {},
  { signal, progress }: ExperimentControl = {},
): Promise<AcksResult> {
  const { rounds, valueSize, count, runMsMax, ratePerSecond, durationMs } = { ...ACKS_DEFAULTS, ...options };
  const limit = runMsMax === undefined ? {} : { durationMs: runMsMax };
  const warmupCount = Math.round(count / 4);
  const common = { experiment: 'acks', contenders: VARIANTS, partitions: 1, rounds };
  const load = { keys: 'none', valueSize, valueKind: 'json' } as const;
  const runs = VARIANTS.length * rounds;
  const createPhaseControl = (completedRuns: number): ExperimentControl => ({
    signal,
    progress: ({ done, label }) => progress?.({ done: completedRuns + done, total: 2 * runs, label }),
  });
  const throughput = await runBenchmark(
    context,
    {
      ...common,
      load: { ...load, ...limit, count, warmupCount, ratePerSecond: 0, inFlightMax: 10_000 },
    },
    createPhaseControl(0),
  );
  const latency = await runBenchmark(
    context,
    {
      ...common,
      load: {
        ...load,
        durationMs,
        warmupCount: Math.min(warmupCount, LATENCY_WARMUP_MAX),
        ratePerSecond,
        inFlightMax: 10_000,
      },
    },
    createPhaseControl(runs),
  );
  return { throughput, latency };
}
