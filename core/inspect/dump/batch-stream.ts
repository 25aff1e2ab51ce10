import type { DiskFile } from '#core/base/disk.ts';
import { SIZE_UP_TO_MAGIC } from '#core/protocol/records/batch-scanner.ts';
import { BATCH_HEADER_SIZE, BATCH_LOG_OVERHEAD, RecordBatch } from '#core/protocol/records/record-batch.ts';
import { DumpFailure } from './dump-options.ts';

const LENGTH_AT = 8;
const MAGIC_AT = 16;
const FIRST_CURRENT_MAGIC = 2;
/** Length field of the smallest v0 message. */
const LENGTH_MIN = 14;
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
  readonly #file: DiskFile;
  readonly size: number;
  #chunk = Buffer.alloc(0);
  #chunkPosition = 0;

  /** @throws {DumpFailure} If the file exceeds the maximum segment size. */
  constructor(file: DiskFile) {
    this.#file = file;
    this.size = file.size();
    if (this.size > FILE_SIZE_MAX) {
      throw new DumpFailure(`a log of ${this.size} bytes, Kafka allows ${FILE_SIZE_MAX}`);
    }
  }

  /**
   * Returns the batch at `position`, or undefined if no complete batch fits before `end`.
   * @throws {DumpFailure} If its length field is invalid.
   */
  batchAt(position: number, end = this.size): BatchStreamEntry | undefined {
    // Kafka requires at least one byte after the magic byte.
    if (position >= end - SIZE_UP_TO_MAGIC) return undefined;
    const at = this.#ensureBuffered(position, SIZE_UP_TO_MAGIC);
    const length = this.#chunk.readInt32BE(at + LENGTH_AT);
    if (length < LENGTH_MIN) {
      throw new DumpFailure(
        `the batch at byte ${position} claims ${length} bytes, ${LENGTH_MIN} are the least; what follows cannot be read`,
      );
    }
    const size = length + BATCH_LOG_OVERHEAD;
    if (position > end - size) return undefined;
    return {
      position,
      size,
      magic: this.#chunk.readInt8(at + MAGIC_AT),
      offset: this.#chunk.readBigInt64BE(at),
    };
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
    const at = this.#ensureBuffered(position, BATCH_HEADER_SIZE);
    return new RecordBatch(this.#chunk.subarray(at, at + BATCH_HEADER_SIZE));
  }

  /**
   * Returns exactly the bytes of a batch. Later reads do not overwrite them.
   * @throws {DumpFailure} If the batch is too large.
   */
  readBytes({ position, size }: BatchStreamEntry): Buffer {
    if (size > BATCH_SIZE_MAX) {
      throw new DumpFailure(`the batch at byte ${position} has ${size} bytes, more than ${BATCH_SIZE_MAX}`);
    }
    const at = this.#ensureBuffered(position, size);
    return this.#chunk.subarray(at, at + size);
  }

  /** Buffers `length` bytes from `position` and returns their index in the chunk. */
  #ensureBuffered(position: number, length: number): number {
    const start = position - this.#chunkPosition;
    if (start >= 0 && start + length <= this.#chunk.length) return start;
    const readSize = Math.max(0, Math.min(Math.max(length, CHUNK_SIZE), this.size - position));
    const chunk = Buffer.allocUnsafe(readSize);
    const read = this.#file.read(position, chunk, 0, readSize);
    this.#chunk = chunk.subarray(0, read);
    this.#chunkPosition = position;
    if (read < length) {
      throw new DumpFailure(`the batch at byte ${position} needs ${length} bytes, ${read} are there`);
    }
    return 0;
  }
}

/** Returns true for magic 2 and above, all of which Kafka parses as format v2. */
export function isCurrentFormat({ magic }: { readonly magic: number }): boolean {
  return magic >= FIRST_CURRENT_MAGIC;
}
