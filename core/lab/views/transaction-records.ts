import type { YieldingTask } from '#core/base/task.ts';
import type { ScannedBatch } from '#core/inspect/pages/partition-reader.ts';
import { openBoundedRecords } from '#core/inspect/read/bounded-records.ts';
import { decodeTransactionBatch } from '#core/inspect/transactions/transaction-log.ts';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
import { STATE_RECORDS_MAX } from '#core/lab-api/views/lab-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { Cluster, ClusterMetadata } from '../cluster/cluster.ts';
import type { ClusterLogs } from '../cluster/logs/log-source.ts';

/** How much of a remote partition one search downloads. Without a working log cleaner, it can hold many gigabytes. */
const DOWNLOAD_BYTES_MAX = 64 * 1024 * 1024;

/** The parts of a cluster that locate and read a transactional ID's records. */
export interface StateLogAccess {
  readonly logs: Pick<ClusterLogs, 'openPartition'>;
  readonly metadata: Pick<ClusterMetadata, 'coordinatorPartition' | 'partition'>;
  readonly fetcher?: Cluster['fetcher'];
}

interface RecordSearch {
  readonly transactionalId: string;
  /** Changes if `__transaction_state` is deleted and created again. */
  readonly topicId: string;
  readonly views: readonly TransactionRecordView[];
  /** The offset up to which the partition was read, exclusive. */
  readonly end: number;
}

/** The last search of each remote cluster. The window repeats it after every poll, which must not download the log again. */
const lastSearches = new WeakMap<object, RecordSearch>();

/**
 * Returns the `__transaction_state` records of one transactional ID, oldest first, up to the current log end offset.
 * Unlike `readTransactionLog`, it needs no file access and tolerates concurrent compaction.
 * @param downloadBytesMax On a remote cluster, older records are omitted once the search has read this many bytes.
 */
export async function readTransactionRecords(
  { logs, metadata, fetcher }: StateLogAccess,
  transactionalId: string,
  task: YieldingTask,
  downloadBytesMax = DOWNLOAD_BYTES_MAX,
): Promise<readonly TransactionRecordView[]> {
  const log = { topic: TRANSACTION_STATE, partition: metadata.coordinatorPartition(transactionalId) };
  const described = metadata.partition(log);
  if (described === undefined) return [];
  const { topicId, logEndOffset: end } = described;
  const last = fetcher && lastSearches.get(fetcher);
  const isSameLog = last?.transactionalId === transactionalId && last.topicId === topicId;
  const known = isSameLog && last.end <= end ? last : { views: [], end: 0 };
  if (known.end === end) return known.views;
  const reader = await logs.openPartition(log);
  const start = Math.max(reader.logStartOffset, known.end);
  const found: TransactionRecordView[] = [];
  let bytesLeft = fetcher ? downloadBytesMax : Infinity;
  async function* scanWithinLimit(offset: number): AsyncGenerator<ScannedBatch, void> {
    for await (const batch of reader.scan(Math.max(offset, reader.logStartOffset), task).batches) {
      bytesLeft -= batch.head.size;
      if (bytesLeft < 0) return;
      yield batch;
    }
  }
  // Read backwards, so that the cost for a recently used ID does not depend on the log's length. Each range doubles, to
  // cross offset gaps left by compaction.
  for (
    let to = end, span = STATE_RECORDS_MAX;
    to > start && found.length < STATE_RECORDS_MAX;
    to -= span, span *= 2
  ) {
    const from = Math.max(start, to - span);
    const range: TransactionRecordView[] = [];
    for await (const view of decodeTransactionLog(scanWithinLimit(from), log.partition)) {
      if (from <= view.offset && view.offset < to && view.transactionalId === transactionalId)
        range.push(view);
      if (range.length >= 2 * STATE_RECORDS_MAX) range.splice(0, STATE_RECORDS_MAX);
      if (view.offset + 1 >= to) break;
    }
    // Discard a range that the download limit cut short, because it would leave a gap before the newer records.
    if (bytesLeft < 0) break;
    found.unshift(...range);
  }
  const views = [...(bytesLeft < 0 ? [] : known.views), ...found].slice(-STATE_RECORDS_MAX);
  if (fetcher) lastSearches.set(fetcher, { transactionalId, topicId, views, end });
  return views;
}

/** Yields the records in the batches of a `__transaction_state` partition. */
export async function* decodeTransactionLog(
  batches: AsyncIterable<ScannedBatch>,
  partition: number,
): AsyncGenerator<TransactionRecordView, void> {
  for await (const { load } of batches) {
    const loaded = await load();
    if (!(loaded instanceof RecordBatch)) continue;
    yield* decodeTransactionBatch(partition, loaded, await openBoundedRecords(loaded));
  }
}
