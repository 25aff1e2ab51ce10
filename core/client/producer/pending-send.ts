import { encodeJavaUtf8 } from '#core/base/utf8.ts';
import type { AppendableRecord } from '#core/protocol/records/batch-builder.ts';
import type { Callback, ProducerRecord, RecordData } from './producer.ts';

/** Tracks a record from `send()` until it is appended to a batch or fails. */
export class PendingSend {
  readonly topic: string;
  readonly callback: Callback;
  /** Kept for `onAcknowledgement` interceptors. */
  readonly headers: ProducerRecord['headers'];
  /** Cleared once the record is appended or has failed. */
  record: ProducerRecord | undefined;
  /** The serialised record, cached while waiting for buffer memory. */
  appendable: AppendableRecord | undefined;
  /** `undefined` until partitioning has run. -1 selects the sticky partition. */
  partition: number | undefined;
  /** An error to throw from `send()` instead of passing it to the callback. */
  errorToThrow: Error | undefined;
  #hasFailed = false;
  #onFinished: (() => void) | undefined;

  constructor(record: ProducerRecord, callback: Callback) {
    this.topic = record.topic;
    this.headers = record.headers;
    this.record = record;
    this.callback = callback;
  }

  /** True if the callback has already been invoked with an error. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }
  markFailed(): void {
    this.#hasFailed = true;
    this.finish();
  }

  /** Releases the record and notifies listeners once it is appended or has failed. */
  finish(): void {
    this.record = undefined;
    this.appendable = undefined;
    this.#onFinished?.();
  }

  /** Registers a listener for `finish`. */
  onFinished(listener: () => void): void {
    const previous = this.#onFinished;
    this.#onFinished =
      previous === undefined
        ? listener
        : () => {
            previous();
            listener();
          };
  }
}

/** Encodes a string as Kafka's `StringSerializer` does. Returns bytes unchanged. */
export function toBytes(data: RecordData | undefined): Uint8Array | null {
  if (data === null || data === undefined) return null;
  return typeof data === 'string' ? encodeJavaUtf8(data) : data;
}
