import type { Disk, DiskFile } from '#core/base/disk.ts';
import { CLEANED_SUFFIX, SWAP_SUFFIX, segmentFileName } from '#core/format/file-names.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { SegmentIndexes } from '../indexes/segment-indexes.ts';
import type { AbortedTxn } from '../indexes/transaction-index.ts';
import type { LogState } from '../log-state.ts';
import type { LogSegment } from '../segment/log-segment.ts';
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

/**
 * Thrown when a segment swap fails midway. Reads continue from the old files, and the next startup recovers the swap.
 */
export class SwapError extends Error {
  override readonly name = 'SwapError';
}

/**
 * Replaces segments with their cleaned segment in three crash-safe steps:
 *
 * 1. Rename `.cleaned` to `.swap`. After a crash before this completes, recovery discards the cleaned segment.
 * 2. Rename the originals to `.deleted`. After a crash from here on, recovery completes the swap.
 * 3. Remove the `.swap` suffix.
 *
 * The steps run synchronously, so a fetch sees either the old segments or the new one.
 * @throws {SwapError} If a step fails.
 * @see Kafka's `LocalLog.replaceSegments`
 */
export function replaceSegments(
  state: LogState,
  cleaned: CleanedSegment,
  originals: readonly LogSegment[],
): void {
  try {
    cleaned.changeFileSuffixes(CLEANED_SUFFIX, SWAP_SUFFIX);
    const deletedPaths = originals.flatMap((segment) => {
      const snapshot =
        segment.baseOffset === cleaned.baseOffset
          ? undefined
          : state.snapshots.markDeleted(segment.baseOffset);
      return [...segment.markDeleted(), ...(snapshot === undefined ? [] : [snapshot])];
    });
    cleaned.changeFileSuffixes(SWAP_SUFFIX, '');
    for (const segment of originals) state.segments.remove(segment);
    state.segments.add(state.openSegment(cleaned.baseOffset));
    state.environment.removeLater(deletedPaths, state.config['file.delete.delay.ms']);
  } catch (error) {
    throw new SwapError(`segment ${cleaned.baseOffset} could not be replaced`, { cause: error });
  }
}
