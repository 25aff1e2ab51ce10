/**
 * Splits the bytes of a segment, Produce request or Fetch response into batches, and reads their records.
 *
 * Splitting ignores an incomplete last batch, because a fetch limit or crash can truncate it. An invalid length or
 * magic byte is an error. CRCs are not validated.
 *
 * Even with a valid header, reading can throw `DecodeError` for malformed records or
 * `CompressionError` if decompression fails.
 *
 * Large compressed batches need the `*Async` functions; see `canReadSync`.
 * @see Kafka's `ByteBufferLogInputStream`, `DefaultRecordBatch.iterator`
 */

import { DecodeError } from '../byte-reader.ts';
import {
  canRunSync,
  DECOMPRESSED_SIZE_MAX,
  decompress,
  decompressAsync,
} from '../compression/compression.ts';
import { decodeMessage } from '../decode-messages.ts';
import { LENGTH, MAGIC } from './batch-layout.ts';
import type { DefaultRecord } from './record.ts';
import { BATCH_HEADER_SIZE, BATCH_LOG_OVERHEAD, NONE, RecordBatch } from './record-batch.ts';
import { RecordCursor } from './record-cursor.ts';
import { addSequence } from './sequence.ts';

/** Bytes up to and including the magic byte, whose position is the same in every format version. */
export const SIZE_UP_TO_MAGIC = 17;
const MAGIC_MAX = 2;
/** The smallest valid value of the length field, that of an empty v0 message. */
export const LENGTH_MIN = 14;

/**
 * Returns the size in bytes of the batch or legacy message at `position`, or 0 if it extends past `end`.
 * @throws {DecodeError} If the length or magic byte is invalid. Kafka returns CORRUPT_MESSAGE.
 */
export function nextBatchSize(bytes: Buffer, position: number, end: number): number {
  if (end - position < BATCH_LOG_OVERHEAD) return 0;
  const length = bytes.readInt32BE(position + LENGTH);
  if (length < LENGTH_MIN) {
    throw new DecodeError(
      decodeMessage('lab.decode.batchClaims', { size: length, least: LENGTH_MIN }),
      position + LENGTH,
    );
  }
  if (end - position < SIZE_UP_TO_MAGIC) return 0;
  const magic = bytes.readInt8(position + MAGIC);
  if (magic < 0 || magic > MAGIC_MAX)
    throw new DecodeError(decodeMessage('lab.decode.magicUnknown', { magic }), position + MAGIC);
  const size = length + BATCH_LOG_OVERHEAD;
  if (magic === MAGIC_MAX && size < BATCH_HEADER_SIZE) {
    throw new DecodeError(
      decodeMessage('lab.decode.batchTooSmall', { size, least: BATCH_HEADER_SIZE }),
      position + LENGTH,
    );
  }
  return size > end - position ? 0 : size;
}

/**
 * Yields the complete batches between `start` and `end`. If `magic` is below 2, the batch is a legacy message and only
 * its base offset, size and magic are valid (see legacy-record.ts).
 * @throws {DecodeError} If a length or magic byte is invalid.
 */
export function* iterateBatches(bytes: Buffer, start = 0, end = bytes.length): Generator<RecordBatch, void> {
  for (let position = start; ;) {
    const size = nextBatchSize(bytes, position, end);
    if (size === 0) return;
    yield new RecordBatch(bytes, position);
    position += size;
  }
}

const EMPTY_BUFFER = Buffer.alloc(0);

/** Returns true if the batch's codec and size allow it to be read synchronously. */
export function canReadSync(batch: RecordBatch): boolean {
  return canRunSync(batch.codec, batch.size);
}

/** Returns the batch's serialised records, decompressed to at most `maxSize` bytes. */
export function readRecordBytes(batch: RecordBatch, maxSize = DECOMPRESSED_SIZE_MAX): Buffer {
  return batch.recordCount === 0 ? EMPTY_BUFFER : decompress(batch.codec, batch.payload, maxSize);
}

/** Like `readRecordBytes`, but supports every codec and batch size. */
export async function readRecordBytesAsync(
  batch: RecordBatch,
  maxSize = DECOMPRESSED_SIZE_MAX,
): Promise<Buffer> {
  if (batch.recordCount === 0) return EMPTY_BUFFER;
  if (canReadSync(batch)) return decompress(batch.codec, batch.payload, maxSize);
  return decompressAsync(batch.codec, batch.payload, maxSize);
}

/** Returns a cursor positioned before the first record. */
export function openRecords(batch: RecordBatch, maxSize = DECOMPRESSED_SIZE_MAX): RecordCursor {
  return new RecordCursor(readRecordBytes(batch, maxSize), batch.recordCount);
}

/** Like `openRecords`, but supports every codec and batch size. */
export async function openRecordsAsync(
  batch: RecordBatch,
  maxSize = DECOMPRESSED_SIZE_MAX,
): Promise<RecordCursor> {
  return new RecordCursor(await readRecordBytesAsync(batch, maxSize), batch.recordCount);
}

/** Yields the records of a batch, decoding each on demand. */
export function* readRecords(batch: RecordBatch): Generator<DefaultRecord, void> {
  const cursor = openRecords(batch);
  while (cursor.next()) yield cursor.record();
}

/** Returns all records of a batch of any codec and size. */
export async function readRecordsAsync(batch: RecordBatch): Promise<DefaultRecord[]> {
  const cursor = await openRecordsAsync(batch);
  const records: DefaultRecord[] = [];
  while (cursor.next()) records.push(cursor.record());
  return records;
}

/** Returns the record's timestamp in ms, as delivered to a consumer, or −1 if it has none. */
export function recordTimestamp(batch: RecordBatch, record: { readonly timestampDelta: number }): number {
  return batch.isLogAppendTime ? batch.maxTimestamp : batch.baseTimestamp + record.timestampDelta;
}

/** Returns the record's sequence number, or −1 if the batch has none. */
export function recordSequence(batch: RecordBatch, record: { readonly offsetDelta: number }): number {
  const base = batch.baseSequence;
  return base === NONE ? NONE : addSequence(base, record.offsetDelta);
}
