import { readMarker } from '#core/protocol/records/control-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';

/** An aborted transaction in a Fetch response, identified by its producer ID and first offset. */
export interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}

/**
 * Identifies the aborted batches in one partition's fetch response, for a `read_committed` consumer.
 *
 * The broker returns batches below the last stable offset, including aborted ones, with a list of aborted transactions.
 * A producer's records are dropped from the first offset of such a transaction up to its abort marker.
 * @see Kafka's `CompletedFetch`
 */
export class ReadCommittedFilter {
  /** Aborted transactions not yet reached, sorted by first offset. */
  readonly #abortedTransactions: AbortedTransaction[];
  readonly #abortedProducerIds = new Set<number>();

  constructor(aborted: readonly AbortedTransaction[]) {
    this.#abortedTransactions = aborted.toSorted((a, b) => a.firstOffset - b.firstOffset);
  }

  /**
   * Returns true if the batch's records were aborted. Must be called once per batch, including control batches, in
   * offset order.
   */
  isAborted(batch: RecordBatch): boolean {
    if (!batch.hasProducerId) return false;
    const { producerId, lastOffset } = batch;
    for (
      let next = this.#abortedTransactions[0];
      next !== undefined && next.firstOffset <= lastOffset;
      next = this.#abortedTransactions[0]
    ) {
      this.#abortedProducerIds.add(next.producerId);
      this.#abortedTransactions.shift();
    }
    if (readMarker(batch)?.type === 'ABORT') {
      this.#abortedProducerIds.delete(producerId);
      return false;
    }
    return batch.isTransactional && this.#abortedProducerIds.has(producerId);
  }
}
