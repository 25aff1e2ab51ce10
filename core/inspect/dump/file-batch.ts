import type { DiskFile } from '#core/base/disk.ts';
import { SegmentCursor } from '#core/format/segment-cursor.ts';
import { ByteReader, DecodeError } from '#core/protocol/byte-reader.ts';
import { CODEC } from '#core/protocol/compression/compression.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import { BASE_TIMESTAMP, MAX_TIMESTAMP } from '#core/protocol/records/batch-layout.ts';
import { LENGTH_MIN, readRecordBytesAsync } from '#core/protocol/records/batch-reader.ts';
import { BATCH_HEADER_SIZE, NONE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import { DumpFailure } from './dump-context.ts';
import { incrementSequence } from './java-compat.ts';
import { iterateLegacyMessages } from './legacy-view.ts';

const CHUNK_SIZE = 1 << 20;
/** Kafka stores byte positions in a segment as int32. */
const FILE_SIZE_MAX = 2147483647;
/** Larger batches are rejected to bound memory use. */
const BATCH_SIZE_MAX = 268435456;

/**
 * Returns a cursor over a `.log` to dump.
 * @throws {DumpFailure} If the file exceeds the maximum segment size.
 */
export function openCursor(file: DiskFile): SegmentCursor {
  const end = file.size();
  if (end > FILE_SIZE_MAX)
    throw new DumpFailure(`the segment has ${end} bytes, but Kafka allows at most ${FILE_SIZE_MAX}`);
  return new SegmentCursor(file, { end, chunkSize: CHUNK_SIZE, reusesBuffer: false });
}

/**
 * An unverified batch whose bytes are loaded on demand, so that a dump fails at the same point as Kafka's tool. Methods
 * throw `DumpFailure` if the bytes cannot be loaded.
 * @see Kafka's `FileChannelRecordBatch`
 */
export class FileBatch {
  readonly #cursor: SegmentCursor;
  readonly position: number;
  /** Total size in bytes. */
  readonly size: number;
  /** Kafka parses magic 2 and above as format v2. */
  readonly magic: number;
  /** The base offset, or a legacy message's own offset. */
  readonly offset: bigint;

  /** Returns the batch at `position`, or undefined if no complete batch fits before `end`. */
  static at(cursor: SegmentCursor, position: number, end = cursor.end): FileBatch | undefined {
    const result = cursor.seek(position, end);
    if (result === 'short-read') throw createShortReadError(cursor, position, BATCH_HEADER_SIZE);
    if (result === 'invalid-length') {
      throw new DumpFailure(
        `the batch at byte ${position} has length ${cursor.length}, below the minimum of ${LENGTH_MIN}; the rest of the file cannot be read`,
      );
    }
    return result === 'batch' ? new FileBatch(cursor, position) : undefined;
  }

  private constructor(cursor: SegmentCursor, position: number) {
    this.#cursor = cursor;
    this.position = position;
    this.size = cursor.size;
    this.magic = cursor.magic;
    this.offset = cursor.bytes.readBigInt64BE(cursor.start);
  }

  /** Returns the last offset according to the header. */
  readLastOffset(): bigint {
    if (this.magic < 2) return this.offset;
    const { lastOffsetDelta } = new RecordBatch(this.read(BATCH_HEADER_SIZE));
    return BigInt.asIntN(64, this.offset + BigInt(lastOffsetDelta));
  }

  /** Returns `size` bytes from the start of the batch. Later reads do not overwrite them. */
  read(size = this.size): Buffer {
    const { position } = this;
    if (size > BATCH_SIZE_MAX) {
      throw new DumpFailure(
        `the batch at byte ${position} has ${size} bytes, above the limit of ${BATCH_SIZE_MAX}`,
      );
    }
    const start = this.#cursor.ensureBuffered(position, size);
    if (start < 0) throw createShortReadError(this.#cursor, position, size);
    return this.#cursor.bytes.subarray(start, start + size);
  }
}

function createShortReadError(cursor: SegmentCursor, position: number, size: number): DumpFailure {
  const remaining = cursor.availableAt(position);
  return new DumpFailure(`the batch at byte ${position} needs ${size} bytes, but only ${remaining} remain`);
}

/** A record to print. A legacy message's fields are parsed lazily, so accessing them may throw. */
export interface DumpedRecord {
  readonly offset: bigint;
  /** The timestamp that a consumer receives, in epoch ms. */
  readonly timestamp: bigint;
  readonly keySize: number;
  readonly valueSize: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  /** The printed fields that are specific to the message format. */
  readonly formatSpecificText: string;
}

/**
 * Returns the records of a batch, failing at the same record as Kafka's `DefaultRecordBatch.iterator`. Each must be
 * consumed before the next is read.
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
      formatSpecificText: `sequence: ${sequence} headerKeys: [${headerKeys.join(',')}]`,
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
