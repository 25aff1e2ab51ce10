import type { Disk, DiskFile } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { openSegmentFile } from '../read/file-access.ts';
import type { PartitionFiles } from '../read/partition-files.ts';
import { SegmentScanner, SMALL_CHUNK_SIZE } from '../scan/segment-scanner.ts';
import type { BatchPositionView } from '../views/log-views.ts';

/** The position in a segment after which to search. */
export interface NextBatchSearch {
  /** Base offset of the segment. */
  readonly segment: number;
  readonly position: number;
  readonly task: Task;
}

/**
 * Returns the first batch after a byte position that has a valid CRC and offsets that fit its segment, continuing into
 * later segments. Returns null if there is none.
 * @throws {TaskCancelledError}
 */
export async function findNextBatch(
  disk: Disk,
  { segments }: Pick<PartitionFiles, 'segments'>,
  { segment, position, task }: NextBatchSearch,
): Promise<BatchPositionView | null> {
  for (const log of segments) {
    const { baseOffset } = log;
    const file = baseOffset < segment ? undefined : openSegmentFile(disk, log);
    if (file === undefined) continue;
    const from = baseOffset === segment ? position + 1 : 0;
    const found = await searchSegment(file, { baseOffset, from, task });
    if (found !== null) return found;
  }
  return null;
}

/** Searches one segment, then closes `file`. */
async function searchSegment(
  file: DiskFile,
  {
    baseOffset: segment,
    from,
    task,
  }: { readonly baseOffset: number; readonly from: number; readonly task: Task },
): Promise<BatchPositionView | null> {
  try {
    const options = { segment, depth: 'contents', from, chunkSize: SMALL_CHUNK_SIZE } as const;
    const scanner = new SegmentScanner(file, options);
    for (let read = 0; ; read = scanner.readBytes) {
      const step = scanner.next();
      if (step === 'end') return null;
      const match = step === 'batch' ? scanner.head : step === 'checking' ? null : scanner.resumed;
      if (match !== null) return { segment, position: match.position, baseOffset: match.baseOffset };
      if (scanner.readBytes > read) await task.yieldIfDue(scanner.readBytes - read);
    }
  } finally {
    file.close();
  }
}
