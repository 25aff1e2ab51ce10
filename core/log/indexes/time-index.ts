import type { Disk } from '#core/base/disk.ts';
import { TIME_INDEX_ENTRY } from '#core/format/indexes.ts';
import { IndexEntries } from './index-entries.ts';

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
      if (FIELD.timestamp.read(bytes, middle * ENTRY_SIZE) <= timestamp) low = middle + 1;
      else high = middle;
    }
    return this.#readEntry(low - 1);
  }

  /** Appends an entry if its timestamp is larger than that of the last entry. */
  maybeAppend(timestamp: number, offset: number): void {
    if (timestamp <= this.lastEntry().timestamp) return;
    const entryStart = this.#entries.allocateEntry();
    TIME_INDEX_ENTRY.encode(
      { timestamp, relativeOffset: offset - this.#baseOffset },
      this.#entries.bytes,
      entryStart,
    );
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
      timestamp: FIELD.timestamp.read(bytes, entryStart),
      offset: this.#baseOffset + FIELD.relativeOffset.read(bytes, entryStart),
    };
  }
}
