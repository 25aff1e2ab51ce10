import type { Mutable } from '#core/base/mutable.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { AdminDriver } from '#core/client/admin/admin-driver.ts';
import type { AdminResult } from '#core/client/admin/admin-result.ts';
import {
  describeLogSizes,
  describeProducers,
  listOffsets,
  type ProducerState,
} from '#core/client/admin/partition-requests.ts';
import type { PartitionInfo } from '#core/client/network/cluster.ts';
import type { PartitionView } from '#core/inspect/views/log-views.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '#core/protocol/messages/02-list-offsets.ts';
import { UNKNOWN } from './cluster-state.ts';

/**
 * Reads the state of partitions with at most five requests per leader. Sizes are requested only where offsets changed since
 * `previous`, and producers only where a transaction is open. Both need more permissions than offsets, and may stay unknown.
 * @returns Results by `partitionName`.
 */
export async function pollPartitions(
  driver: AdminDriver,
  partitions: readonly PartitionInfo[],
  previous: ReadonlyMap<string, PartitionView>,
): Promise<Map<string, AdminResult<PartitionView>>> {
  // The LSO is read last, so it is below the high watermark only if a transaction is open.
  const responses = await Promise.all([
    listOffsets(driver, partitions, { timestamp: EARLIEST_TIMESTAMP }),
    listOffsets(driver, partitions, { timestamp: LATEST_TIMESTAMP }),
    listOffsets(driver, partitions, { timestamp: LATEST_TIMESTAMP, isReadCommitted: true }),
  ]);
  const results = new Map<string, AdminResult<PartitionView>>();
  const changed: Mutable<PartitionView>[] = [];
  const unstable: Mutable<PartitionView>[] = [];
  for (const [index, info] of partitions.entries()) {
    const view = toView(
      info,
      responses.flatMap((response) => response[index] ?? []),
    );
    results.set(partitionName(info), view);
    if (view instanceof KafkaError) continue;
    const last = previous.get(partitionName(info));
    view.sizeBytes = last?.sizeBytes ?? UNKNOWN;
    if (last?.logStartOffset !== view.logStartOffset || last.highWatermark !== view.highWatermark)
      changed.push(view);
    if (view.lastStableOffset < view.highWatermark) unstable.push(view);
  }
  const [sizes, producers] = await Promise.all([
    describeLogSizes(driver, changed),
    describeProducers(driver, unstable),
  ]);
  for (const [index, view] of changed.entries())
    view.sizeBytes = typeof sizes[index] === 'number' ? sizes[index] : UNKNOWN;
  for (const [index, view] of unstable.entries()) {
    const states = producers[index] ?? [];
    if (!(states instanceof KafkaError)) view.openTransactions = toOpenTransactions(states);
  }
  return results;
}

/** Returns the open transactions among a partition's producers, oldest first. */
export function toOpenTransactions(producers: readonly ProducerState[]): PartitionView['openTransactions'] {
  return producers
    .map(({ producerId, producerEpoch: epoch, currentTransactionStartOffset: firstOffset }) => ({
      producerId,
      epoch,
      firstOffset,
      processId: null,
    }))
    .filter(({ firstOffset }) => firstOffset >= 0)
    .sort((a, b) => a.firstOffset - b.firstOffset);
}

/** Returns the view of a partition from its offsets. Consumers cannot read above the high watermark, so the log ends there. */
export function toPartitionView(
  { topic, partition, leaderEpoch }: PartitionInfo,
  [logStartOffset = UNKNOWN, latest = UNKNOWN, lastStableOffset = UNKNOWN]: readonly number[] = [],
): PartitionView {
  const highWatermark = Math.max(latest, lastStableOffset);
  return {
    topic,
    partition,
    isInternal: topic.startsWith('__'),
    leaderEpoch,
    sizeBytes: UNKNOWN,
    logStartOffset,
    lastStableOffset,
    highWatermark,
    logEndOffset: highWatermark,
    segments: [],
    openTransactions: [],
  };
}

function toView(
  info: PartitionInfo,
  results: readonly AdminResult<{ readonly offset: number }>[],
): AdminResult<Mutable<PartitionView>> {
  const offsets: number[] = [];
  for (const result of results) {
    if (result instanceof KafkaError) return result;
    offsets.push(result.offset);
  }
  return toPartitionView(info, offsets);
}
