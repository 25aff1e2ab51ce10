import { deflateRawSync } from 'node:zlib';
import { crc32 } from '#core/protocol/records/checksum.ts';
import { centralHeader, endRecords, localHeader, METHOD } from '#core/snapshot/zip/zip-format.ts';

/** An entry of a hand-built ZIP file. Omitted fields get valid values. */
export interface ForgedEntry {
  readonly name: string;
  readonly data?: Buffer;
  /** Overrides the uncompressed size declared in the headers. */
  readonly claimedSize?: number;
  readonly crc?: number;
  /** Unix file type and permission bits. */
  readonly mode?: number;
  readonly flags?: number;
  readonly method?: number;
  /** Overrides the local header offset in the central directory. */
  readonly position?: number;
  /** Modifies the encoded local header. `central` does the same for the central directory header. */
  readonly local?: (header: Buffer) => void;
  readonly central?: (header: Buffer) => void;
}

/** Builds a ZIP file from entries that may be deliberately invalid. */
export function buildZip(entries: readonly ForgedEntry[]): Buffer {
  const pieces: Buffer[] = [];
  const central: Buffer[] = [];
  let at = 0;
  for (const forged of entries) {
    const data = forged.data ?? Buffer.from('contents');
    const packed = deflateRawSync(data);
    const entry = {
      name: forged.name,
      method: METHOD.deflated,
      crc: forged.crc ?? crc32(data) >>> 0,
      packedBytes: packed.length,
      sizeBytes: forged.claimedSize ?? data.length,
      position: forged.position ?? at,
      modifiedMs: 1_700_000_000_000,
    };
    const local = localHeader(entry);
    forged.local?.(local);
    pieces.push(local, packed);
    at += local.length + packed.length;
    const header = centralHeader(entry);
    if (forged.mode !== undefined) header.writeUInt32LE(forged.mode * 65536, 38);
    if (forged.flags !== undefined) header.writeUInt16LE(header.readUInt16LE(8) | forged.flags, 8);
    if (forged.method !== undefined) header.writeUInt16LE(forged.method, 10);
    forged.central?.(header);
    central.push(header);
  }
  const sizeBytes = central.reduce((sum, { length }) => sum + length, 0);
  return Buffer.concat([
    ...pieces,
    ...central,
    endRecords({ position: at, sizeBytes, entries: entries.length }),
  ]);
}
