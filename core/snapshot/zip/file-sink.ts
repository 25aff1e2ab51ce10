import type { DiskFile } from '#core/base/disk.ts';
import { recycle } from '#core/base/recycled-buffers.ts';

const FLUSH_INTERVAL_BYTES = 128 * 1024 * 1024;
/** Smaller chunks are joined, because each write is a round trip to the thread pool and a small entry has three chunks. */
const WRITE_BYTES_MIN = 64 * 1024;

/**
 * The sink of a `WritableStream` that fills an empty file. It writes each chunk while the source prepares the next, and
 * flushes a large file as it grows, so that little remains for the final flush. I/O errors surface in a later call.
 */
export class FileSink {
  readonly #file: DiskFile;
  #pending: Uint8Array[] = [];
  #pendingBytes = 0;
  #position = 0;
  #flushedPosition = 0;
  #write = Promise.resolve();
  #flush = Promise.resolve();

  constructor(file: DiskFile) {
    this.#file = file;
  }

  /** Takes ownership of the chunk, which may be passed to `recycle`. */
  write(chunk: Uint8Array): Promise<void> | undefined {
    this.#pending.push(chunk);
    this.#pendingBytes += chunk.length;
    return this.#pendingBytes < WRITE_BYTES_MIN ? undefined : this.#writePending();
  }

  /** Waits for the previous write and starts the next. */
  async #writePending(): Promise<void> {
    const [first, ...rest] = this.#pending;
    const chunk = first && rest.length === 0 ? first : Buffer.concat(this.#pending);
    this.#pending = [];
    this.#pendingBytes = 0;
    await this.#write;
    if (this.#position - this.#flushedPosition >= FLUSH_INTERVAL_BYTES) {
      await this.#flush;
      this.#flushedPosition = this.#position;
      this.#flush = markHandled(this.#file.sync());
    }
    this.#write = markHandled(this.#file.writeAsync(this.#position, chunk).then(() => recycle(chunk)));
    this.#position += chunk.length;
  }

  /** Waits for the write in progress. The file must not be closed before that, even after a failure. */
  drain(): Promise<void> {
    return this.#write;
  }

  async close(): Promise<void> {
    await this.#writePending();
    await this.#write;
    await this.#flush;
  }
}

/** Prevents an unhandled rejection of a promise that is awaited later. */
function markHandled(promise: Promise<void>): Promise<void> {
  promise.catch(() => undefined);
  return promise;
}
