import type { Disk } from '#core/base/disk.ts';
import { IndexEntries } from './index-entries.ts';

const ENTRY_SIZE = 8;
/** Relative offsets are int32. */
export const RELATIVE_OFFSET_MAX = 2147483647;

export interface OffsetPosition {
  readonly offset: number;
  readonly position: number;
}

/**
 * A sparse index from offsets to positions in a segment's `.log` file. Entry layout:
 *
 *   int32 offset relative to the segment's base offset │ int32 position
 *
 * An entry holds a batch's last offset and its start position. Offsets are strictly increasing.
 * @see Kafka's `OffsetIndex`
 */
export class OffsetIndex {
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

  /** True when one more entry would exceed `bytesMax`. */
  isFull(bytesMax: number): boolean {
    return this.#entries.count >= Math.floor(bytesMax / ENTRY_SIZE);
  }

  /** Returns the last entry, or the start of the segment if the index is empty. */
  lastEntry(): OffsetPosition {
    return this.#readEntry(this.#entries.count - 1);
  }

  /** Returns the last entry at or below `offset`, or the start of the segment if there is none. */
  lookup(offset: number): OffsetPosition {
    return this.#readEntry(this.#floorSlot(offset - this.#baseOffset, 0));
  }

  /** Returns the offset of the first entry at or after `position`, or undefined if there is none. */
  findUpperBoundOffset(position: number): number | undefined {
    const slot = this.#floorSlot(position - 1, 4) + 1;
    return slot < this.#entries.count ? this.#readEntry(slot).offset : undefined;
  }

  /** Appends an entry. Its offset must be above that of the last entry. */
  append(offset: number, position: number): void {
    const entryStart = this.#entries.allocateEntry();
    const { bytes } = this.#entries;
    bytes.writeInt32BE(offset - this.#baseOffset, entryStart);
    bytes.writeInt32BE(position, entryStart + 4);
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

  #readEntry(slot: number): OffsetPosition {
    if (slot < 0) return { offset: this.#baseOffset, position: 0 };
    const { bytes } = this.#entries;
    const entryStart = slot * ENTRY_SIZE;
    return {
      offset: this.#baseOffset + bytes.readInt32BE(entryStart),
      position: bytes.readInt32BE(entryStart + 4),
    };
  }

  /** Binary-searches for the last slot whose int32 at byte `field` is at most `value`. Returns −1 if there is none. */
  #floorSlot(value: number, field: 0 | 4): number {
    const { bytes, count } = this.#entries;
    let low = 0;
    let high = count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (bytes.readInt32BE(middle * ENTRY_SIZE + field) <= value) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }
}
