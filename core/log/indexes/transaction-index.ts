import type { Disk } from '#core/base/disk.ts';
import { TXN_INDEX_ENTRY, TXN_INDEX_VERSION } from '#core/format/indexes.ts';

const ENTRY_SIZE = TXN_INDEX_ENTRY.size;

/** One aborted transaction of one partition. */
export interface AbortedTxn {
  readonly producerId: number;
  readonly firstOffset: number;
  /** Offset of the ABORT marker. */
  readonly lastOffset: number;
  /** The last stable offset once the marker was written. */
  readonly lastStableOffset: number;
}

/**
 * The aborted transactions whose ABORT marker is in a segment, in marker order.
 * The file is created with the first entry.
 * @see Kafka's `TransactionIndex`, `AbortedTxn`
 */
export class TransactionIndex {
  readonly path: string;
  readonly #disk: Disk;
  /** Undefined until loaded. */
  #entries: AbortedTxn[] | undefined;
  /** True if the file still contains an entry removed by `dropLast`. */
  #hasStaleEnd = false;

  constructor(disk: Disk, path: string) {
    this.#disk = disk;
    this.path = path;
  }

  get sizeBytes(): number {
    return this.all().length * ENTRY_SIZE;
  }

  all(): readonly AbortedTxn[] {
    this.#entries ??= readEntries(this.#disk, this.path);
    return this.#entries;
  }

  /**
   * Writes an entry to the file immediately. Aborts are rare, and the entry is needed as soon as the marker is
   * readable.
   */
  append(entry: AbortedTxn): void {
    const count = this.all().length;
    const file = this.#disk.open(this.path, 'write');
    try {
      file.write(count * ENTRY_SIZE, TXN_INDEX_ENTRY.encode({ version: TXN_INDEX_VERSION, ...entry }));
    } finally {
      file.close();
    }
    this.#entries?.push(entry);
  }

  /** Removes the last entry after its marker was truncated or failed to be written. `store` truncates the file. */
  dropLast(): void {
    if (this.#entries?.pop() !== undefined) this.#hasStaleEnd = true;
  }

  /** Truncates the file if an entry was dropped. */
  store(): void {
    if (!this.#hasStaleEnd) return;
    this.#truncate(this.all().length * ENTRY_SIZE);
    this.#hasStaleEnd = false;
  }

  /**
   * Adds the aborted transactions that overlap [`fetchOffset`, `upperBound`) to `found`. Returns true if later segments
   * need not be searched.
   */
  collectAbortedTxns(fetchOffset: number, upperBound: number, found: AbortedTxn[]): boolean {
    for (const entry of this.all()) {
      if (entry.lastOffset >= fetchOffset && entry.firstOffset < upperBound) found.push(entry);
      if (entry.lastStableOffset >= upperBound) return true;
    }
    return false;
  }

  /** Returns false if an entry ends below `baseOffset`, in which case the segment must be recovered. */
  passesSanityCheck(baseOffset: number): boolean {
    return this.all().every((entry) => entry.lastOffset >= baseOffset);
  }

  /** Empties the file, if there is one. */
  reset(): void {
    this.#entries = [];
    this.#hasStaleEnd = false;
    if (this.#disk.exists(this.path)) this.#truncate(0);
  }

  release(): void {
    if (!this.#hasStaleEnd) this.#entries = undefined;
  }

  #truncate(size: number): void {
    using file = this.#disk.open(this.path, 'write');
    file.truncate(size);
  }
}

/** Reads all complete entries. As in Kafka, a trailing partial entry is ignored. */
function readEntries(disk: Disk, path: string): AbortedTxn[] {
  if (!disk.exists(path)) return [];
  const bytes = disk.readFile(path);
  const entries: AbortedTxn[] = [];
  for (let position = 0; position + ENTRY_SIZE <= bytes.length; position += ENTRY_SIZE) {
    const { version, ...entry } = TXN_INDEX_ENTRY.read(bytes, position);
    entries.push(entry);
  }
  return entries;
}
