/** Derives the transaction status of a range of batches. The live log and opened directories share it, so that they agree. */

import type { BatchView } from '#core/lab-api/views/lab-views.ts';
import { CODECS } from '#core/protocol/compression/compression.ts';
import type { Marker } from '#core/protocol/records/control-record.ts';
import type { MutableBatchHeader } from '../scan/mutable-batch-header.ts';

/** A batch view that the tracker updates in place when the transaction's outcome becomes known. */
export type TrackedBatch = { -readonly [K in keyof BatchView]: BatchView[K] };

interface TransactionStart {
  readonly producerId: number;
  readonly firstOffset: number;
}

/** An entry of the transaction index; `lastOffset` is the offset of the ABORT marker. */
type AbortedTransaction = TransactionStart & { readonly lastOffset: number };

/** Returns the transaction index entry that covers a batch, if any. */
export function findAbortEntry(
  entries: readonly AbortedTransaction[],
  { producerId, baseOffset }: TrackedBatch,
): AbortedTransaction | undefined {
  return entries.find(
    (entry) =>
      entry.producerId === producerId && entry.firstOffset <= baseOffset && entry.lastOffset >= baseOffset,
  );
}

/** Follows transactions over batches in offset order. A transaction ends at the next marker with its producer ID. */
export class TransactionTracker {
  readonly #ongoing = new Map<
    number,
    { readonly firstOffset: number | null; readonly shown: TrackedBatch[] }
  >();
  /** Producer IDs for which a marker was seen, so that the first offset of their next transaction is known. */
  readonly #ended = new Set<number>();
  readonly #isFromLogStart: boolean;

  /** @param isFromLogStart Whether the first batch added is the first batch on disk. */
  constructor(isFromLogStart: boolean) {
    this.#isFromLogStart = isFromLogStart;
  }

  /** Whether a shown batch is still waiting for its marker. */
  get hasUndecided(): boolean {
    for (const { shown } of this.#ongoing.values()) if (shown.length > 0) return true;
    return false;
  }

  /** Adds the next batch and returns its view, without records. The view is updated later only if `isShown` is set. */
  add(
    head: MutableBatchHeader,
    {
      segment,
      marker,
      isShown,
    }: { readonly segment: number; readonly marker: Marker | undefined; readonly isShown: boolean },
  ): TrackedBatch {
    const { isTransactional, isControl } = head;
    const batch = toView(head, segment, marker);
    // A data batch or marker that compaction emptied neither begins nor ends a transaction.
    if (head.count === 0) batch.verdict = 'gap';
    else if (marker !== undefined) {
      batch.verdict = marker.type === 'COMMIT' ? 'marker-commit' : 'marker-abort';
      if (isTransactional) this.#end(batch, marker);
    } else if (isControl) batch.isNonMarkerControl = true;
    else if (isTransactional) this.#join(batch, isShown);
    return batch;
  }

  /**
   * Decides the shown batches whose marker was not read: open if the producer state lists their transaction, aborted if the
   * transaction index does, and otherwise committed. `loadAborted` is called at most once.
   */
  decideRemaining(open: readonly TransactionStart[], loadAborted: () => readonly AbortedTransaction[]): void {
    let entries: readonly AbortedTransaction[] | undefined;
    for (const [producerId, { shown }] of this.#ongoing) {
      const openSince = open.find((transaction) => transaction.producerId === producerId)?.firstOffset;
      for (const batch of shown) {
        if (openSince !== undefined && openSince <= batch.baseOffset) {
          batch.transactionFirstOffset = openSince;
          continue;
        }
        entries ??= loadAborted();
        const entry = findAbortEntry(entries, batch);
        batch.verdict = entry === undefined ? 'committed' : 'aborted';
        batch.markerOffset = entry?.lastOffset ?? null;
      }
    }
  }

  #join(batch: TrackedBatch, isShown: boolean): void {
    const { producerId, baseOffset } = batch;
    const isStartKnown = this.#isFromLogStart || this.#ended.has(producerId);
    const transaction = this.#ongoing.get(producerId) ?? {
      firstOffset: isStartKnown ? baseOffset : null,
      shown: [],
    };
    this.#ongoing.set(producerId, transaction);
    batch.verdict = 'open';
    batch.transactionFirstOffset = transaction.firstOffset;
    if (isShown) transaction.shown.push(batch);
  }

  #end(batch: TrackedBatch, marker: Marker): void {
    const transaction = this.#ongoing.get(batch.producerId);
    batch.transactionFirstOffset = transaction?.firstOffset ?? null;
    for (const data of transaction?.shown ?? []) {
      data.verdict = marker.type === 'COMMIT' ? 'committed' : 'aborted';
      data.markerOffset = batch.baseOffset;
    }
    this.#ongoing.delete(batch.producerId);
    this.#ended.add(batch.producerId);
  }
}

function toView(head: MutableBatchHeader, segment: number, marker: Marker | undefined): TrackedBatch {
  const { position, size, baseOffset, lastOffset, producerId, producerEpoch, baseSequence } = head;
  return {
    segment,
    position,
    size,
    baseOffset,
    lastOffset,
    producerId,
    producerEpoch,
    baseSequence,
    codec: CODECS[head.codec] ?? `codec ${head.codec}`,
    isTransactional: head.isTransactional,
    leaderEpoch: head.leaderEpoch,
    marker: marker === undefined ? null : { ...marker, cause: null },
    verdict: 'plain',
    markerOffset: null,
    transactionFirstOffset: null,
    process: null,
    transactionalId: null,
    recordCount: head.count,
    records: [],
  };
}
