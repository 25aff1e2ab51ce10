import type { SegmentCursor } from '#core/format/segment-cursor.ts';
import {
  type DumpContext,
  DumpFailure,
  getPath,
  getSiblingPath,
  parseBaseOffset,
  withFile,
} from './dump-context.ts';
import type { DumpErrors } from './dump-errors.ts';
import { FileBatch, openCursor, readDumpRecords } from './file-batch.ts';
import { OffsetIndexFile, TimeIndexFile, type TimestampOffset } from './index-file.ts';

/**
 * Prints an offset index and verifies it against its segment.
 * @throws {DumpFailure} Where `kafka-dump-log` throws.
 * @see Kafka's `DumpLogSegments.dumpIndex`
 */
export async function dumpIndex({ disk, source, options, output, errors }: DumpContext): Promise<void> {
  const baseOffset = parseBaseOffset(source.name);
  await withFile(disk, getSiblingPath(source, '.log'), (log) =>
    withFile(disk, getPath(source), async (file) => {
      const index = new OffsetIndexFile(file, baseOffset);
      const cursor = openCursor(log);
      if (index.entries === 0) {
        output.print(`${source.shown} is empty.\n`);
        return;
      }
      if (options.indexSanityCheck) {
        index.sanityCheck();
        output.print(`${source.shown} passed sanity check.\n`);
        return;
      }
      for (let i = 0; i < index.entries; i++) {
        const { offset, position } = index.entry(i);
        // Stop at the zeros that fill the unused end of a preallocated index.
        if (offset === index.baseOffset && i > 0) return;
        checkPosition(cursor, position);
        const end = Math.min(cursor.end, position + options.maxMessageSize);
        const batch = FileBatch.at(cursor, position, end);
        if (batch === undefined) {
          throw new DumpFailure(
            `entry ${i} (offset ${offset}) points to byte ${position} of the log, where no complete batch starts`,
          );
        }
        const lastOffset = batch.readLastOffset();
        if (lastOffset !== offset)
          errors.indexMismatches.getOrCreate(source.absolute).add(offset, lastOffset);
        if (!options.verifyIndexOnly) output.print(`offset: ${offset} position: ${position}\n`);
        if (output.isFull) await output.drain();
      }
    }),
  );
}

/**
 * Checks the position of an index entry.
 * @throws {DumpFailure} If it is outside the segment.
 */
function checkPosition({ end: size }: SegmentCursor, position: number): void {
  if (position < 0) throw new DumpFailure(`the index points to byte ${position} of the log`);
  if (position > size) {
    throw new DumpFailure(`the index points to byte ${position}, beyond the end of the log (${size} bytes)`);
  }
}

const NO_TIMESTAMP = -1n;
const PAGE_SIZE = 4096;
/**
 * Limit on cached verified positions, one per page. A segment has at most about 500,000 pages, so only a corrupt index
 * reaches the limit.
 */
const VERIFIED_POSITIONS_MAX = 4194304;

/**
 * Prints a time index and verifies it against its segment.
 * @throws {DumpFailure | DecodeError} Where `kafka-dump-log` throws.
 * @see Kafka's `DumpLogSegments.dumpTimeIndex`
 */
export async function dumpTimeIndex({ disk, source, options, output, errors }: DumpContext): Promise<void> {
  const baseOffset = parseBaseOffset(source.name);
  await withFile(disk, getSiblingPath(source, '.log'), (log) =>
    withFile(disk, getSiblingPath(source, '.index'), (offsets) =>
      withFile(disk, getPath(source), async (times) => {
        const segment = new IndexedSegment(openCursor(log), new OffsetIndexFile(offsets, baseOffset));
        const index = new TimeIndexFile(times, baseOffset);
        if (options.indexSanityCheck) {
          index.sanityCheck();
          output.print(`${source.shown} passed sanity check.\n`);
          return;
        }
        let previous = NO_TIMESTAMP;
        for (let i = 0; i < index.entries; i++) {
          const entry = index.entry(i);
          // Stop at the zeros that fill the unused end of a preallocated index.
          if (entry.offset === index.baseOffset && i > 0) return;
          await checkEntry(segment, entry, previous, source.absolute, errors);
          if (!options.verifyIndexOnly) {
            output.print(`timestamp: ${entry.timestamp} offset: ${entry.offset}\n`);
          }
          previous = entry.timestamp;
          if (output.isFull) await output.drain();
        }
      }),
    ),
  );
}

async function checkEntry(
  segment: IndexedSegment,
  { timestamp, offset }: TimestampOffset,
  previous: bigint,
  path: string,
  errors: DumpErrors,
): Promise<void> {
  const found = segment.find(offset);
  if (found === undefined || found.lastOffset !== offset) {
    errors.offsetsNotFound.getOrCreate(path).add(offset, found?.lastOffset ?? -1n);
    return;
  }
  const maxTimestamp = await segment.readMaxTimestamp(found.batch);
  if (maxTimestamp !== timestamp) errors.timestampMismatches.getOrCreate(path).add(timestamp, maxTimestamp);
  if (previous >= timestamp) errors.outOfOrderTimestamps.getOrCreate(path).add(timestamp, previous);
}

/** A segment searched through its offset index. */
class IndexedSegment {
  readonly #cursor: SegmentCursor;
  readonly #index: OffsetIndexFile;
  /** Positions from which the segment has been read to its end without error, one per page. */
  readonly #verifiedPositions = new Set<number>();

  constructor(cursor: SegmentCursor, index: OffsetIndexFile) {
    this.#cursor = cursor;
    this.#index = index;
  }

  /**
   * Returns the first batch whose last offset is at least `offset`, scanning from the position in the offset index.
   * Like `kafka-dump-log`, it continues to the end of the segment and fails on any invalid batch length. Unlike that
   * tool, it skips byte ranges that it has already verified.
   */
  find(offset: bigint): { readonly batch: FileBatch; readonly lastOffset: bigint } | undefined {
    const { position: start } = this.#index.lookup(offset);
    checkPosition(this.#cursor, start);
    let found: { readonly batch: FileBatch; readonly lastOffset: bigint } | undefined;
    const visited: number[] = [];
    let page = -1;
    for (let position = start; found === undefined || !this.#verifiedPositions.has(position);) {
      const batch = FileBatch.at(this.#cursor, position);
      if (batch === undefined) break;
      if (Math.floor(position / PAGE_SIZE) !== page) visited.push(position);
      page = Math.floor(position / PAGE_SIZE);
      if (found === undefined) {
        const lastOffset = batch.readLastOffset();
        if (lastOffset >= offset) found = { batch, lastOffset };
      }
      position += batch.size;
    }
    if (this.#verifiedPositions.size < VERIFIED_POSITIONS_MAX)
      for (const position of visited) this.#verifiedPositions.add(position);
    return found;
  }

  async readMaxTimestamp(batch: FileBatch): Promise<bigint> {
    let maxTimestamp = NO_TIMESTAMP;
    for (const { timestamp } of await readDumpRecords(batch)) {
      if (timestamp > maxTimestamp) maxTimestamp = timestamp;
    }
    return maxTimestamp;
  }
}
