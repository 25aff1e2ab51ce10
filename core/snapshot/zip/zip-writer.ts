import type * as zipJs from '@zip.js/zip.js';
import type { ArchiveCodecs } from '#core/base/archive-codecs.ts';
import type { DiskFile } from '#core/base/disk.ts';
import { allocateRecyclable } from '#core/base/recycled-buffers.ts';
import { crc32 } from '#core/protocol/records/checksum.ts';
import { FileSink } from './file-sink.ts';
import { type StoredEntry, wrapStoredEntry } from './stored-entry.ts';
import { METHOD } from './zip-reader.ts';

/** Favours speed, because the user waits for exports of a gigabyte or more. Level 4 takes 40% longer for 2% less of JSON records. */
const DEFLATE_LEVEL = 2;

/** An entry up to this size is compressed at once, because zip.js's streams would cost many times as much. */
const SMALL_ENTRY_BYTES_MAX = 8 * 1024;
const CHUNK_SIZE = 256 * 1024;
/** An entry up to this size, such as a checkpoint, is stored, because deflating it would save almost nothing. */
const TINY_ENTRY_BYTES_MAX = 128;

interface NewEntry {
  readonly name: string;
  readonly modifiedMs: number;
  /** If set, the entry is stored without compression. */
  readonly stored?: StoredEntry | undefined;
  /** The contents, in chunks of at most a few hundred KiB. */
  readonly contents: Iterable<Buffer> | AsyncIterable<Buffer>;
}

type Dated = Pick<zipJs.ZipWriterAddDataOptions, 'lastModDate'>;

/** Streams entries into a ZIP file, one at a time, with bounded memory. */
export class ZipWriter {
  readonly #zip: zipJs.ZipWriter<unknown>;
  readonly #sink: FileSink;
  readonly #codecs: ArchiveCodecs;

  /** Starts an archive in an empty file. */
  static async create(file: DiskFile, codecs: ArchiveCodecs): Promise<ZipWriter> {
    // Imported on demand to keep it out of the broker's start-up.
    const zip = await import('@zip.js/zip.js/lib/zip-core-custom.js');
    // The standard `CompressionStream` has no compression levels, so zip.js uses `CompressionStreamFallback` for
    // `DEFLATE_LEVEL`.
    zip.configure({
      useWebWorkers: false,
      chunkSize: CHUNK_SIZE,
      CompressionStreamFallback: codecs.DeflateStream,
    });
    const sink = new FileSink(file);
    return new ZipWriter(new zip.ZipWriter(new WritableStream(sink)), sink, codecs);
  }

  private constructor(zip: zipJs.ZipWriter<unknown>, sink: FileSink, codecs: ArchiveCodecs) {
    this.#zip = zip;
    this.#sink = sink;
    this.#codecs = codecs;
  }

  /** Appends an entry and returns the SHA-256 of its contents. I/O errors and errors from `contents` propagate. */
  async add({ name, modifiedMs, contents, stored }: NewEntry): Promise<{ readonly sha256: string }> {
    const digest = this.#codecs.sha256();
    const chunks = (async function* () {
      for await (const chunk of contents) {
        digest.update(chunk);
        // Copied because the stream reads ahead and the source may reuse its buffer.
        const copy = allocateRecyclable(chunk.length);
        copy.set(chunk);
        yield copy;
      }
    })();
    try {
      // biome-ignore lint/style/noRestrictedGlobals: converts a timestamp without reading the clock.
      const lastModDate = new Date(modifiedMs);
      if (stored === undefined) await this.#addCompressed(name, { lastModDate }, chunks);
      else
        await this.#zip.appendZip(
          await wrapStoredEntry({ name, lastModDate, ...stored }, toStream([], chunks)),
        );
    } finally {
      await chunks.return();
      await this.#sink.drain();
    }
    return { sha256: digest.hex() };
  }

  async #addCompressed(name: string, dated: Dated, chunks: AsyncIterator<Buffer, void>): Promise<void> {
    const start: Buffer[] = [];
    for (let size = 0; size <= SMALL_ENTRY_BYTES_MAX;) {
      const { done, value } = await chunks.next();
      if (done) return this.#addWhole(name, dated, Buffer.concat(start));
      start.push(value);
      size += value.length;
    }
    await this.#zip.add(name, toStream(start, chunks), { ...dated, level: DEFLATE_LEVEL });
  }

  async #addWhole(name: string, dated: Dated, bytes: Buffer): Promise<void> {
    if (bytes.length === 0) {
      await this.#zip.add(name, undefined, { ...dated, dataDescriptor: false });
      return;
    }
    const isTiny = bytes.length <= TINY_ENTRY_BYTES_MAX;
    const data = isTiny ? bytes : this.#codecs.deflate(bytes, DEFLATE_LEVEL);
    const readable = new ReadableStream<Uint8Array>({
      start(controller) {
        controller.enqueue(data);
        controller.close();
      },
    });
    await this.#zip.add(name, { readable, size: data.length } as zipJs.ReadableReader, {
      ...dated,
      passThrough: true,
      compressionMethod: isTiny ? METHOD.stored : METHOD.deflated,
      uncompressedSize: bytes.length,
      crc32: crc32(bytes) >>> 0,
    });
  }

  /** Writes the central directory. No entry can be added afterwards. */
  async finish(): Promise<void> {
    await this.#zip.close();
  }
}

function toStream(start: readonly Buffer[], rest: AsyncIterator<Buffer, void>): ReadableStream<Uint8Array> {
  return new ReadableStream<Uint8Array>({
    start(controller) {
      for (const chunk of start) controller.enqueue(chunk);
    },
    async pull(controller) {
      const { done, value } = await rest.next();
      if (done) controller.close();
      else controller.enqueue(value);
    },
  });
}
