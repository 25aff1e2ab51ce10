import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';

/** A batch and its partition. */
export interface BatchWithPartition extends TopicPartition {
  readonly batch: BatchView;
}

/** Returns the epoch of a data batch, or -1 for a marker, whose epoch EndTxn may have bumped. */
function getDataEpoch(batch: BatchView): number {
  return batch.marker === null ? batch.producerEpoch : -1;
}

/**
 * Returns whether two batches are known to belong to the same transaction. Within a partition it compares first
 * offsets. Across partitions it compares epochs, which identify a transaction only with transaction.version 2.
 */
export function isSameTransaction(
  a: BatchWithPartition,
  b: BatchWithPartition,
  isEpochPerTransaction: boolean,
): boolean {
  if (a.batch.producerId < 0 || a.batch.producerId !== b.batch.producerId) return false;
  if (a.batch.transactionFirstOffset === null || b.batch.transactionFirstOffset === null) return false;
  if (a.topic === b.topic && a.partition === b.partition) {
    return a.batch.transactionFirstOffset === b.batch.transactionFirstOffset;
  }
  const epoch = getDataEpoch(a.batch);
  return isEpochPerTransaction && epoch >= 0 && epoch === getDataEpoch(b.batch);
}
