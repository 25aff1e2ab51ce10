import { awaitCancellable, type YieldingTask } from '#core/base/task.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { AdminDriver } from '#core/client/admin/admin-driver.ts';
import { unwrap } from '#core/client/admin/admin-result.ts';
import { describeProducers, fetchPartition, listOffsets } from '#core/client/admin/partition-requests.ts';
import { getMarkerOutcome } from '#core/format/transaction-tracker.ts';
import type { PartitionReader, ScannedBatch } from '#core/inspect/pages/partition-reader.ts';
import {
  findStart,
  type TransactionalBatch,
  type TransactionOutcome,
} from '#core/inspect/pages/transaction-outcome.ts';
import { MutableBatchHeader } from '#core/inspect/scan/mutable-batch-header.ts';
import type { PartitionView } from '#core/inspect/views/log-views.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { toScannedBatch } from '../../cluster/scanned-batch.ts';
import { UNKNOWN } from './cluster-state.ts';
import { fetchBatches } from './fetch-batches.ts';
import { toOpenTransactions } from './poll-partitions.ts';
import { toReadError } from './remote-errors.ts';

const NO_POSITION = { segment: UNKNOWN, position: UNKNOWN };
/**
 * How far before a requested offset to start downloading: in bytes if the partition's size is known, and otherwise in
 * offsets.
 */
const LOOK_BEHIND = { bytes: 512 * 1024, offsets: 100 };

/** Creates a reader over Fetch requests. Its methods throw a `LabError` if the partition cannot be read. */
export function createRemoteReader(driver: AdminDriver, view: PartitionView): PartitionReader {
  const { topic, sizeBytes, highWatermark } = view;
  const logStartOffset = Math.max(0, view.logStartOffset);
  const fail = (error: unknown): never => {
    throw toReadError(error, view);
  };
  return {
    topic,
    logStartOffset,
    isLive: true,
    lookBehindOffsets:
      sizeBytes > 0
        ? Math.ceil((LOOK_BEHIND.bytes / sizeBytes) * (highWatermark - logStartOffset))
        : LOOK_BEHIND.offsets,
    scan: (offset, task) => ({
      isFromStart: offset <= logStartOffset,
      batches: scanBatches(driver, view, Math.max(offset, logStartOffset), task),
    }),
    listOpenTransactions: () =>
      describeProducers(driver, [view])
        .then((results) => toOpenTransactions(results.flatMap(unwrap)))
        .catch(fail),
    findOutcomes: (batches, task) =>
      awaitCancellable(task, findOutcomes(driver, view, batches, task)).catch(fail),
    // The protocol does not expose the transaction index.
    findUnindexedAborts: async () => [],
    findOffsetByTimestamp: (timestampMs, task) =>
      awaitCancellable(task, listOffsets(driver, [view], { timestamp: Math.max(0, timestampMs) }))
        .then((results) => results.map(unwrap).find(({ offset }) => offset >= 0))
        .catch(fail),
  };
}

async function* scanBatches(
  driver: AdminDriver,
  partition: TopicPartition,
  fromOffset: number,
  task: YieldingTask,
): AsyncGenerator<ScannedBatch> {
  const head = new MutableBatchHeader();
  for await (const { batches } of fetchBatches(driver, partition, { fromOffset }, task)) {
    for (const batch of batches) {
      yield toScannedBatch(batch, head, NO_POSITION);
      const pause = task.yieldIfDue();
      if (pause !== undefined) await pause;
    }
  }
}

async function findOutcomes(
  driver: AdminDriver,
  partition: TopicPartition,
  batches: readonly TransactionalBatch[],
  task: YieldingTask,
): Promise<TransactionOutcome[]> {
  // DescribeProducers is only an optimisation, so its errors are ignored. Brokers before Kafka 2.8 do not support it.
  const [producers = []] = await describeProducers(driver, [partition]);
  const open = producers instanceof KafkaError ? [] : toOpenTransactions(producers);
  const outcomes: TransactionOutcome[] = [];
  for (const batch of batches) {
    const start = findStart(open, batch);
    outcomes.push(
      start
        ? { verdict: 'open', transactionFirstOffset: start.firstOffset }
        : await fetchOutcome(driver, partition, batch, task),
    );
  }
  return outcomes;
}

/**
 * Determines whether a batch's transaction committed, aborted or is open. Below the LSO, it uses the aborted transactions of a
 * read_committed fetch. Above it, the broker reports no aborts, so it scans for the marker.
 */
async function fetchOutcome(
  driver: AdminDriver,
  partition: TopicPartition,
  batch: TransactionalBatch,
  task: YieldingTask,
): Promise<TransactionOutcome> {
  const offset = batch.baseOffset;
  const fetched = await fetchPartition(driver, partition, { offset, maxBytes: 1, isReadCommitted: true });
  if (fetched.records?.length)
    return { verdict: findStart(fetched.abortedTransactions ?? [], batch) ? 'aborted' : 'committed' };
  if (offset === fetched.lastStableOffset) return { verdict: 'open', transactionFirstOffset: offset };
  for await (const { head, marker } of scanBatches(driver, partition, offset, task))
    if (marker !== undefined && head.producerId === batch.producerId)
      return { verdict: getMarkerOutcome(marker), markerOffset: head.baseOffset };
  return { verdict: 'open' };
}
