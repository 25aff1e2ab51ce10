import type { Disk } from '#core/base/disk.ts';
import { OFFSET_INDEX_ENTRY } from '#core/format/indexes.ts';
import { AbstractIndex } from './abstract-index.ts';

const { size: ENTRY_SIZE, field: FIELD } = OFFSET_INDEX_ENTRY;

export interface OffsetPosition {
  readonly offset: number;
  readonly position: number;
}

/**
 * A sparse index from offsets to positions in a segment's `.log` file. Offsets are strictly increasing.
 * @see Kafka's `OffsetIndex`
 */
export class OffsetIndex extends AbstractIndex {
  readonly #baseOffset: number;

  constructor(disk: Disk, path: string, baseOffset: number) {
    super(disk, path, ENTRY_SIZE);
    this.#baseOffset = baseOffset;
  }

  /** True when one more entry would exceed `bytesMax`. */
  isFull(bytesMax: number): boolean {
    return this.count >= Math.floor(bytesMax / ENTRY_SIZE);
  }

  /** Returns the last entry, or the start of the segment if the index is empty. */
  lastEntry(): OffsetPosition {
    return this.#readEntry(this.count - 1);
  }

  /** Returns the last entry at or below `offset`, or the start of the segment if there is none. */
  lookup(offset: number): OffsetPosition {
    return this.#readEntry(this.floorSlot(offset - this.#baseOffset, FIELD.relativeOffset));
  }

  /** Returns the offset of the first entry at or after `position`, or undefined if there is none. */
  findUpperBoundOffset(position: number): number | undefined {
    const slot = this.floorSlot(position - 1, FIELD.position) + 1;
    return slot < this.count ? this.#readEntry(slot).offset : undefined;
  }

  /** Appends an entry. Its offset must be above that of the last entry. */
  append(offset: number, position: number): void {
    const entryStart = this.allocateEntry();
    OFFSET_INDEX_ENTRY.encode(
      { relativeOffset: offset - this.#baseOffset, position },
      this.bytes,
      entryStart,
    );
  }

  #readEntry(slot: number): OffsetPosition {
    if (slot < 0) return { offset: this.#baseOffset, position: 0 };
    const { bytes } = this;
    const entryStart = slot * ENTRY_SIZE;
    return {
      offset: this.#baseOffset + FIELD.relativeOffset.read(bytes, entryStart),
      position: FIELD.position.read(bytes, entryStart),
    };
  }
}
