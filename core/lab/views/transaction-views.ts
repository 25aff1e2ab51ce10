import { comparePartitions, partitionName } from '#core/base/topic-partition.ts';
import type { Process } from '#core/history/handlers/processes.ts';
import type { History } from '#core/history/history.ts';
import { type Seq, sliceBy } from '#core/history/timeline.ts';
import type { ClusterTransaction } from '#core/lab-api/cluster-transaction.ts';
import type {
  EpochHistoryEntry,
  ProducerStatusView,
  TransactionView,
} from '#core/lab-api/views/lab-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';

/** Returns the coordinator's state for a transactional ID, with its epoch history and the processes that use it. */
export function toTransactionView(
  transaction: ClusterTransaction,
  history: History | undefined,
  at: Seq,
): TransactionView {
  const { transactionalId } = transaction;
  const instances = (history?.processes.list(at) ?? []).filter(
    (process) => process.settings.transactionalId === transactionalId,
  );
  return {
    transactionalId,
    state: transaction.state,
    producerId: transaction.producerId,
    producerEpoch: transaction.producerEpoch,
    partitions: transaction.partitions.map(partitionName),
    timeoutMs: transaction.timeoutMs,
    startedAtMs: transaction.state === 'Ongoing' || transaction.isCompleting ? transaction.startedAtMs : -1,
    lastUpdateMs: transaction.lastUpdateMs,
    coordinatorPartition: transaction.coordinatorPartition,
    coordinatorEpoch: transaction.coordinatorEpoch,
    clientTransactionVersion: transaction.clientTransactionVersion,
    processIds: instances.map((process) => process.id),
    epochHistory: listEpochEntries(transaction, history, instances, at),
  };
}

/** Returns the epoch history of an ID. An ID from before this lab session has a single entry with an unknown cause. */
function listEpochEntries(
  { transactionalId, producerId, producerEpoch, lastUpdateMs }: ClusterTransaction,
  history: History | undefined,
  processes: readonly Process[],
  at: Seq,
): readonly EpochHistoryEntry[] {
  const recorded = history?.epochs.list(transactionalId, at) ?? [];
  const fallback = {
    producerId,
    epoch: producerEpoch,
    atMs: lastUpdateMs,
    cause: 'unknown',
    processId: null,
  } as const;
  return (recorded.length > 0 ? recorded : [fallback]).map((entry) => ({
    fencing: history?.epochs.findFencingByBump(entry.producerId, entry.epoch, at),
    holders: processes
      .filter(
        ({ reported }) => reported?.producerId === entry.producerId && reported.producerEpoch === entry.epoch,
      )
      .map(({ id }) => id),
    // The spread comes last, because adding fields after a spread is many times slower.
    ...entry,
  }));
}

/** Returns the marker that ended a process's last transaction with records, taken from the partition that sorts first. */
export function findLastMarker(
  { transactions, partitions }: History,
  transactionalId: string,
  processId: string,
  at: Seq,
): ProducerStatusView['lastMarker'] {
  for (const transaction of transactions.list(transactionalId, at).toReversed()) {
    if (transaction.processId !== processId) continue;
    const copies = sliceBy(transaction.copies, at).filter(
      ({ partition }) => !isInternalTopic(partition.topic) && partitions.find(partition, at) === partition,
    );
    const written = new Set(
      copies.filter(({ append }) => append.marker === '').map(({ partition }) => partition),
    );
    const [first] = copies
      .filter(({ append, partition }) => append.marker !== '' && written.has(partition))
      .sort((a, b) => comparePartitions(a.partition, b.partition));
    if (!first?.append.marker) continue;
    const { topic, partition, baseOffset: offset } = first.append;
    return { type: first.append.marker, cause: first.markerCause, topic, partition, offset };
  }
  return null;
}
