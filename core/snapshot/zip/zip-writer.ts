import type * as zipJs from '@zip.js/zip.js';
import type { ArchiveCodecs } from '#core/base/archive-codecs.ts';
import type { DiskFile } from '#core/base/disk.ts';
import { allocateRecyclable } from '#core/base/recycled-buffers.ts';
import { FileSink } from './file-sink.ts';
import { type StoredEntry, wrapStoredEntry } from './stored-entry.ts';

/** Favours speed, because the user waits for exports of a gigabyte or more. */
const DEFLATE_LEVEL = 4;

interface NewEntry {
  readonly name: string;
  readonly modifiedMs: number;
  /** If set, the entry is stored without compression. */
  readonly stored?: StoredEntry | undefined;
  /** The contents, in chunks of at most a few hundred KiB. */
  readonly contents: Iterable<Buffer> | AsyncIterable<Buffer>;
}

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
    zip.configure({ useWebWorkers: false, CompressionStreamFallback: codecs.DeflateStream });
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
    const data = new ReadableStream<Uint8Array>({
      async pull(controller) {
        const { done, value } = await chunks.next();
        if (done) controller.close();
        else controller.enqueue(value);
      },
    });
    try {
      // biome-ignore lint/style/noRestrictedGlobals: converts a timestamp without reading the clock.
      const lastModDate = new Date(modifiedMs);
      if (stored === undefined) await this.#zip.add(name, data, { lastModDate, level: DEFLATE_LEVEL });
      else await this.#zip.appendZip(await wrapStoredEntry({ name, lastModDate, ...stored }, data));
    } finally {
      await chunks.return();
      await this.#sink.drain();
    }
    return { sha256: digest.hex() };
  }

  /** Writes the central directory. No entry can be added afterwards. */
  async finish(): Promise<void> {
    await this.#zip.close();
  }
}
