import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { openSegmentFile } from '../read/file-access.ts';
import { baseName, type PartitionFiles, type SegmentFile } from '../read/partition-files.ts';
import { toCorruptionView } from '../scan/corruption.ts';
import { SegmentScanner, SMALL_CHUNK_SIZE } from '../scan/segment-scanner.ts';
import { validateAuxiliaryFiles } from '../summary/validate-auxiliary-files.ts';
import type { CorruptionView } from '../views/corruption-views.ts';
import { findSegmentPosition } from './index-lookup.ts';

/** Maximum bytes checked after a segment's last index entry. Longer tails are left to the full scan. */
const TAIL_BYTES_MAX = 1 << 20;

/**
 * Checks a partition for corruption without a full scan: the first batch of each segment, the tail of each inactive
 * segment, and the presence and structure of auxiliary files. `readLogEnd` checks the active segment's tail.
 * @throws {TaskCancelledError}
 */
export async function runQuickCheck(
  disk: Disk,
  files: PartitionFiles,
  task: Task,
): Promise<readonly CorruptionView[]> {
  const corruptions: CorruptionView[] = [];
  const newest = files.segments.at(-1);
  for (const segment of files.segments) {
    // The listing already reports segments that cannot be opened.
    if (segment.openError !== undefined) continue;
    const isNewest = segment === newest;
    const first = findFirstCorruption(disk, segment, { from: 0, isNewest, steps: 1 });
    const from = isNewest ? 0 : findSegmentPosition(disk, segment, Number.MAX_SAFE_INTEGER);
    const skipsTail = isNewest || segment.size - from > TAIL_BYTES_MAX;
    const found = skipsTail
      ? first
      : (first ?? findFirstCorruption(disk, segment, { from, isNewest, steps: Infinity }));
    if (found !== undefined) corruptions.push(found);
    await task.yieldIfDue();
  }
  return [...corruptions, ...(await validateAuxiliaryFiles(disk, files, task, { skipLogComparison: true }))];
}

/** Returns the first corruption within `steps` scanner steps of byte position `from`. */
function findFirstCorruption(
  disk: Disk,
  segment: SegmentFile,
  { from, isNewest, steps }: { readonly from: number; readonly isNewest: boolean; readonly steps: number },
): CorruptionView | undefined {
  using file = openSegmentFile(disk, segment);
  if (file === undefined) return undefined;
  const { baseOffset, path } = segment;
  const scanner = new SegmentScanner(file, {
    segment: baseOffset,
    depth: 'contents',
    from,
    chunkSize: SMALL_CHUNK_SIZE,
  });
  for (let i = 0; i < steps; i++) {
    const step = scanner.next();
    if (step === 'end' || (step === 'corrupt' && scanner.isAtGrowingEnd)) return undefined;
    if (step !== 'corrupt' || scanner.corruption === null) continue;
    const location = { file: baseName(path), segment: baseOffset, isNewest, next: scanner.resumed };
    return toCorruptionView(scanner.corruption, location);
  }
  return undefined;
}
