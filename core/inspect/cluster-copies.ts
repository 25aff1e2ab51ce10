/**
 * Reads the log directories of several brokers as one source. Of each partition, it reads the copy with the highest leader epoch
 * and then the highest log end offset, because the other replicas truncate to that log. The first directory breaks a tie.
 * @see KIP-966, which elects a leader by the same rule in unclean recovery
 */
import type { Disk } from '#core/base/disk.ts';
import { groupBy } from '#core/base/group-by.ts';
import type { Task, YieldingTask } from '#core/base/task.ts';
import { comparePartitions, partitionName } from '#core/base/topic-partition.ts';
import { listPath, type PathListing } from './pages/listing.ts';
import { type ReplicaEnd, readReplicaEnd } from './pages/partition-state.ts';
import { findLogDirectories, toRelativePath } from './read/nested-log-directory.ts';
import {
  dirName,
  findPartitionsAsync,
  NotALogError,
  type PartitionFiles,
  sumSegmentBytes,
  UnreadableError,
} from './read/partition-files.ts';
import { pathMessage } from './read/path-messages.ts';

/** The log ends of each source by partition directory. An opened source is listed again every few seconds. */
const endCaches = new WeakMap<Disk, Map<string, { readonly version: string; readonly end: ReplicaEnd }>>();

/**
 * Like `findPartitions`, but also accepts a folder with the log directories of one cluster.
 * @throws {NotALogError} If the path is unreadable, has no Kafka files or holds different clusters.
 */
export async function findSourcePartitions(
  disk: Disk,
  path: string,
  task: YieldingTask,
): Promise<readonly PartitionFiles[]> {
  const find = (directory: string) => findPartitionsAsync(disk, directory, () => task.yieldIfDue());
  const directories = await findLogDirectories(disk, path, task);
  if (directories[0] === path) return find(path);
  const copies: { readonly files: PartitionFiles }[] = [];
  for (const directory of directories)
    for (const files of await find(directory).catch(skipEmptyBroker)) copies.push({ files });
  if (copies.length === 0) throw new NotALogError(pathMessage('path.noPartitions', { path }));
  return (await selectCopies(disk, path, copies, task)).map(({ files }) => files);
}

/** Like `listPath`, but also accepts a folder with the log directories of one cluster. */
export async function listSource(disk: Disk, path: string, task: Task): Promise<PathListing> {
  const directories = await findLogDirectories(disk, path, task);
  if (directories[0] === path) return listPath(disk, path, task);
  const brokers: PathListing[] = [];
  for (const directory of directories) brokers.push(await listPath(disk, directory, task));
  const copies = brokers.flatMap(({ partitions }) => partitions);
  const partitions = await selectCopies(disk, path, copies, task);
  return {
    path,
    kind: 'log-directory',
    partitions: partitions.map((listed) => ({
      ...listed,
      signature: JSON.stringify(listed.files.copy) + listed.signature,
    })),
    files: brokers.flatMap((broker) =>
      broker.files.map((file) => ({ ...file, name: `${toRelativePath(path, broker.path)}/${file.name}` })),
    ),
    isCleanlyStopped: brokers.every(({ isCleanlyStopped }) => isCleanlyStopped),
    clusterId: brokers[0]?.clusterId ?? null,
    sizeBytes: sumSegmentBytes(partitions.map(({ files }) => files)),
  };
}

function skipEmptyBroker(error: unknown): readonly PartitionFiles[] {
  if (error instanceof NotALogError && !(error instanceof UnreadableError)) return [];
  throw error;
}

/** Returns the copy to read of each partition, sorted by topic and partition number. */
async function selectCopies<T extends { readonly files: PartitionFiles }>(
  disk: Disk,
  path: string,
  all: readonly T[],
  task: YieldingTask,
): Promise<readonly T[]> {
  const selected: T[] = [];
  for (const copies of groupBy(all, ({ files }) => partitionName(files)).values()) {
    let best = copies[0] as T;
    for (const other of copies.slice(1)) {
      const a = await readCachedEnd(disk, other.files, task);
      const b = await readCachedEnd(disk, best.files, task);
      if ((a.leaderEpoch - b.leaderEpoch || a.logEndOffset - b.logEndOffset) > 0) best = other;
      await task.yieldIfDue();
    }
    const copy = { directory: toRelativePath(path, dirName(best.files.directory)), count: copies.length };
    selected.push({ ...best, files: { ...best.files, copy } });
  }
  return selected.sort((a, b) => comparePartitions(a.files, b.files));
}

async function readCachedEnd(disk: Disk, files: PartitionFiles, task: YieldingTask): Promise<ReplicaEnd> {
  const active = files.segments.at(-1);
  // A copy that cannot be read loses to every other.
  if (active === undefined || active.openError !== undefined) return { leaderEpoch: -1, logEndOffset: -1 };
  const cache = endCaches.get(disk) ?? new Map();
  endCaches.set(disk, cache);
  const version = `${active.baseOffset} ${active.size}`;
  if (cache.get(files.directory)?.version !== version)
    cache.set(files.directory, { version, end: await readReplicaEnd(disk, files, task) });
  return cache.get(files.directory).end;
}
