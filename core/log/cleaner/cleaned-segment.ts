import type { Disk, DiskFile } from '#core/base/disk.ts';
import { CLEANED_SUFFIX, segmentFileName } from '#core/format/file-names.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { SegmentIndexes } from '../indexes/segment-indexes.ts';
import type { AbortedTxn } from '../indexes/transaction-index.ts';
import { syncFile } from '../sync-file.ts';

const FILE_KINDS = ['log', 'index', 'timeindex', 'txnindex'] as const;

/**
 * The cleaner's output segment. Its files have the `.cleaned` suffix and are not read until they replace the originals.
 * @see Kafka's `LocalLog.createNewCleanedSegment`
 */
export class CleanedSegment {
  readonly baseOffset: number;
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #intervalBytes: number;
  readonly #indexes: SegmentIndexes;
  readonly #file: DiskFile;
  #size = 0;

  /**
   * Creates empty files, replacing any left by an earlier attempt.
   * @throws On an I/O error.
   */
  constructor(
    disk: Disk,
    options: { readonly directory: string; readonly baseOffset: number; readonly intervalBytes: number },
  ) {
    this.baseOffset = options.baseOffset;
    this.#disk = disk;
    this.#directory = options.directory;
    this.#intervalBytes = options.intervalBytes;
    this.#indexes = new SegmentIndexes(disk, options.directory, options.baseOffset, CLEANED_SUFFIX);
    for (const kind of FILE_KINDS) disk.remove(this.#path(kind, CLEANED_SUFFIX));
    this.#file = disk.open(this.#path('log', CLEANED_SUFFIX), 'write');
    try {
      this.#indexes.offsets.create();
      this.#indexes.times.create();
    } catch (error) {
      this.close();
      this.remove();
      throw error;
    }
  }

  /** Size of the `.log` file in bytes. */
  get size(): number {
    return this.#size;
  }

  /**
   * Appends a batch and updates the indexes.
   * @throws On an I/O error.
   */
  append(bytes: Buffer): void {
    this.#file.write(this.#size, bytes);
    this.#indexes.onAppended(new RecordBatch(bytes), this.#size, this.#intervalBytes);
    this.#size += bytes.length;
  }

  appendAborted(txn: AbortedTxn): void {
    this.#indexes.transactions.append(txn);
  }

  /**
   * Closes and fsyncs the files, then sets their modification time to `modifiedMs`.
   * @throws On an I/O error.
   */
  async finish(modifiedMs: number): Promise<void> {
    this.#indexes.seal();
    this.close();
    await Promise.all(FILE_KINDS.map((kind) => syncFile(this.#disk, this.#path(kind, CLEANED_SUFFIX))));
    // Retention uses the modification time for segments without timestamps, so cleaning must preserve it.
    for (const kind of ['log', 'index', 'timeindex'] as const) {
      const path = this.#path(kind, CLEANED_SUFFIX);
      if (this.#disk.exists(path)) this.#disk.setModified(path, modifiedMs);
    }
  }

  /**
   * Changes the file suffixes. The `.log` is renamed first, because recovery ignores orphaned indexes.
   * @throws On an I/O error.
   */
  changeFileSuffixes(from: string, to: string): void {
    for (const kind of FILE_KINDS) {
      if (!this.#disk.exists(this.#path(kind, from))) continue;
      this.#disk.rename(this.#path(kind, from), this.#path(kind, to));
    }
  }

  close(): void {
    this.#file.close();
  }

  /** Deletes the `.cleaned` files. */
  remove(): void {
    for (const kind of FILE_KINDS) this.#disk.remove(this.#path(kind, CLEANED_SUFFIX));
  }

  #path(kind: (typeof FILE_KINDS)[number], suffix: string): string {
    return `${this.#directory}/${segmentFileName(this.baseOffset, kind)}${suffix}`;
  }
}
