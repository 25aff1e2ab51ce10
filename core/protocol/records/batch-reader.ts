/**
 * Reads the records of a batch. Even with a valid header, reading can throw `DecodeError` for malformed records or
 * `CompressionError` if decompression fails.
 *
 * Large compressed batches, and zstd before Node 22.15, need the `*Async` functions; see `canReadSync`.
 * @see Kafka's `DefaultRecordBatch.iterator`
 */
import {
  canDecompressSync,
  DECOMPRESSED_SIZE_MAX,
  decompress,
  decompressAsync,
} from '../compression/compression.ts';
import type { DefaultRecord } from './record.ts';
import type { RecordBatch } from './record-batch.ts';
import { addSequence, NONE } from './record-batch.ts';
import { RecordCursor } from './record-cursor.ts';

const EMPTY_BUFFER = Buffer.alloc(0);

/** Returns true if the batch's codec and size allow it to be read synchronously. */
export function canReadSync(batch: RecordBatch): boolean {
  return canDecompressSync(batch.codec, batch.size);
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

/** Calls `visit` for each record. */
export function forEachRecord(batch: RecordBatch, visit: (record: DefaultRecord) => void): void {
  const cursor = openRecords(batch);
  while (cursor.next()) visit(cursor.record());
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
