/**
 * Reads the records of an untrusted batch in bounded memory. The limits are far above real batches, but below the broker's,
 * because readers keep several copies of a record, such as its decoded text and its exported form.
 */

import { canReadSync, readRecordBytes, readRecordBytesAsync } from '#core/protocol/records/batch-reader.ts';
import {
  type LegacyMessage,
  type LegacyRecord,
  readLegacyRecords,
} from '#core/protocol/records/legacy-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import { BatchTooLargeError } from '../scan/corruption.ts';

/** The limit on the size of a batch, both as stored and decompressed. */
export const BATCH_BYTES_MAX = 32 * 1024 * 1024;
/** Lower, because all inner messages of a legacy wrapper are decoded at once, without yielding. */
export const LEGACY_BYTES_MAX = 8 * 1024 * 1024;
/** A header takes as little as two bytes in a batch, but about a hundred when decoded. */
const RECORD_HEADERS_MAX = 10_000;
const BATCH_HEADERS_MAX = 1_000_000;
/** Readers process all headers of a record at once. */
const HEADER_BYTES_MAX = 2 * 1024 * 1024;

/** A cursor whose `next` throws `BatchTooLargeError` at the record whose headers exceed a limit. */
export class BoundedRecordCursor extends RecordCursor {
  #headersLeft = BATCH_HEADERS_MAX;

  override next(): boolean {
    if (!super.next()) return false;
    this.#headersLeft -= this.headerCount;
    const headerBytes = this.end - this.valuePosition - this.valueSize;
    if (this.headerCount > RECORD_HEADERS_MAX || this.#headersLeft < 0 || headerBytes > HEADER_BYTES_MAX)
      throw new BatchTooLargeError(this.bytes.length);
    return true;
  }
}

/**
 * Returns a cursor positioned before the first record, synchronously if the codec and size allow it.
 * @throws {DecodeError} If the batch is corrupt or too large when decompressed.
 */
export function openBoundedRecords(batch: RecordBatch): RecordCursor | Promise<RecordCursor> {
  const toCursor = (bytes: Buffer) => new BoundedRecordCursor(bytes, batch.recordCount);
  return canReadSync(batch)
    ? toCursor(readRecordBytes(batch, BATCH_BYTES_MAX))
    : readRecordBytesAsync(batch, BATCH_BYTES_MAX).then(toCursor);
}

/**
 * Returns a legacy message as a record, or the inner records of a wrapper.
 * @throws {DecodeError} If they are malformed or too large when decompressed.
 */
export function readBoundedLegacyRecords(message: LegacyMessage): LegacyRecord[] {
  return readLegacyRecords(message, LEGACY_BYTES_MAX);
}
