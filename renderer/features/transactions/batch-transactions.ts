import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';

/** The fields that relate a batch or marker to the coordinator's records. */
export type BatchProducer = Pick<BatchView, 'producerId' | 'producerEpoch' | 'marker'>;

/**
 * Returns the state records of each transaction that can have written a batch, oldest first. With transaction version 2
 * there is at most one. With version 1, an epoch can span several. Compaction can leave none.
 *
 * @param records The records of the batch's transactional ID, oldest first.
 */
export function findBatchTransactions(
  records: readonly TransactionRecordView[],
  { producerId, producerEpoch, marker }: BatchProducer,
): TransactionRecordView[][] {
  const transactions: TransactionRecordView[][] = [];
  let current: TransactionRecordView[] | undefined;
  for (const record of records) {
    const state = record.value?.state ?? '';
    const isUnfinished = state === 'Ongoing' || state.startsWith('Prepare');
    if (isUnfinished && current === undefined) {
      current = [];
      transactions.push(current);
    }
    current?.push(record);
    if (!isUnfinished) current = undefined;
  }
  // Ending a transaction can bump the epoch, so a marker has the epoch of the Prepare record.
  const state = marker === null ? 'Ongoing' : marker.type === 'COMMIT' ? 'PrepareCommit' : 'PrepareAbort';
  return transactions.filter((transaction) =>
    transaction.some(
      ({ value }) =>
        value?.state === state && value.producerId === producerId && value.producerEpoch === producerEpoch,
    ),
  );
}
