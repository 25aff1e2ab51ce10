import type { ClientObserver } from '#core/client/client-observer.ts';
import type { ProducerRecord } from '#core/client/producer/producer.ts';
import type { RecordData } from '#core/lab-api/records/record-list.ts';
import type { LoadRecord } from './load-plan.ts';

/** What the loads of one process share: their records, and the totals of its producer. */
export class LoadState {
  /** If there are any, each load sends them in order instead of generated values. */
  readonly records: Omit<ProducerRecord, 'topic'>[] = [];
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

  /** Encodes records in advance, so that this is not measured. */
  addRecords(records: readonly LoadRecord[]): void {
    for (const { key, value, headers } of records)
      this.records.push({
        key: toBytes(key),
        value: toBytes(value),
        headers: headers.map((header) => ({ key: header.key, value: toBytes(header.value) })),
      });
  }
}

function toBytes(data: RecordData): Buffer | null {
  if (data === null) return null;
  return typeof data === 'string' ? Buffer.from(data) : Buffer.from(data.base64, 'base64');
}
