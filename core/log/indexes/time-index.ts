import type { Disk } from '#core/base/disk.ts';
import { readInt64, writeInt64 } from '#core/base/int64.ts';
import { IndexEntries } from './index-entries.ts';

const ENTRY_SIZE = 12;

export interface TimestampOffset {
  /** Milliseconds since the Unix epoch, or −1 if none. */
  readonly timestamp: number;
  readonly offset: number;
}

/** Encodes one time index entry. */
export function encodeTimeIndexEntry(entry: {
  readonly timestamp: number;
  readonly relativeOffset: number;
}): Buffer {
  const bytes = Buffer.alloc(ENTRY_SIZE);
  writeInt64(bytes, 0, entry.timestamp);
  bytes.writeInt32BE(entry.relativeOffset, 8);
  return bytes;
}

/**
 * A sparse index from timestamps to offsets in a segment. Entry layout:
 *
 *   int64 timestamp │ int32 offset relative to the segment's base offset
 *
 * The offset is the last one of the batch that contains the timestamp. Every record with a larger timestamp has a
 * larger offset. Timestamps are strictly increasing.
 * @see Kafka's `TimeIndex`
 */
export class TimeIndex {
  readonly #baseOffset: number;
  readonly #entries: IndexEntries;

  constructor(disk: Disk, path: string, baseOffset: number) {
    this.#baseOffset = baseOffset;
    this.#entries = new IndexEntries(disk, path, ENTRY_SIZE);
  }

  get path(): string {
    return this.#entries.path;
  }

  get count(): number {
    return this.#entries.count;
  }

  get sizeBytes(): number {
    return this.#entries.count * ENTRY_SIZE;
  }

  /** Returns whether the index is full. The last slot within `bytesMax` is reserved for the final entry. */
  isFull(bytesMax: number): boolean {
    return this.#entries.count >= Math.floor(bytesMax / ENTRY_SIZE) - 1;
  }

  /** Returns the last entry, or timestamp −1 at the base offset if the index is empty. */
  lastEntry(): TimestampOffset {
    return this.#readEntry(this.#entries.count - 1);
  }

  /** Returns the last entry at or before `timestamp`, or timestamp −1 at the base offset if there is none. */
  lookup(timestamp: number): TimestampOffset {
    const { bytes, count } = this.#entries;
    let low = 0;
    let high = count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (readInt64(bytes, middle * ENTRY_SIZE) <= timestamp) low = middle + 1;
      else high = middle;
    }
    return this.#readEntry(low - 1);
  }

  /** Appends an entry if its timestamp is larger than that of the last entry. */
  maybeAppend(timestamp: number, offset: number): void {
    if (timestamp <= this.lastEntry().timestamp) return;
    const entryStart = this.#entries.allocateEntry();
    const { bytes } = this.#entries;
    writeInt64(bytes, entryStart, timestamp);
    bytes.writeInt32BE(offset - this.#baseOffset, entryStart + 8);
  }

  /** Creates the file if it does not exist. */
  create(): void {
    this.#entries.create();
  }

  reset(): void {
    this.#entries.reset();
  }

  get isStored(): boolean {
    return this.#entries.isStored;
  }

  store(): void {
    this.#entries.store();
  }

  release(): void {
    this.#entries.release();
  }

  #readEntry(slot: number): TimestampOffset {
    if (slot < 0) return { timestamp: -1, offset: this.#baseOffset };
    const { bytes } = this.#entries;
    const entryStart = slot * ENTRY_SIZE;
    return {
      timestamp: readInt64(bytes, entryStart),
      offset: this.#baseOffset + bytes.readInt32BE(entryStart + 8),
    };
  }
}
