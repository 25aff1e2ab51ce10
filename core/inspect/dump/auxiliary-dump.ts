/**
 * Parses and prints producer snapshots and transaction indexes.
 * @see Kafka's `DumpLogSegments`, `ProducerStateManager.tryReadProducerSnapshot`, `TransactionIndex`
 */

import type { Disk, DiskFile } from '#core/base/disk.ts';
import { crc32c } from '#core/protocol/records/checksum.ts';
import type { DumpFile, DumpOutput } from './dump-options.ts';
import { DumpFailure } from './dump-options.ts';
import { getPath, parseBaseOffset, withFile } from './files.ts';
import { decrementSequence, formatOptionalLong } from './java-compat.ts';

const SNAPSHOT_VERSION = 1;
const SNAPSHOT_SIZE_MAX = 268435456;
/** The count follows version:int16 and crc:uint32. The CRC covers everything from here on. */
const SNAPSHOT_COUNT_AT = 6;
const SNAPSHOT_HEADER_SIZE = 10;
/** producerId:int64 epoch:int16 lastSequence:int32 lastOffset:int64 offsetDelta:int32 timestamp:int64 coordinatorEpoch:int32 currentTxnFirstOffset:int64 */
const SNAPSHOT_ENTRY_SIZE = 46;

/** version:int16 producerId firstOffset lastOffset lastStableOffset, each int64 */
export const TXN_INDEX_ENTRY_SIZE = 34;
const TXN_INDEX_VERSION_MAX = 0;

/** Prints the entries of a producer snapshot, or an error on stderr if it is corrupt. */
export async function dumpProducerSnapshot(disk: Disk, source: DumpFile, output: DumpOutput): Promise<void> {
  const bytes = await withFile(disk, getPath(source), async (file) => readProducerSnapshotBytes(file));
  const problem = validateProducerSnapshot(bytes);
  if (problem !== undefined) {
    output.printError(problem);
    return;
  }
  for (const producer of parseProducerSnapshot(bytes)) {
    output.print(`${formatProducer(producer)}\n`);
    if (output.isFull) await output.drain();
  }
}

/**
 * Reads an entire producer snapshot file.
 * @throws {DumpFailure} If it is too large.
 */
export function readProducerSnapshotBytes(file: DiskFile): Buffer {
  const size = file.size();
  if (size > SNAPSHOT_SIZE_MAX) {
    throw new DumpFailure(`a snapshot of ${size} bytes, more than ${SNAPSHOT_SIZE_MAX}`);
  }
  const all = Buffer.alloc(size);
  return all.subarray(0, file.read(0, all, 0, size));
}

/**
 * Returns Kafka's error message for a corrupt producer snapshot, or undefined if it is valid. For a truncated file,
 * Kafka's message ends in `null`.
 */
export function validateProducerSnapshot(bytes: Buffer): string | undefined {
  const malformed = (reason: string): string => `Snapshot failed schema validation: ${reason}`;
  if (bytes.length < 2) return malformed('null');
  const version = bytes.readInt16BE(0);
  if (version !== SNAPSHOT_VERSION) return malformed(`Snapshot contained an unknown file version ${version}`);
  if (bytes.length < SNAPSHOT_HEADER_SIZE) return malformed('null');
  const count = bytes.readInt32BE(SNAPSHOT_COUNT_AT);
  const remaining = bytes.length - SNAPSHOT_HEADER_SIZE;
  if (count < 0) return malformed('non-nullable field producerEntries was serialized as null');
  if (count > remaining) {
    return malformed(
      `Tried to allocate a collection of size ${count}, but there are only ${remaining} bytes remaining.`,
    );
  }
  if (count * SNAPSHOT_ENTRY_SIZE > remaining) return malformed('null');
  const stored = bytes.readUInt32BE(2);
  const computed = crc32c(bytes.subarray(SNAPSHOT_COUNT_AT)) >>> 0;
  if (stored === computed) return undefined;
  return `Snapshot is corrupt (CRC is no longer valid). Stored crc: ${stored}. Computed crc: ${computed}`;
}

/** A raw producer snapshot entry. */
export interface RawProducerSnapshotEntry {
  readonly producerId: bigint;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  /** Negative if no batch metadata is retained. */
  readonly lastOffset: bigint;
  readonly offsetDelta: number;
  readonly timestamp: bigint;
  readonly coordinatorEpoch: number;
  /** Negative if no transaction is open. */
  readonly currentTxnFirstOffset: bigint;
}

/**
 * Yields the complete entries of a producer snapshot without verifying its CRC. Yields nothing for an unknown version.
 */
export function* parseProducerSnapshot(bytes: Buffer): Generator<RawProducerSnapshotEntry, void> {
  if (bytes.length < SNAPSHOT_HEADER_SIZE || bytes.readInt16BE(0) !== SNAPSHOT_VERSION) return;
  const count = bytes.readInt32BE(SNAPSHOT_COUNT_AT);
  for (let i = 0; i < count; i++) {
    const at = SNAPSHOT_HEADER_SIZE + i * SNAPSHOT_ENTRY_SIZE;
    if (at + SNAPSHOT_ENTRY_SIZE > bytes.length) return;
    yield {
      producerId: bytes.readBigInt64BE(at),
      producerEpoch: bytes.readInt16BE(at + 8),
      lastSequence: bytes.readInt32BE(at + 10),
      lastOffset: bytes.readBigInt64BE(at + 14),
      offsetDelta: bytes.readInt32BE(at + 22),
      timestamp: bytes.readBigInt64BE(at + 26),
      coordinatorEpoch: bytes.readInt32BE(at + 34),
      currentTxnFirstOffset: bytes.readBigInt64BE(at + 38),
    };
  }
}

function formatProducer(entry: RawProducerSnapshotEntry): string {
  const { lastSequence, lastOffset, offsetDelta, timestamp, currentTxnFirstOffset: firstOffset } = entry;
  const producer =
    `producerId: ${entry.producerId} producerEpoch: ${entry.producerEpoch} coordinatorEpoch: ${entry.coordinatorEpoch}` +
    ` currentTxnFirstOffset: ${formatOptionalLong(firstOffset < 0n ? undefined : firstOffset)} lastTimestamp: ${timestamp}`;
  if (lastOffset < 0n) return producer;
  return (
    `${producer} firstSequence: ${decrementSequence(lastSequence, offsetDelta)} lastSequence: ${lastSequence}` +
    ` lastOffset: ${lastOffset} offsetDelta: ${offsetDelta} timestamp: ${timestamp}`
  );
}

/**
 * Prints a transaction index, ignoring a missing file or a truncated last entry.
 * @throws {DumpFailure} If the file name or an entry's version is invalid.
 */
export async function dumpTransactionIndex(disk: Disk, source: DumpFile, output: DumpOutput): Promise<void> {
  parseBaseOffset(source.name);
  if (!disk.exists(getPath(source))) return;
  await withFile(disk, getPath(source), async (file) => {
    // Kafka reads all entries before printing any, and checks only the first byte of the version.
    let at = 0;
    for (const entry of iterateTransactionIndex(file)) {
      const version = entry.readInt8(0);
      if (version > TXN_INDEX_VERSION_MAX) {
        throw new DumpFailure(
          `the entry at byte ${at} has version ${version}, ${TXN_INDEX_VERSION_MAX} is the last known`,
        );
      }
      at += TXN_INDEX_ENTRY_SIZE;
    }
    for (const entry of iterateTransactionIndex(file)) {
      output.print(
        `version: ${entry.readInt8(0)} producerId: ${entry.readBigInt64BE(2)} firstOffset: ${entry.readBigInt64BE(10)}` +
          ` lastOffset: ${entry.readBigInt64BE(18)} lastStableOffset: ${entry.readBigInt64BE(26)}\n`,
      );
      if (output.isFull) await output.drain();
    }
  });
}

/** Yields the complete entries of a transaction index. Each buffer is valid until the next is read. */
export function* iterateTransactionIndex(file: DiskFile): Generator<Buffer, void> {
  const entries = Buffer.alloc(TXN_INDEX_ENTRY_SIZE * 1024);
  for (let position = 0; ; position += entries.length) {
    const read = file.read(position, entries, 0, entries.length);
    for (let at = 0; read - at >= TXN_INDEX_ENTRY_SIZE; at += TXN_INDEX_ENTRY_SIZE) {
      yield entries.subarray(at, at + TXN_INDEX_ENTRY_SIZE);
    }
    if (read < entries.length) return;
  }
}
