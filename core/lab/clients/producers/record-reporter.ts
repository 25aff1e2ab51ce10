import { preview, previewEnds } from '#core/base/preview.ts';
import type { BatchSentNotice } from '#core/client/client-observer.ts';
import type { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { Callback, ProducerRecord, RecordMetadata } from '#core/client/producer/producer.ts';
import { crc32c } from '#core/protocol/records/checksum.ts';

/** A longer value is reported only by its ends. */
const WHOLE_VALUE_BYTES_MAX = 2048;

/** The place of a record in what its client sends. Equal contents alone prove nothing, because a pattern or a list can repeat a value. */
export type RecordOrigin =
  /** `letter` and `number` are the `{x}` and `{n}` of a pattern. The records of a list have an empty letter and their index. */
  | { readonly letter: string; readonly number: number }
  /** The input record of a processor. */
  | { readonly partition: number; readonly offset: number }
  /** A tombstone, which is a new record each time. */
  | null;

/** A record that a client has passed to `send()`. */
export type SentRecord = {
  readonly topic: string;
  readonly origin: RecordOrigin;
  /** Previews. A value is whole if it is a text of moderate length, so that it can be told from its neighbours. */
  readonly key: string | null;
  readonly value: string | null;
  /** The checksums of the whole key and value. */
  readonly keyCrc: number;
  readonly valueCrc: number;
};

/** The records that a client has sent, batched and had acknowledged since its last report. An index counts the records that the process has sent. */
export type RecordsReport = {
  readonly sent: SentRecord[];
  /** The records in each batch of a Produce request, in order. */
  readonly batches: (Pick<BatchSentNotice, 'topic' | 'partition' | 'correlationId' | 'crc'> & {
    readonly indexes: readonly number[];
  })[];
  readonly acknowledged: number[];
};

/** Sends records and reports every one of them, so that the lab can tell which record each stored copy is. */
export class RecordReporter {
  readonly #report: (report: RecordsReport) => void;
  readonly #indexes = new WeakMap<Callback, number>();
  #count = 0;
  #due: RecordsReport | undefined;

  constructor(report: (report: RecordsReport) => void) {
    this.#report = report;
  }

  /** Like the producer's own `send`. */
  send(producer: KafkaProducer, record: ProducerRecord, origin: RecordOrigin): Promise<RecordMetadata> {
    const index = this.#count++;
    const [key, value] = [toBytes(record.key), toBytes(record.value)];
    const isWhole = value && value.length <= WHOLE_VALUE_BYTES_MAX && !preview(value)?.startsWith('0x');
    this.#next.sent.push({
      topic: record.topic,
      origin,
      key: previewEnds(key),
      value: isWhole ? value.toString() : previewEnds(value),
      keyCrc: key ? crc32c(key) : -1,
      valueCrc: value ? crc32c(value) : -1,
    });
    return new Promise((resolve, reject) => {
      const callback: Callback = (metadata, exception) => {
        if (exception !== null) return reject(exception);
        this.#next.acknowledged.push(index);
        resolve(metadata);
      };
      this.#indexes.set(callback, index);
      producer.send(record, callback)?.catch(reject);
    });
  }

  onBatchSent({ topic, partition, correlationId, crc, callbacks }: BatchSentNotice): void {
    const indexes = callbacks.map((callback) => this.#indexes.get(callback) ?? -1);
    this.#next.batches.push({ topic, partition, correlationId, crc, indexes });
  }

  /** The report that the next microtask sends. */
  get #next(): RecordsReport {
    if (this.#due) return this.#due;
    const due: RecordsReport = { sent: [], batches: [], acknowledged: [] };
    this.#due = due;
    queueMicrotask(() => {
      this.#due = undefined;
      this.#report(due);
    });
    return due;
  }
}

function toBytes(data: ProducerRecord['key']): Buffer | null {
  return data === null || data === undefined ? null : Buffer.from(data);
}
