/** Kafka protocol framing: an int32 size followed by that many bytes. */

/** Thrown for a negative or oversized frame size. The connection must be closed. */
export class FrameError extends Error {
  override readonly name = 'FrameError';
}

const SIZE_PREFIX_BYTES = 4;

/**
 * Reassembles frames from received chunks, concatenating at most once per frame. Memory use is bounded by `maxSize`
 * plus one chunk.
 */
export class FrameSplitter {
  readonly #maxSize: number;
  #chunks: Buffer[] = [];
  #buffered = 0;
  #needed = SIZE_PREFIX_BYTES;
  #size = -1;

  /** @param maxSize Maximum frame size in bytes, like Kafka's `socket.request.max.bytes`. */
  constructor(maxSize: number) {
    this.#maxSize = maxSize;
  }

  /**
   * Adds a chunk and calls `onFrame` with each completed frame, excluding its size prefix.
   * @throws {FrameError} If a frame size is negative or above the limit.
   */
  push(chunk: Buffer, onFrame: (frame: Buffer) => void): void {
    this.#chunks.push(chunk);
    this.#buffered += chunk.length;
    while (this.#buffered >= this.#needed) {
      const bytes = this.#take(this.#needed);
      if (this.#size < 0) {
        const size = bytes.readInt32BE(0);
        if (size < 0 || size > this.#maxSize) {
          throw new FrameError(`frame size ${size} is not within 0 and ${this.#maxSize}`);
        }
        this.#size = size;
        this.#needed = size;
      } else {
        this.#size = -1;
        this.#needed = SIZE_PREFIX_BYTES;
        onFrame(bytes);
      }
    }
  }

  /** Consumes `size` buffered bytes. Copies only if they span several chunks. */
  #take(size: number): Buffer {
    this.#buffered -= size;
    const first = this.#chunks[0];
    if (first === undefined) return Buffer.alloc(0);
    if (first.length >= size) {
      if (first.length === size) this.#chunks.shift();
      else this.#chunks[0] = first.subarray(size);
      return first.subarray(0, size);
    }
    const joined = Buffer.allocUnsafe(size);
    let position = 0;
    let used = 0;
    for (const chunk of this.#chunks) {
      const part = Math.min(chunk.length, size - position);
      chunk.copy(joined, position, 0, part);
      position += part;
      if (part < chunk.length) {
        this.#chunks[used] = chunk.subarray(part);
        break;
      }
      used++;
      if (position === size) break;
    }
    this.#chunks.splice(0, used);
    return joined;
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
