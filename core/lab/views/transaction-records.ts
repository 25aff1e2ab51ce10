import type { YieldingTask } from '#core/base/task.ts';
import { decodeTransactionBatch } from '#core/inspect/transactions/transaction-log.ts';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { openRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { ClusterMetadata } from '../cluster/cluster.ts';
import type { ClusterLogs } from '../logs/log-source.ts';

/** Maximum records returned per transactional ID; the latest are kept. */
export const RECORDS_MAX = 1_000;

/** The parts of a cluster that locate and read a transactional ID's records. */
export interface StateLogAccess {
  readonly logs: Pick<ClusterLogs, 'openPartition'>;
  readonly metadata: Pick<ClusterMetadata, 'coordinatorPartition' | 'partition'>;
}

/**
 * Returns the `__transaction_state` records of one transactional ID, oldest first, up to the current log end offset.
 * Unlike `readTransactionLog`, it needs no file access and tolerates concurrent compaction.
 */
export async function readTransactionRecords(
  { logs, metadata }: StateLogAccess,
  transactionalId: string,
  task: YieldingTask,
): Promise<readonly TransactionRecordView[]> {
  const log = { topic: TRANSACTION_STATE, partition: metadata.coordinatorPartition(transactionalId) };
  const end = metadata.partition(log)?.logEndOffset;
  if (end === undefined) return [];
  const reader = await logs.openPartition(log);
  const views: TransactionRecordView[] = [];
  for await (const scanned of reader.scan(reader.logStartOffset, task).batches) {
    const batch = await scanned.load();
    if (!(batch instanceof RecordBatch)) continue;
    for (const view of decodeTransactionBatch(log.partition, batch, await openRecordsAsync(batch)))
      if (view.transactionalId === transactionalId) views.push(view);
    if (views.length >= 2 * RECORDS_MAX) views.splice(0, views.length - RECORDS_MAX);
    if (batch.lastOffset + 1 >= end) break;
  }
  return views.slice(-RECORDS_MAX);
}
