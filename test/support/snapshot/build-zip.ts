import { deflateRawSync } from 'node:zlib';
import { crc32 } from '#core/protocol/records/checksum.ts';

/** An entry of a hand-built ZIP file. Omitted fields get valid values. */
export interface ForgedEntry {
  readonly name: string;
  readonly data?: Buffer;
  /** Overrides the uncompressed size declared in the headers. */
  readonly claimedSize?: number;
  readonly crc?: number;
  /** Unix file type and permission bits. */
  readonly mode?: number;
  /** Precedes the ZIP64 extra field in both headers. */
  readonly extraField?: Buffer;
  readonly flags?: number;
  readonly method?: number;
  /** Overrides the local header offset in the central directory. */
  readonly position?: number;
  /** Modifies the encoded local header. `central` does the same for the central directory header. */
  readonly local?: (header: Buffer) => void;
  readonly central?: (header: Buffer) => void;
}

const ZIP64_MARKER = 0xffffffff;

/** Encodes little-endian integers, each given with its size in bytes. */
function encode(...fields: readonly (readonly [size: 2 | 4 | 8, value: number])[]): Buffer {
  return Buffer.concat(
    fields.map(([size, value]) => {
      const bytes = Buffer.alloc(size);
      bytes.writeUIntLE(value, 0, Math.min(size, 6));
      return bytes;
    }),
  );
}

/** Builds a ZIP64 extra field. */
export function buildZip64Field(sizeBytes: number, compressedBytes: number): Buffer {
  return encode([2, 1], [2, 16], [8, sizeBytes], [8, compressedBytes]);
}

/** Builds the ZIP64 end record and its locator for a central directory. */
export function buildZip64End(position: number, sizeBytes: number, entries: number): Buffer {
  return Buffer.concat([
    encode([4, 0x06064b50], [8, 44], [2, 45], [2, 45], [8, 0]),
    encode([8, entries], [8, entries], [8, sizeBytes], [8, position]),
    encode([4, 0x07064b50], [4, 0], [8, position + sizeBytes], [4, 1]),
  ]);
}

/** Builds a ZIP file from entries that may be deliberately invalid. The layout follows PKWARE's APPNOTE, section 4.3. */
export function buildZip(entries: readonly ForgedEntry[]): Buffer {
  const chunks: Buffer[] = [];
  const headers: Buffer[] = [];
  let position = 0;
  for (const forged of entries) {
    const { data = Buffer.from('contents'), flags = 0, method = 8, mode = 0o100644 } = forged;
    const { crc = crc32(data) >>> 0, claimedSize = data.length, extraField = Buffer.alloc(0) } = forged;
    const compressed = deflateRawSync(data);
    const name = Buffer.from(forged.name);
    const extra = Buffer.concat([extraField, buildZip64Field(claimedSize, compressed.length)]);
    const common = Buffer.concat([
      encode([2, 45], [2, 0x0800 | flags], [2, method], [4, 0x576e0000], [4, crc]),
      encode([4, ZIP64_MARKER], [4, ZIP64_MARKER], [2, name.length], [2, extra.length]),
    ]);
    const local = Buffer.concat([encode([4, 0x04034b50]), common, name, extra]);
    const location = encode([2, 0], [4, 0], [4, mode * 65536], [4, forged.position ?? position]);
    const central = Buffer.concat([encode([4, 0x02014b50], [2, 0x032d]), common, location, name, extra]);
    forged.local?.(local);
    forged.central?.(central);
    const hasDescriptor = (local.readUInt16LE(6) & 8) !== 0;
    const descriptor = hasDescriptor
      ? encode([4, 0x08074b50], [4, crc], [8, compressed.length], [8, claimedSize])
      : Buffer.alloc(0);
    chunks.push(local, compressed, descriptor);
    headers.push(central);
    position += local.length + compressed.length + descriptor.length;
  }
  const directory = Buffer.concat(headers);
  return Buffer.concat([
    ...chunks,
    directory,
    encode([4, 0x06054b50], [4, 0], [2, entries.length], [2, entries.length]),
    encode([4, directory.length], [4, position], [2, 0]),
  ]);
}
