import type { YieldingTask } from '#core/base/task.ts';
import type { PartitionReader } from '#core/inspect/pages/partition-reader.ts';
import { decodeTransactionBatch } from '#core/inspect/transactions/transaction-log.ts';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { openRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { ClusterMetadata } from '../cluster/cluster.ts';
import type { ClusterLogs } from '../logs/log-source.ts';

/** Maximum records returned per transactional ID; the latest are kept. */
const RECORDS_MAX = 1_000;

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
  let views: readonly TransactionRecordView[] = [];
  // Reads backwards, so that an active ID costs the same however long the log is. The ranges grow to cross compacted offsets.
  for (
    let toOffset = end, span = RECORDS_MAX;
    toOffset > reader.logStartOffset && views.length < RECORDS_MAX;
    span *= 2
  ) {
    const fromOffset = Math.max(reader.logStartOffset, toOffset - span);
    views = [
      ...(await readRange(reader, { partition: log.partition, transactionalId, fromOffset, toOffset }, task)),
      ...views,
    ];
    toOffset = fromOffset;
  }
  return views.slice(-RECORDS_MAX);
}

interface RecordRange {
  readonly partition: number;
  readonly transactionalId: string;
  readonly fromOffset: number;
  /** Exclusive. A batch belongs to the range that contains its last offset. */
  readonly toOffset: number;
}

async function readRange(
  reader: PartitionReader,
  { partition, transactionalId, fromOffset, toOffset }: RecordRange,
  task: YieldingTask,
): Promise<readonly TransactionRecordView[]> {
  const views: TransactionRecordView[] = [];
  for await (const scanned of reader.scan(fromOffset, task).batches) {
    const { lastOffset } = scanned.head;
    const batch = fromOffset <= lastOffset && lastOffset < toOffset ? await scanned.load() : undefined;
    if (batch instanceof RecordBatch)
      for (const view of decodeTransactionBatch(partition, batch, await openRecordsAsync(batch)))
        if (view.transactionalId === transactionalId) views.push(view);
    if (views.length >= 2 * RECORDS_MAX) views.splice(0, views.length - RECORDS_MAX);
    if (lastOffset + 1 >= toOffset) break;
  }
  return views;
}
