import { createHash, createHmac, type Hash, type Hmac } from 'node:crypto';
import zlib from 'node:zlib';
import type { ArchiveCodecs, Digest, Inflater } from '#core/base/archive-codecs.ts';
import { readTar } from './read-tar.ts';

/** A stream returns from the thread pool whenever its output buffer is full, by default after 16 KiB. */
const OUTPUT_CHUNK_SIZE = 256 * 1024;
const TRAILING_BYTES = 'trailing bytes after the deflate stream';

/** A promise-based wrapper that processes a zlib stream one chunk at a time. */
class ChunkedZlibStream {
  readonly #stream: zlib.DeflateRaw | zlib.InflateRaw;
  #outputChunks: Buffer[] = [];
  #failure: Error | undefined;
  #reject: ((error: Error) => void) | undefined;
  /** True once the stream has ended. An inflate stream can end before its input does. */
  #hasEnded = false;
  #onEnd: () => void = () => undefined;

  constructor(stream: zlib.DeflateRaw | zlib.InflateRaw) {
    this.#stream = stream;
    stream.on('data', (chunk: Buffer) => this.#outputChunks.push(chunk));
    stream.on('end', () => {
      this.#hasEnded = true;
      this.#onEnd();
    });
    stream.on('error', (error: Error) => {
      this.#failure = error;
      this.#reject?.(error);
    });
  }

  /** The number of input bytes consumed, excluding any after the end of the deflate stream. */
  get bytesConsumed(): number {
    return this.#stream.bytesWritten;
  }

  push(bytes: Buffer): Promise<Buffer> {
    return this.#run((done) => this.#stream.write(bytes, done));
  }

  end(): Promise<Buffer> {
    return this.#run((done) => {
      if (this.#hasEnded) return done();
      this.#onEnd = done;
      this.#stream.end();
    });
  }

  close(): void {
    this.#stream.destroy();
  }

  #run(start: (done: () => void) => void): Promise<Buffer> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    return new Promise((resolve, reject) => {
      this.#reject = reject;
      start(() => {
        if (this.#failure !== undefined) return;
        this.#reject = undefined;
        const out = this.#outputChunks;
        this.#outputChunks = [];
        resolve(out.length === 1 && out[0] !== undefined ? out[0] : Buffer.concat(out));
      });
    });
  }
}

class NodeInflater implements Inflater {
  readonly #stream = new ChunkedZlibStream(zlib.createInflateRaw({ chunkSize: OUTPUT_CHUNK_SIZE }));
  #bytesPushed = 0;

  push(bytes: Buffer): Promise<Buffer> {
    this.#bytesPushed += bytes.length;
    return this.#stream.push(bytes);
  }

  async end(): Promise<Buffer> {
    const rest = await this.#stream.end();
    if (this.#stream.bytesConsumed !== this.#bytesPushed) throw new Error(TRAILING_BYTES);
    return rest;
  }

  close(): void {
    this.#stream.close();
  }
}

class DeflateStream extends TransformStream<Buffer, Buffer> {
  constructor(_format: string, { level }: { readonly level?: number } = {}) {
    const stream = new ChunkedZlibStream(zlib.createDeflateRaw({ level, chunkSize: OUTPUT_CHUNK_SIZE }));
    super({
      transform: async (chunk, controller) => controller.enqueue(await stream.push(chunk)),
      flush: async (controller) => controller.enqueue(await stream.end()),
    });
  }
}

/** Deflate and SHA-256 backed by Node's zlib and crypto modules. */
export class NodeArchiveCodecs implements ArchiveCodecs {
  readonly DeflateStream = DeflateStream;
  readonly readTar = readTar;

  deflate(bytes: Buffer, level: number): Buffer {
    return zlib.deflateRawSync(bytes, { level });
  }

  inflate(bytes: Buffer): Buffer {
    // Node's types omit the result of the option `info`.
    const { buffer, engine } = zlib.inflateRawSync(bytes, { info: true }) as unknown as {
      buffer: Buffer;
      engine: zlib.Zlib;
    };
    if (engine.bytesWritten !== bytes.length) throw new Error(TRAILING_BYTES);
    return buffer;
  }

  inflater(): Inflater {
    return new NodeInflater();
  }

  sha256(): Digest {
    return toDigest(createHash('sha256'));
  }

  hmacSha256(key: Buffer): Digest {
    return toDigest(createHmac('sha256', key));
  }
}

function toDigest(hash: Hash | Hmac): Digest {
  return { update: (bytes) => hash.update(bytes), hex: () => hash.digest('hex') };
}
