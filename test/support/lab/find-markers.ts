import { readFileSync } from 'node:fs';
import { constants, inflateRawSync } from 'node:zlib';
import { Uint8ArrayReader, Uint8ArrayWriter, ZipReader } from '@zip.js/zip.js';
import { MARKER } from './marked-lab.ts';

const GZIP = { magic: Buffer.from([0x1f, 0x8b, 0x08]), headerSize: 10 };

/** Returns the markers in a file, in its ZIP entries, and in every gzip stream within those. */
export async function findMarkers(path: string): Promise<ReadonlySet<string>> {
  const file = readFileSync(path);
  const entries = /\.(fence|zip)$/.test(path)
    ? await new ZipReader(new Uint8ArrayReader(new Uint8Array(file)), { useWebWorkers: false }).getEntries()
    : [];
  const parts = [file];
  for (const entry of entries)
    if (!entry.directory) parts.push(Buffer.from(await entry.getData(new Uint8ArrayWriter())));
  for (const part of parts.slice(1))
    for (let at = part.indexOf(GZIP.magic); at >= 0; at = part.indexOf(GZIP.magic, at + 1))
      try {
        parts.push(
          inflateRawSync(part.subarray(at + GZIP.headerSize), { finishFlush: constants.Z_SYNC_FLUSH }),
        );
      } catch {
        // Other bytes can look like the start of a stream.
      }
  const found = parts.flatMap((part) => part.toString('latin1').match(MARKER) ?? []);
  // A following byte can look like a letter.
  return new Set(found.map((text) => text.slice(0, 'MK0000'.length)));
}
