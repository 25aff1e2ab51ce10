/** An in-memory index of a partition's transactions, used to look up the status of a record. */

import { findFirstIndex } from '#core/base/find-first-index.ts';
import type { ScannedTransaction } from '#core/format/transaction-tracker.ts';

export class TransactionOutcomes {
  /** Transactions by producer ID, in offset order. */
  readonly #byProducer = new Map<number, ScannedTransaction[]>();

  /** Adds a transaction. Each producer's transactions must be added in offset order. */
  add(transaction: ScannedTransaction): void {
    this.#byProducer.getOrInsert(transaction.producerId, []).push(transaction);
  }

  /** Returns the producer's transaction that contains `offset`, if any. */
  findByOffset(producerId: number, offset: number): ScannedTransaction | undefined {
    const found = this.#findFirst(producerId, (candidate) => candidate.lastOffset >= offset);
    return found !== undefined && found.firstOffset <= offset ? found : undefined;
  }

  /** Returns the producer's transaction that the marker at `offset` ended, if any. */
  findByMarker(producerId: number, offset: number): ScannedTransaction | undefined {
    const found = this.#findFirst(producerId, (candidate) => (candidate.markerOffset ?? Infinity) >= offset);
    return found?.markerOffset === offset ? found : undefined;
  }

  /** Binary-searches a producer's transactions for the first that satisfies the predicate. */
  #findFirst(
    producerId: number,
    predicate: (transaction: ScannedTransaction) => boolean,
  ): ScannedTransaction | undefined {
    const list = this.#byProducer.get(producerId) ?? [];
    return list[findFirstIndex(list, predicate)];
  }
}
