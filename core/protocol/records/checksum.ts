/** CRC-32 and CRC-32C. Computed in JavaScript where the native addon cannot load, as on Windows without the Visual C++ runtime. */
import { loadNativeAddon } from './native-addon.ts';

/** Returns an unsigned 32-bit checksum. For data that arrives in chunks, `previous` is the checksum of all earlier chunks. */
type Checksum = (bytes: Uint8Array, previous?: number) => number;

const addon = loadNativeAddon<typeof import('@node-rs/crc32')>('@node-rs/crc32');

/** CRC-32 (IEEE 802.3), used by message formats v0 and v1, ZIP files and librdkafka's partitioner. */
export const crc32: Checksum = createChecksum('crc32', 0xedb88320);

/** CRC-32C (Castagnoli), used by record batches and producer snapshots. */
export const crc32c: Checksum = createChecksum('crc32c', 0x82f63b78);

/** Formats a checksum as `0x` and eight hexadecimal digits. */
export function formatChecksum(checksum: number): string {
  return `0x${checksum.toString(16).padStart(8, '0')}`;
}

function createChecksum(name: 'crc32' | 'crc32c', reversedPolynomial: number): Checksum {
  const table = Int32Array.from({ length: 256 }, (_, byte) => {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? reversedPolynomial : 0);
    return crc;
  });
  return (bytes, previous = 0) => {
    if (addon.isAvailable) return addon.get()[name](bytes, previous);
    let crc = ~previous;
    for (let i = 0; i < bytes.length; i++)
      crc = (crc >>> 8) ^ (table[(crc ^ (bytes[i] as number)) & 0xff] as number);
    return ~crc >>> 0;
  };
}
