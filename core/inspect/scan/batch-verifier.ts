import { type Message, verbatim } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import type { SegmentCursor } from '#core/format/segment-cursor.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import { LENGTH, MAGIC } from '#core/protocol/records/batch-layout.ts';
import { SIZE_UP_TO_MAGIC } from '#core/protocol/records/batch-reader.ts';
import { crc32, crc32c, formatChecksum } from '#core/protocol/records/checksum.ts';
import { BATCH_HEADER_SIZE, BATCH_LOG_OVERHEAD } from '#core/protocol/records/record-batch.ts';
import type { SegmentCorruption } from './corruption.ts';
import type { MutableBatchHeader } from './mutable-batch-header.ts';

const MAGIC_MAX = 2;
/** Minimum value of the length field, by magic. */
const LENGTH_MIN = [14, 22, BATCH_HEADER_SIZE - BATCH_LOG_OVERHEAD] as const;
/** The CRC's position, first covered byte and algorithm, in v2 and in the legacy formats. */
const CRC = { at: 17, from: 21, compute: crc32c } as const;
const LEGACY_CRC = { at: 12, from: 16, compute: crc32 } as const;
const CHUNK_SIZE = 1 << 20;
/** The CRC of a larger batch is computed one chunk per call, without loading the whole batch. */
const SINGLE_STEP_SIZE_MAX = 1 << 22;
/** Larger batches are never loaded into memory in full. */
export const LOADABLE_BATCH_SIZE_MAX = 1 << 25;

function isZero(bytes: Buffer, start: number, length: number): boolean {
  for (let i = start; i < start + length; i++) if (bytes[i] !== 0) return false;
  return true;
}

/** Verifies the structure and CRC of batches in one `.log`, without decoding v2 records. */
export class BatchVerifier {
  readonly #cursor: SegmentCursor;
  readonly #head: MutableBatchHeader;
  /** State of an incremental CRC: the batch position, the next byte to read and the value so far. */
  #partialCrc = { position: -1, next: 0, crc: 0 };
  /** Exclusive end position of the range to verify. */
  end: number;
  /** Set when `checkStructure` or `checkContents` returns false. */
  corruption: SegmentCorruption | null = null;

  constructor(cursor: SegmentCursor, head: MutableBatchHeader, end: number) {
    this.#cursor = cursor;
    this.#head = head;
    this.end = end;
  }

  /**
   * Parses the header at `position`. Returns false and sets `corruption` if it is invalid. A legacy message's header is
   * completed by `checkContents`.
   * @param ahead Read-ahead in bytes.
   */
  checkStructure(position: number, ahead?: number): boolean {
    const remaining = this.end - position;
    const headerSize = Math.min(remaining, BATCH_HEADER_SIZE);
    const result = this.#cursor.seek(position, this.end, ahead);
    if (result === 'short-read')
      return this.#fail(
        'cut',
        position,
        position,
        corruptionMessage('lab.damage.bytes', { count: headerSize }),
        corruptionMessage('lab.damage.endOfFile'),
      );
    if (result === 'end')
      return this.#fail(
        'cut',
        position,
        position + remaining,
        corruptionMessage('lab.damage.header', { size: BATCH_HEADER_SIZE }),
        corruptionMessage('lab.damage.bytes', { count: remaining }),
      );
    const { bytes, start, length, magic, size } = this.#cursor;
    if (isZero(bytes, start, SIZE_UP_TO_MAGIC))
      return this.#fail(
        'zeros',
        position,
        position,
        corruptionMessage('lab.damage.batch'),
        corruptionMessage('lab.damage.zeros'),
      );
    if (result === 'invalid-length') return this.#failLength(position, length, LENGTH_MIN[0]);
    if (magic < 0 || magic > MAGIC_MAX) {
      const kind = result === 'truncated' || length < LENGTH_MIN[MAGIC_MAX] ? 'garbage' : 'magic';
      return this.#fail(
        kind,
        position,
        position + MAGIC,
        corruptionMessage('lab.damage.magic'),
        verbatim(String(magic)),
      );
    }
    const minLength = LENGTH_MIN[magic as 0 | 1 | 2];
    if (length < minLength) return this.#failLength(position, length, minLength);
    if (result === 'truncated')
      return this.#fail(
        'cut',
        position,
        position + remaining,
        corruptionMessage('lab.damage.batchOf', { size }),
        corruptionMessage('lab.damage.bytes', { count: remaining }),
      );
    if (magic === MAGIC_MAX) this.#head.readCurrent(bytes, start, position);
    else {
      this.#head.position = position;
      this.#head.size = size;
      this.#head.magic = magic;
    }
    return true;
  }

  /** Returns true if an incremental CRC is in progress for the batch at `position`. */
  isChecking(position: number): boolean {
    return this.#partialCrc.position === position;
  }

  /**
   * Verifies the CRC of the batch found by `checkStructure`. Returns false and sets `corruption` on failure. Returns
   * undefined if a large batch needs further calls.
   */
  checkContents(): boolean | undefined {
    const { size, magic } = this.#head;
    // A legacy message has to be loaded anyway, to read its offsets.
    return size > (magic === MAGIC_MAX ? SINGLE_STEP_SIZE_MAX : LOADABLE_BATCH_SIZE_MAX)
      ? this.#checkNextChunk()
      : this.#checkInOneStep();
  }

  /** Runs `checkContents` to completion, yielding between chunks, since a corrupt length can span the whole file. */
  async checkContentsAsync(yieldIfDue: () => Promise<void> | undefined): Promise<boolean> {
    for (;;) {
      const isValid = this.checkContents();
      if (isValid !== undefined) return isValid;
      await yieldIfDue();
    }
  }

  #checkNextChunk(): boolean | undefined {
    const { position, size, magic } = this.#head;
    const { at, from, compute } = magic === MAGIC_MAX ? CRC : LEGACY_CRC;
    if (!this.isChecking(position)) this.#partialCrc = { position, next: position + from, crc: 0 };
    const partial = this.#partialCrc;
    const end = Math.min(position + size, partial.next + CHUNK_SIZE);
    for (const chunk of this.#readChunks(partial.next, end)) partial.crc = compute(chunk, partial.crc);
    partial.next = end;
    if (end < position + size) return undefined;
    this.#partialCrc = { position: -1, next: 0, crc: 0 };
    const start = this.#cursor.ensureBuffered(position, BATCH_HEADER_SIZE);
    if (start < 0)
      return this.#fail(
        'cut',
        position,
        position,
        corruptionMessage('lab.damage.batchOf', { size }),
        corruptionMessage('lab.damage.endOfFile'),
      );
    const stored = this.#cursor.bytes.readUInt32BE(start + at);
    if (!this.#compareChecksum(stored, partial.crc)) return false;
    if (magic === MAGIC_MAX) return this.#checkCounts();
    return this.#fail(
      'too-large',
      position,
      position,
      corruptionMessage('lab.damage.messages'),
      decodeMessage('lab.decode.batchTooLarge', { size }),
    );
  }

  #checkInOneStep(): boolean {
    const { position, size, magic } = this.#head;
    const { at, from, compute } = magic === MAGIC_MAX ? CRC : LEGACY_CRC;
    const start = this.#cursor.ensureBuffered(position, size);
    if (start < 0)
      return this.#fail(
        'cut',
        position,
        position,
        corruptionMessage('lab.damage.batchOf', { size }),
        corruptionMessage('lab.damage.endOfFile'),
      );
    const { bytes } = this.#cursor;
    const stored = bytes.readUInt32BE(start + at);
    const computed = compute(bytes.subarray(start + from, start + size));
    if (!this.#compareChecksum(stored, computed)) return false;
    return magic === MAGIC_MAX ? this.#checkCounts() : this.#readLegacyHeader(start);
  }

  #compareChecksum(stored: number, computed: number): boolean {
    if (stored === computed) return true;
    const { position, magic } = this.#head;
    const { at } = magic === MAGIC_MAX ? CRC : LEGACY_CRC;
    const found = corruptionMessage('lab.damage.checksums', {
      stored: formatChecksum(stored),
      computed: formatChecksum(computed),
    });
    return this.#fail('crc', position, position + at, corruptionMessage('lab.damage.checksum'), found);
  }

  /** Checks that the record count and last offset delta are consistent, which a valid CRC does not guarantee. */
  #checkCounts(): boolean {
    const { position, count, lastOffset, baseOffset } = this.#head;
    const records = lastOffset - baseOffset + 1;
    if (records < 1)
      return this.#fail(
        'records',
        position,
        position + 23,
        corruptionMessage('lab.damage.lastOffsetDelta'),
        verbatim(String(records - 1)),
      );
    if (count < 0 || count > records)
      return this.#fail(
        'records',
        position,
        position + 57,
        corruptionMessage('lab.damage.recordCount', { most: records }),
        verbatim(String(count)),
      );
    return true;
  }

  #readLegacyHeader(start: number): boolean {
    const { position } = this.#head;
    try {
      this.#head.readLegacy(this.#cursor.bytes, start, position);
      return true;
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      return this.#fail(
        'records',
        position,
        position,
        corruptionMessage('lab.damage.messages'),
        error.description,
      );
    }
  }

  /** Yields a byte range in chunks, stopping at the end of the file. Each is valid until the next is read. */
  *#readChunks(from: number, end: number): Generator<Buffer> {
    for (let position = from; position < end; position += CHUNK_SIZE) {
      const length = Math.min(CHUNK_SIZE, end - position);
      const start = this.#cursor.ensureBuffered(position, length);
      if (start < 0) return;
      yield this.#cursor.bytes.subarray(start, start + length);
    }
  }

  #failLength(position: number, length: number, least: number): false {
    const expected = corruptionMessage('lab.damage.lengthFrom', { least });
    return this.#fail('length', position, position + LENGTH, expected, verbatim(String(length)));
  }

  #fail(
    kind: SegmentCorruption['kind'],
    position: number,
    at: number,
    expected: Message,
    found: Message,
  ): false {
    this.corruption = { kind, position, at, expected, found };
    return false;
  }
}
