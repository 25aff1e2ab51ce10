import { findClusterDirectory } from '#core/base/broker-directory.ts';
import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import { tryListDirectory, tryStat } from './file-access.ts';
import { baseName, NotALogError, readPartitionDirectory } from './partition-files.ts';
import { pathMessage } from './path-messages.ts';

/**
 * Returns the log directory directly inside `parent`, if there is one, or those of all brokers if `parent` is the data directory
 * of a cluster. A broker's own directory, which has `meta.properties`, takes precedence over copied partitions.
 * @throws {NotALogError} If there are several others.
 */
export async function findNestedLogDirectories(
  disk: Disk,
  parent: string,
  task: YieldingTask,
): Promise<readonly string[]> {
  const formatted: string[] = [];
  const copied: string[] = [];
  for (const { name, isDirectory } of tryListDirectory(disk, parent)) {
    if (!isDirectory) continue;
    const path = `${parent}/${name}`;
    if (tryStat(disk, `${path}/meta.properties`)?.isFile) formatted.push(path);
    else if (hasSegments(disk, path)) copied.push(path);
    await task.yieldIfDue();
  }
  const found = (formatted.length > 0 ? formatted : copied).sort();
  const [first = ''] = found;
  if (found.length <= 1 || found.every((each) => findClusterDirectory(each) !== undefined)) return found;
  throw new NotALogError(
    pathMessage('path.severalLogDirectories', { name: baseName(parent), count: found.length, first }),
  );
}

function hasSegments(disk: Disk, path: string): boolean {
  return tryListDirectory(disk, path).some(
    ({ name }) =>
      parsePartitionName(name) !== undefined &&
      readPartitionDirectory(disk, `${path}/${name}`).segments.length > 0,
  );
}
