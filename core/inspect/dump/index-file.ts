/**
 * Read-only access to offset and time index files. A trailing partial entry is ignored.
 * @see Kafka's `OffsetIndex`, `TimeIndex`, `AbstractIndex`
 */
import type { DiskFile } from '#core/base/disk.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { OFFSET_INDEX_ENTRY, TIME_INDEX_ENTRY } from '#core/format/indexes.ts';
import { AuxiliaryFileError, DumpFailure } from './dump-context.ts';

const CHUNK_SIZE = 1 << 16;
const FILE_SIZE_MAX = 2147483647;
/** Size in bytes of the warm section at the end of an index, which Kafka searches first. */
const WARM_SIZE = 8192;

class IndexFile {
  readonly #file: DiskFile;
  readonly #entrySize: number;
  readonly size: number;
  readonly entries: number;
  readonly baseOffset: bigint;
  #chunk = Buffer.alloc(0);
  #chunkPosition = 0;

  /** @throws {DumpFailure} If the file exceeds the maximum index size. */
  constructor(file: DiskFile, baseOffset: bigint, entrySize: number) {
    this.#file = file;
    this.#entrySize = entrySize;
    this.size = file.size();
    this.entries = Math.floor(this.size / entrySize);
    this.baseOffset = baseOffset;
    if (this.size > FILE_SIZE_MAX) {
      throw new AuxiliaryFileError(
        corruptionMessage('lab.side.indexTooLarge', { size: this.size, most: FILE_SIZE_MAX }),
      );
    }
  }

  /** Returns the bytes of entry `i`, which must be less than `entries`. */
  protected readEntryBytes(i: number): Buffer {
    const position = i * this.#entrySize;
    let start = position - this.#chunkPosition;
    if (start < 0 || start + this.#entrySize > this.#chunk.length) {
      const chunk = Buffer.allocUnsafe(Math.min(CHUNK_SIZE, this.size - position));
      const read = this.#file.read(position, chunk, 0, chunk.length);
      if (read < this.#entrySize)
        throw new AuxiliaryFileError(corruptionMessage('lab.side.indexCut', { size: this.size }));
      this.#chunk = chunk.subarray(0, read);
      this.#chunkPosition = position;
      start = 0;
    }
    return this.#chunk.subarray(start, start + this.#entrySize);
  }

  /**
   * Runs the sanity checks common to both index types.
   * @throws {DumpFailure} If the last offset or the file size is invalid.
   */
  protected checkEnd(lastOffset: bigint): void {
    if (this.entries > 0 && lastOffset < this.baseOffset) {
      throw new DumpFailure(
        `corrupt index: its last offset ${lastOffset} is below its base offset ${this.baseOffset}; a broker rebuilds it after a crash`,
      );
    }
    if (this.size % this.#entrySize !== 0) {
      throw new DumpFailure(
        `corrupt index: ${this.size} bytes are not a multiple of ${this.#entrySize}; a broker rebuilds it after a crash`,
      );
    }
  }

  protected toAbsoluteOffset(relative: number): bigint {
    return BigInt.asIntN(64, this.baseOffset + BigInt(relative));
  }
}

/** An offset index entry: an offset and the byte position of its batch. */
export interface OffsetPosition {
  readonly offset: bigint;
  readonly position: number;
}

/** A read-only `.index` file. */
export class OffsetIndexFile extends IndexFile {
  constructor(file: DiskFile, baseOffset: bigint) {
    super(file, baseOffset, OFFSET_INDEX_ENTRY.size);
  }

  entry(i: number): OffsetPosition {
    const { relativeOffset, position } = OFFSET_INDEX_ENTRY.read(this.readEntryBytes(i));
    return { offset: this.toAbsoluteOffset(relativeOffset), position };
  }

  /**
   * Returns the entry with the largest offset not above `offset`, or the segment start if there is none. Matches
   * Kafka's result even for an unsorted index.
   */
  lookup(offset: bigint): OffsetPosition {
    const segmentStart = { offset: this.baseOffset, position: 0 };
    if (this.entries === 0) return segmentStart;
    const firstWarm = Math.max(0, this.entries - 1 - WARM_SIZE / OFFSET_INDEX_ENTRY.size);
    if (this.entry(firstWarm).offset < offset) return this.#search(offset, firstWarm, this.entries - 1);
    if (this.entry(0).offset > offset) return segmentStart;
    return this.#search(offset, 0, firstWarm);
  }

  #search(offset: bigint, first: number, last: number): OffsetPosition {
    let low = first;
    let high = last;
    while (low < high) {
      const middle = Math.floor((low + high + 1) / 2);
      const found = this.entry(middle);
      if (found.offset === offset) return found;
      if (found.offset > offset) high = middle - 1;
      else low = middle;
    }
    return this.entry(low);
  }

  /** @throws {DumpFailure} If a broker would rebuild the index. */
  sanityCheck(): void {
    this.checkEnd(this.entries === 0 ? this.baseOffset : this.entry(this.entries - 1).offset);
  }
}

/** A time index entry: the largest timestamp so far and the offset of its batch. */
export interface TimestampOffset {
  readonly timestamp: bigint;
  readonly offset: bigint;
}

/** A read-only `.timeindex` file. */
export class TimeIndexFile extends IndexFile {
  constructor(file: DiskFile, baseOffset: bigint) {
    super(file, baseOffset, TIME_INDEX_ENTRY.size);
  }

  entry(i: number): TimestampOffset {
    const { timestamp, relativeOffset } = TIME_INDEX_ENTRY.readExact(this.readEntryBytes(i));
    return { timestamp, offset: this.toAbsoluteOffset(relativeOffset) };
  }

  /** @throws {DumpFailure} If a broker would rebuild the index. */
  sanityCheck(): void {
    if (this.entries === 0) {
      this.checkEnd(this.baseOffset);
      return;
    }
    const [first, last] = [this.entry(0), this.entry(this.entries - 1)];
    if (last.timestamp < first.timestamp) {
      throw new DumpFailure(
        `corrupt time index: its last timestamp ${last.timestamp} is below its first, ${first.timestamp}; a broker rebuilds it after a crash`,
      );
    }
    this.checkEnd(last.offset);
  }
}
