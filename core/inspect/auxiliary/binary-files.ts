/** Reads and validates the entries of indexes and producer snapshots. */
import type { DiskFile } from '#core/base/disk.ts';
import { type Message, verbatim } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import {
  iterateTransactionIndex,
  OFFSET_INDEX_ENTRY,
  TIME_INDEX_ENTRY,
  TXN_INDEX_ENTRY,
  TXN_INDEX_VERSION,
} from '#core/format/indexes.ts';
import { parseProducerSnapshot, validateProducerSnapshot } from '#core/format/producer-snapshot.ts';
import { formatKafkaError, readProducerSnapshotBytes } from '../dump/auxiliary-dump.ts';
import { OffsetIndexFile, TimeIndexFile } from '../dump/index-file.ts';
import type { AuxiliaryEntries } from './auxiliary-entry.ts';
import { toLosslessValue } from './auxiliary-entry.ts';
import { createIndexEntryValidator } from './index-entry-validator.ts';

/** Returns an error message if `size` is not a multiple of the entry size, otherwise null. */
function checkFileSize(size: number, entrySize: number): Message | null {
  const rest = size % entrySize;
  return rest === 0 ? null : corruptionMessage('lab.side.oddSize', { size, entrySize, rest });
}

/**
 * Yields the entries of an `.index` and checks that offsets and positions never decrease. If `log` is provided, each
 * entry must also point to a batch that starts at or before its offset.
 * @throws {DumpFailure} If the file is too large or shrinks while it is read.
 */
export function* readOffsetIndexEntries(
  file: DiskFile,
  baseOffset: bigint,
  log: DiskFile | undefined,
): AuxiliaryEntries {
  const index = new OffsetIndexFile(file, baseOffset);
  const validate = log && createIndexEntryValidator(log, Number(baseOffset));
  let corruption: Message | null = null;
  let previous = { offset: baseOffset, position: 0 };
  for (let i = 0; i < index.entries; i++) {
    const entry = index.entry(i);
    // A preallocated file ends in zeros; so does an empty one.
    if (entry.offset === baseOffset && entry.position === 0) break;
    const { offset, position } = entry;
    if (offset < previous.offset || position < previous.position) {
      corruption ??= corruptionMessage('lab.side.indexUnsorted', {
        entry: i,
        offset: String(offset),
        position,
        previousOffset: String(previous.offset),
        previousPosition: previous.position,
      });
    } else {
      corruption ??= validate?.(i, entry) ?? null;
    }
    previous = entry;
    yield { offset: toLosslessValue(offset), position };
  }
  return checkFileSize(index.size, OFFSET_INDEX_ENTRY.size) ?? corruption;
}

/**
 * Yields the entries of a `.timeindex` and checks that timestamps and offsets never decrease.
 * @throws {DumpFailure} If the file is too large or shrinks while it is read.
 */
export function* readTimeIndexEntries(file: DiskFile, baseOffset: bigint): AuxiliaryEntries {
  const index = new TimeIndexFile(file, baseOffset);
  let corruption: Message | null = null;
  let previous = { timestamp: -1n, offset: baseOffset };
  for (let i = 0; i < index.entries; i++) {
    const entry = index.entry(i);
    if (entry.offset === baseOffset && entry.timestamp === 0n) break;
    const { timestamp, offset } = entry;
    if (timestamp < previous.timestamp || offset < previous.offset) {
      corruption ??= corruptionMessage('lab.side.timesUnsorted', {
        entry: i,
        timestamp: String(timestamp),
        offset: String(offset),
        previousTimestamp: String(previous.timestamp),
        previousOffset: String(previous.offset),
      });
    }
    previous = entry;
    yield { timestamp: toLosslessValue(timestamp), offset: toLosslessValue(offset) };
  }
  return checkFileSize(index.size, TIME_INDEX_ENTRY.size) ?? corruption;
}

/**
 * Yields the entries of a `.txnindex` and checks that they are in marker order from the base offset. Stops at an
 * unknown version.
 */
export function* readTransactionIndexEntries(file: DiskFile, baseOffset: bigint): AuxiliaryEntries {
  let corruption: Message | null = null;
  let previous = baseOffset;
  let i = 0;
  for (const entry of iterateTransactionIndex(file)) {
    const { version, producerId, firstOffset, lastOffset, lastStableOffset } =
      TXN_INDEX_ENTRY.readExact(entry);
    if (version !== TXN_INDEX_VERSION) {
      return corruptionMessage('lab.side.entryVersion', {
        entry: i,
        byte: i * TXN_INDEX_ENTRY.size,
        version,
        known: TXN_INDEX_VERSION,
      });
    }
    if (lastOffset < previous)
      corruption ??= corruptionMessage('lab.side.endsBelow', {
        entry: i,
        offset: String(lastOffset),
        previous: String(previous),
      });
    if (firstOffset > lastOffset)
      corruption ??= corruptionMessage('lab.side.beginsBehind', {
        entry: i,
        offset: String(firstOffset),
        end: String(lastOffset),
      });
    previous = lastOffset;
    i++;
    yield {
      producerId: toLosslessValue(producerId),
      firstOffset: toLosslessValue(firstOffset),
      lastOffset: toLosslessValue(lastOffset),
      lastStableOffset: toLosslessValue(lastStableOffset),
    };
  }
  return checkFileSize(file.size(), TXN_INDEX_ENTRY.size) ?? corruption;
}

/**
 * Yields the entries of a producer snapshot, even if its CRC is wrong.
 * @throws {DumpFailure} If the file is too large.
 */
export function* readProducerSnapshotEntries(file: DiskFile): AuxiliaryEntries {
  const bytes = readProducerSnapshotBytes(file);
  for (const producer of parseProducerSnapshot(bytes)) {
    yield {
      ...producer,
      producerId: toLosslessValue(producer.producerId),
      lastOffset: toLosslessValue(producer.lastOffset),
      timestamp: toLosslessValue(producer.timestamp),
      currentTxnFirstOffset: toLosslessValue(producer.currentTxnFirstOffset),
    };
  }
  const problem = validateProducerSnapshot(bytes);
  // Kafka's reason for a truncated file is just "null", so provide a useful one.
  if (problem?.kind === 'truncated') return corruptionMessage('lab.side.snapshotCut', { size: bytes.length });
  return problem === undefined ? null : verbatim(formatKafkaError(problem));
}
