/** Reads and writes int64 values as numbers. Values beyond ±2^53, which occur only in corrupt files, are rounded. */

const TWO_POW_32 = 4294967296;

/** Reads the big-endian int64 at `offset`. */
export function readInt64(bytes: Buffer, offset: number): number {
  return bytes.readInt32BE(offset) * TWO_POW_32 + bytes.readUInt32BE(offset + 4);
}

/** Writes an integer within ±2^53 as a big-endian int64 at `offset`. */
export function writeInt64(bytes: Buffer, offset: number, value: number): void {
  const high = Math.floor(value / TWO_POW_32);
  bytes.writeInt32BE(high, offset);
  bytes.writeUInt32BE(value - high * TWO_POW_32, offset + 4);
}
