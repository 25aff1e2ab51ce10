import type { DiskFile } from '#core/base/disk.ts';
import { SegmentCursor } from '#core/format/segment-cursor.ts';
import { LENGTH_MIN } from '#core/protocol/records/batch-reader.ts';
import { BATCH_HEADER_SIZE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import { DumpFailure } from './dump-options.ts';

const FIRST_CURRENT_MAGIC = 2;
const CHUNK_SIZE = 1 << 20;
/** Positions in a log are 32-bit numbers. */
const FILE_SIZE_MAX = 2147483647;
/** Larger batches are rejected to bound memory use. */
const BATCH_SIZE_MAX = 268435456;

/** The position of a batch and its header fields up to the magic byte. */
export interface BatchStreamEntry {
  readonly position: number;
  /** Total batch size in bytes. */
  readonly size: number;
  readonly magic: number;
  /** The base offset, or a legacy message's own offset. */
  readonly offset: bigint;
}

/**
 * Iterates the batches of a `.log` by their length fields, ignoring CRCs, as Kafka's tools do. Holds one chunk or one
 * batch in memory, whichever is larger.
 * @see Kafka's `FileLogInputStream`, `FileRecords`
 */
export class BatchStream {
  readonly #cursor: SegmentCursor;
  readonly size: number;

  /** @throws {DumpFailure} If the file exceeds the maximum segment size. */
  constructor(file: DiskFile) {
    this.size = file.size();
    this.#cursor = new SegmentCursor(file, { end: this.size, chunkSize: CHUNK_SIZE, reusesBuffer: false });
    if (this.size > FILE_SIZE_MAX) {
      throw new DumpFailure(`a log of ${this.size} bytes, Kafka allows ${FILE_SIZE_MAX}`);
    }
  }

  /**
   * Returns the batch at `position`, or undefined if no complete batch fits before `end`.
   * @throws {DumpFailure} If its length field is invalid.
   */
  batchAt(position: number, end = this.size): BatchStreamEntry | undefined {
    const result = this.#cursor.seek(position, end);
    if (result === 'end' || result === 'truncated') return undefined;
    if (result === 'short-read') throw this.#createShortReadError(position, BATCH_HEADER_SIZE);
    const { bytes, start, length, size, magic } = this.#cursor;
    if (result === 'invalid-length') {
      throw new DumpFailure(
        `the batch at byte ${position} has length ${length}, below the minimum of ${LENGTH_MIN}; the rest of the file cannot be read`,
      );
    }
    return { position, size, magic, offset: bytes.readBigInt64BE(start) };
  }

  /**
   * Returns the last offset according to the header.
   * @throws {DumpFailure} If the header is truncated.
   */
  readLastOffset(entry: BatchStreamEntry): bigint {
    if (!isCurrentFormat(entry)) return entry.offset;
    return BigInt.asIntN(64, entry.offset + BigInt(this.readHeader(entry).lastOffsetDelta));
  }

  /**
   * Returns the header of a v2 batch.
   * @throws {DumpFailure} If it is truncated.
   */
  readHeader({ position }: BatchStreamEntry): RecordBatch {
    return new RecordBatch(this.#read(position, BATCH_HEADER_SIZE));
  }

  /**
   * Returns exactly the bytes of a batch. Later reads do not overwrite them.
   * @throws {DumpFailure} If the batch is too large.
   */
  readBytes({ position, size }: BatchStreamEntry): Buffer {
    if (size > BATCH_SIZE_MAX) {
      throw new DumpFailure(`the batch at byte ${position} has ${size} bytes, more than ${BATCH_SIZE_MAX}`);
    }
    return this.#read(position, size);
  }

  #read(position: number, length: number): Buffer {
    const start = this.#cursor.ensureBuffered(position, length);
    if (start < 0) throw this.#createShortReadError(position, length);
    return this.#cursor.bytes.subarray(start, start + length);
  }

  #createShortReadError(position: number, length: number): DumpFailure {
    return new DumpFailure(
      `the batch at byte ${position} needs ${length} bytes, but only ${this.#cursor.availableAt(position)} remain`,
    );
  }
}

/** Returns true for magic 2 and above, all of which Kafka parses as format v2. */
export function isCurrentFormat({ magic }: { readonly magic: number }): boolean {
  return magic >= FIRST_CURRENT_MAGIC;
}
