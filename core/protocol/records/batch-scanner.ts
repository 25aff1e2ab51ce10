/**
 * Splits the bytes of a segment, Produce request or Fetch response into batches.
 *
 * An incomplete last batch is ignored, because a fetch limit or crash can truncate it. An invalid length or magic byte
 * is an error. Records and CRCs are not validated.
 * @see Kafka's `ByteBufferLogInputStream`
 */
import { DecodeError } from '../byte-reader.ts';
import { decodeMessage } from '../decode-messages.ts';
import { LENGTH, MAGIC } from './batch-layout.ts';
import { BATCH_HEADER_SIZE, BATCH_LOG_OVERHEAD, RecordBatch } from './record-batch.ts';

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
  for (let position = start; ; ) {
    const size = nextBatchSize(bytes, position, end);
    if (size === 0) return;
    yield new RecordBatch(bytes, position);
    position += size;
  }
}
