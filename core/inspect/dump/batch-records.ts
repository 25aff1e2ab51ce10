/**
 * Iterates the records of a batch as `kafka-dump-log` does, failing at the same record on corruption.
 * @see Kafka's `DefaultRecordBatch.iterator`
 */

import { ByteReader, DecodeError } from '#core/protocol/byte-reader.ts';
import { CODEC } from '#core/protocol/compression/compression.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import { BASE_TIMESTAMP, MAX_TIMESTAMP } from '#core/protocol/records/batch-layout.ts';
import { readRecordBytesAsync } from '#core/protocol/records/batch-reader.ts';
import { BATCH_HEADER_SIZE, NONE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import type { FileBatch } from './batch-stream.ts';
import { incrementSequence } from './java-compat.ts';
import { iterateLegacyMessages } from './legacy-view.ts';

/** A record to print. A legacy message's fields are parsed lazily, so accessing them may throw. */
export interface DumpedRecord {
  readonly offset: bigint;
  /** In ms, as a consumer sees it. */
  readonly timestamp: bigint;
  readonly keySize: number;
  readonly valueSize: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  /** The printed fields that are specific to the message format. */
  readonly formatFields: string;
}

/**
 * Returns the records of a batch. Each must be consumed before the next is read.
 * @throws {DecodeError} At the first malformed record, either here or during iteration.
 */
export async function readDumpRecords(entry: FileBatch): Promise<Iterable<DumpedRecord>> {
  const bytes = entry.read();
  if (entry.magic < 2) return iterateLegacyMessages(bytes);
  if (bytes.length < BATCH_HEADER_SIZE) {
    throw new DecodeError(
      decodeMessage('lab.decode.batchTooSmall', { size: bytes.length, least: BATCH_HEADER_SIZE }),
      0,
    );
  }
  const batch = new RecordBatch(bytes);
  const count = batch.recordCount;
  const records = new RecordCursor(await readRecordBytesAsync(batch), count);
  if (batch.codec !== CODEC.none) {
    // Kafka decodes all records of a compressed batch before it shows the first.
    const ahead = new RecordCursor(records.bytes, count);
    while (ahead.next());
  }
  return iterateV2Records(batch, records);
}

function* iterateV2Records(batch: RecordBatch, cursor: RecordCursor): Generator<DumpedRecord, void> {
  const baseOffset = batch.bytes.readBigInt64BE(batch.start);
  const baseTimestamp = batch.bytes.readBigInt64BE(batch.start + BASE_TIMESTAMP);
  const appendTime = batch.isLogAppendTime
    ? batch.bytes.readBigInt64BE(batch.start + MAX_TIMESTAMP)
    : undefined;
  const baseSequence = batch.baseSequence;
  while (cursor.next()) {
    const { key, value, offsetDelta, headerCount } = cursor;
    const headerKeys = headerCount === 0 ? [] : cursor.headers.map((header) => header.key);
    const timestamp = appendTime ?? BigInt.asIntN(64, baseTimestamp + readExactTimestampDelta(cursor));
    const sequence = baseSequence < 0 ? NONE : incrementSequence(baseSequence, offsetDelta);
    // Kafka detects trailing bytes before it returns the last record.
    const isLast = cursor.index + 1 === cursor.count;
    if (isLast) cursor.next();
    yield {
      offset: BigInt.asIntN(64, baseOffset + BigInt(offsetDelta)),
      timestamp,
      keySize: key?.length ?? NONE,
      valueSize: value?.length ?? NONE,
      key,
      value,
      formatFields: `sequence: ${sequence} headerKeys: [${headerKeys.join(',')}]`,
    };
    if (isLast) return;
  }
}

/** Returns the timestamp delta without the cursor's rounding above 2^53. Only corrupt records have such deltas. */
function readExactTimestampDelta({ timestampDelta, bytes, start }: RecordCursor): bigint {
  if (Number.isSafeInteger(timestampDelta)) return BigInt(timestampDelta);
  const reader = new ByteReader(bytes, start);
  while (reader.uint8() >= 0x80); // the record's length
  reader.skip(1);
  let raw = 0n;
  for (let shift = 0n; ; shift += 7n) {
    const byte = reader.uint8();
    raw |= BigInt(byte & 0x7f) << shift;
    if (byte < 0x80) return BigInt.asIntN(64, (raw >> 1n) ^ -(raw & 1n));
  }
}
