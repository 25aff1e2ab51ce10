import type { ClientObserver } from '#core/client/client-observer.ts';
import type { ProducerRecord } from '#core/client/producer/producer.ts';

/** What the loads of one process share: their records, and the totals of its producer. */
export class LoadState {
  /** Encoded in advance. If there are any, each load sends them in order instead of generated values. */
  readonly records: ProducerRecord[] = [];
  /** The number of Produce requests. */
  requests = 0;
  /** The size of the acknowledged batches before compression. */
  uncompressedBytes = 0;
  readonly #closedBatchBytes = new Map<number, number>();

  /** Returns an observer that keeps the totals, and also notifies `inner`. */
  wrap(inner: ClientObserver): ClientObserver {
    return {
      ...inner,
      onRequest: ({ api }) => {
        if (api === 'Produce') this.requests++;
      },
      onBatchClosed: (notice) => {
        inner.onBatchClosed?.(notice);
        this.#closedBatchBytes.set(notice.batch, notice.uncompressedBytes);
      },
      onBatchCompleted: (notice) => {
        inner.onBatchCompleted?.(notice);
        if (notice.error === 'NONE') this.uncompressedBytes += this.#closedBatchBytes.get(notice.batch) ?? 0;
        this.#closedBatchBytes.delete(notice.batch);
      },
    };
  }
}
