/** Discovers the partitions and segments in a log directory, a partition directory or a single file. */

import type { Disk, DiskEntry, DiskStat } from '#core/base/disk.ts';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import { diskMessage } from '#core/base/disk-messages.ts';
import { type Message, MessageError } from '#core/base/message.ts';
import {
  comparePartitions,
  parsePartitionName,
  partitionName,
  type TopicPartition,
} from '#core/base/topic-partition.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import {
  BOOTSTRAP_SNAPSHOT_FILE,
  matchSegmentFileName,
  parseKraftSnapshotName,
  parseSegmentFileName,
} from '#core/format/file-names.ts';
import { CLUSTER_METADATA } from '#core/protocol/internal-topics.ts';
import { parseOffsetCheckpoint } from '#core/protocol/stored/text-files.ts';
import type { PartitionCopy } from '../views/log-views.ts';
import {
  describeNonFile,
  describeUnresolvedEntry,
  findOpenError,
  hasNonUtf8Name,
  tryListDirectory,
  tryReadText,
  tryStat,
} from './file-access.ts';
import { pathMessage } from './path-messages.ts';
import { looksPreallocated } from './preallocation.ts';

const ARCHIVE_NAME = /\.(7z|bz2|gz|rar|tar|tgz|xz|zip|zst)$/i;

/** A partition on disk. */
export interface PartitionFiles extends TopicPartition {
  readonly directory: string;
  /** Sorted by base offset. */
  readonly segments: readonly SegmentFile[];
  /** From `log-start-offset-checkpoint`; 0 when it does not list the partition. */
  readonly checkpointedLogStart: number;
  /** Set if the partition has no segments, giving the reason. */
  readonly fault?: PartitionDirectoryProblem;
  readonly copy?: PartitionCopy;
}

/** Thrown when a path cannot be inspected. The message gives the reason and a remedy. */
export class NotALogError extends MessageError {
  override readonly name = 'NotALogError';
}

/** Thrown when a user-supplied path exists but cannot be read. */
export class UnreadableError extends NotALogError {
  readonly path: string;

  constructor(path: string, reason: Message, options?: ErrorOptions) {
    super(pathMessage('path.unreadable', { path, reason }), options);
    this.path = path;
  }
}

/** Returns the total size of the partitions' `.log` files, in bytes. */
export function sumSegmentBytes(partitions: readonly Pick<PartitionFiles, 'segments'>[]): number {
  return partitions.flatMap(({ segments }) => segments).reduce((sum, { size }) => sum + size, 0);
}

/** Returns the last component of a path. */
export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/**
 * Returns the partition of a directory that the user opened, whose name can have a suffix: `orders-0.<id>-stray`, `orders-0.bak`.
 * @see Kafka's `LocalLog.parseTopicPartitionName`
 */
export function parseOpenedDirectory(path: string): TopicPartition | undefined {
  const name = baseName(path);
  return parsePartitionName(name) ?? parsePartitionName(name.replace(/\.[^.]+$/, ''));
}

/** Returns the parent directory of a path. */
export function dirName(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash < 0 ? '.' : path.slice(0, slash) || '/';
}

/**
 * Returns the metadata of a user-supplied path.
 * @throws {NotALogError} If it is missing, inaccessible, or neither a file nor a directory.
 */
export function statUserPath(disk: Disk, path: string): DiskStat {
  const stat = accessUserPath(path, () => disk.stat(path));
  if (stat === undefined) {
    // If the parent directory lists the missing path, it is a dangling symlink.
    if (tryListDirectory(disk, dirName(path)).some(({ name }) => name === baseName(path)))
      throw new UnreadableError(path, describeUnresolvedEntry(path));
    throw new NotALogError(pathMessage('path.missing', { path }));
  }
  if (!stat.isFile && !stat.isDirectory) throw new UnreadableError(path, diskMessage('disk.specialFile'));
  return stat;
}

function accessUserPath<T>(path: string, access: () => T): T {
  try {
    return access();
  } catch (error) {
    if (!isDiskError(error)) throw error;
    throw new UnreadableError(path, describeDiskError(error), { cause: error });
  }
}

/**
 * Lists a user-supplied directory.
 * @throws {NotALogError} If it is unreadable.
 */
export function listUserDirectory(disk: Disk, path: string): readonly DiskEntry[] {
  return accessUserPath(path, () => disk.list(path));
}

function readLogStarts(disk: Disk, logDirectory: string): ReadonlyMap<string, number> {
  return readOffsetCheckpoint(disk, `${logDirectory}/log-start-offset-checkpoint`);
}

/** Returns the files of a partition directory, or undefined if it contains no Kafka files. */
function readPartitionFiles(
  disk: Disk,
  directory: string,
  {
    topicPartition,
    logStart = 0,
  }: { readonly topicPartition: TopicPartition; readonly logStart?: number | undefined },
): PartitionFiles | undefined {
  const { segments, fault } = readPartitionDirectory(disk, directory);
  if (segments.length === 0 && fault === undefined) return undefined;
  const files = { ...topicPartition, directory, segments, checkpointedLogStart: logStart };
  return fault === undefined ? files : { ...files, fault };
}

/** Returns an empty partition that reports an entry that is named like a partition but is not a directory, such as a link. */
export function toSkippedPartition(
  disk: Disk,
  directory: string,
  topicPartition: TopicPartition,
): PartitionFiles {
  const reason = corruptionMessage('lab.side.cannotRead', { reason: describeNonFile(disk, directory) });
  return {
    ...topicPartition,
    directory,
    segments: [],
    checkpointedLogStart: 0,
    fault: { kind: 'unreadable', reason, isSkipped: true },
  };
}

/**
 * Returns the partitions at `path`, sorted by topic and number, including those that are unreadable or have no
 * segments.
 * @throws {NotALogError} If the path is unreadable or contains no Kafka files.
 */
export function findPartitions(disk: Disk, path: string): readonly PartitionFiles[] {
  const walk = scanDirectories(disk, path);
  for (let step = walk.next(); ; step = walk.next()) if (step.done === true) return step.value;
}

/** Like `findPartitions`, but yields to the event loop between directories. */
export async function findPartitionsAsync(
  disk: Disk,
  path: string,
  yieldIfDue: () => Promise<void> | undefined,
): Promise<readonly PartitionFiles[]> {
  const walk = scanDirectories(disk, path);
  for (let step = walk.next(); ; step = walk.next()) {
    if (step.done === true) return step.value;
    const pause = yieldIfDue();
    if (pause !== undefined) await pause;
  }
}

/** Finds the partitions at `path`, yielding after each directory. */
function* scanDirectories(disk: Disk, path: string): Generator<void, readonly PartitionFiles[]> {
  const trimmed = path.length > 1 && path.endsWith('/') ? path.slice(0, -1) : path;
  const stat = statUserPath(disk, trimmed);
  if (!stat.isDirectory) return [toSingleSegmentPartition(disk, trimmed, stat.size)];

  const entries = listUserDirectory(disk, trimmed);
  const rootPartition = parseOpenedDirectory(trimmed);
  if (rootPartition !== undefined) {
    const logStart = readLogStarts(disk, dirName(trimmed)).get(baseName(trimmed));
    const files = readPartitionFiles(disk, trimmed, { topicPartition: rootPartition, logStart });
    if (files !== undefined) return [files];
  }
  const starts = readLogStarts(disk, trimmed);
  const partitions: PartitionFiles[] = [];
  for (const { name, isDirectory, isFile } of entries) {
    const topicPartition = isFile ? undefined : parsePartitionName(name);
    if (topicPartition === undefined) continue;
    const directory = `${trimmed}/${name}`;
    const files = isDirectory
      ? readPartitionFiles(disk, directory, { topicPartition, logStart: starts.get(name) })
      : toSkippedPartition(disk, directory, topicPartition);
    if (files !== undefined) partitions.push(files);
    yield;
  }
  if (partitions.length > 0) return partitions.sort(comparePartitions);
  throw new NotALogError(pathMessage('path.noPartitions', { path }));
}

/**
 * Returns a partition that consists of a single `.log` file or KRaft snapshot.
 * @throws {NotALogError} If the file is unreadable or not named like a segment.
 */
export function toSingleSegmentPartition(disk: Disk, path: string, size: number): PartitionFiles {
  const name = baseName(path);
  if (name === BOOTSTRAP_SNAPSHOT_FILE || parseKraftSnapshotName(name) !== undefined) {
    const segments = [{ baseOffset: 0, path, size }];
    return {
      topic: CLUSTER_METADATA,
      partition: 0,
      directory: dirName(path),
      segments,
      checkpointedLogStart: 0,
    };
  }
  const parsed = parseSegmentFileName(name);
  if (parsed?.kind !== 'log' || parsed.temporary !== '') {
    throw new NotALogError(
      pathMessage(ARCHIVE_NAME.test(name) ? 'path.unsupportedArchive' : 'path.notALog', { name }),
    );
  }
  if (matchSegmentFileName(name) === undefined) {
    throw new NotALogError(pathMessage('path.offsetTooLarge', { name }));
  }
  const openError = findOpenError(disk, path);
  if (openError !== undefined) throw new UnreadableError(path, openError);
  const directory = dirName(path);
  const topicPartition = parsePartitionName(baseName(directory)) ?? { topic: name, partition: 0 };
  const active = looksPreallocated(disk, directory, size)
    ? readPartitionDirectory(disk, directory).segments.at(-1)
    : undefined;
  return {
    ...topicPartition,
    directory,
    segments: [active?.path === path ? active : { baseOffset: parsed.baseOffset, path, size }],
    checkpointedLogStart: readLogStarts(disk, dirName(directory)).get(partitionName(topicPartition)) ?? 0,
  };
}

const PARTITION_METADATA_FILES = new Set(['leader-epoch-checkpoint', 'partition.metadata']);

/** One segment's `.log`. */
export interface SegmentFile {
  readonly baseOffset: number;
  readonly path: string;
  readonly size: number;
  /** The reason why the file cannot be opened, if any. */
  readonly openError?: Message;
  /** Set for an active segment that may end in unused space. */
  readonly isPreallocated?: boolean;
}

/**
 * The reason why a partition has no segments. `unreadable`: the directory cannot be listed. `no-log`: it has auxiliary
 * files but no `.log`.
 */
export interface PartitionDirectoryProblem {
  readonly kind: 'unreadable' | 'no-log';
  /** User-facing explanation. */
  readonly reason: Message;
  /** The file system error, if the directory is unreadable. */
  readonly cause?: Message;
  /** True if the entry is not a directory. Exports omit it instead of failing. */
  readonly isSkipped?: true;
}

export interface PartitionDirectoryListing {
  /** All directory entries. Empty if the directory cannot be listed. */
  readonly entries: readonly DiskEntry[];
  /** Sorted by base offset. As in Kafka, directories and pipes are ignored. */
  readonly segments: readonly SegmentFile[];
  /** Undefined if there are segments, or no Kafka files at all. */
  readonly fault?: PartitionDirectoryProblem;
}

/** Lists a partition directory and checks that its segments can be opened. */
export function readPartitionDirectory(disk: Disk, directory: string): PartitionDirectoryListing {
  let entries: readonly DiskEntry[];
  try {
    entries = disk.list(directory);
  } catch (error) {
    if (!isDiskError(error)) throw error;
    // A running broker renames the directory when its topic is deleted.
    if (error.code === 'ENOENT' && !hasNonUtf8Name(directory)) return { entries: [], segments: [] };
    const cause = error.code === 'ENOENT' ? describeUnresolvedEntry(directory) : describeDiskError(error);
    const reason = corruptionMessage('lab.side.cannotRead', { reason: cause });
    return { entries: [], segments: [], fault: { kind: 'unreadable', reason, cause } };
  }
  const segments = entries.flatMap((entry) => toSegmentFile(disk, directory, entry) ?? []);
  const active = segments.at(-1);
  if (active !== undefined && looksPreallocated(disk, directory, active.size))
    segments[segments.length - 1] = { ...active, isPreallocated: true };
  const fault = segments.length > 0 ? undefined : detectMissingLog(entries);
  return fault === undefined ? { entries, segments } : { entries, segments, fault };
}

/** Returns undefined if the directory entry is not a `.log` segment. */
function toSegmentFile(disk: Disk, directory: string, { name, isFile }: DiskEntry): SegmentFile | undefined {
  const parsed = matchSegmentFileName(name);
  if (parsed?.kind !== 'log') return undefined;
  const path = `${directory}/${name}`;
  const stat = tryStat(disk, path);
  // Kafka follows a link, so its segment is unreadable rather than missing.
  if (!isFile && !stat?.isLink) return undefined;
  const openError = findOpenError(disk, path);
  const segment = { baseOffset: parsed.baseOffset, path, size: stat?.isFile ? stat.size : 0 };
  return openError === undefined ? segment : { ...segment, openError };
}

/** Returns a `no-log` problem if a directory without segments still contains other partition files. */
function detectMissingLog(entries: readonly DiskEntry[]): PartitionDirectoryProblem | undefined {
  const isKafkaFile = ({ name }: DiskEntry): boolean =>
    matchSegmentFileName(name) !== undefined || PARTITION_METADATA_FILES.has(name);
  if (!entries.some(isKafkaFile)) return undefined;
  const reason = corruptionMessage('lab.side.noLog');
  return { kind: 'no-log', reason };
}

/**
 * Reads an offset checkpoint file into a map keyed by partition name. Malformed lines are skipped, and a missing or
 * unreadable file gives an empty map.
 */
export function readOffsetCheckpoint(disk: Disk, path: string): ReadonlyMap<string, number> {
  const { entries } = parseOffsetCheckpoint(tryReadText(disk, path) ?? '');
  return new Map(
    entries.filter(({ offset }) => offset >= 0n).map((entry) => [partitionName(entry), Number(entry.offset)]),
  );
}
