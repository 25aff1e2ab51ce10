import type { Disk, DiskFile } from '#core/base/disk.ts';
import { allocateRecyclable } from '#core/base/recycled-buffers.ts';
import { DELETED_SUFFIX, segmentFileName } from '#core/format/file-names.ts';
import { RELATIVE_OFFSET_MAX } from '#core/format/indexes.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { SegmentIndexes } from '../indexes/segment-indexes.ts';
import type { AbortedTxn } from '../indexes/transaction-index.ts';
import type { LogConfig } from '../log-config.ts';
import { syncFile } from '../sync-file.ts';
import type { BatchWalkerOptions } from './batch-walker.ts';
import { BatchWalker } from './batch-walker.ts';
import type { OpenFileCache } from './open-file-cache.ts';
import { getLastOffset, getMaxTimestamp } from './stored-batch.ts';

/** The dependencies of a segment. */
export interface SegmentEnvironment {
  readonly disk: Disk;
  readonly openFiles: OpenFileCache;
  /** The partition's directory. */
  readonly directory: string;
}

/** The location of a batch within a segment. */
export interface BatchPosition {
  readonly position: number;
  readonly size: number;
  readonly baseOffset: number;
}

/** The inputs of `LogSegment.shouldRoll`. */
export interface RollParameters {
  readonly config: LogConfig;
  readonly nowMs: number;
  /** Size in bytes of the batch to append. */
  readonly size: number;
  readonly maxTimestamp: number;
  readonly lastOffset: number;
}

/**
 * A `.log` file and its indexes. Only the active (last) segment of a log receives appends.
 *
 * Files are opened lazily and closed on eviction from `OpenFileCache`. An append buffers its index entries in memory,
 * and `SegmentIndexes.store` writes them to the index files later, for example when the log is flushed. A failed append
 * leaves the segment unchanged.
 * @see Kafka's `LogSegment`
 */
export class LogSegment {
  readonly baseOffset: number;
  readonly #environment: SegmentEnvironment;
  readonly #indexes: SegmentIndexes;
  /**
   * The time at which the segment was created or loaded. Used for time-based rolling if the first batch has no
   * timestamp.
   */
  readonly #createdMs: number;
  /** Random jitter that is subtracted from `segment.ms`. */
  readonly #rollJitterMs: number;
  #file: DiskFile | undefined;
  #path: string;
  #size: number;
  /** Max timestamp of the first batch, loaded lazily. */
  #firstTimestamp: number | undefined;
  /** True if a failed append may have left partial data at the end of the file. */
  #hasTornTail = false;
  /** True if the file was modified since the last fsync. */
  #isDirty = false;

  constructor(
    environment: SegmentEnvironment,
    options: { readonly baseOffset: number; readonly nowMs: number; readonly rollJitterMs: number },
  ) {
    const { disk, directory } = environment;
    this.baseOffset = options.baseOffset;
    this.#environment = environment;
    this.#createdMs = options.nowMs;
    this.#rollJitterMs = options.rollJitterMs;
    this.#path = `${directory}/${segmentFileName(options.baseOffset, 'log')}`;
    this.#indexes = new SegmentIndexes(disk, directory, options.baseOffset);
    this.#size = disk.stat(this.#path)?.size ?? 0;
  }

  /** Size of the `.log` file in bytes. */
  get size(): number {
    return this.#size;
  }

  get indexes(): SegmentIndexes {
    this.#environment.openFiles.touch(this);
    return this.#indexes;
  }

  /**
   * Creates or truncates the segment's files. The `.log` is created last, because recovery discards orphaned indexes.
   * @throws On an I/O error.
   */
  createFiles(): void {
    const { disk } = this.#environment;
    const { offsets, times, transactions } = this.#indexes;
    disk.remove(transactions.path);
    for (const path of [offsets.path, times.path, this.#path]) createEmptyFile(disk, path);
    this.#size = 0;
  }

  /** True when the batch must go to a new segment. */
  shouldRoll({ config, nowMs, size, maxTimestamp, lastOffset }: RollParameters): boolean {
    if (this.#size > config['segment.bytes'] - size) return true;
    if (this.#size > 0) {
      const waitedMs = this.#timeWaitedForRoll(nowMs, maxTimestamp);
      if (waitedMs > config['segment.ms'] - this.#rollJitterMs) return true;
    }
    if (this.indexes.isFull(config['segment.index.bytes'])) return true;
    return lastOffset - this.baseOffset > RELATIVE_OFFSET_MAX;
  }

  /**
   * Appends a batch and, for an ABORT marker, its transaction index entry.
   * @throws On an I/O error. The segment is unchanged in that case.
   */
  append(
    batch: RecordBatch,
    options: { readonly intervalBytes: number; readonly aborted: AbortedTxn | undefined },
  ): void {
    const { aborted } = options;
    const position = this.#size;
    const file = this.#open();
    if (this.#hasTornTail) this.#truncateTornTail(file);
    if (aborted !== undefined) this.#indexes.transactions.append(aborted);
    try {
      file.write(position, batch.batchBytes);
    } catch (error) {
      if (aborted !== undefined) this.#indexes.transactions.dropLast();
      this.#undoAppend(file);
      throw error;
    }
    this.#isDirty = true;
    this.#size = position + batch.size;
    if (position === 0) this.#firstTimestamp = getMaxTimestamp(batch);
    this.#indexes.onAppended(batch, position, options.intervalBytes);
  }

  /**
   * Returns the location of the first batch whose last offset is at or above `offset`, or undefined if there is none.
   */
  translateOffset(offset: number): BatchPosition | undefined {
    const { position } = this.indexes.offsets.lookup(offset);
    const walker = this.walk({ position, mode: 'headers', reusesBuffer: true });
    for (let batch = walker.next(); batch !== undefined; batch = walker.next()) {
      if (getLastOffset(batch) >= offset) {
        return { position: walker.getPosition(batch), size: batch.size, baseOffset: batch.baseOffset };
      }
    }
    return undefined;
  }

  /** Returns a walker from `position` to the current end of the segment. It stays valid after `release`. */
  walk(options: Omit<BatchWalkerOptions, 'end'>): BatchWalker {
    return new BatchWalker((position, target, length) => this.readInto(position, target, length), {
      ...options,
      end: this.#size,
    });
  }

  /** Reads into `target` and returns the number of bytes read. */
  readInto(position: number, target: Buffer, length: number): number {
    return this.#open().read(position, target, 0, length);
  }

  /** Reads up to `length` bytes at `position` into a buffer that the caller may pass to `recycle`. */
  read(position: number, length: number): Buffer {
    const bytes = allocateRecyclable(length);
    const bytesRead = this.#open().read(position, bytes, 0, length);
    return bytesRead === length ? bytes : bytes.subarray(0, bytesRead);
  }

  /** Last modification time of the `.log` file. */
  get modifiedMs(): number {
    return this.#environment.disk.stat(this.#path)?.modifiedMs ?? 0;
  }

  /** Max timestamp of the first batch: −1 if it has none, or undefined if the segment is empty. */
  get firstTimestamp(): number | undefined {
    if (this.#firstTimestamp === undefined) {
      const first = this.walk({ position: 0, mode: 'headers', reusesBuffer: true }).next();
      if (first !== undefined) this.#firstTimestamp = getMaxTimestamp(first);
    }
    return this.#firstTimestamp;
  }

  /** The largest record timestamp, or the file's modification time if no record has one. */
  get largestTimestamp(): number {
    const { timestamp } = this.indexes.maxTimestamp;
    return timestamp >= 0 ? timestamp : this.modifiedMs;
  }

  /** Truncates the `.log` file to `size` bytes. */
  truncate(size: number): void {
    this.#open().truncate(size);
    this.#size = size;
    this.#isDirty = true;
    if (size === 0) this.#firstTimestamp = undefined;
  }

  /**
   * Removes the batch that contains `offset` and all later ones, with their index entries.
   * @returns The new end offset, which is below `offset` if that is in the middle of a batch.
   * @throws On an I/O error. The call can be repeated.
   */
  truncateTo(offset: number): number {
    const first = this.translateOffset(offset);
    const endOffset = Math.min(offset, first?.baseOffset ?? offset);
    if (first !== undefined) this.truncate(first.position);
    this.indexes.truncateTo(endOffset, (position) =>
      this.walk({ position, mode: 'headers', reusesBuffer: true }),
    );
    return endOffset;
  }

  /**
   * Truncates any partial data left by a failed append.
   * @throws On an I/O error.
   */
  repair(): void {
    if (this.#hasTornTail) this.#truncateTornTail(this.#open());
  }

  /** Makes the next `sync` flush the files. After a crash, their contents may exist only in the page cache. */
  markDirty(): void {
    this.#isDirty = true;
  }

  /** Fsyncs the segment's files if the `.log` was modified. */
  async sync(): Promise<void> {
    if (!this.#isDirty) return;
    this.#isDirty = false;
    try {
      await Promise.all(
        [this.#path, ...this.#indexes.paths].map((path) => syncFile(this.#environment.disk, path)),
      );
    } catch (error) {
      this.#isDirty = true;
      throw error;
    }
  }

  /** Path of the `.log` file. */
  get path(): string {
    return this.#path;
  }

  /** Adds the `.deleted` suffix to all files and returns the new paths. Existing walkers stay valid. */
  markDeleted(): string[] {
    const { disk } = this.#environment;
    this.close();
    const deletedPaths = this.#existingPaths().map((path) => {
      disk.rename(path, `${path}${DELETED_SUFFIX}`);
      return `${path}${DELETED_SUFFIX}`;
    });
    this.#path = `${this.#path}${DELETED_SUFFIX}`;
    return deletedPaths;
  }

  /** Closes the file and unloads the indexes. They are reopened on demand. */
  release(): void {
    this.#file?.close();
    this.#file = undefined;
    this.#indexes.release();
  }

  close(): void {
    this.release();
    this.#environment.openFiles.remove(this);
  }

  #existingPaths(): string[] {
    return [this.#path, ...this.#indexes.paths].filter((path) => this.#environment.disk.exists(path));
  }

  #open(): DiskFile {
    this.#environment.openFiles.touch(this);
    this.#file ??= this.#environment.disk.open(this.#path, 'write');
    return this.#file;
  }

  /**
   * Returns the segment's age for `segment.ms`: by record timestamps if the first batch has one, otherwise by the wall
   * clock.
   */
  #timeWaitedForRoll(nowMs: number, maxTimestamp: number): number {
    const first = this.firstTimestamp ?? -1;
    return first >= 0 ? maxTimestamp - first : nowMs - this.#createdMs;
  }

  #truncateTornTail(file: DiskFile): void {
    file.truncate(this.#size);
    this.#hasTornTail = false;
  }

  #undoAppend(file: DiskFile): void {
    this.#hasTornTail = true;
    try {
      this.#truncateTornTail(file);
      this.#indexes.transactions.store();
    } catch {
      // The rollback also failed. The next append or clean shutdown retries the rollback.
    }
  }
}

function createEmptyFile(disk: Disk, path: string): void {
  using file = disk.open(path, 'write');
  file.truncate(0);
}
