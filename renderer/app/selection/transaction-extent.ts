import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { BatchTransactionView } from '#core/inspect/views/transaction-views.ts';
import type { OffsetSpan } from '#core/lab-api/views/disk-views.ts';

/** Returns a transaction's offsets from its first remaining record to its marker, or null if the search did not find its ends. */
export function toExtent({
  segments,
  marker,
  status,
  completeness,
}: BatchTransactionView): OffsetSpan | null {
  const lastOffset = marker?.offset ?? segments.at(-1)?.lastOffset;
  if (lastOffset === undefined || status === null || completeness === 'limited') return null;
  return { kind: status, firstOffset: segments[0]?.firstOffset ?? lastOffset, lastOffset };
}

/**
 * Returns whether a batch is known to belong to a transaction. In another partition, that requires an epoch of its own (TV2).
 * @param isInPartition Whether the batch is in the partition that `transaction` describes.
 */
export function isInTransaction(
  transaction: BatchTransactionView,
  batch: BatchView,
  isInPartition: boolean,
): boolean {
  if (!batch.isTransactional || batch.producerId !== transaction.producerId) return false;
  if (!isInPartition) {
    const epoch = batch.marker === null ? transaction.producerEpoch : transaction.marker?.epoch;
    return transaction.coordinator.match === 'epoch' && batch.producerEpoch === epoch;
  }
  const extent = toExtent(transaction);
  return extent !== null && extent.firstOffset <= batch.lastOffset && batch.baseOffset <= extent.lastOffset;
}
