import { type Message, verbatim } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import type { SegmentCursor } from '#core/format/segment-cursor.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import { LAST_OFFSET_DELTA, LENGTH, MAGIC, RECORD_COUNT } from '#core/protocol/records/batch-layout.ts';
import { SIZE_UP_TO_MAGIC } from '#core/protocol/records/batch-reader.ts';
import { crc32, crc32c, formatChecksum } from '#core/protocol/records/checksum.ts';
import { BATCH_HEADER_SIZE, BATCH_LOG_OVERHEAD } from '#core/protocol/records/record-batch.ts';
import { BATCH_BYTES_MAX } from '../read/bounded-records.ts';
import { isTooLarge, type SegmentCorruption } from './corruption.ts';
import { MutableBatchHeader } from './mutable-batch-header.ts';

const MAGIC_MAX = 2;
/** Minimum value of the length field, by magic. */
const LENGTH_MIN = [14, 22, BATCH_HEADER_SIZE - BATCH_LOG_OVERHEAD] as const;
/** The CRC's position, first covered byte and algorithm, in v2 and in the legacy formats. */
const CRC = { at: 17, from: 21, compute: crc32c } as const;
const LEGACY_CRC = { at: 12, from: 16, compute: crc32 } as const;
const CHUNK_SIZE = 1 << 20;
/**
 * The size of the largest v2 batch whose CRC is computed in one pass. For a larger batch, each `checkContents` call
 * reads and checksums `CHUNK_SIZE` bytes, so the whole batch is never in memory.
 */
const UNCHUNKED_CRC_BYTES_MAX = 1 << 22;

const END_OF_FILE = corruptionMessage('lab.corruption.endOfFile');
const ZEROS = corruptionMessage('lab.corruption.zeros');

/** Verifies the structure and CRC of batches in one `.log`, without decoding v2 records. */
export class BatchVerifier {
  readonly #cursor: SegmentCursor;
  /** The header of the batch being verified. */
  readonly head = new MutableBatchHeader();
  /** If false, a batch's record count need not fit its offset range. */
  shouldVerifyRecordCount = true;
  #position = 0;
  /** State of an incremental CRC: the batch position, the next byte to read and the value so far. */
  #partialCrc = { position: -1, next: 0, crc: 0 };
  /** Exclusive end position of the range to verify. */
  end: number;
  /** Set when `checkStructure` or `checkContents` returns false. */
  corruption: SegmentCorruption | null = null;

  constructor(cursor: SegmentCursor, end: number) {
    this.#cursor = cursor;
    this.end = end;
  }

  /**
   * Parses the header at `position`. Returns false and sets `corruption` if it is invalid. A legacy message's header is
   * completed by `checkContents`.
   * @param ahead Read-ahead in bytes.
   */
  checkStructure(position: number, ahead?: number): boolean {
    this.#position = position;
    const remaining = this.end - position;
    const result = this.#cursor.seek(position, this.end, ahead);
    if (result === 'short-read') {
      const count = Math.min(remaining, BATCH_HEADER_SIZE);
      return this.#fail('cut', 0, corruptionMessage('lab.corruption.bytes', { count }), END_OF_FILE);
    }
    if (result === 'end') return this.#failTruncated('lab.corruption.header', BATCH_HEADER_SIZE);
    const { bytes, start, length, magic, size } = this.#cursor;
    if (length === 0 && bytes.subarray(start, start + SIZE_UP_TO_MAGIC).every((byte) => byte === 0))
      return this.#fail('zeros', 0, corruptionMessage('lab.corruption.batch'), ZEROS);
    if (result === 'invalid-length') return this.#failLength(length, LENGTH_MIN[0]);
    const minLength = LENGTH_MIN[magic];
    if (minLength === undefined) {
      const kind = result === 'truncated' || length < LENGTH_MIN[MAGIC_MAX] ? 'garbage' : 'magic';
      return this.#fail(kind, MAGIC, corruptionMessage('lab.corruption.magic'), magic);
    }
    if (length < minLength) return this.#failLength(length, minLength);
    if (result === 'truncated') return this.#failTruncated('lab.corruption.batchOf', size);
    if (magic === MAGIC_MAX) this.head.readV2(bytes, start, position);
    else Object.assign(this.head, { position, size, magic });
    return true;
  }

  /** Returns true if an incremental CRC is in progress for the batch at `position`. */
  isCrcInProgress(position: number): boolean {
    return this.#partialCrc.position === position;
  }

  /**
   * Verifies the CRC of the batch found by `checkStructure`. Returns false and sets `corruption` on failure. Returns
   * undefined if a large batch needs further calls.
   */
  checkContents(): boolean | undefined {
    const { position, size, magic } = this.head;
    const { at, from, compute } = magic === MAGIC_MAX ? CRC : LEGACY_CRC;
    // Use a higher size threshold for a legacy message, which must be loaded in full anyway to read its offsets.
    const isChunked = size > (magic === MAGIC_MAX ? UNCHUNKED_CRC_BYTES_MAX : BATCH_BYTES_MAX);
    if (isChunked && !this.#checksumNextChunk()) return undefined;
    const start = this.#cursor.ensureBuffered(position, isChunked ? BATCH_HEADER_SIZE : size);
    if (start < 0)
      return this.#fail('cut', 0, corruptionMessage('lab.corruption.batchOf', { size }), END_OF_FILE);
    const { bytes } = this.#cursor;
    const stored = bytes.readUInt32BE(start + at);
    const computed = isChunked ? this.#partialCrc.crc : compute(bytes.subarray(start + from, start + size));
    if (stored !== computed) {
      const checksums = { stored: formatChecksum(stored), computed: formatChecksum(computed) };
      const found = corruptionMessage('lab.corruption.checksums', checksums);
      return this.#fail('crc', at, corruptionMessage('lab.corruption.checksum'), found);
    }
    if (magic === MAGIC_MAX) return !this.shouldVerifyRecordCount || this.#checkCounts();
    if (!isChunked) return this.#readLegacyHeader(start);
    const found = decodeMessage('lab.decode.batchTooLarge', { size });
    return this.#fail('too-large', 0, corruptionMessage('lab.corruption.messages'), found);
  }

  /** Runs `checkContents` to completion, yielding between chunks, since a corrupt length can span the whole file. */
  async checkContentsAsync(yieldIfDue: () => Promise<void> | undefined): Promise<boolean> {
    for (;;) {
      const isValid = this.checkContents();
      if (isValid !== undefined) return isValid;
      await yieldIfDue();
    }
  }

  /** Formats the current batch's base offset without losing precision above 2^53. */
  formatBaseOffset(): string {
    const { position, size, baseOffset } = this.head;
    const start = this.#cursor.ensureBuffered(position, Math.min(size, BATCH_HEADER_SIZE));
    return String(start < 0 ? baseOffset : this.#cursor.bytes.readBigInt64BE(start));
  }

  /** Adds one chunk to the incremental CRC. Returns true if it was the last. */
  #checksumNextChunk(): boolean {
    const { position, size, magic } = this.head;
    const { from, compute } = magic === MAGIC_MAX ? CRC : LEGACY_CRC;
    if (!this.isCrcInProgress(position)) this.#partialCrc = { position, next: position + from, crc: 0 };
    const partial = this.#partialCrc;
    const length = Math.min(position + size - partial.next, CHUNK_SIZE);
    const start = this.#cursor.ensureBuffered(partial.next, length);
    if (start >= 0) partial.crc = compute(this.#cursor.bytes.subarray(start, start + length), partial.crc);
    partial.next += length;
    if (partial.next < position + size) return false;
    partial.position = -1;
    return true;
  }

  /** Checks that the record count and last offset delta are consistent, which a valid CRC does not guarantee. */
  #checkCounts(): boolean {
    const { count, lastOffset, baseOffset } = this.head;
    const delta = lastOffset - baseOffset;
    if (delta < 0)
      return this.#fail(
        'records',
        LAST_OFFSET_DELTA,
        corruptionMessage('lab.corruption.lastOffsetDelta'),
        delta,
      );
    const most = delta + 1;
    if (count >= 0 && count <= most) return true;
    return this.#fail(
      'records',
      RECORD_COUNT,
      corruptionMessage('lab.corruption.recordCount', { most }),
      count,
    );
  }

  #readLegacyHeader(start: number): boolean {
    try {
      this.head.readLegacy(this.#cursor.bytes, start, this.#position);
      return true;
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      const kind = isTooLarge(error) ? 'too-large' : 'records';
      return this.#fail(kind, 0, corruptionMessage('lab.corruption.messages'), error.description);
    }
  }

  #failLength(length: number, least: number): false {
    return this.#fail('length', LENGTH, corruptionMessage('lab.corruption.lengthFrom', { least }), length);
  }

  #failTruncated(expected: 'lab.corruption.header' | 'lab.corruption.batchOf', size: number): false {
    const count = this.end - this.#position;
    const found = corruptionMessage('lab.corruption.bytes', { count });
    return this.#fail('cut', count, corruptionMessage(expected, { size }), found);
  }

  /** Sets `corruption`. `at` is the position of the invalid byte within the batch. */
  #fail(kind: SegmentCorruption['kind'], at: number, expected: Message, actual: Message | number): false {
    const found = typeof actual === 'number' ? verbatim(String(actual)) : actual;
    this.corruption = { kind, position: this.#position, at: this.#position + at, expected, found };
    return false;
  }
}
