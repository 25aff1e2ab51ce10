/**
 * The producer snapshot (`.snapshot`) format: the state of every producer as of the offset in the file name.
 *
 *   int16 version 1 │ uint32 CRC of the remaining bytes │ int32 count │ count entries of 46 bytes:
 *   int64 producer ID │ int16 epoch │ int32 last sequence │ int64 last offset │ int32 offset delta │ int64 timestamp
 *   │ int32 coordinator epoch │ int64 first offset of the open transaction, or −1
 *
 * Only the latest of a producer's five cached batches is stored.
 * @see Kafka's `ProducerStateManager`
 */

import { readInt64, writeInt64 } from '#core/base/int64.ts';
import { crc32c } from '#core/protocol/records/checksum.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import { ProducerStateEntry } from './producer-state-entry.ts';

const VERSION = 1;
const CRC_OFFSET = 2;
const COUNT_OFFSET = 6;
const HEADER_SIZE = 10;
const ENTRY_SIZE = 46;

/** Encodes a producer snapshot with the entries in the given order. */
export function encodeProducerSnapshot(entries: readonly ProducerStateEntry[]): Buffer {
  const bytes = Buffer.alloc(HEADER_SIZE + entries.length * ENTRY_SIZE);
  bytes.writeInt16BE(VERSION, 0);
  bytes.writeInt32BE(entries.length, COUNT_OFFSET);
  let position = HEADER_SIZE;
  for (const entry of entries) {
    const newest = entry.newestBatch;
    writeInt64(bytes, position, entry.producerId);
    bytes.writeInt16BE(entry.producerEpoch, position + 8);
    bytes.writeInt32BE(entry.lastSequence, position + 10);
    writeInt64(bytes, position + 14, newest?.lastOffset ?? NONE);
    bytes.writeInt32BE(newest?.offsetDelta ?? 0, position + 22);
    writeInt64(bytes, position + 26, entry.lastTimestamp);
    bytes.writeInt32BE(entry.coordinatorEpoch, position + 34);
    writeInt64(bytes, position + 38, entry.currentTxnFirstOffset);
    position += ENTRY_SIZE;
  }
  bytes.writeUInt32BE(crc32c(bytes.subarray(COUNT_OFFSET)) >>> 0, CRC_OFFSET);
  return bytes;
}

/** Decodes a producer snapshot. Returns undefined if its version, CRC or size is invalid. */
export function decodeProducerSnapshot(bytes: Buffer): ProducerStateEntry[] | undefined {
  if (bytes.length < HEADER_SIZE || bytes.readInt16BE(0) !== VERSION) return undefined;
  if (bytes.readUInt32BE(CRC_OFFSET) !== crc32c(bytes.subarray(COUNT_OFFSET)) >>> 0) return undefined;
  const count = bytes.readInt32BE(COUNT_OFFSET);
  if (count < 0 || HEADER_SIZE + count * ENTRY_SIZE > bytes.length) return undefined;
  const entries: ProducerStateEntry[] = [];
  for (let i = 0; i < count; i++) entries.push(decodeEntry(bytes, HEADER_SIZE + i * ENTRY_SIZE));
  return entries;
}

function decodeEntry(bytes: Buffer, position: number): ProducerStateEntry {
  const entry = new ProducerStateEntry(readInt64(bytes, position));
  entry.producerEpoch = bytes.readInt16BE(position + 8);
  entry.lastTimestamp = readInt64(bytes, position + 26);
  entry.coordinatorEpoch = bytes.readInt32BE(position + 34);
  const txnFirstOffset = readInt64(bytes, position + 38);
  entry.currentTxnFirstOffset = txnFirstOffset >= 0 ? txnFirstOffset : NONE;
  const lastOffset = readInt64(bytes, position + 14);
  if (lastOffset >= 0) {
    entry.batches.push({
      lastSequence: bytes.readInt32BE(position + 10),
      lastOffset,
      offsetDelta: bytes.readInt32BE(position + 22),
      timestamp: entry.lastTimestamp,
    });
  }
  return entry;
}
