/**
 * Claim C08: one of several brokers responds slowly. The sticky partitioner of Kafka 2.4 to 3.2 switches partition only
 * when a new batch is created. Batches for the slow broker wait in the accumulator and keep filling, so that broker
 * receives more than its share. The built-in partitioner switches by bytes produced and considers queue sizes
 * (KIP-794).
 */

import type { Cancel } from '#core/base/clock.ts';
import { PASS } from '#core/protocol/interceptor.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import type { RequestData } from '#core/protocol/schema/api.ts';
import { type Cluster, requireCapability } from '../../cluster/cluster.ts';
import type { Run } from '../runner.ts';
import type { RunMetrics, SlowBrokerResult } from './benchmark-results.ts';
import { createPartitionerVariants } from './partitioners.ts';
import { runBenchmark } from './run-benchmark.ts';
import { computeSummaryStats } from './summary-stats.ts';

/** Each broker leads one partition. */
const BROKERS = 3;

interface SlowBrokerOptions {
  readonly delayMs: number;
  readonly rounds: number;
  readonly ratePerSecond: number;
  readonly durationMs: number;
}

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
export async function measureSlowBroker(run: Run, options: SlowBrokerOptions): Promise<SlowBrokerResult> {
  const { delayMs, rounds, ratePerSecond, durationMs } = options;
  const variants = await runBenchmark(run, {
    experiment: 'slow-broker',
    contenders: createPartitionerVariants(CONFIG),
    partitions: BROKERS,
    brokers: BROKERS,
    rounds,
    injectFault: (cluster, clientIds) => delaySlowPartition(cluster, clientIds, delayMs),
    load: { durationMs, ratePerSecond, inFlightMax: 20_000 },
  });
  const slowShare = Object.fromEntries(
    variants.map(({ id, runs }) => [id, computeSummaryStats(runs.map(computeSlowShare))] as const),
  );
  return { contenders: variants, slowShare };
}

function computeSlowShare({ recordsByPartition }: RunMetrics): number {
  const total = recordsByPartition.reduce((sum, count) => sum + count, 0);
  return (recordsByPartition[SLOW_PARTITION] ?? 0) / total;
}

/** Delays the given clients' Produce requests that include the slow partition. */
function delaySlowPartition(
  cluster: Cluster,
  clientIds: ReadonlySet<string | null>,
  delayMs: number,
): Cancel {
  return requireCapability(cluster, 'faults').onRequest(Produce.key, ({ clientId, request }) => {
    if (!clientIds.has(clientId)) return PASS;
    const { topicData } = request as unknown as RequestData<typeof Produce>;
    const isSlow = topicData.some(({ partitionData }) =>
      partitionData.some(({ index }) => index === SLOW_PARTITION),
    );
    return isSlow ? { kind: 'delay', delayMs } : PASS;
  });
}
