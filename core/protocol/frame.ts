/** Kafka protocol framing: an int32 size followed by that many bytes. */
import { allocateRecyclable, recycle } from '#core/base/recycled-buffers.ts';

/** Thrown for a negative or oversized frame size. The connection must be closed. */
export class FrameError extends Error {
  override readonly name = 'FrameError';
}

const SIZE_PREFIX_BYTES = 4;
const NO_BYTES = Buffer.alloc(0);
/** The buffer of a frame above this size starts at `INITIAL_BUFFER_BYTES` and grows once that is full, because the size is untrusted. */
const TRUSTED_SIZE_MAX = 512 * 1024;
const INITIAL_BUFFER_BYTES = 128 * 1024;

/** Reassembles frames from received chunks. Frames are copied as they arrive, so the caller may reuse a chunk's memory. */
export class FrameSplitter {
  readonly #maxSize: number;
  /** Collects a frame, or a size prefix that spans chunks. */
  #partial: Buffer = NO_BYTES;
  #bufferedBytes = 0;
  #size = -1;

  /** @param maxSize Maximum frame size in bytes, like Kafka's `socket.request.max.bytes`. */
  constructor(maxSize: number) {
    this.#maxSize = maxSize;
  }

  /** The size of the incomplete frame, or −1 if its size prefix has not arrived. */
  get pendingSize(): number {
    return this.#size;
  }

  /** The number of bytes received of the incomplete frame. */
  get bufferedBytes(): number {
    return this.#bufferedBytes;
  }

  /**
   * Adds a chunk and calls `onFrame` with each completed frame, excluding its size prefix.
   * @throws {FrameError} If a frame size is negative or above the limit.
   */
  push(chunk: Buffer, onFrame: (frame: Buffer) => void): void {
    for (let position = 0; position < chunk.length || this.#size === 0;) {
      const needed = this.#size < 0 ? SIZE_PREFIX_BYTES : this.#size;
      const part = chunk.subarray(position, position + needed - this.#bufferedBytes);
      position += part.length;
      const bytes = this.#size < 0 && part.length === needed ? part : this.#collect(part, needed);
      if (bytes === undefined) return;
      if (this.#size < 0) {
        const size = bytes.readInt32BE(0);
        if (size < 0 || size > this.#maxSize) {
          throw new FrameError(`frame size ${size} is not between 0 and ${this.#maxSize}`);
        }
        this.#size = size;
      } else {
        this.#size = -1;
        onFrame(bytes);
      }
    }
  }

  /** Discards the incomplete frame. */
  clear(): void {
    this.#partial = NO_BYTES;
    this.#bufferedBytes = 0;
  }

  /** Appends `part` to the collected bytes, and returns them once there are `needed`. */
  #collect(part: Buffer, needed: number): Buffer | undefined {
    const total = this.#bufferedBytes + part.length;
    if (total > this.#partial.length) {
      const fitsInitialBuffer = needed > TRUSTED_SIZE_MAX && total <= INITIAL_BUFFER_BYTES;
      const grown = allocateRecyclable(fitsInitialBuffer ? INITIAL_BUFFER_BYTES : needed);
      this.#partial.copy(grown, 0, 0, this.#bufferedBytes);
      recycle(this.#partial);
      this.#partial = grown;
    }
    const collected = this.#partial;
    collected.set(part, this.#bufferedBytes);
    this.#bufferedBytes = total;
    if (total < needed) return undefined;
    this.clear();
    return collected;
  }
}

/** Prepends the size prefix to the chunks of a message. */
export function toFrame(chunks: readonly Buffer[]): Buffer[] {
  let size = 0;
  for (const chunk of chunks) size += chunk.length;
  const prefix = Buffer.allocUnsafe(SIZE_PREFIX_BYTES);
  prefix.writeInt32BE(size);
  return [prefix, ...chunks];
}
