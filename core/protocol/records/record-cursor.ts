import type { Message } from '#core/base/message.ts';
import { DecodeError } from '../byte-reader.ts';
import { decodeMessage } from '../decode-messages.ts';
import type { DefaultRecord, RecordHeader } from './record.ts';

const NO_HEADERS: readonly RecordHeader[] = [];

/**
 * Iterates over the records of a batch without allocating per record. Call `record` to obtain an object.
 *
 * Validates that lengths are in bounds, each record has its declared size, header keys are not null and no bytes follow
 * the last record.
 * @see Kafka's `DefaultRecord.readFrom`, `DefaultRecordBatch.RecordIterator`
 */
export class RecordCursor {
  /** The records of the batch, decompressed. */
  readonly bytes: Buffer;
  readonly #count: number;
  #index = -1;
  #position = 0;
  /** The read limit: the end of the current record, once its length is read. */
  #limit: number;

  /** Position of the current record's length field. */
  start = 0;
  /** End position of the current record, exclusive. */
  end = 0;
  timestampDelta = 0;
  offsetDelta = 0;
  keyPosition = 0;
  /** Key size in bytes; −1 if the key is null. */
  keySize = -1;
  valuePosition = 0;
  /** Value size in bytes; −1 if the value is null. */
  valueSize = -1;
  headerCount = 0;
  #contentPosition = 0;
  #headersPosition = 0;

  /**
   * @param count The record count from the batch header.
   * @throws {DecodeError} If `count` is negative.
   */
  constructor(bytes: Buffer, count: number) {
    if (count < 0) throw new DecodeError(decodeMessage('lab.decode.batchRecords', { count }), 0);
    this.bytes = bytes;
    this.#count = count;
    this.#limit = bytes.length;
  }

  /** The record count from the batch header. */
  get count(): number {
    return this.#count;
  }
  /** Zero-based index of the current record. */
  get index(): number {
    return this.#index;
  }

  /**
   * Advances to the next record. Returns false if there is none.
   * @throws {DecodeError} If the record is malformed or bytes remain after the last record.
   */
  next(): boolean {
    if (this.#index + 1 >= this.#count) {
      // Do not check the payload of a batch that the log cleaner has emptied.
      if (this.#count > 0 && this.#position < this.bytes.length && this.#index < this.#count) {
        this.#fail(
          decodeMessage('lab.decode.behindRecords', {
            size: this.bytes.length - this.#position,
            count: this.#count,
          }),
        );
      }
      this.#index = this.#count;
      return false;
    }
    this.#index++;
    this.start = this.#position;
    this.#limit = this.bytes.length;
    const size = this.#varint();
    if (size < 0 || size > this.#limit - this.#position) {
      this.#fail(decodeMessage('lab.decode.recordClaims', { size, remain: this.#limit - this.#position }));
    }
    this.end = this.#position + size;
    this.#limit = this.end;
    this.#skip(1);
    this.timestampDelta = this.#varlong();
    this.offsetDelta = this.#varint();
    this.#contentPosition = this.#position;
    this.keySize = this.#varint();
    this.keyPosition = this.#position;
    this.#skip(this.keySize);
    this.valueSize = this.#varint();
    this.valuePosition = this.#position;
    this.#skip(this.valueSize);
    this.#skipHeaders();
    if (this.#position !== this.end)
      this.#fail(decodeMessage('lab.decode.recordLeaves', { remain: this.end - this.#position, size }));
    return true;
  }

  #skipHeaders(): void {
    const count = this.#varint();
    if (count < 0 || count > this.#limit - this.#position)
      this.#fail(decodeMessage('lab.decode.recordHeaders', { count }));
    this.headerCount = count;
    this.#headersPosition = this.#position;
    for (let i = 0; i < count; i++) {
      const keySize = this.#varint();
      if (keySize < 0) this.#fail(decodeMessage('lab.decode.headerKey'));
      this.#skip(keySize);
      this.#skip(this.#varint());
    }
  }

  /** The encoded key, value and headers as a view. They do not depend on the record's position in its batch. */
  get content(): Buffer {
    return this.bytes.subarray(this.#contentPosition, this.end);
  }
  /** The key as a view; null when the record has none. */
  get key(): Buffer | null {
    return this.keySize < 0 ? null : this.bytes.subarray(this.keyPosition, this.keyPosition + this.keySize);
  }
  /** The value as a view; null when the record has none. */
  get value(): Buffer | null {
    return this.valueSize < 0
      ? null
      : this.bytes.subarray(this.valuePosition, this.valuePosition + this.valueSize);
  }
  /** The headers, in order; a key may occur more than once. */
  get headers(): readonly RecordHeader[] {
    if (this.headerCount === 0) return NO_HEADERS;
    const savedPosition = this.#position;
    this.#position = this.#headersPosition;
    const headers: RecordHeader[] = [];
    for (let i = 0; i < this.headerCount; i++) {
      const keySize = this.#varint();
      const key = this.bytes.toString('utf8', this.#position, this.#position + keySize);
      this.#position += keySize;
      const valueSize = this.#varint();
      headers.push({
        key,
        value: valueSize < 0 ? null : this.bytes.subarray(this.#position, this.#position + valueSize),
      });
      if (valueSize > 0) this.#position += valueSize;
    }
    this.#position = savedPosition;
    return headers;
  }

  /** Returns the current record as an object that remains valid after the cursor advances. */
  record(): DefaultRecord {
    const { timestampDelta, offsetDelta, key, value, headers, start, end } = this;
    return { offsetDelta, timestampDelta, key, value, headers, start, end };
  }

  #fail(message: Message): never {
    throw new DecodeError(message, this.#position);
  }

  /** Skips `size` bytes. A negative size means null and skips nothing. */
  #skip(size: number): void {
    if (size > this.#limit - this.#position)
      this.#fail(decodeMessage('lab.decode.needs', { size, remain: this.#limit - this.#position }));
    if (size > 0) this.#position += size;
  }

  #varint(): number {
    const bytes = this.bytes;
    let position = this.#position;
    let raw = 0;
    for (let shift = 0; shift < 35; shift += 7) {
      if (position >= this.#limit) this.#fail(decodeMessage('lab.decode.varintCut'));
      const byte = bytes[position++] as number;
      raw |= (byte & 0x7f) << shift;
      if (byte < 0x80) {
        this.#position = position;
        return (raw >>> 1) ^ -(raw & 1);
      }
    }
    return this.#fail(decodeMessage('lab.decode.varintLong'));
  }

  /** Reads a varlong, with a 32-bit fast path for up to four bytes, which covers typical timestamp deltas. */
  #varlong(): number {
    const bytes = this.bytes;
    let position = this.#position;
    let raw = 0;
    for (let shift = 0; shift < 28; shift += 7) {
      if (position >= this.#limit) this.#fail(decodeMessage('lab.decode.varlongCut'));
      const byte = bytes[position++] as number;
      raw |= (byte & 0x7f) << shift;
      if (byte < 0x80) {
        this.#position = position;
        return (raw >>> 1) ^ -(raw & 1);
      }
    }
    return this.#varlongSlowPath(position, raw);
  }

  #varlongSlowPath(from: number, low: number): number {
    let position = from;
    let raw = BigInt(low);
    for (let shift = 28n; shift < 70n; shift += 7n) {
      if (position >= this.#limit) this.#fail(decodeMessage('lab.decode.varlongCut'));
      const byte = this.bytes[position++] as number;
      raw |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) {
        this.#position = position;
        return Number(BigInt.asIntN(64, (raw >> 1n) ^ -(raw & 1n)));
      }
    }
    return this.#fail(decodeMessage('lab.decode.varlongLong'));
  }
}
