import type { Disk } from '#core/base/disk.ts';
import type { SegmentCursor } from '#core/format/segment-cursor.ts';
import { FileBatch, openCursor } from './batch-stream.ts';
import type { LongPairs } from './dump-errors.ts';
import type { DumpFile, DumpOptions, DumpOutput } from './dump-options.ts';
import { DumpFailure } from './dump-options.ts';
import { getPath, getSiblingPath, parseBaseOffset, withFile } from './files.ts';
import { OffsetIndexFile } from './index-file.ts';

/**
 * Prints an offset index and verifies it against its segment.
 * @throws {DumpFailure} Where `kafka-dump-log` throws.
 * @see Kafka's `DumpLogSegments.dumpIndex`
 */
export async function dumpIndex(
  disk: Disk,
  source: DumpFile,
  options: DumpOptions,
  output: DumpOutput,
  mismatches: () => LongPairs,
): Promise<void> {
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
        // A preallocated file ends in zeros.
        if (offset === index.baseOffset && i > 0) return;
        checkPosition(cursor, position);
        const end = Math.min(cursor.end, position + options.maxMessageSize);
        const batch = FileBatch.at(cursor, position, end);
        if (batch === undefined) {
          throw new DumpFailure(
            `entry ${i} (offset ${offset}) points to byte ${position} of the log, where no whole batch lies`,
          );
        }
        const lastOffset = batch.readLastOffset();
        if (lastOffset !== offset) mismatches().add(offset, lastOffset);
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
export function checkPosition({ end: size }: SegmentCursor, position: number): void {
  if (position < 0) throw new DumpFailure(`the index points to byte ${position} of the log`);
  if (position > size) {
    throw new DumpFailure(`the index points to byte ${position}, behind the end of the log (${size} bytes)`);
  }
}
