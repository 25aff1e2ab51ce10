import type { Disk } from '#core/base/disk.ts';
import type { EntryField } from '#core/format/entry-layout.ts';

const INITIAL_CAPACITY = 32;

/**
 * The sorted, fixed-size entries of an index file.
 *
 * Kafka memory-maps the file. Here, entries are loaded lazily, appended in memory and written by `store` when the
 * segment is rolled, closed, inspected or checkpointed. Entries lost in a crash are rebuilt, because the affected
 * segments are at or above the recovery point.
 * @see Kafka's `AbstractIndex`
 */
export abstract class AbstractIndex {
  readonly path: string;
  readonly entrySize: number;
  readonly #disk: Disk;
  /** Undefined until loaded. */
  #bytes: Buffer | undefined;
  #count = 0;
  /** The number of entries already written to the file. */
  #storedCount = 0;
  #fileSize = 0;

  constructor(disk: Disk, path: string, entrySize: number) {
    this.#disk = disk;
    this.path = path;
    this.entrySize = entrySize;
  }

  get count(): number {
    this.#load();
    return this.#count;
  }

  get sizeBytes(): number {
    return this.count * this.entrySize;
  }

  /** The entry buffer. Entry n starts at n × `entrySize`. An append may replace the buffer. */
  protected get bytes(): Buffer {
    return this.#load();
  }

  /** True if the file is up to date. */
  get #isStored(): boolean {
    return (
      this.#bytes === undefined ||
      (this.#storedCount === this.#count && this.#fileSize === this.#count * this.entrySize)
    );
  }

  /** Allocates an entry at the end and returns its position in `bytes` for the caller to fill. */
  protected allocateEntry(): number {
    const bytes = this.#load();
    const position = this.#count * this.entrySize;
    if (position + this.entrySize > bytes.length) {
      const larger = Buffer.alloc(Math.max(INITIAL_CAPACITY * this.entrySize, bytes.length * 2));
      bytes.copy(larger, 0, 0, position);
      this.#bytes = larger;
    }
    this.#count++;
    return position;
  }

  /** Removes the last entry. `store` truncates the file. */
  dropLast(): void {
    this.#count = this.count - 1;
    this.#storedCount = Math.min(this.#storedCount, this.#count);
  }

  /** Discards all entries without reading the file. */
  reset(): void {
    this.#bytes = Buffer.alloc(0);
    this.#count = 0;
    this.#storedCount = 0;
    this.#fileSize = this.#disk.stat(this.path)?.size ?? 0;
  }

  /** Creates the file if it does not exist. */
  create(): void {
    this.#disk.open(this.path, 'write').close();
  }

  /** Writes pending entries and trims the file to their total size. */
  store(): void {
    const bytes = this.#bytes;
    if (bytes === undefined || this.#isStored) return;
    using file = this.#disk.open(this.path, 'write');
    const from = this.#storedCount * this.entrySize;
    const end = this.#count * this.entrySize;
    if (end > from) file.write(from, bytes.subarray(from, end));
    if (this.#fileSize > end) file.truncate(end);
    this.#fileSize = end;
    this.#storedCount = this.#count;
  }

  /** Frees the buffer unless it has unwritten changes. */
  release(): void {
    if (this.#isStored) this.#bytes = undefined;
  }

  /** Binary-searches for the last slot whose `field` is at most `value`. Returns −1 if there is none. */
  protected floorSlot(value: number, field: EntryField<string>): number {
    const { bytes, count } = this;
    let low = 0;
    let high = count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (field.read(bytes, middle * this.entrySize) <= value) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  #load(): Buffer {
    if (this.#bytes !== undefined) return this.#bytes;
    const bytes = this.#disk.exists(this.path) ? this.#disk.readFile(this.path) : Buffer.alloc(0);
    this.#bytes = bytes;
    this.#fileSize = bytes.length;
    this.#count = Math.floor(bytes.length / this.entrySize);
    this.#storedCount = this.#count;
    return bytes;
  }
}
