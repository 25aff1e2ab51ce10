/**
 * Claim C08: one of several brokers responds slowly. The sticky partitioner of Kafka 2.4 to 3.2 switches partition only
 * when a new batch is created. Batches for the slow broker wait in the accumulator and keep filling, so that broker
 * receives more than its share. The built-in partitioner switches by bytes produced and considers queue sizes
 * (KIP-794).
 */
import type { Cancel } from '#core/base/clock.ts';
import type { Broker } from '#core/broker/broker.ts';
import type { RunMetrics, SlowBrokerResult } from '#core/lab-api/views/experiment-views.ts';
import { PASS } from '#core/protocol/interceptor.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import type { RequestData } from '#core/protocol/schema/api.ts';
import type { ExperimentContext } from './experiment-context.ts';
import type { ExperimentControl } from './experiment-control.ts';
import { createPartitionerVariants } from './partitioners.ts';
import { runBenchmark } from './run-benchmark.ts';
import { computeSummaryStats } from './summary-stats.ts';

export interface SlowBrokerOptions {
  /** Number of emulated brokers. Each leads one partition. */
  readonly brokers: number;
  readonly delayMs: number;
  readonly rounds: number;
  readonly valueSize: number;
  readonly ratePerSecond: number;
  readonly durationMs: number;
}

export const SLOW_BROKER_DEFAULTS: SlowBrokerOptions = {
  brokers: 3,
  delayMs: 20,
  rounds: 3,
  valueSize: 100,
  ratePerSecond: 1_000,
  durationMs: 3_000,
};

const EXPERIMENT = 'slow-broker';
/**
 * With one in-flight request, a 20 ms delay creates a backlog even on a busy machine. Small batches produce enough
 * partition choices for a meaningful share.
 */
const CONFIG = {
  'linger.ms': '0',
  'batch.size': '4096',
  'max.in.flight.requests.per.connection': '1',
} as const;
const SLOW_PARTITION = 0;

/**
 * Measures the share of records that each partitioner sends to the slow broker.
 * @throws {TaskCancelledError}
 */
export async function measureSlowBroker(
  context: ExperimentContext,
  options: Partial<SlowBrokerOptions> = {},
  control: ExperimentControl = {},
): Promise<SlowBrokerResult> {
  const { brokers, delayMs, rounds, ...rest } = { ...SLOW_BROKER_DEFAULTS, ...options };
  const { valueSize, ratePerSecond, durationMs } = rest;
  const variants = await runBenchmark(
    context,
    {
      experiment: EXPERIMENT,
      contenders: createPartitionerVariants(CONFIG),
      partitions: brokers,
      brokers,
      rounds,
      injectFault: (clientIds) => delaySlowPartition(context.broker, clientIds, delayMs),
      load: {
        durationMs,
        keys: 'none',
        valueSize,
        valueKind: 'json',
        ratePerSecond,
        inFlightMax: 20_000,
      },
    },
    control,
  );
  const slowShare = Object.fromEntries(
    variants.map(({ id, runs }) => [id, computeSummaryStats(runs.map(computeSlowShare))] as const),
  );
  return { delayMs, brokers, contenders: variants, slowShare };
}

function computeSlowShare({ recordsByPartition }: RunMetrics): number {
  const total = recordsByPartition.reduce((sum, count) => sum + count, 0);
  return (recordsByPartition[SLOW_PARTITION] ?? 0) / total;
}

/** Delays the given clients' Produce requests that include the slow partition. */
function delaySlowPartition(broker: Broker, clientIds: ReadonlySet<string | null>, delayMs: number): Cancel {
  return broker.interceptor.onRequest(Produce.key, ({ clientId, request }) => {
    if (!clientIds.has(clientId)) return PASS;
    const { topicData } = request as unknown as RequestData<typeof Produce>;
    const isSlow = topicData.some(({ partitionData }) =>
      partitionData.some(({ index }) => index === SLOW_PARTITION),
    );
    return isSlow ? { kind: 'delay', delayMs } : PASS;
  });
}
