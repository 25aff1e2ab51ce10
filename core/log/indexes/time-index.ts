import type { Disk } from '#core/base/disk.ts';
import { TIME_INDEX_ENTRY } from '#core/format/indexes.ts';
import { AbstractIndex } from './abstract-index.ts';

const { size: ENTRY_SIZE, field: FIELD } = TIME_INDEX_ENTRY;

export interface TimestampOffset {
  /** Milliseconds since the Unix epoch, or −1 if none. */
  readonly timestamp: number;
  readonly offset: number;
}

/**
 * A sparse index from timestamps to offsets in a segment. Every record with a larger timestamp than an entry's has a
 * larger offset. Timestamps are strictly increasing.
 * @see Kafka's `TimeIndex`
 */
export class TimeIndex extends AbstractIndex {
  readonly #baseOffset: number;

  constructor(disk: Disk, path: string, baseOffset: number) {
    super(disk, path, ENTRY_SIZE);
    this.#baseOffset = baseOffset;
  }

  /** Returns whether the index is full. The last slot within `bytesMax` is reserved for the final entry. */
  isFull(bytesMax: number): boolean {
    return this.count >= Math.floor(bytesMax / ENTRY_SIZE) - 1;
  }

  /** Returns the last entry, or timestamp −1 at the base offset if the index is empty. */
  lastEntry(): TimestampOffset {
    return this.#readEntry(this.count - 1);
  }

  /** Returns the last entry at or before `timestamp`, or timestamp −1 at the base offset if there is none. */
  lookup(timestamp: number): TimestampOffset {
    return this.#readEntry(this.floorSlot(timestamp, FIELD.timestamp));
  }

  /** Appends an entry if its timestamp is larger than that of the last entry. */
  maybeAppend(timestamp: number, offset: number): void {
    if (timestamp <= this.lastEntry().timestamp) return;
    const entryStart = this.allocateEntry();
    TIME_INDEX_ENTRY.encode({ timestamp, relativeOffset: offset - this.#baseOffset }, this.bytes, entryStart);
  }

  #readEntry(slot: number): TimestampOffset {
    if (slot < 0) return { timestamp: -1, offset: this.#baseOffset };
    const { bytes } = this;
    const entryStart = slot * ENTRY_SIZE;
    return {
      timestamp: FIELD.timestamp.read(bytes, entryStart),
      offset: this.#baseOffset + FIELD.relativeOffset.read(bytes, entryStart),
    };
  }
}
