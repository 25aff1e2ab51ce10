import type { DiskFile } from '#core/base/disk.ts';
import { SegmentCursor } from '#core/format/segment-cursor.ts';
import { LENGTH_MIN } from '#core/protocol/records/batch-reader.ts';
import { BATCH_HEADER_SIZE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import { DumpFailure } from './dump-options.ts';

const CHUNK_SIZE = 1 << 20;
/** Positions in a log are 32-bit numbers. */
const FILE_SIZE_MAX = 2147483647;
/** Larger batches are rejected to bound memory use. */
const BATCH_SIZE_MAX = 268435456;

/**
 * Returns a cursor over a `.log` to dump.
 * @throws {DumpFailure} If the file exceeds the maximum segment size.
 */
export function openCursor(file: DiskFile): SegmentCursor {
  const end = file.size();
  if (end > FILE_SIZE_MAX) throw new DumpFailure(`a log of ${end} bytes, Kafka allows ${FILE_SIZE_MAX}`);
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
      throw new DumpFailure(`the batch at byte ${position} has ${size} bytes, more than ${BATCH_SIZE_MAX}`);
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
