import type { Mutable } from '#core/base/mutable.ts';
import { readControlKey, readMarkerValue } from '#core/protocol/records/control-record.ts';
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
  readonly coordinatorEpoch: number | null;
}

/**
 * Groups a partition's batches into transactions. A marker commits or aborts everything that its producer ID wrote
 * since its previous marker.
 * @see Kafka's `ProducerStateManager`
 */
export class TransactionResolver {
  /** Ordered by first offset. */
  readonly transactions: Mutable<InspectedTransaction>[] = [];
  readonly #open = new Map<number, Mutable<InspectedTransaction>>();
  readonly #byBatch = new Map<InspectedBatch, Mutable<InspectedTransaction>>();

  /** Adds the next batch in offset order. */
  add(batch: InspectedBatch): void {
    if (!batch.transactional || batch.producerId < 0) return;
    if (batch.control) this.#addControlBatch(batch);
    else this.#addDataBatch(batch);
  }

  #addDataBatch(batch: InspectedBatch): void {
    // A batch that the cleaner emptied still opens its transaction where it begins, as in Kafka's producer state.
    const first = batch.records[0]?.offset ?? batch.baseOffset;
    let transaction = this.#open.get(batch.producerId);
    if (transaction === undefined) {
      transaction = {
        producerId: batch.producerId,
        epoch: batch.epoch,
        firstOffset: first,
        lastDataOffset: first,
        outcome: 'open',
        markerOffset: null,
        markerEpoch: null,
        coordinatorEpoch: null,
      };
      this.#open.set(batch.producerId, transaction);
      this.transactions.push(transaction);
    }
    transaction.lastDataOffset = batch.records.at(-1)?.offset ?? transaction.lastDataOffset;
    this.#byBatch.set(batch, transaction);
  }

  #addControlBatch(batch: InspectedBatch): void {
    const control = readControlStatus(batch);
    const marker = batch.records[0];
    if (marker === undefined || control === undefined || !control.verdict.startsWith('marker-')) return;
    const transaction = this.#open.get(batch.producerId);
    if (transaction === undefined) return;
    this.#open.delete(batch.producerId);
    transaction.outcome = control.verdict === 'marker-commit' ? 'committed' : 'aborted';
    transaction.markerOffset = marker.offset;
    transaction.markerEpoch = batch.epoch;
    transaction.coordinatorEpoch = control.coordinatorEpoch;
    this.#byBatch.set(batch, transaction);
  }

  /**
   * Returns the transaction of a data batch or marker. Undefined for non-transactional batches and for markers that
   * ended no transaction.
   */
  findTransaction(batch: InspectedBatch): InspectedTransaction | undefined {
    return this.#byBatch.get(batch);
  }

  /** First offset of the oldest open transaction, if any. */
  get firstUnstableOffset(): number | undefined {
    return this.transactions.find(({ outcome }) => outcome === 'open')?.firstOffset;
  }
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
    coordinatorEpoch: readMarkerValue(record.value),
  };
}
