import type { YieldingTask } from '#core/base/task.ts';
import { decodeTransactionBatch } from '#core/inspect/transactions/transaction-log.ts';
import type { TransactionRecordView } from '#core/lab-api/views/lab-views.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { canReadSync, openRecords, openRecordsAsync } from '#core/protocol/records/batch-reader.ts';

/** Maximum records returned per transactional ID; the latest are kept. */
const RECORDS_MAX = 1_000;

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
      const cursor = canReadSync(batch) ? openRecords(batch) : await openRecordsAsync(batch);
      for (const view of decodeTransactionBatch(log.topicPartition.partition, batch, cursor))
        if (view.transactionalId === transactionalId) views.push(view);
      if (views.length >= 2 * RECORDS_MAX) views.splice(0, views.length - RECORDS_MAX);
      if (batch.lastOffset + 1 >= end) break;
      pause = task.yieldIfDue();
      if (pause === undefined) continue;
      next = batch.lastOffset + 1;
      break;
    }
    from = next;
    await pause;
  }
  return views.slice(-RECORDS_MAX);
}
