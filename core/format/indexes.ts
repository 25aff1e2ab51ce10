/** Entry layouts of a segment's index files. Each file is a sequence of entries without a header. */

import type { DiskFile } from '#core/base/disk.ts';
import { EntryLayout } from './entry-layout.ts';

/** The largest offset relative to a segment's base offset. Indexes store it as an int32. */
export const RELATIVE_OFFSET_MAX = 2147483647;

/**
 * An `.index` entry: a batch's last offset and its start position in the `.log`.
 * @see Kafka's `OffsetIndex`
 */
export const OFFSET_INDEX_ENTRY = new EntryLayout({ relativeOffset: 'int32', position: 'int32' });

/**
 * A `.timeindex` entry: the largest timestamp so far and the last offset of the batch that contains it.
 * @see Kafka's `TimeIndex`
 */
export const TIME_INDEX_ENTRY = new EntryLayout({ timestamp: 'int64', relativeOffset: 'int32' });

/**
 * A `.txnindex` entry: an aborted transaction. `lastOffset` is the offset of its ABORT marker.
 * @see Kafka's `AbortedTxn`
 */
export const TXN_INDEX_ENTRY = new EntryLayout({
  version: 'int16',
  producerId: 'int64',
  firstOffset: 'int64',
  lastOffset: 'int64',
  lastStableOffset: 'int64',
});

/** The only defined version of a `.txnindex` entry. */
export const TXN_INDEX_VERSION = 0;

/** Returns a `.txnindex` entry's version as Kafka's `AbortedTxn.version` reads it: only the first of its two bytes. */
export function truncateTxnIndexVersion(version: number): number {
  return version >> 8;
}

/** Yields the complete entries of a transaction index. Each buffer is valid until the next is read. */
export function* iterateTransactionIndex(file: DiskFile): Generator<Buffer, void> {
  const entries = Buffer.alloc(TXN_INDEX_ENTRY.size * 1024);
  for (let position = 0; ; position += entries.length) {
    const read = file.read(position, entries, 0, entries.length);
    for (let at = 0; read - at >= TXN_INDEX_ENTRY.size; at += TXN_INDEX_ENTRY.size) {
      yield entries.subarray(at, at + TXN_INDEX_ENTRY.size);
    }
    if (read < entries.length) return;
  }
}
