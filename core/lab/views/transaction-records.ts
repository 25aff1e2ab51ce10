import type { YieldingTask } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import {
  decodeTransactionRecord,
  type TransactionRecord,
} from '#core/coordinator/transaction/transaction-record.ts';
import type { TransactionRecordView } from '#core/lab-api/views/lab-views.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { getLastOffset } from '#core/log/segment/stored-batch.ts';
import {
  canReadSync,
  readRecords,
  readRecordsAsync,
  recordTimestamp,
} from '#core/protocol/records/batch-reader.ts';
import type { DefaultRecord } from '#core/protocol/records/record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';

/** Maximum records returned per transactional ID; the latest are kept. */
const RECORDS_MAX = 1_000;

/** Number of offsets at the end of a partition that the synchronous read covers. */
const NEWEST_OFFSETS = 1_000;

/**
 * Returns the records of one transactional ID in a __transaction_state partition, oldest first. Yields periodically, so
 * concurrent appends, compaction and deletion may or may not be reflected.
 */
export async function readTransactionRecords(
  log: PartitionLog,
  transactionalId: string,
  task: YieldingTask,
): Promise<readonly TransactionRecordView[]> {
  const views: TransactionRecordView[] = [];
  const end = log.logEndOffset;
  for (let from = log.logStartOffset; from < end; ) {
    // Seek again after each yield, because segments may have been deleted.
    let next = end;
    let pause: Promise<void> | undefined;
    for (const batch of log.batchesFrom(from)) {
      const records = canReadSync(batch) ? readRecords(batch) : await readRecordsAsync(batch);
      if (!batch.isControl) addViews(views, { log, transactionalId, batch, records });
      if (views.length >= 2 * RECORDS_MAX) views.splice(0, views.length - RECORDS_MAX);
      if (getLastOffset(batch) + 1 >= end) break;
      pause = task.yieldIfDue();
      if (pause === undefined) continue;
      next = getLastOffset(batch) + 1;
      break;
    }
    from = next;
    await pause;
  }
  return views.slice(-RECORDS_MAX);
}

/**
 * Like `readTransactionRecords`, but synchronous and limited to the last 1,000 offsets. For scenarios, which have just
 * written them.
 */
export function readRecentTransactionRecords(
  log: PartitionLog,
  transactionalId: string,
): readonly TransactionRecordView[] {
  const views: TransactionRecordView[] = [];
  for (const batch of log.batchesFrom(Math.max(log.logStartOffset, log.logEndOffset - NEWEST_OFFSETS))) {
    if (batch.isControl) continue;
    addViews(views, { log, transactionalId, batch, records: readRecords(batch) });
  }
  return views;
}

function addViews(
  views: TransactionRecordView[],
  {
    log,
    transactionalId,
    batch,
    records,
  }: {
    readonly log: PartitionLog;
    readonly transactionalId: string;
    readonly batch: RecordBatch;
    readonly records: Iterable<DefaultRecord>;
  },
): void {
  for (const record of records) {
    const decoded = record.key === null ? undefined : decodeTransactionRecord(record.key, record.value);
    if (decoded?.transactionalId !== transactionalId) continue;
    views.push({
      partition: log.topicPartition.partition,
      offset: batch.baseOffset + record.offsetDelta,
      timestampMs: recordTimestamp(batch, record),
      transactionalId,
      version: decoded.version,
      value: toValueView(decoded),
    });
  }
}

function toValueView({ metadata }: TransactionRecord): TransactionRecordView['value'] {
  if (metadata === null) return null;
  return {
    state: metadata.state,
    producerId: metadata.producerId,
    previousProducerId: metadata.previousProducerId,
    nextProducerId: metadata.nextProducerId,
    producerEpoch: metadata.producerEpoch,
    timeoutMs: metadata.timeoutMs,
    partitions: metadata.partitions.map(partitionName),
    lastUpdateMs: metadata.lastUpdateMs,
    startedAtMs: metadata.startedAtMs,
    clientTransactionVersion: metadata.clientTransactionVersion,
  };
}
