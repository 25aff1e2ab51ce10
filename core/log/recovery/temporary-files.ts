/**
 * Cleans up the files that an interrupted deletion or compaction left in a partition directory.
 * @see Kafka's `LogLoader.removeTempFilesAndCollectSwapFiles`
 */
import type { Disk } from '#core/base/disk.ts';
import type { SegmentFileName } from '#core/format/file-names.ts';
import {
  CLEANED_SUFFIX,
  DELETED_SUFFIX,
  parseSegmentFileName,
  SWAP_SUFFIX,
  segmentFileName,
} from '#core/format/file-names.ts';
import { BatchWalker } from '../segment/batch-walker.ts';
import { getLastOffset } from '../segment/stored-batch.ts';

interface SegmentFileEntry extends SegmentFileName {
  readonly path: string;
}

/** Returns the segment base offsets in ascending order and deletes orphaned index files. */
export function loadSegmentBaseOffsets(disk: Disk, directory: string): number[] {
  const files = listSegmentFiles(disk, directory).filter((file) => file.temporary === '');
  const baseOffsets = new Set(files.filter((file) => file.kind === 'log').map((file) => file.baseOffset));
  for (const file of files) {
    if (file.kind !== 'snapshot' && !baseOffsets.has(file.baseOffset)) disk.remove(file.path);
  }
  return [...baseOffsets].sort((a, b) => a - b);
}

/** Deletes `.deleted` and `.cleaned` files and completes any interrupted segment swap. */
export function recoverTemporaryFiles(disk: Disk, directory: string): void {
  const files = listSegmentFiles(disk, directory);
  const cleaned = files.filter((file) => file.temporary === CLEANED_SUFFIX);
  const firstCleaned = Math.min(...cleaned.map((file) => file.baseOffset));
  for (const file of files) {
    // A `.swap` file at or above the first `.cleaned` file belongs to the same incomplete operation.
    const isUnfinished = file.temporary === SWAP_SUFFIX && file.baseOffset >= firstCleaned;
    if (file.temporary === DELETED_SUFFIX || isUnfinished) disk.remove(file.path);
  }
  for (const file of cleaned) disk.remove(file.path);
  completeSwap(disk, directory);
}

/** Deletes the segments that the `.swap` files replace, then removes the `.swap` suffix. */
function completeSwap(disk: Disk, directory: string): void {
  const files = listSegmentFiles(disk, directory);
  const swaps = files.filter((file) => file.temporary === SWAP_SUFFIX);
  if (swaps.length === 0) return;
  const logs = swaps.filter((file) => file.kind === 'log');
  const from = Math.min(...logs.map((file) => file.baseOffset));
  const end = Math.max(...logs.map((file) => readEndOffset(disk, file)));
  for (const file of files) {
    if (file.temporary === '' && file.baseOffset >= from && file.baseOffset < end) disk.remove(file.path);
  }
  for (const file of swaps) {
    disk.rename(file.path, `${directory}/${segmentFileName(file.baseOffset, file.kind)}`);
  }
}

function readEndOffset(disk: Disk, { path, baseOffset }: SegmentFileEntry): number {
  const file = disk.open(path, 'read');
  try {
    const walker = new BatchWalker((position, target, length) => file.read(position, target, 0, length), {
      position: 0,
      end: file.size(),
      mode: 'headers',
      reusesBuffer: true,
    });
    let end = baseOffset;
    for (let batch = walker.next(); batch !== undefined; batch = walker.next())
      end = getLastOffset(batch) + 1;
    return end;
  } finally {
    file.close();
  }
}

function listSegmentFiles(disk: Disk, directory: string): SegmentFileEntry[] {
  return disk.list(directory).flatMap(({ name, isDirectory }) => {
    const file = isDirectory ? undefined : parseSegmentFileName(name);
    return file === undefined ? [] : [{ ...file, path: `${directory}/${name}` }];
  });
}
