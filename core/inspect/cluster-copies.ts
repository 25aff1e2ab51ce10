/**
 * Reads the log directories of several brokers as one source. Of each partition, it reads the copy with the highest leader epoch
 * and then the highest log end offset, because the other replicas truncate to that log. The first directory breaks a tie.
 *
 * Offsets are comparable only within one topic ID. If a topic was recreated while a broker was down, both topics are listed, as
 * `name@topicId`. No metadata log is consulted, because the copy at hand can be as stale as the topic.
 * @see KIP-966, which elects a leader by the same rule in unclean recovery
 */
import type { Disk } from '#core/base/disk.ts';
import type { Message } from '#core/base/message.ts';
import type { Task, YieldingTask } from '#core/base/task.ts';
import { comparePartitions, partitionName } from '#core/base/topic-partition.ts';
import { PARTITION_METADATA_FILE } from '#core/format/file-names.ts';
import { parsePartitionMetadata } from '#core/protocol/stored/text-files.ts';
import { listPath, type PathListing } from './pages/listing.ts';
import { type ReplicaEnd, readReplicaEnd } from './pages/partition-state.ts';
import { tryReadText } from './read/file-access.ts';
import {
  findLogDirectories,
  toRelativePath,
  tryReadClusterId,
  tryReadNodeId,
} from './read/nested-log-directory.ts';
import {
  dirName,
  findPartitionsAsync,
  NotALogError,
  type PartitionFiles,
  sumSegmentBytes,
  UnreadableError,
} from './read/partition-files.ts';
import { pathMessage } from './read/path-messages.ts';
import { describeSkippedFolders, listSkippedFolders } from './read/skipped-folders.ts';
import type { PartitionCopy } from './views/log-views.ts';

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
  const explainEmpty = async (error: unknown): Promise<never> => {
    if (!(error instanceof NotALogError)) throw error;
    const [note] = describeSkippedFolders(await listSkippedFolders(disk, path, directories, task));
    throw note ? new NotALogError(note) : error;
  };
  if (directories[0] === path) return find(path).catch(explainEmpty);
  const copies: { readonly files: PartitionFiles }[] = [];
  for (const directory of directories)
    for (const files of await find(directory).catch(skipEmptyBroker)) copies.push({ files });
  if (copies.length === 0) return explainEmpty(new NotALogError(pathMessage('path.noPartitions', { path })));
  return (await selectCopies(disk, { path, directories }, copies, task)).map(({ files }) => files);
}

/** Like `listPath`, but also accepts a folder with the log directories of one cluster. */
export async function listSource(disk: Disk, path: string, task: Task): Promise<PathListing> {
  const directories = await findLogDirectories(disk, path, task);
  if (directories[0] === path) return listPath(disk, path, task);
  const brokers: PathListing[] = [];
  for (const directory of directories) brokers.push(await listPath(disk, directory, task));
  const copies = brokers.flatMap(({ partitions }) => partitions);
  const partitions = await selectCopies(disk, { path, directories }, copies, task);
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
    skippedFolders: await listSkippedFolders(disk, path, directories, task),
    isCleanlyStopped: brokers.every(({ isCleanlyStopped }) => isCleanlyStopped),
    clusterId: brokers.find(({ clusterId }) => clusterId !== null)?.clusterId ?? null,
    sizeBytes: sumSegmentBytes(partitions.map(({ files }) => files)),
  };
}

/** Returns the distinct notes on the copies of some partitions. */
export function listCopyNotes(partitions: readonly { readonly copy?: PartitionCopy }[]): readonly Message[] {
  const notes = partitions.flatMap(({ copy }) => copy?.notes ?? []);
  return [...new Map(notes.map((note) => [note.text, note])).values()];
}

function skipEmptyBroker(error: unknown): readonly PartitionFiles[] {
  if (error instanceof NotALogError && !(error instanceof UnreadableError)) return [];
  throw error;
}

/** Returns the copy to read of each partition, sorted by topic and partition number. */
async function selectCopies<T extends { readonly files: PartitionFiles }>(
  disk: Disk,
  { path, directories }: { readonly path: string; readonly directories: readonly string[] },
  all: readonly T[],
  task: YieldingTask,
): Promise<readonly T[]> {
  const selected: T[] = [];
  const directoryNotes = await checkDirectories(disk, path, directories, task);
  const identified = await identifyTopics(disk, path, all, task);
  for (const candidates of Map.groupBy(identified, ({ name }) => partitionName(name)).values()) {
    const copies = candidates.map(({ listed }) => listed);
    let best = copies[0] as T;
    for (const other of copies.slice(1)) {
      const a = await readCachedEnd(disk, other.files, task);
      const b = await readCachedEnd(disk, best.files, task);
      if ((a.leaderEpoch - b.leaderEpoch || a.logEndOffset - b.logEndOffset) > 0) best = other;
      await task.yieldIfDue();
    }
    const { name, conflict } = candidates[0] as (typeof candidates)[number];
    const found = copies.flatMap(({ files }) => directoryNotes.get(dirName(files.directory)) ?? []);
    const notes = [...new Set([...(conflict ? [conflict] : []), ...found])];
    const copy = {
      directory: toRelativePath(path, dirName(best.files.directory)),
      count: copies.length,
      ...(conflict && { storedTopic: best.files.topic }),
      ...(notes.length > 0 && { notes }),
    };
    selected.push({ ...best, files: { ...best.files, ...name, copy } });
  }
  return selected.sort((a, b) => comparePartitions(a.files, b.files));
}

/** Returns the notes for each log directory: a node ID that another one has too, and a missing cluster ID. */
async function checkDirectories(
  disk: Disk,
  path: string,
  directories: readonly string[],
  task: YieldingTask,
): Promise<ReadonlyMap<string, readonly Message[]>> {
  const firstByNode = new Map<string, string>();
  const notes = new Map<string, Message[]>();
  let assumption: Message | undefined;
  for (const directory of directories) {
    await task.yieldIfDue();
    const other = toRelativePath(path, directory);
    notes.set(directory, []);
    if (directories.length > 1 && tryReadClusterId(disk, directory) === null)
      assumption ??= pathMessage('path.clusterAssumed', { directory: other });
    const nodeId = tryReadNodeId(disk, directory);
    if (nodeId === null) continue;
    const first = firstByNode.getOrInsert(nodeId, directory);
    if (first === directory) continue;
    const note = pathMessage('path.duplicateNodeId', { first: toRelativePath(path, first), other, nodeId });
    for (const each of [first, directory]) notes.get(each)?.push(note);
  }
  if (assumption !== undefined) for (const list of notes.values()) list.push(assumption);
  return notes;
}

/** Returns the name under which each copy is listed. A copy without a topic ID belongs to the only topic of its name, if there is one. */
async function identifyTopics<T extends { readonly files: PartitionFiles }>(
  disk: Disk,
  path: string,
  all: readonly T[],
  task: YieldingTask,
) {
  const copies: { readonly listed: T; readonly id: string | undefined; readonly directory: string }[] = [];
  for (const listed of all) {
    const { directory } = listed.files;
    const id = parsePartitionMetadata(
      tryReadText(disk, `${directory}/${PARTITION_METADATA_FILE}`) ?? '',
    )?.topicId;
    copies.push({ listed, id, directory: toRelativePath(path, dirName(directory)) });
    await task.yieldIfDue();
  }
  return [...Map.groupBy(copies, ({ listed }) => listed.files.topic)].flatMap(([topic, named]) => {
    const known = named.flatMap(({ id, directory }) => (id === undefined ? [] : { id, directory }));
    const [first] = known;
    const other = known.find(({ id }) => id !== first?.id);
    const conflict =
      first &&
      other &&
      pathMessage('path.topicIdConflict', {
        topic,
        first: first.directory,
        firstId: first.id,
        other: other.directory,
        otherId: other.id,
      });
    return named.map(({ listed, id = 'unknown' }) => ({
      listed,
      conflict,
      name: { topic: conflict ? `${topic}@${id}` : topic, partition: listed.files.partition },
    }));
  });
}

async function readCachedEnd(disk: Disk, files: PartitionFiles, task: YieldingTask): Promise<ReplicaEnd> {
  const active = files.segments.at(-1);
  // A copy that cannot be read loses to every other.
  if (active === undefined || active.openError !== undefined) return { leaderEpoch: -1, logEndOffset: -1 };
  const cache = endCaches.getOrInsert(disk, new Map());
  const version = `${active.baseOffset} ${active.size}`;
  const cached = cache.get(files.directory);
  if (cached?.version === version) return cached.end;
  const end = await readReplicaEnd(disk, files, task);
  cache.set(files.directory, { version, end });
  return end;
}
