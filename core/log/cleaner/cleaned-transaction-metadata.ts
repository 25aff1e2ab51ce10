import { readMarker } from '#core/protocol/records/control-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { AbortedTxn } from '../indexes/transaction-index.ts';

interface OngoingAbort {
  readonly txn: AbortedTxn;
  hasBatches: boolean;
}

/**
 * Tracks ongoing transactions while the cleaner scans a log. Aborted batches can be discarded, and so can a marker once
 * no batch of its transaction remains.
 * @see Kafka's `CleanedTransactionMetadata`
 */
export class CleanedTransactionMetadata {
  /** Aborted transactions, sorted by first offset. */
  readonly #aborted: readonly AbortedTxn[];
  /** Index of the first entry in `#aborted` that the scan has not reached. */
  #nextAbortedIndex = 0;
  readonly #ongoingAborts = new Map<number, OngoingAbort>();
  readonly #ongoingCommits = new Set<number>();
  readonly #onRetained: (txn: AbortedTxn) => void;

  /**
   * @param aborted The aborted transactions that overlap the scanned range.
   * @param onRetained Called at the marker of each aborted transaction that still had batches. Only these belong in the
   *   new transaction index.
   */
  constructor(aborted: readonly AbortedTxn[], onRetained: (txn: AbortedTxn) => void = () => undefined) {
    this.#aborted = [...aborted].sort((a, b) => a.firstOffset - b.firstOffset);
    this.#onRetained = onRetained;
  }

  /** Tracks a v2 data batch. Returns true if it belongs to an aborted transaction. */
  onBatchRead(batch: RecordBatch): boolean {
    this.#consumeAbortedTxnsUpTo(batch.lastOffset);
    if (!batch.isTransactional) return false;
    const abort = this.#ongoingAborts.get(batch.producerId);
    if (abort === undefined) {
      this.#ongoingCommits.add(batch.producerId);
      return false;
    }
    abort.hasBatches = true;
    return true;
  }

  /**
   * Tracks a control batch. Returns true if it can be discarded because no batch of its transaction was read.
   * @throws {DecodeError} If the marker is malformed.
   */
  onControlBatchRead(batch: RecordBatch): boolean {
    this.#consumeAbortedTxnsUpTo(batch.lastOffset);
    // An earlier cleaning round already removed the marker record.
    if (batch.recordCount === 0) return true;
    switch (readMarker(batch)?.type) {
      case 'ABORT':
        return this.#endAbort(batch.producerId);
      case 'COMMIT':
        return !this.#ongoingCommits.delete(batch.producerId);
      default:
        return false;
    }
  }

  #endAbort(producerId: number): boolean {
    const abort = this.#ongoingAborts.get(producerId);
    this.#ongoingAborts.delete(producerId);
    if (abort === undefined || !abort.hasBatches) return true;
    this.#onRetained(abort.txn);
    return false;
  }

  #consumeAbortedTxnsUpTo(offset: number): void {
    for (
      let txn = this.#aborted[this.#nextAbortedIndex];
      txn !== undefined;
      txn = this.#aborted[this.#nextAbortedIndex]
    ) {
      if (txn.firstOffset > offset) return;
      this.#nextAbortedIndex++;
      if (this.#ongoingAborts.has(txn.producerId)) continue;
      this.#ongoingAborts.set(txn.producerId, { txn, hasBatches: false });
    }
  }
}
