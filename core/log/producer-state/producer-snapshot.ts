import {
  computeProducerSnapshotCrc,
  getProducerEntryPosition,
  PRODUCER_SNAPSHOT_ENTRY,
  PRODUCER_SNAPSHOT_HEADER,
  PRODUCER_SNAPSHOT_VERSION,
  parseProducerSnapshot,
  type RawProducerSnapshotEntry,
  validateProducerSnapshot,
} from '#core/format/producer-snapshot.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import { ProducerStateEntry } from './producer-state-entry.ts';

/** Encodes a producer snapshot with the entries in the given order. */
export function encodeProducerSnapshot(entries: readonly ProducerStateEntry[]): Buffer {
  const bytes = Buffer.alloc(getProducerEntryPosition(entries.length));
  for (const [i, entry] of entries.entries()) {
    const stored = {
      producerId: entry.producerId,
      producerEpoch: entry.producerEpoch,
      lastSequence: entry.lastSequence,
      lastOffset: entry.newestBatch?.lastOffset ?? NONE,
      offsetDelta: entry.newestBatch?.offsetDelta ?? 0,
      timestamp: entry.lastTimestamp,
      coordinatorEpoch: entry.coordinatorEpoch,
      currentTxnFirstOffset: entry.currentTxnFirstOffset,
    };
    PRODUCER_SNAPSHOT_ENTRY.encode(stored, bytes, getProducerEntryPosition(i));
  }
  // The CRC covers the entry count, so the header is written twice.
  const header = { version: PRODUCER_SNAPSHOT_VERSION, crc: 0, producerEntries: entries.length };
  PRODUCER_SNAPSHOT_HEADER.encode(header, bytes);
  return PRODUCER_SNAPSHOT_HEADER.encode({ ...header, crc: computeProducerSnapshotCrc(bytes) }, bytes);
}

/** Decodes a producer snapshot. Returns undefined if its version, CRC or size is invalid. */
export function decodeProducerSnapshot(bytes: Buffer): ProducerStateEntry[] | undefined {
  if (validateProducerSnapshot(bytes) !== undefined) return undefined;
  return Array.from(parseProducerSnapshot(bytes), toStateEntry);
}

function toStateEntry(stored: RawProducerSnapshotEntry): ProducerStateEntry {
  const { lastSequence, lastOffset, offsetDelta } = stored;
  const entry = new ProducerStateEntry(Number(stored.producerId));
  entry.producerEpoch = stored.producerEpoch;
  entry.lastTimestamp = Number(stored.timestamp);
  entry.coordinatorEpoch = stored.coordinatorEpoch;
  entry.currentTxnFirstOffset = Math.max(Number(stored.currentTxnFirstOffset), NONE);
  if (lastOffset >= 0n)
    entry.batches.push({
      lastSequence,
      lastOffset: Number(lastOffset),
      offsetDelta,
      timestamp: entry.lastTimestamp,
    });
  return entry;
}
