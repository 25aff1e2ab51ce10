/** Derives the transaction status of a range of batches. */

import { type ScannedTransaction, TransactionTracker } from '#core/format/transaction-tracker.ts';
import { CODECS } from '#core/protocol/compression/compression.ts';
import type { Marker } from '#core/protocol/records/control-record.ts';
import type { MutableBatchHeader } from '../scan/mutable-batch-header.ts';
import type { BatchView } from '../views/log-views.ts';

/** A batch view that the builder updates in place when the transaction's outcome becomes known. */
export type TrackedBatch = { -readonly [K in keyof BatchView]: BatchView[K] };

/** The producer and first offset of a transaction in one partition. */
export interface TransactionStart {
  readonly producerId: number;
  readonly firstOffset: number;
}

/** Builds the views of batches in offset order, and fills in their transaction status as markers are read. */
export class BatchViewBuilder {
  readonly #transactions = new TransactionTracker();
  /** The batches of the page that are waiting for a marker, by producer ID. */
  readonly #pendingBatches = new Map<number, TrackedBatch[]>();
  /** Producer IDs for which a marker was seen, so that the first offset of their next transaction is known. */
  readonly #producersWithMarker = new Set<number>();
  readonly #isFromLogStart: boolean;

  /** @param isFromLogStart Whether the first batch added is the first batch on disk. */
  constructor(isFromLogStart: boolean) {
    this.#isFromLogStart = isFromLogStart;
  }

  /** Whether the marker of any transactional batch on the page has not been read yet. */
  get hasPendingBatches(): boolean {
    return this.#pendingBatches.size > 0;
  }

  /**
   * Adds the next batch and returns its view, without records. If `isShown` is set, the view's transaction status is
   * updated when its marker is read.
   */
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
    const transaction = this.#transactions.add(head, head.count, marker);
    if (transaction !== undefined && (this.#isFromLogStart || this.#producersWithMarker.has(head.producerId)))
      batch.transactionFirstOffset = transaction.firstOffset;
    if (head.count === 0) batch.verdict = 'gap';
    else if (marker !== undefined) {
      batch.verdict = marker.type === 'COMMIT' ? 'marker-commit' : 'marker-abort';
      if (isTransactional) this.#endTransaction(head.producerId, transaction);
    } else if (isControl) batch.isNonMarkerControl = true;
    else if (transaction !== undefined) this.#addToOpenTransaction(batch, isShown);
    return batch;
  }

  /** The shown batches whose marker was not read, grouped by transaction. */
  get pendingBatches(): readonly (readonly TrackedBatch[])[] {
    return [...this.#pendingBatches.values()];
  }

  #addToOpenTransaction(batch: TrackedBatch, isShown: boolean): void {
    batch.verdict = 'open';
    if (!isShown) return;
    this.#pendingBatches.getOrInsert(batch.producerId, []).push(batch);
  }

  #endTransaction(producerId: number, transaction: ScannedTransaction | undefined): void {
    this.#producersWithMarker.add(producerId);
    if (transaction === undefined) return;
    for (const batch of this.#pendingBatches.get(producerId) ?? []) {
      batch.verdict = transaction.outcome;
      batch.markerOffset = transaction.markerOffset;
    }
    this.#pendingBatches.delete(producerId);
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
    maxTimestampMs: head.maxTimestamp,
    marker: marker === undefined ? null : { ...marker, cause: marker.type === 'COMMIT' ? 'commit' : null },
    verdict: 'plain',
    markerOffset: null,
    transactionFirstOffset: null,
    processId: null,
    transactionalId: null,
    recordCount: head.count,
    records: [],
  };
}
