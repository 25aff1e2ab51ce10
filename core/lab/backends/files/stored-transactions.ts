import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import type { PartitionFiles } from '#core/inspect/read/partition-files.ts';
import {
  isTransactionStateLog,
  readLatestTransactions,
  readTransactionLog,
} from '#core/inspect/transactions/transaction-log.ts';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
import type { ClusterTransaction } from '#core/lab-api/cluster-transaction.ts';
import { STATE_RECORDS_MAX } from '#core/lab-api/views/lab-views.ts';

/**
 * Returns the state that a coordinator would load from the `__transaction_state` partitions among `partitions`, or null if
 * there is no such partition. A prepared transaction lists all its partitions, because the log does not record written markers.
 */
export async function readStoredTransactions(
  disk: Disk,
  partitions: readonly PartitionFiles[],
  task: YieldingTask,
): Promise<readonly ClusterTransaction[] | null> {
  const logs = partitions.filter(isTransactionStateLog);
  if (logs.length === 0) return null;
  const transactions: ClusterTransaction[] = [];
  for (const files of logs) {
    for (const [transactionalId, stored] of await readLatestTransactions(disk, [files], task)) {
      transactions.push({
        ...stored,
        transactionalId,
        partitions: stored.partitions.flatMap((name) => parsePartitionName(name) ?? []),
        coordinatorPartition: files.partition,
        coordinatorEpoch: -1,
        isCompleting: stored.state === 'PrepareCommit' || stored.state === 'PrepareAbort',
      });
    }
  }
  return transactions;
}

/** Returns the latest state records of a transactional ID, oldest first. */
export async function readStoredRecords(
  disk: Disk,
  partitions: readonly PartitionFiles[],
  { transactionalId, coordinatorPartition }: ClusterTransaction,
  task: YieldingTask,
): Promise<readonly TransactionRecordView[]> {
  const logs = partitions.filter(({ partition }) => partition === coordinatorPartition);
  const records: TransactionRecordView[] = [];
  for await (const record of readTransactionLog(disk, logs, task))
    if (record.transactionalId === transactionalId && records.push(record) > STATE_RECORDS_MAX)
      records.shift();
  return records;
}
