import type { Clock } from '#core/base/clock.ts';
import { Task } from '#core/base/task.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { KnownTopics } from '#core/snapshot/source/resolve-selection.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { decodeTransactionLog } from '../../views/transaction-records.ts';

/** Without a working log cleaner, a remote partition can hold many gigabytes. */
const DOWNLOAD_BYTES_MAX = 256 * 2 ** 20;

/**
 * Returns the function with which an export of a cluster finds the topics of a transactional ID. It reads the ID's whole partition, or
 * fails, because any record can name another topic.
 */
export function createTransactionReader(
  { logs, metadata, fetcher }: Cluster,
  clock: Clock,
  bytesMax = fetcher ? DOWNLOAD_BYTES_MAX : Infinity,
): KnownTopics['readTransactions'] {
  return async function* (transactionalId) {
    const log = { topic: TRANSACTION_STATE, partition: metadata.coordinatorPartition(transactionalId) };
    const createError = () =>
      labError('CANNOT_READ', labMessage('lab.stateLogLimit', { transactionalId }), 'hint.selectTopics');
    const sizeBytes = metadata.partition(log)?.sizeBytes;
    if (sizeBytes === undefined && fetcher && metadata.transaction(transactionalId)) throw createError();
    if (sizeBytes === undefined) return;
    // A user without the permission to describe log directories learns the size only by downloading.
    if (sizeBytes > bytesMax) throw createError();
    const reader = await logs.openPartition(log);
    let bytesLeft = bytesMax;
    async function* scan() {
      for await (const batch of reader.scan(reader.logStartOffset, new Task({ clock })).batches) {
        bytesLeft -= batch.head.size;
        if (bytesLeft < 0) throw createError();
        yield batch;
      }
    }
    for await (const record of decodeTransactionLog(scan(), log.partition))
      if (record.transactionalId === transactionalId) yield record;
  };
}
