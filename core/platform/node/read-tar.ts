import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import type { ArchiveEntry } from '#core/base/archive-codecs.ts';

/** The limit on extended headers and padding between two entries. tar-stream parses them without yielding. */
const GAP_BYTES_MAX = 1024 * 1024;
const TYPES: { readonly [type: string]: ArchiveEntry['type'] } = {
  file: 'file',
  directory: 'directory',
  link: 'link',
  symlink: 'link',
};

/** Implements `ArchiveCodecs.readTar`. */
export async function* readTar(
  input: AsyncIterable<Buffer>,
  isGzip: boolean,
): AsyncGenerator<ArchiveEntry, void> {
  const tar = (await import('tar-stream')).default.extract();
  let entryEnd = 0;
  async function* limitGaps(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void> {
    let position = 0;
    for await (const chunk of chunks) {
      if (position > entryEnd + GAP_BYTES_MAX) throw new Error('the headers are too large');
      position += chunk.length;
      yield chunk;
    }
  }
  const output = tar as unknown as NodeJS.WritableStream;
  const written = isGzip
    ? pipeline(input, createGunzip(), limitGaps, output)
    : pipeline(input, limitGaps, output);
  const settled = written.catch((error: Error) => tar.destroy(error));
  try {
    for await (const entry of tar) {
      const { name, type, size } = entry.header;
      entryEnd = entry.offset + (type === 'directory' ? 0 : size);
      yield { name, type: TYPES[type] ?? 'special', sizeBytes: size, chunks: entry as AsyncIterable<Buffer> };
      entry.resume();
    }
    await written;
  } finally {
    tar.destroy();
    await settled;
  }
}
