import { parsePartitionName } from '#core/base/topic-partition.ts';
import type { Evidence, Expiry, StateRecord } from '#core/doctor/evidence.ts';
import type { Epochs } from '#core/history/handlers/epochs.ts';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';

/** Groups records of `__transaction_state` by transactional ID, in the order of the IDs. A tombstone ends an ID's history. */
export function groupStateRecords(
  records: readonly TransactionRecordView[],
  epochs?: Epochs,
): Pick<Evidence, 'histories' | 'expiries'> {
  const histories = new Map<string, StateRecord[]>();
  const expiries = new Map<string, Expiry>();
  for (const { transactionalId, partition, offset, timestampMs, value } of records) {
    const history = histories.get(transactionalId) ?? [];
    if (value === null) {
      expiries.set(transactionalId, { partition, offset, atMs: timestampMs, records: history });
      histories.delete(transactionalId);
      continue;
    }
    const { partitions, ...state } = value;
    const topics = [...new Set(partitions.flatMap((name) => parsePartitionName(name)?.topic ?? []))];
    const epochCause = epochs
      ?.list(transactionalId)
      .find(
        ({ producerId, epoch }) => producerId === state.producerId && epoch === state.producerEpoch,
      )?.cause;
    history.push({ ...state, partition, offset, topics, epochCause });
    histories.set(transactionalId, history);
  }
  return { histories: new Map([...histories].sort(([a], [b]) => (a < b ? -1 : 1))), expiries };
}
