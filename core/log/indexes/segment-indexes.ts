import type { Disk } from '#core/base/disk.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import { TIME_INDEX_ENTRY } from '#core/format/indexes.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { type BatchWalker, CorruptBatchError } from '../segment/batch-walker.ts';
import { getLastOffset, getMaxTimestamp } from '../segment/stored-batch.ts';
import { OffsetIndex } from './offset-index.ts';
import type { TimestampOffset } from './time-index.ts';
import { TimeIndex } from './time-index.ts';
import { TransactionIndex } from './transaction-index.ts';

/**
 * The offset, time and transaction indexes of a segment, and its largest timestamp.
 *
 * The offset and time indexes get an entry once more than `index.interval.bytes` were appended since the previous one.
 * `seal` adds a final time index entry with the largest timestamp.
 * @see Kafka's `LogSegment`
 */
export class SegmentIndexes {
  readonly offsets: OffsetIndex;
  readonly times: TimeIndex;
  readonly transactions: TransactionIndex;
  readonly #baseOffset: number;
  #bytesSinceEntry = 0;
  /** Loaded lazily from the last time index entry. */
  #maxTimestamp: TimestampOffset | undefined;

  /** @param suffix Appended to the file names, such as `.cleaned` for cleaner output. */
  constructor(disk: Disk, directory: string, baseOffset: number, suffix = '') {
    const path = (kind: 'index' | 'timeindex' | 'txnindex'): string =>
      `${directory}/${segmentFileName(baseOffset, kind)}${suffix}`;
    this.#baseOffset = baseOffset;
    this.offsets = new OffsetIndex(disk, path('index'), baseOffset);
    this.times = new TimeIndex(disk, path('timeindex'), baseOffset);
    this.transactions = new TransactionIndex(disk, path('txnindex'));
  }

  get paths(): readonly string[] {
    return [this.offsets.path, this.times.path, this.transactions.path];
  }

  /** The largest timestamp (−1 if none) and the last offset of the batch that contains it. */
  get maxTimestamp(): TimestampOffset {
    this.#maxTimestamp ??= this.times.lastEntry();
    return this.#maxTimestamp;
  }

  /** The encoded time index entry that `seal` would append, or an empty buffer if none is needed. */
  get finalTimeEntry(): Buffer {
    const { timestamp, offset } = this.maxTimestamp;
    return timestamp > this.times.lastEntry().timestamp
      ? TIME_INDEX_ENTRY.encode({ timestamp, relativeOffset: offset - this.#baseOffset })
      : Buffer.alloc(0);
  }

  /** Returns whether the offset index or the time index is full. */
  isFull(bytesMax: number): boolean {
    return this.offsets.isFull(bytesMax) || this.times.isFull(bytesMax);
  }

  /** Updates the indexes for a batch appended at `position`. */
  onAppended(batch: RecordBatch, position: number, intervalBytes: number): void {
    this.#updateMaxTimestamp(batch);
    if (this.#bytesSinceEntry > intervalBytes) {
      this.#addEntries(batch, position);
      this.#bytesSinceEntry = 0;
    }
    this.#bytesSinceEntry += batch.size;
  }

  /**
   * Removes the entries at or above `endOffset` and writes the indexes.
   * @param walk Reads the remaining batches from a position. Those after the last entry may have the largest timestamp.
   */
  truncateTo(endOffset: number, walk: (position: number) => BatchWalker): void {
    for (const index of [this.offsets, this.times])
      while (index.count > 0 && index.lastEntry().offset >= endOffset) index.dropLast();
    while ((this.transactions.all().at(-1)?.lastOffset ?? -1) >= endOffset) this.transactions.dropLast();
    this.#maxTimestamp = undefined;
    this.#bytesSinceEntry = 0;
    const walker = walk(this.offsets.lastEntry().position);
    for (let batch = walker.next(); batch !== undefined; batch = walker.next()) {
      this.#updateMaxTimestamp(batch);
      this.#bytesSinceEntry += batch.size;
    }
    this.store();
  }

  /** Clears the indexes so that `onRecovered` can rebuild them. */
  reset(): void {
    this.offsets.reset();
    this.times.reset();
    this.transactions.reset();
    this.#maxTimestamp = { timestamp: -1, offset: this.#baseOffset };
    this.#bytesSinceEntry = 0;
  }

  /**
   * Updates the indexes for a batch recovered at `position`. The interval is measured from the start of the last
   * indexed batch.
   * @throws {CorruptBatchError} If a new entry's offset would not be above the last entry's.
   */
  onRecovered(batch: RecordBatch, position: number, intervalBytes: number): void {
    const last = this.offsets.lastEntry();
    const isDue = position - last.position > intervalBytes;
    if (isDue && this.offsets.count > 0 && getLastOffset(batch) <= last.offset) {
      throw new CorruptBatchError(
        position,
        `batch with last offset ${getLastOffset(batch)} after ${last.offset}`,
      );
    }
    this.#updateMaxTimestamp(batch);
    if (isDue) this.#addEntries(batch, position);
  }

  /** Appends the final time index entry and writes the indexes. Called when the segment is rolled or closed. */
  seal(): void {
    if (this.#maxTimestamp !== undefined) {
      this.times.maybeAppend(this.#maxTimestamp.timestamp, this.#maxTimestamp.offset);
    }
    this.store();
  }

  /** Writes pending changes to the index files. */
  store(): void {
    this.offsets.store();
    this.times.store();
    this.transactions.store();
  }

  /** Unloads the indexes that have no pending changes. */
  release(): void {
    this.offsets.release();
    this.times.release();
    this.transactions.release();
  }

  #updateMaxTimestamp(batch: RecordBatch): void {
    const timestamp = getMaxTimestamp(batch);
    if (timestamp > this.maxTimestamp.timestamp) {
      this.#maxTimestamp = { timestamp, offset: getLastOffset(batch) };
    }
  }

  #addEntries(batch: RecordBatch, position: number): void {
    this.offsets.append(getLastOffset(batch), position);
    const { timestamp, offset } = this.maxTimestamp;
    this.times.maybeAppend(timestamp, offset);
  }
}
