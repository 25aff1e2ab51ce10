/** A sliding window over a file, backed by one reusable buffer. */
import type { DiskFile } from '#core/base/disk.ts';

export class ByteWindow {
  readonly #file: DiskFile;
  readonly #chunkSize: number;
  #bytes: Buffer;
  /** Position of the first byte in the window. */
  #position = 0;
  /** Number of valid bytes in the buffer. */
  #filled = 0;
  /** Total bytes read from disk. */
  readBytes = 0;

  constructor(file: DiskFile, chunkSize: number) {
    this.#file = file;
    this.#chunkSize = chunkSize;
    this.#bytes = Buffer.allocUnsafe(Math.min(chunkSize, Math.max(1, file.size())));
  }

  get bytes(): Buffer {
    return this.#bytes;
  }

  /**
   * Buffers `length` bytes from `position`, which may overwrite the previous contents.
   * @param ahead Read-ahead in bytes, capped at the chunk size.
   * @returns The index of the range in `bytes`, or −1 if the file is too short.
   */
  ensureBuffered(position: number, length: number, ahead = this.#chunkSize): number {
    const start = position - this.#position;
    if (start >= 0 && start + length <= this.#filled) return start;
    const size = Math.max(length, Math.min(ahead, this.#chunkSize));
    if (size > this.#bytes.length) this.#bytes = Buffer.allocUnsafe(size);
    else if (this.#bytes.length > this.#chunkSize && size <= this.#chunkSize) {
      // Shrink the buffer again after an oversized batch.
      this.#bytes = Buffer.allocUnsafe(this.#chunkSize);
    }
    this.#filled = this.#file.read(position, this.#bytes, 0, size);
    this.#position = position;
    this.readBytes += this.#filled;
    return this.#filled < length ? -1 : 0;
  }

  /** Returns the number of buffered bytes from `position`, or 0 if it is outside the window. */
  availableAt(position: number): number {
    const start = position - this.#position;
    return start >= 0 && start < this.#filled ? this.#filled - start : 0;
  }
}
