/** Finds the folders of a log directory that have segments but are not partitions, such as `orders-0.<id>-stray`. */
import type { Disk } from '#core/base/disk.ts';
import { joinFirst } from '#core/base/join-first.ts';
import type { Message } from '#core/base/message.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import { matchSegmentFileName } from '#core/format/file-names.ts';
import { tryListDirectory, tryStat } from './file-access.ts';
import { toRelativePath } from './nested-log-directory.ts';
import { pathMessage } from './path-messages.ts';

const NAMED_FOLDERS_MAX = 3;

/**
 * Returns the skipped folders of some log directories, relative to `path`. Those with records come first, because Kafka can set
 * aside dozens of empty partitions at once.
 */
export async function listSkippedFolders(
  disk: Disk,
  path: string,
  directories: readonly string[],
  task: YieldingTask,
): Promise<readonly string[]> {
  const filled: string[] = [];
  const empty: string[] = [];
  for (const directory of directories)
    for (const { name, isDirectory } of tryListDirectory(disk, directory)) {
      if (!isDirectory || parsePartitionName(name) !== undefined) continue;
      const folder = `${directory}/${name}`;
      const segments = tryListDirectory(disk, folder).filter(
        (file) => matchSegmentFileName(file.name)?.kind === 'log',
      );
      const hasRecords = segments.some((file) => tryStat(disk, `${folder}/${file.name}`)?.size);
      if (segments.length > 0) (hasRecords ? filled : empty).push(toRelativePath(path, folder));
      await task.yieldIfDue();
    }
  return [...filled, ...empty];
}

/** Returns one note that names the first of the skipped folders, or none if there are no folders. */
export function describeSkippedFolders(folders: readonly string[]): readonly Message[] {
  if (folders.length === 0) return [];
  return [pathMessage('path.skippedFolders', { folders: joinFirst(folders, NAMED_FOLDERS_MAX) })];
}
