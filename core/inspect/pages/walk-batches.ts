import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { openSegmentFile } from '../read/file-access.ts';
import type { PartitionFiles } from '../read/partition-files.ts';
import type { LogFile } from '../read/preallocation.ts';
import { SegmentScanner, SMALL_CHUNK_SIZE } from '../scan/segment-scanner.ts';

/** The segment and byte position at which a batch starts. */
export interface LogPosition {
  /** Base offset of the segment. */
  readonly segment: number;
  readonly position: number;
}

export interface WalkOptions {
  readonly from: LogPosition;
  /** `headers` reads only batch headers; `contents` also verifies CRCs. */
  readonly depth: 'headers' | 'contents';
  readonly task: YieldingTask;
  /** If true, each segment is read only up to the file size recorded when the directory was listed. */
  readonly usesListedSize?: boolean;
  /** Called for each corrupt region that is skipped. */
  readonly onCorruption?: () => void;
}

/** The current batch of a scan. It is valid until the next is read. */
export interface WalkedBatch {
  readonly segment: number;
  readonly scanner: SegmentScanner;
  /** The open segment file. */
  readonly file: LogFile;
}

/**
 * Yields a partition's batches from a position onwards, across segments, skipping corrupt regions.
 * @throws {TaskCancelledError}
 */
export async function* walkBatches(
  disk: Disk,
  files: PartitionFiles,
  { from, depth, task, usesListedSize = false, onCorruption }: WalkOptions,
): AsyncGenerator<WalkedBatch, void> {
  for (const log of files.segments) {
    const { baseOffset: segment, size } = log;
    using file = segment < from.segment ? undefined : openSegmentFile(disk, log);
    if (file === undefined) continue;
    const position = segment === from.segment ? from.position : 0;
    const scanner = new SegmentScanner(file, {
      segment,
      depth,
      from: position,
      chunkSize: SMALL_CHUNK_SIZE,
      ...(usesListedSize ? { size: Math.min(size, file.size()) } : {}),
    });
    for (let read = 0; ; read = scanner.readBytes) {
      const step = scanner.next();
      if (step === 'end') break;
      if (step === 'corrupt') onCorruption?.();
      if (scanner.readBytes > read) await task.yieldIfDue(scanner.readBytes - read);
      if (step === 'batch') yield { segment, scanner, file };
    }
  }
}
