import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import type { ArchiveEntry } from '#core/base/archive-codecs.ts';

/** The limit on extended headers and padding between two entries. tar-stream parses them without yielding. */
const GAP_BYTES_MAX = 1024 * 1024;
/** A sparse file is expanded in memory. The index files that a running broker preallocates have 10 MiB. */
const SPARSE_BYTES_MAX = 32 * 1024 * 1024;
const BLOCK_BYTES = 512;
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
      const chunks = entry as AsyncIterable<Buffer>;
      yield resolveSparse(
        { name, type: TYPES[type] ?? 'special', sizeBytes: size, chunks },
        Object(entry.header.pax),
      );
      entry.resume();
    }
    await written;
  } finally {
    tar.destroy();
    await settled;
  }
}

/**
 * Restores the name and contents of a sparse file in GNU's PAX format 1.0, which macOS's tar also writes. tar-stream returns such a file
 * as it is stored. A sparse file that is larger, or in an older format, becomes `special`.
 */
function resolveSparse(
  stored: ArchiveEntry,
  pax: { readonly [key: string]: string | undefined },
): ArchiveEntry {
  if (!Object.keys(pax).some((key) => key.startsWith('GNU.sparse.'))) return stored;
  const name = pax['GNU.sparse.name'] ?? stored.name;
  const sizeBytes = Number(pax['GNU.sparse.realsize']);
  if (pax['GNU.sparse.major'] !== '1' || !(Math.max(sizeBytes, stored.sizeBytes) <= SPARSE_BYTES_MAX))
    return { ...stored, name, type: 'special' };
  return { ...stored, name, sizeBytes, chunks: expandSparse(stored.chunks, sizeBytes) };
}

/** The data starts with decimal lines: the number of regions, then each region's position and length. The regions follow in the next block. */
async function* expandSparse(
  chunks: ArchiveEntry['chunks'],
  sizeBytes: number,
): AsyncGenerator<Buffer, void> {
  const stored = await buffer(chunks);
  const map = /^[\d\n]*/.exec(stored.toString('latin1', 0, GAP_BYTES_MAX))?.[0].split('\n') ?? [];
  const lines = map.slice(0, 1 + 2 * Number(map[0]));
  let start = Math.ceil((lines.join('\n').length + 1) / BLOCK_BYTES) * BLOCK_BYTES;
  const file = Buffer.alloc(sizeBytes);
  for (let line = 1; line < lines.length; line += 2)
    start += stored.copy(file, Number(lines[line]), start, start + Number(lines[line + 1]));
  if (start !== stored.length) throw new Error('the map of a sparse file does not match its data');
  yield file;
}
