/** Tells the files of a partition from the user's. A folder's name proves nothing: `lecture-1` is also a valid partition name. */
import type { Disk, DiskEntry } from '#core/base/disk.ts';
import { LEADER_EPOCH_FILE, PARTITION_METADATA_FILE, parseSegmentFileName } from '#core/format/file-names.ts';

/** The file with which the broker tests whether a directory is writable. */
export const PROBE_FILE = '.fencepost-probe';
const FIXED_NAMES = new Set([LEADER_EPOCH_FILE, PARTITION_METADATA_FILE, PROBE_FILE]);

function isPartitionFile({ name, isDirectory }: DiskEntry): boolean {
  // `Disk.replace` writes to a `.tmp` file first.
  const finalName = name.replace(/\.tmp$/, '');
  return !isDirectory && (FIXED_NAMES.has(finalName) || parseSegmentFileName(finalName) !== undefined);
}

/** Returns whether a directory holds a `partition.metadata` file or any file of a segment. */
export function holdsPartition(disk: Disk, directory: string): boolean {
  return (
    disk.exists(`${directory}/${PARTITION_METADATA_FILE}`) ||
    disk.list(directory).some(({ name }) => parseSegmentFileName(name) !== undefined)
  );
}

/**
 * Returns the paths to remove in order to delete a partition. That is the directory itself if it holds nothing else or is a
 * symbolic link, whose target is kept. Otherwise it is the partition's files, with `partition.metadata` last, so that the topic ID
 * still identifies the rest after a crash.
 */
export function listRemovablePaths(disk: Disk, directory: string): readonly string[] {
  const stat = disk.stat(directory, { followsLinks: false });
  if (stat === undefined || stat.isLink) return [directory];
  const entries = disk.list(directory);
  const files = entries.filter(isPartitionFile).map(({ name }) => name);
  if (files.length === entries.length) return [directory];
  return files
    .sort((a, b) => Number(a === PARTITION_METADATA_FILE) - Number(b === PARTITION_METADATA_FILE))
    .map((name) => `${directory}/${name}`);
}

/** Removes a partition's files, and its directory unless that holds other files. */
export function removePartitionFiles(disk: Disk, directory: string): void {
  for (const path of listRemovablePaths(disk, directory))
    if (path === directory) disk.removeDirectory(path);
    else disk.remove(path);
}

/** Returns whether any segment of a partition is not empty. */
export function hasRecords(disk: Disk, partitionDirectory: string): boolean {
  return disk
    .list(partitionDirectory)
    .filter(({ name }) => parseSegmentFileName(name)?.kind === 'log')
    .some(({ name }) => disk.stat(`${partitionDirectory}/${name}`)?.size !== 0);
}
