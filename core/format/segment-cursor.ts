import { LENGTH, MAGIC } from '#core/protocol/records/batch-layout.ts';
import { LENGTH_MIN, SIZE_UP_TO_MAGIC } from '#core/protocol/records/batch-reader.ts';
import { BATCH_HEADER_SIZE, BATCH_LOG_OVERHEAD } from '#core/protocol/records/record-batch.ts';

const NO_BYTES = Buffer.alloc(0);

/** The result of `SegmentCursor.seek`. */
type SeekResult =
  /** A batch that fits before the end position. */
  | 'batch'
  /** A batch that extends past the end position. */
  | 'truncated'
  /** The length field is too small for any message format. */
  | 'invalid-length'
  /** Too few bytes remain for a batch. Kafka treats them as the end of the log, whatever they contain. */
  | 'end'
  /** The file has become shorter than the end position. */
  | 'short-read';

interface ReadableFile {
  /** Reads from a file position into `target` at `offset`, and returns the number of bytes read. */
  read(position: number, target: Buffer, offset: number, length: number): number;
}

interface SegmentCursorOptions {
  /** Byte position beyond which the cursor does not read ahead. */
  readonly end: number;
  /** Bytes per read. */
  readonly chunkSize: number;
  /** If true, a read may overwrite the bytes of earlier batches. */
  readonly reusesBuffer: boolean;
}

/**
 * Buffered reading and batch framing for a `.log` file. Holds one chunk or one batch in memory, whichever is larger.
 * Callers check the magic and CRC, and decide how to handle corruption. I/O errors propagate.
 * @see Kafka's `FileLogInputStream`
 */
export class SegmentCursor {
  readonly #file: ReadableFile;
  readonly #options: SegmentCursorOptions;
  #bytes: Buffer = NO_BYTES;
  /** File position of the buffer's first byte. */
  #position = 0;
  /** Number of valid bytes in the buffer. */
  #filled = 0;
  /** Total bytes read from disk. */
  readBytes = 0;
  /** Index of the current batch in `bytes`, valid until the next read. */
  start = 0;
  /** The current batch's length field. */
  length = 0;
  /** The current batch's format version. */
  magic = 0;

  constructor(file: ReadableFile, options: SegmentCursorOptions) {
    this.#file = file;
    this.#options = options;
  }

  /** Declared size of the current batch in bytes, including its offset and length fields. */
  get size(): number {
    return this.length + BATCH_LOG_OVERHEAD;
  }

  /** Byte position beyond which the cursor does not read ahead. */
  get end(): number {
    return this.#options.end;
  }

  /** The read buffer. Any read may replace it. */
  get bytes(): Buffer {
    return this.#bytes;
  }

  /**
   * Buffers the header at `position` and makes it the current batch, unless the result is `end` or `short-read`.
   * @param end Exclusive position by which the batch must end.
   * @param ahead Read-ahead in bytes, capped at the chunk size.
   */
  seek(position: number, end: number, ahead?: number): SeekResult {
    const remaining = end - position;
    if (remaining <= SIZE_UP_TO_MAGIC) return 'end';
    this.start = this.ensureBuffered(position, Math.min(remaining, BATCH_HEADER_SIZE), ahead);
    if (this.start < 0) return 'short-read';
    this.length = this.#bytes.readInt32BE(this.start + LENGTH);
    this.magic = this.#bytes.readInt8(this.start + MAGIC);
    if (this.length < LENGTH_MIN) return 'invalid-length';
    return this.size > remaining ? 'truncated' : 'batch';
  }

  /**
   * Buffers `length` bytes from `position`, which may overwrite the previous contents.
   * @param ahead Read-ahead in bytes, capped at the chunk size.
   * @returns The index of the range in `bytes`, or −1 if the file is too short.
   */
  ensureBuffered(position: number, length: number, ahead = this.#options.chunkSize): number {
    const start = position - this.#position;
    if (start >= 0 && start + length <= this.#filled) return start;
    const { end, chunkSize, reusesBuffer } = this.#options;
    // Allocate at least a v2 header, so that header accessors stay in bounds for a short legacy message.
    const size = Math.max(length, Math.min(ahead, chunkSize, end - position), BATCH_HEADER_SIZE);
    const isOversized = this.#bytes.length > chunkSize && size <= chunkSize;
    if (!reusesBuffer || isOversized || size > this.#bytes.length) this.#bytes = Buffer.allocUnsafe(size);
    this.#filled = this.#file.read(position, this.#bytes, 0, size);
    this.#position = position;
    this.readBytes += this.#filled;
    return this.#filled < length ? -1 : 0;
  }

  /** Returns the number of buffered bytes from `position`, or 0 if it is outside the buffer. */
  availableAt(position: number): number {
    const start = position - this.#position;
    return start >= 0 && start < this.#filled ? this.#filled - start : 0;
  }
}
