/**
 * Finds transactions in PrepareCommit or PrepareAbort. Their outcome is final, but their records count as open until
 * the markers are written. A broker that starts on such logs writes the markers after loading `__transaction_state`, so
 * consumers see different records than the snapshot reports. Snapshots therefore avoid this state or record it.
 */

import type { Disk } from '#core/base/disk.ts';
import { joinFirst } from '#core/base/join-first.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { PartitionFiles } from '#core/inspect/read/partition-files.ts';
import {
  readLatestTransactions,
  type StoredTransaction,
} from '#core/inspect/transactions/transaction-log.ts';
import type { PreparedTransactionView, SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';

/** Maximum number of transactional IDs named in the message. */
const NAMED_IDS_MAX = 3;

/** A scanned partition, with the producer IDs that have an open transaction in it. */
export interface ScannedLog extends PartitionFiles {
  readonly openProducers: readonly number[];
}

/** The state of a transactional ID, with the partitions that still lack a marker. */
interface CoordinatorEntry
  extends Pick<StoredTransaction, 'state' | 'producerId' | 'producerEpoch' | 'partitions'> {
  readonly transactionalId: string;
}

/** Returns the prepared transactions of a coordinator. */
export function findPreparedTransactions(
  transactions: readonly CoordinatorEntry[],
): readonly PreparedTransactionView[] {
  return transactions
    .filter(({ state }) => state === 'PrepareCommit' || state === 'PrepareAbort')
    .map((transaction) => ({
      transactionalId: transaction.transactionalId,
      producerId: transaction.producerId,
      epoch: transaction.producerEpoch,
      outcome: transaction.state === 'PrepareCommit' ? 'committed' : 'aborted',
      partitions: transaction.partitions,
    }));
}

/** Returns the prepared transactions recorded in `__transaction_state` on disk. */
export async function readPreparedTransactions(
  disk: Disk,
  logs: readonly ScannedLog[],
  task: YieldingTask,
): Promise<readonly PreparedTransactionView[]> {
  const open = new Map(logs.map((log) => [partitionName(log), new Set(log.openProducers)]));
  const entries = [...(await readLatestTransactions(disk, logs, task))].map(([transactionalId, stored]) => ({
    ...stored,
    transactionalId,
    partitions: stored.partitions.filter((name) => open.get(name)?.has(stored.producerId)),
  }));
  return findPreparedTransactions(entries);
}

/**
 * Returns checks that count the open and the prepared transactions, omitting zero counts. A transaction that spans
 * several partitions counts once.
 */
export function checkIncompleteTransactions(
  openProducers: Iterable<number>,
  prepared: readonly PreparedTransactionView[],
): readonly SnapshotCheck[] {
  const open = new Set(openProducers);
  for (const { producerId } of prepared) open.delete(producerId);
  const names = prepared.map(({ transactionalId }) => transactionalId);
  const ids = joinFirst(names, NAMED_IDS_MAX);
  const checks: SnapshotCheck[] = [];
  if (open.size > 0)
    checks.push({ check: 'openTransactions', outcome: 'note', params: { count: open.size } });
  if (prepared.length > 0)
    checks.push({ check: 'decidedTransactions', outcome: 'note', params: { count: prepared.length, ids } });
  return checks;
}
