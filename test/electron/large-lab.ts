import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { crc32c } from '#core/protocol/records/checksum.ts';
import { copyRecursively, removeRecursively } from '../support/system/files.ts';
import { LOG_DIRECTORY } from './desktop-window.ts';

/** Encodes a zig-zag varint. */
function encodeVarint(value: number): Buffer {
  const bytes: number[] = [];
  let rest = value < 0 ? -value * 2 - 1 : value * 2;
  for (; rest >= 0x80; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80);
  return Buffer.from([...bytes, rest]);
}

/** Builds a v2 batch at offset 0 with one record of `valueBytes` random bytes. */
function buildBatch(valueBytes: number): Buffer {
  const body = Buffer.concat([
    Buffer.from([0]),
    ...[0, 0, -1, valueBytes].map(encodeVarint),
    randomBytes(valueBytes),
    encodeVarint(0),
  ]);
  const head = Buffer.alloc(61);
  const records = Buffer.concat([encodeVarint(body.length), body]);
  head.writeInt32BE(head.length + records.length - 12, 8);
  head.writeInt8(2, 16);
  head.writeBigInt64BE(1_764_500_000_000n, 27);
  head.writeBigInt64BE(1_764_500_000_000n, 35);
  // No producer id, epoch or sequence.
  head.fill(0xff, 43, 57);
  head.writeInt32BE(1, 57);
  const batch = Buffer.concat([head, records]);
  batch.writeUInt32BE(crc32c(batch.subarray(21)), 17);
  return batch;
}

/** Creates a data directory whose partition `orders-0` repeats one batch to reach about `bytes` bytes. */
export function createLargeDataDirectory(
  directory: string,
  { bytes, valueBytes }: { readonly bytes: number; readonly valueBytes: number },
): void {
  copyRecursively(LOG_DIRECTORY, directory);
  const folder = path.join(directory, 'orders-0');
  for (const name of fs.readdirSync(folder)) {
    if (/^\d+\./.test(name)) removeRecursively(path.join(folder, name));
  }
  const batch = buildBatch(valueBytes);
  const count = Math.ceil(bytes / batch.length);
  const large = Buffer.alloc(count * batch.length, batch);
  // The checksum does not cover the base offset.
  for (let offset = 0; offset < count; offset++) large.writeBigInt64BE(BigInt(offset), offset * batch.length);
  fs.writeFileSync(path.join(folder, '00000000000000000000.log'), large);
}
