import type { Marker } from '#core/protocol/records/control-record.ts';

/** The batch header fields that determine which transaction a batch belongs to. */
interface TrackedHeader {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly isTransactional: boolean;
  readonly isControl: boolean;
}

interface TransactionState {
  producerId: number;
  /** Producer epoch of the first batch. */
  epoch: number;
  firstOffset: number;
  /** Last offset of the last data batch that has records, or else of the first batch. */
  lastOffset: number;
  records: number;
  outcome: 'committed' | 'aborted' | 'open';
  markerOffset: number | null;
}

/** A transaction in one partition. The tracker updates it in place until its marker is added. */
export type ScannedTransaction = Readonly<TransactionState>;

/**
 * Groups a partition's batches into transactions. Only open transactions are kept in memory.
 *
 * A transactional data batch opens a transaction, even if compaction has removed all its records. The next marker with
 * the same producer ID ends it, whatever its epoch. A control batch that compaction emptied has no effect.
 * @see Kafka's `ProducerStateManager`, `ProducerAppendInfo.append`
 */
export class TransactionTracker {
  readonly #open = new Map<number, TransactionState>();

  /** The open transactions by producer ID. */
  get open(): ReadonlyMap<number, ScannedTransaction> {
    return this.#open;
  }

  /** First offset of the oldest open transaction, if any. */
  get firstUnstableOffset(): number | undefined {
    let first: number | undefined;
    for (const { firstOffset } of this.#open.values()) first = Math.min(first ?? firstOffset, firstOffset);
    return first;
  }

  /** Restores an open transaction from a producer snapshot. Call it before adding batches. */
  restore({
    producerId,
    epoch,
    firstOffset,
  }: Pick<ScannedTransaction, 'producerId' | 'epoch' | 'firstOffset'>): void {
    this.#begin({ producerId, producerEpoch: epoch, baseOffset: firstOffset, lastOffset: firstOffset });
  }

  /**
   * Adds the next batch in offset order.
   *
   * @param records Number of records that a data batch adds to its transaction.
   * @param marker The marker in a control batch, if it has a readable one.
   * @returns The transaction that the batch belongs to or ends, if any.
   */
  add(header: TrackedHeader, records: number, marker?: Pick<Marker, 'type'>): ScannedTransaction | undefined {
    if (!header.isTransactional || header.producerId < 0) return undefined;
    const open = this.#open.get(header.producerId);
    if (!header.isControl) {
      const transaction = open ?? this.#begin(header);
      transaction.records += records;
      if (records > 0) transaction.lastOffset = header.lastOffset;
      return transaction;
    }
    if (open === undefined || marker === undefined) return undefined;
    this.#open.delete(header.producerId);
    open.outcome = getMarkerOutcome(marker);
    open.markerOffset = header.baseOffset;
    return open;
  }

  #begin(header: Omit<TrackedHeader, 'isTransactional' | 'isControl'>): TransactionState {
    const { producerId, producerEpoch: epoch, baseOffset: firstOffset, lastOffset } = header;
    const transaction: TransactionState = {
      producerId,
      epoch,
      firstOffset,
      lastOffset,
      records: 0,
      outcome: 'open',
      markerOffset: null,
    };
    this.#open.set(producerId, transaction);
    return transaction;
  }
}

/** Returns the outcome of the transaction that a marker ends. */
export function getMarkerOutcome({ type }: Pick<Marker, 'type'>): 'committed' | 'aborted' {
  return type === 'COMMIT' ? 'committed' : 'aborted';
}
