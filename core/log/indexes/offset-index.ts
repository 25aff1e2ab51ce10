import type { Disk } from '#core/base/disk.ts';
import type { EntryField } from '#core/format/entry-layout.ts';
import { OFFSET_INDEX_ENTRY } from '#core/format/indexes.ts';
import { IndexEntries } from './index-entries.ts';

const { size: ENTRY_SIZE, field: FIELD } = OFFSET_INDEX_ENTRY;

export interface OffsetPosition {
  readonly offset: number;
  readonly position: number;
}

/**
 * A sparse index from offsets to positions in a segment's `.log` file. Offsets are strictly increasing.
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
    return this.#readEntry(this.#floorSlot(offset - this.#baseOffset, FIELD.relativeOffset));
  }

  /** Returns the offset of the first entry at or after `position`, or undefined if there is none. */
  findUpperBoundOffset(position: number): number | undefined {
    const slot = this.#floorSlot(position - 1, FIELD.position) + 1;
    return slot < this.#entries.count ? this.#readEntry(slot).offset : undefined;
  }

  /** Appends an entry. Its offset must be above that of the last entry. */
  append(offset: number, position: number): void {
    const entryStart = this.#entries.allocateEntry();
    OFFSET_INDEX_ENTRY.encode(
      { relativeOffset: offset - this.#baseOffset, position },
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

  #readEntry(slot: number): OffsetPosition {
    if (slot < 0) return { offset: this.#baseOffset, position: 0 };
    const { bytes } = this.#entries;
    const entryStart = slot * ENTRY_SIZE;
    return {
      offset: this.#baseOffset + FIELD.relativeOffset.read(bytes, entryStart),
      position: FIELD.position.read(bytes, entryStart),
    };
  }

  /** Binary-searches for the last slot whose `field` is at most `value`. Returns −1 if there is none. */
  #floorSlot(value: number, field: EntryField<string>): number {
    const { bytes, count } = this.#entries;
    let low = 0;
    let high = count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (field.read(bytes, middle * ENTRY_SIZE) <= value) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }
}
