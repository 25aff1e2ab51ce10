import { BATCH_HEADER_SIZE, BATCH_LOG_OVERHEAD, RecordBatch } from '#core/protocol/records/record-batch.ts';

/** Reads up to `length` bytes at a file position and returns the number of bytes read. */
export type ReadAt = (position: number, target: Buffer, length: number) => number;

/** Buffer size for header scans. It exceeds the usual distance between two index entries. */
const HEADER_BUFFER_BYTES = 8192;
/** Buffer size for reading complete batches. */
const CONTENT_BUFFER_BYTES = 1048576;
/** The minimum value of the length field in any message format. */
const LENGTH_MIN = 14;

/** Thrown when a log file contains an invalid batch. */
export class CorruptBatchError extends Error {
  override readonly name = 'CorruptBatchError';
  /** Byte position of the corruption in the file. */
  readonly position: number;

  constructor(position: number, message: string) {
    super(`${message} at position ${position}`);
    this.position = position;
  }
}

export interface BatchWalkerOptions {
  /** Byte position of the first batch to read. */
  readonly position: number;
  /** Byte position at which to stop, exclusive. */
  readonly end: number;
  /** Whether to load only the 61-byte header of each batch, or the complete batch. */
  readonly mode: 'headers' | 'contents';
  /** Batches above this size in bytes are loaded header-only, even in `contents` mode. */
  readonly contentsMax?: number;
  /** If true, the buffer is reused and a batch is valid only until the next call to `next`. */
  readonly reusesBuffer: boolean;
}

/**
 * Iterates over the batches of a `.log` file using buffered positional reads.
 * @see Kafka's `FileLogInputStream`
 */
export class BatchWalker {
  readonly #readAt: ReadAt;
  readonly #options: BatchWalkerOptions;
  #buffer: Buffer = Buffer.alloc(0);
  /** File position of the buffer's first byte. */
  #bufferPosition = 0;
  #bufferedBytes = 0;
  #nextPosition: number;

  constructor(readAt: ReadAt, options: BatchWalkerOptions) {
    this.#readAt = readAt;
    this.#options = options;
    this.#nextPosition = options.position;
  }

  /** File position of the next batch. */
  get nextPosition(): number {
    return this.#nextPosition;
  }

  /** Returns the file position of the batch most recently returned by `next`. */
  getPosition(batch: RecordBatch): number {
    return this.#nextPosition - batch.size;
  }

  /**
   * Returns the next batch, or undefined if no complete batch remains.
   * @throws {CorruptBatchError} If the batch length is invalid.
   */
  next(): RecordBatch | undefined {
    const position = this.#nextPosition;
    const remaining = this.#options.end - position;
    if (remaining < BATCH_LOG_OVERHEAD + LENGTH_MIN) return undefined;
    this.#fill(position, Math.min(remaining, BATCH_HEADER_SIZE));
    const length = this.#buffer.readInt32BE(position - this.#bufferPosition + BATCH_LOG_OVERHEAD - 4);
    if (length < LENGTH_MIN) throw new CorruptBatchError(position, `batch length ${length}`);
    const size = length + BATCH_LOG_OVERHEAD;
    if (size > remaining) return undefined;
    const { mode, contentsMax = size } = this.#options;
    if (mode === 'contents' && size <= contentsMax) this.#fill(position, size);
    this.#nextPosition = position + size;
    return new RecordBatch(this.#buffer, position - this.#bufferPosition);
  }

  /** Ensures that the buffer contains `size` bytes from `position`. */
  #fill(position: number, size: number): void {
    if (position >= this.#bufferPosition && position + size <= this.#bufferPosition + this.#bufferedBytes)
      return;
    const bufferSize = this.#options.mode === 'headers' ? HEADER_BUFFER_BYTES : CONTENT_BUFFER_BYTES;
    // Allocate at least a v2 header, so that header accessors stay in bounds for a short legacy message.
    const length = Math.max(Math.min(bufferSize, this.#options.end - position), size, BATCH_HEADER_SIZE);
    if (!this.#options.reusesBuffer || this.#buffer.length < length) {
      this.#buffer = Buffer.allocUnsafe(length);
    }
    this.#bufferPosition = position;
    this.#bufferedBytes = this.#readAt(position, this.#buffer, length);
    if (this.#bufferedBytes < size) {
      throw new CorruptBatchError(position, `${this.#bufferedBytes} of ${size} bytes could be read`);
    }
  }
}
