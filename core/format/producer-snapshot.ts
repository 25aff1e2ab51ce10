/**
 * The producer snapshot (`.snapshot`) format: the state of every producer as of the offset in the file name.
 * @see Kafka's `ProducerStateManager`
 */

import { crc32c } from '#core/protocol/records/checksum.ts';
import { EntryLayout } from './entry-layout.ts';

/** The only defined version of the file. */
export const PRODUCER_SNAPSHOT_VERSION = 1;

/** The file header. `producerEntries` is the number of entries that follow. */
export const PRODUCER_SNAPSHOT_HEADER = new EntryLayout({
  version: 'int16',
  crc: 'uint32',
  producerEntries: 'int32',
});

/** The state of one producer, with only the latest of its five cached batches. */
export const PRODUCER_SNAPSHOT_ENTRY = new EntryLayout({
  producerId: 'int64',
  producerEpoch: 'int16',
  lastSequence: 'int32',
  /** Negative if no batch metadata is retained. */
  lastOffset: 'int64',
  offsetDelta: 'int32',
  timestamp: 'int64',
  coordinatorEpoch: 'int32',
  /** Negative if no transaction is open. */
  currentTxnFirstOffset: 'int64',
});

/** A producer snapshot entry as stored. */
export type RawProducerSnapshotEntry = ReturnType<typeof PRODUCER_SNAPSHOT_ENTRY.readExact>;

/** The reason why a producer snapshot is invalid. `count` means a negative or impossibly large entry count. */
export type ProducerSnapshotProblem =
  | { readonly kind: 'truncated' }
  | { readonly kind: 'version'; readonly version: number }
  | { readonly kind: 'count'; readonly count: number; readonly remaining: number }
  | { readonly kind: 'crc'; readonly stored: number; readonly computed: number };

/** Returns the file position of the entry with the given zero-based index. */
export function getProducerEntryPosition(index: number): number {
  return PRODUCER_SNAPSHOT_HEADER.size + index * PRODUCER_SNAPSHOT_ENTRY.size;
}

/** Computes the CRC-32C of a producer snapshot, which covers everything after the CRC field. */
export function computeProducerSnapshotCrc(bytes: Buffer): number {
  return crc32c(bytes.subarray(PRODUCER_SNAPSHOT_HEADER.field.producerEntries.position));
}

/** Returns the first problem that Kafka would find in a producer snapshot, or undefined if it is valid. */
export function validateProducerSnapshot(bytes: Buffer): ProducerSnapshotProblem | undefined {
  const { field, size } = PRODUCER_SNAPSHOT_HEADER;
  if (bytes.length < field.crc.position) return { kind: 'truncated' };
  const version = field.version.read(bytes, 0);
  if (version !== PRODUCER_SNAPSHOT_VERSION) return { kind: 'version', version };
  const remaining = bytes.length - size;
  if (remaining < 0) return { kind: 'truncated' };
  const { crc: stored, producerEntries: count } = PRODUCER_SNAPSHOT_HEADER.read(bytes);
  if (count < 0 || count > remaining) return { kind: 'count', count, remaining };
  if (getProducerEntryPosition(count) > bytes.length) return { kind: 'truncated' };
  const computed = computeProducerSnapshotCrc(bytes);
  return stored === computed ? undefined : { kind: 'crc', stored, computed };
}

/** Yields the complete entries of a producer snapshot without verifying its CRC, or nothing for an unknown version. */
export function* parseProducerSnapshot(bytes: Buffer): Generator<RawProducerSnapshotEntry, void> {
  if (bytes.length < PRODUCER_SNAPSHOT_HEADER.size) return;
  const { version, producerEntries } = PRODUCER_SNAPSHOT_HEADER.read(bytes);
  if (version !== PRODUCER_SNAPSHOT_VERSION) return;
  for (let i = 0; i < producerEntries && getProducerEntryPosition(i + 1) <= bytes.length; i++)
    yield PRODUCER_SNAPSHOT_ENTRY.readExact(bytes, getProducerEntryPosition(i));
}
