/** Lists the partitions and files at an opened path. Reads only file metadata and small text files. */

import type { Disk } from '#core/base/disk.ts';
import { findFirstIndex } from '#core/base/find-first-index.ts';
import type { Task } from '#core/base/task.ts';
import { comparePartitions, parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import { matchSegmentFileName } from '#core/format/file-names.ts';
import { describeInvalidEntry, identifyAuxiliaryFile } from '../auxiliary/auxiliary-file.ts';
import { tryStat } from '../read/file-access.ts';
import { tryReadClusterId } from '../read/nested-log-directory.ts';
import {
  baseName,
  dirName,
  listUserDirectory,
  NotALogError,
  type PartitionDirectoryListing,
  type PartitionFiles,
  parseOpenedDirectory,
  readOffsetCheckpoint,
  readPartitionDirectory,
  statUserPath,
  sumSegmentBytes,
  toSingleSegmentPartition,
  toSkippedPartition,
} from '../read/partition-files.ts';
import { pathMessage } from '../read/path-messages.ts';
import { listSkippedFolders } from '../read/skipped-folders.ts';
import { reportUnreadableSegments } from '../scan/corruption.ts';
import { createInvalidEntryCorruption } from '../summary/validate-auxiliary-files.ts';
import type { CorruptionView } from '../views/corruption-views.ts';
import type { SegmentView, SourceFileKind, SourceFileView } from '../views/log-views.ts';

type SegmentFileView = SegmentView['files'][number];

/** The file listing of one partition. */
export interface ListedPartition {
  readonly files: PartitionFiles;
  /**
   * Files by segment base offset. A producer snapshot is listed under the last segment that starts at or before its
   * offset.
   */
  readonly filesBySegment: ReadonlyMap<number, readonly SegmentFileView[]>;
  /** The checkpointed high watermark, if any. */
  readonly highWatermark: number | undefined;
  /** Problems found without reading contents: unreadable files and invalid file names or types. */
  readonly corruptions: readonly CorruptionView[];
  /** Fingerprint of file sizes and modification times, used to detect changes. */
  readonly signature: string;
}

export interface PathListing {
  readonly path: string;
  readonly kind: 'log-directory' | 'partition' | 'file';
  /** Sorted by topic and partition number. */
  readonly partitions: readonly ListedPartition[];
  /** Top-level files of the directory, or the opened file itself. */
  readonly files: readonly SourceFileView[];
  /** The result of `listSkippedFolders`. */
  readonly skippedFolders: readonly string[];
  readonly isCleanlyStopped: boolean | null;
  readonly clusterId: string | null;
  readonly sizeBytes: number;
}

/** Returns a file's kind from its name, or undefined if the hex view does not support it. */
export function detectFileKind(name: string): SourceFileKind | undefined {
  const segmentKind = matchSegmentFileName(name)?.kind;
  if (segmentKind !== undefined) return segmentKind;
  if (name === 'meta.properties') return 'meta-properties';
  if (name === '.kafka_cleanshutdown') return 'clean-shutdown';
  const kind = identifyAuxiliaryFile(name)?.kind;
  return kind === 'partition.metadata' ? 'partition-metadata' : kind;
}

/**
 * Lists the log directory, partition directory or file at an absolute path.
 * @throws {NotALogError} If it contains no Kafka files.
 * @throws {TaskCancelledError}
 */
export async function listPath(disk: Disk, path: string, task: Task): Promise<PathListing> {
  const trimmed = path.length > 1 && path.endsWith('/') ? path.slice(0, -1) : path;
  const stat = statUserPath(disk, trimmed);
  if (!stat.isDirectory) return listFile(disk, trimmed, stat.size);
  const topicPartition = parseOpenedDirectory(trimmed);
  const partition =
    topicPartition === undefined
      ? undefined
      : listPartition(disk, trimmed, topicPartition, readCheckpoints(disk, dirName(trimmed)));
  if (partition !== undefined) {
    return {
      ...EMPTY_LISTING,
      path: trimmed,
      kind: 'partition',
      partitions: [partition],
      sizeBytes: sumSegmentBytes([partition.files]),
    };
  }
  return listLogDirectory(disk, trimmed, task);
}

const EMPTY_LISTING = { files: [], skippedFolders: [], isCleanlyStopped: null, clusterId: null };

async function listLogDirectory(disk: Disk, path: string, task: Task): Promise<PathListing> {
  const checkpoints = readCheckpoints(disk, path);
  const partitions: ListedPartition[] = [];
  const files: SourceFileView[] = [];
  for (const { name, isDirectory, isFile } of listUserDirectory(disk, path)) {
    // A link or special file is listed too, so that its validation reports it.
    const file = describeFile(disk, `${path}/${name}`, name);
    if (file !== undefined) files.push(file);
    const topicPartition = isFile ? undefined : parsePartitionName(name);
    const listed =
      topicPartition === undefined
        ? undefined
        : isDirectory
          ? listPartition(disk, `${path}/${name}`, topicPartition, checkpoints)
          : listSkippedEntry(disk, `${path}/${name}`, topicPartition);
    if (listed !== undefined) partitions.push(listed);
    await task.yieldIfDue();
  }
  const skippedFolders = await listSkippedFolders(disk, path, [path], task);
  if (partitions.length === 0 && files.length === 0 && skippedFolders.length === 0) {
    throw new NotALogError(pathMessage('path.noPartitions', { path: baseName(path) }));
  }
  return {
    path,
    kind: 'log-directory',
    partitions: partitions.sort((a, b) => comparePartitions(a.files, b.files)),
    files,
    skippedFolders,
    isCleanlyStopped: detectCleanShutdown(files),
    clusterId: tryReadClusterId(disk, path),
    sizeBytes: sumSegmentBytes(partitions.map((listed) => listed.files)),
  };
}

/**
 * Files that identify a broker's log directory. Without them, the directory is assumed to hold copied partitions, and
 * whether the shutdown was clean is unknown.
 */
const LOG_DIRECTORY_FILE_KINDS: ReadonlySet<SourceFileKind> = new Set([
  'clean-shutdown',
  'meta-properties',
  'offset-checkpoint',
]);

function detectCleanShutdown(files: readonly SourceFileView[]): boolean | null {
  if (!files.some(({ kind }) => LOG_DIRECTORY_FILE_KINDS.has(kind))) return null;
  return files.some(({ kind }) => kind === 'clean-shutdown');
}

/** Checkpointed offsets by partition name. */
interface Checkpoints {
  readonly logStarts: ReadonlyMap<string, number>;
  readonly highWatermarks: ReadonlyMap<string, number>;
}

function readCheckpoints(disk: Disk, logDirectory: string): Checkpoints {
  return {
    logStarts: readOffsetCheckpoint(disk, `${logDirectory}/log-start-offset-checkpoint`),
    highWatermarks: readOffsetCheckpoint(disk, `${logDirectory}/replication-offset-checkpoint`),
  };
}

function describeFile(disk: Disk, path: string, name: string): SourceFileView | undefined {
  const kind = detectFileKind(name);
  if (kind === undefined) return undefined;
  return { name, kind, sizeBytes: tryStat(disk, path)?.size ?? 0, corruption: null };
}

function listFile(disk: Disk, path: string, size: number): PathListing {
  const name = baseName(path);
  const file = describeFile(disk, path, name);
  // A `.log` opens as a partition with one segment. An unrecognised file throws here.
  const files =
    file === undefined || file.kind === 'log' ? toSingleSegmentPartition(disk, path, size) : undefined;
  const listed =
    files === undefined
      ? []
      : [addAuxiliaryFiles(disk, files, readCheckpoints(disk, dirName(files.directory)))];
  return {
    ...EMPTY_LISTING,
    path,
    kind: 'file',
    partitions: listed,
    files: file === undefined ? [] : [file],
    sizeBytes: size,
  };
}

/** Returns undefined if the directory contains no Kafka files. */
function listPartition(
  disk: Disk,
  directory: string,
  topicPartition: { readonly topic: string; readonly partition: number },
  checkpoints: Checkpoints,
): ListedPartition | undefined {
  const files = {
    ...topicPartition,
    directory,
    segments: [],
    checkpointedLogStart: checkpoints.logStarts.get(partitionName(topicPartition)) ?? 0,
  };
  const listed = addAuxiliaryFiles(disk, files, checkpoints);
  return listed.files.segments.length === 0 && listed.files.fault === undefined ? undefined : listed;
}

/** Lists an entry that is named like a partition but is not a directory, such as a symbolic link. */
function listSkippedEntry(
  disk: Disk,
  directory: string,
  topicPartition: { readonly topic: string; readonly partition: number },
): ListedPartition {
  const files = toSkippedPartition(disk, directory, topicPartition);
  const corruptions = reportUnreadableSegments(files);
  const signature = corruptions.map(({ reason }) => reason).join();
  return { files, filesBySegment: new Map(), highWatermark: undefined, corruptions, signature };
}

/** Adds a partition's auxiliary files from one directory listing. Also adds its segments if `files` has none. */
function addAuxiliaryFiles(
  disk: Disk,
  files: PartitionFiles,
  { highWatermarks }: Checkpoints,
): ListedPartition {
  const { directory } = files;
  const folder = readPartitionDirectory(disk, directory);
  const found = groupFiles(disk, directory, folder);
  const hasExplicitSegments = files.segments.length > 0;
  const { fault } = folder;
  const segments = hasExplicitSegments ? files.segments : folder.segments;
  const baseOffsets = segments.map(({ baseOffset }) => baseOffset);
  const filesBySegment = new Map(baseOffsets.map((base) => [base, [] as SegmentFileView[]]));
  for (const [base, views] of found.byBase) {
    const owner = baseOffsets[findFirstIndex(baseOffsets, (candidate) => candidate > base) - 1];
    if (owner !== undefined) filesBySegment.get(owner)?.push(...views);
  }
  for (const views of filesBySegment.values()) views.push(...found.shared);
  const all =
    hasExplicitSegments || fault === undefined ? { ...files, segments } : { ...files, segments, fault };
  const corruptions = hasExplicitSegments ? [] : [...reportUnreadableSegments(all), ...found.corruptions];
  return {
    files: all,
    filesBySegment,
    highWatermark: highWatermarks.get(partitionName(files)),
    corruptions,
    signature: found.signature + corruptions.map(({ file, reason }) => `${file} ${reason}\n`).join(''),
  };
}

/** Groups a partition's files by the base offset in their names. Files without one go into `shared`. */
function groupFiles(disk: Disk, directory: string, { entries }: PartitionDirectoryListing) {
  const byBase = new Map<number, SegmentFileView[]>();
  const shared: SegmentFileView[] = [];
  const corruptions: CorruptionView[] = [];
  let signature = '';
  for (const entry of entries) {
    const { name } = entry;
    const problem = describeInvalidEntry(disk, directory, entry);
    if (problem !== undefined) corruptions.push(createInvalidEntryCorruption(name, problem));
    const kind = entry.isFile ? detectFileKind(name) : undefined;
    const stat = kind === undefined ? undefined : tryStat(disk, `${directory}/${name}`);
    // The file may have been deleted since the listing.
    if (kind === undefined || stat === undefined) continue;
    const view = { name, kind: kind as SegmentFileView['kind'], sizeBytes: stat.size };
    signature += `${name} ${stat.size} ${stat.modifiedMs}\n`;
    const base = matchSegmentFileName(name)?.baseOffset;
    if (base === undefined) shared.push(view);
    else byBase.getOrInsert(base, []).push(view);
  }
  return { byBase, shared, corruptions, signature };
}
