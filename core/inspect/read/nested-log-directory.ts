/** Finds the log directories in a folder or an extracted archive, such as the copies of several brokers' directories. */
import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import { matchSegmentFileName } from '#core/format/file-names.ts';
import { tryListDirectory, tryReadText, tryStat } from './file-access.ts';
import { baseName, dirName, NotALogError, readPartitionDirectory } from './partition-files.ts';
import { pathMessage } from './path-messages.ts';

/** Enough for `incident/broker-1/var/lib/kafka/data`. */
const DEPTH_MAX = 8;
/** The search does not descend into a level with more folders, because the path is then not a collection of logs. */
const LEVEL_FOLDERS_MAX = 200;

/**
 * Returns the log directories that a path stands for, sorted. That is the path itself if it is a file, holds logs or has none
 * below it. Otherwise it is those at the first depth that has any, where a broker's own directory, which has `meta.properties`,
 * takes precedence over copied partitions.
 * @throws {NotALogError} If there are several with different cluster IDs, or one of several has neither a cluster ID nor a broker ID.
 */
export async function findLogDirectories(
  disk: Disk,
  path: string,
  task: YieldingTask,
): Promise<readonly string[]> {
  if (await holdsLogs(disk, path, task)) return [path];
  let parents = [path.replace(/(?<=.)\/$/, '')];
  for (let depth = 0; depth < DEPTH_MAX && parents.length <= LEVEL_FOLDERS_MAX; depth++) {
    const children: string[] = [];
    const formatted: string[] = [];
    const copied: string[] = [];
    for (const parent of parents) {
      for (const { name, isDirectory } of tryListDirectory(disk, parent)) {
        if (!isDirectory) continue;
        const child = `${parent}/${name}`;
        children.push(child);
        if (tryStat(disk, `${child}/meta.properties`)?.isFile) formatted.push(child);
        else if (await holdsPartitions(disk, child, task)) copied.push(child);
        await task.yieldIfDue();
      }
    }
    const found = (formatted.length > 0 ? formatted : copied).sort();
    if (found.length > 1) await requireOneCluster(disk, path, found, task);
    if (found.length > 0) return found;
    parents = children;
  }
  return [path];
}

/**
 * Returns the only log directory below a path, and otherwise the path itself. A link beside it counts as another directory, so that an
 * export can report it.
 * @throws {NotALogError} Like `findLogDirectories`.
 */
export async function resolveLogPath(disk: Disk, path: string, task: YieldingTask): Promise<string> {
  const [first = path, ...others] = await findLogDirectories(disk, path, task);
  return others.length === 0 && listSkippedEntries(disk, path, [first]).length === 0 ? first : path;
}

/** Returns the paths of the links and special files that the search for `directories` passed below `path`. Each could be a broker's. */
export function listSkippedEntries(
  disk: Disk,
  path: string,
  directories: readonly string[],
): readonly string[] {
  const parents = new Set<string>();
  for (const directory of directories)
    for (let parent = directory; toRelativePath(path, parent) !== '';) {
      parent = dirName(parent);
      parents.add(parent);
    }
  return [...parents].flatMap((parent) =>
    tryListDirectory(disk, parent)
      .filter(({ isFile, isDirectory }) => !isFile && !isDirectory)
      .map(({ name }) => `${parent}/${name}`),
  );
}

/** Returns the path of a directory within `parent`. */
export function toRelativePath(parent: string, directory: string): string {
  return directory.slice(parent.length).replace(/^\//, '');
}

/** Returns the `cluster.id` in a directory's `meta.properties`, even if the rest is invalid. Returns null if it is unreadable. */
export function tryReadClusterId(disk: Disk, directory: string): string | null {
  const text = tryReadText(disk, `${directory}/meta.properties`) ?? '';
  return /^cluster\.id=(.+)$/m.exec(text)?.[1]?.trim() ?? null;
}

/** Returns the `node.id` or `broker.id` in a directory's `meta.properties`, or null if it is unreadable. */
export function tryReadNodeId(disk: Disk, directory: string): string | null {
  const text = tryReadText(disk, `${directory}/meta.properties`) ?? '';
  return /^(?:node|broker)\.id=(\d{1,10})\s*$/m.exec(text)?.[1] ?? null;
}

/** Returns true for a log directory or a partition directory, and for one with a link that is reported as a skipped partition. */
async function holdsLogs(disk: Disk, path: string, task: YieldingTask): Promise<boolean> {
  const hasKafkaEntry = tryListDirectory(disk, path).some(
    ({ name, isFile, isDirectory }) =>
      name === 'meta.properties' ||
      matchSegmentFileName(name) !== undefined ||
      (!isFile && !isDirectory && parsePartitionName(name) !== undefined),
  );
  return hasKafkaEntry || holdsPartitions(disk, path, task);
}

async function holdsPartitions(disk: Disk, path: string, task: YieldingTask): Promise<boolean> {
  for (const { name, isDirectory } of tryListDirectory(disk, path)) {
    if (!isDirectory || parsePartitionName(name) === undefined) continue;
    const { segments, fault } = readPartitionDirectory(disk, `${path}/${name}`);
    if (segments.length > 0 || fault !== undefined) return true;
    await task.yieldIfDue();
  }
  return false;
}

async function requireOneCluster(
  disk: Disk,
  parent: string,
  directories: readonly string[],
  task: YieldingTask,
): Promise<void> {
  let known: { readonly first: string; readonly firstId: string } | undefined;
  for (const directory of directories) {
    await task.yieldIfDue();
    const other = toRelativePath(parent, directory);
    const otherId = tryReadClusterId(disk, directory);
    if (otherId === null) {
      // Brokers before Kafka 2.4 recorded only their own ID.
      if (tryReadNodeId(disk, directory) !== null) continue;
      const params = { name: baseName(parent), count: directories.length, other };
      throw new NotALogError(pathMessage('path.severalLogDirectories', params));
    }
    known ??= { first: other, firstId: otherId };
    if (otherId !== known.firstId)
      throw new NotALogError(pathMessage('path.differentClusters', { ...known, other, otherId }));
  }
}
