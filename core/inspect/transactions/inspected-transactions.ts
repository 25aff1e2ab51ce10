import { type ScannedTransaction, TransactionTracker } from '#core/format/transaction-tracker.ts';
import { type Marker, readControlKey, readMarkerValue } from '#core/protocol/records/control-record.ts';
import type { InspectedBatch } from '../read/inspected-batch.ts';

/** A transaction with data in this partition. */
export interface InspectedTransaction {
  readonly producerId: number;
  /** Producer epoch of the first batch. */
  readonly epoch: number;
  /** Offset of the first remaining record, or of an earlier batch that compaction emptied. */
  readonly firstOffset: number;
  readonly lastDataOffset: number;
  readonly outcome: 'committed' | 'aborted' | 'open';
  readonly markerOffset: number | null;
  readonly markerEpoch: number | null;
  readonly coordinatorEpoch: number | null;
}

/** A decoded control record. */
export interface ControlRecordStatus {
  /** `marker-commit`, `marker-abort`, or `control-` and Kafka's name of the type. */
  readonly verdict: string;
  /** Set for COMMIT and ABORT. */
  readonly marker?: Pick<Marker, 'type'>;
  readonly coordinatorEpoch: number | null;
}

/** Returns the transactions of decoded batches, ordered by first offset, and the transaction of each batch. */
export function collectTransactions(batches: readonly InspectedBatch[]): {
  readonly transactions: readonly InspectedTransaction[];
  readonly byBatch: ReadonlyMap<InspectedBatch, ScannedTransaction>;
  readonly firstUnstableOffset: number | undefined;
} {
  const tracker = new TransactionTracker();
  const byBatch = new Map<InspectedBatch, ScannedTransaction>();
  const lastBatches = new Map<ScannedTransaction, InspectedBatch>();
  for (const batch of batches) {
    const { producerId, records } = batch;
    // The report lists records, so it bounds a compacted batch by those that remain.
    const header = {
      producerId,
      producerEpoch: batch.epoch,
      baseOffset: records[0]?.offset ?? batch.baseOffset,
      lastOffset: records.at(-1)?.offset ?? batch.baseOffset,
      isTransactional: batch.transactional,
      isControl: batch.control,
    };
    const transaction = tracker.add(header, records.length, readControlStatus(batch)?.marker);
    if (transaction === undefined) continue;
    byBatch.set(batch, transaction);
    lastBatches.set(transaction, batch);
  }
  const transactions = Array.from(
    lastBatches,
    ([{ producerId, epoch, firstOffset, lastOffset, outcome, markerOffset }, last]) => ({
      producerId,
      epoch,
      firstOffset,
      lastDataOffset: lastOffset,
      outcome,
      markerOffset,
      markerEpoch: last.control ? last.epoch : null,
      coordinatorEpoch: readControlStatus(last)?.coordinatorEpoch ?? null,
    }),
  );
  return { transactions, byBatch, firstUnstableOffset: tracker.firstUnstableOffset };
}

/**
 * Decodes a batch's control record. Returns undefined for data batches and for control batches that compaction emptied.
 */
export function readControlStatus(batch: InspectedBatch): ControlRecordStatus | undefined {
  const record = batch.records[0];
  if (!batch.control || record === undefined) return undefined;
  const { name, type } = readControlKey(record.key);
  if (name !== 'COMMIT' && name !== 'ABORT')
    return { verdict: `control-${name === 'UNKNOWN' ? type : name}`, coordinatorEpoch: null };
  return {
    verdict: name === 'COMMIT' ? 'marker-commit' : 'marker-abort',
    marker: { type: name },
    coordinatorEpoch: readMarkerValue(record.value),
  };
}
