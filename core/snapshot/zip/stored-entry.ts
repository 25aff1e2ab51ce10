/**
 * Large uncompressed ZIP entries. zip.js's `add` copies all data into new buffers twice, even with
 * `passThrough`, which makes it slower than the disk. Its `appendZip` copies nothing, so such an entry is
 * passed to it as a ZIP file of its own.
 * @see PKWARE's APPNOTE.TXT, section 4.3
 */
import type * as zipJs from '@zip.js/zip.js';

/** Positions of the CRC-32 in an entry's two headers. The compressed and uncompressed sizes follow it. */
const CRC_POSITION = { local: 14, central: 16 };
/**
 * The position of the central directory's offset, counted back from the end of a ZIP file that has no
 * comment.
 */
const DIRECTORY_OFFSET_FROM_END = 6;

/** The size (below 4 GiB) and CRC-32 of an entry to store without compression. */
export interface StoredEntry {
  readonly uncompressedSize: number;
  readonly crc32: number;
}

interface NamedEntry extends StoredEntry, Pick<zipJs.ZipWriterAddDataOptions, 'lastModDate'> {
  readonly name: string;
}

/** Returns a ZIP file that contains only the given entry, for one call of `appendZip`. */
export async function wrapStoredEntry(
  entry: NamedEntry,
  data: ReadableStream<Uint8Array>,
): Promise<zipJs.Reader<unknown>> {
  const zip = await import('@zip.js/zip.js/lib/zip-core-custom.js');
  const { header, trailer } = await createHeaders(new zip.ZipWriter(new zip.Uint8ArrayWriter()), entry);
  const trailerPosition = header.length + entry.uncompressedSize;
  class SingleEntryZip extends zip.Reader<unknown> {
    override size = trailerPosition + trailer.length;

    /** Reads the headers. The entry's data, which zip.js scans for an end record, reads as zeros. */
    override async readUint8Array(position: number, length: number): Promise<Uint8Array> {
      const bytes = new Uint8Array(Math.min(length, this.size - position));
      const copyOverlap = (part: Buffer, at: number) =>
        part.subarray(Math.max(0, -at)).copy(bytes, Math.max(0, at));
      copyOverlap(header, -position);
      copyOverlap(trailer, trailerPosition - position);
      return bytes;
    }

    /** Streams everything before the central directory, which is the range that `appendZip` copies. */
    override createReadable(): ReadableStream<Uint8Array> {
      return data.pipeThrough(new TransformStream({ start: (controller) => controller.enqueue(header) }));
    }
  }
  return new SingleEntryZip(undefined);
}

/**
 * Returns the bytes before and after the entry's data. zip.js writes them for an empty entry, and the CRC-32
 * and sizes are filled in.
 */
async function createHeaders(
  writer: zipJs.ZipWriter<Uint8Array>,
  { name, uncompressedSize, crc32, ...options }: NamedEntry,
): Promise<{ readonly header: Buffer; readonly trailer: Buffer }> {
  await writer.add(name, undefined, options);
  const bytes = Buffer.from(await writer.close());
  const offsetPosition = bytes.length - DIRECTORY_OFFSET_FROM_END;
  const headerSize = bytes.readUInt32LE(offsetPosition);
  bytes.writeUInt32LE(headerSize + uncompressedSize, offsetPosition);
  for (const position of [CRC_POSITION.local, headerSize + CRC_POSITION.central])
    for (const [i, value] of [crc32, uncompressedSize, uncompressedSize].entries())
      bytes.writeUInt32LE(value, position + 4 * i);
  return { header: bytes.subarray(0, headerSize), trailer: bytes.subarray(headerSize) };
}
