/**
 * Takes a log snapshot of a directory that is not in use, without modifying or locking it. After a clean shutdown,
 * files are copied unchanged. After a crash, logs are copied up to their last valid batch, with only the auxiliary
 * files that Kafka's recovery would trust; a broker rebuilds the rest.
 */

import type { ArchiveCodecs } from '#core/base/archive-codecs.ts';
import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import {
  LEADER_EPOCH_FILE,
  PARTITION_METADATA_FILE,
  parseSegmentFileName,
  SWAP_SUFFIX,
} from '#core/format/file-names.ts';
import { formatPartitionMetadata, readTopicId } from '#core/format/partition-metadata.ts';
import { findSourcePartitions } from '#core/inspect/cluster-copies.ts';
import { describeNonFile } from '#core/inspect/read/file-access.ts';
import {
  findLogDirectories,
  listSkippedEntries,
  toRelativePath,
} from '#core/inspect/read/nested-log-directory.ts';
import { baseName, type PartitionFiles, sumSegmentBytes } from '#core/inspect/read/partition-files.ts';
import { listSkippedFolders } from '#core/inspect/read/skipped-folders.ts';
import { tryReadProducerSnapshot } from '#core/inspect/summary/auxiliary-state.ts';
import type { SnapshotCheck, SnapshotPartitionView } from '#core/lab-api/views/snapshot-views.ts';
import { HIGH_WATERMARK_CHECKPOINT, RECOVERY_POINT_CHECKPOINT } from '#core/log/directory/checkpoint-file.ts';
import { CLEAN_SHUTDOWN_FILE, LOCK_FILE } from '#core/log/directory/log-directory.ts';
import {
  DEFAULT_META_PROPERTIES,
  formatMetaProperties,
  META_PROPERTIES_FILE,
  readClusterId,
  readMetaProperties,
} from '#core/log/directory/meta-properties.ts';
import { importClusterState } from '#core/log/kraft/import-state.ts';
import { CLUSTER_METADATA } from '#core/protocol/internal-topics.ts';
import { parseEpochCheckpoint } from '#core/protocol/stored/text-files.ts';
import { uuidFromBytes } from '#core/protocol/uuid.ts';
import { snapshotMessage } from '../snapshot-messages.ts';
import {
  assertDirectoryReadable,
  assertPartitionReadable,
  checkExcludedFiles,
  createExclusionCheck,
} from './assert-readable.ts';
import {
  createCheckpoint,
  createCheckpointFiles,
  createClusterFile,
  createLogStartCheckpoint,
  findClusterState,
} from './directory-files.ts';
import {
  createPartitionScanner,
  type ExportRange,
  planAfterCleanShutdown,
  planAfterCrash,
} from './export-planner.ts';
import {
  createMemoryFile,
  isCoordinatorTopic,
  type LogSnapshot,
  mapMissingFileError,
  type PartitionFilter,
  referenceFileIfExists,
  referenceFilePrefix,
  SnapshotChangedError,
  type SnapshotFile,
} from './log-snapshot.ts';
import {
  checkIncompleteTransactions,
  readPreparedTransactions,
  type ScannedLog,
} from './prepared-transactions.ts';
import { copyOriginChecks, createOriginOffsetCopier, type SnapshotOrigin } from './snapshot-origin.ts';

export interface DirectorySnapshotOptions {
  readonly disk: Disk;
  readonly codecs: ArchiveCodecs;
  readonly directory: string;
  readonly partitionFilter: PartitionFilter;
  readonly nowMs: number;
  readonly task: Task;
  /** The snapshot of a running cluster from which the directory was extracted. Its files only resemble a clean shutdown. */
  readonly origin?: SnapshotOrigin | undefined;
  /** True for an extracted snapshot that has steps but no partitions, which is not an error. */
  readonly hasOnlySteps?: boolean;
}

/**
 * Scans a log directory, or those of one cluster, and returns the files to export. I/O errors propagate.
 * @throws {SnapshotChangedError} If a running process holds the directory's lock, or a file disappears.
 * @throws {NotALogError} If there are no logs, or a selected partition is unreadable.
 */
export async function snapshotDirectory(source: DirectorySnapshotOptions): Promise<LogSnapshot> {
  const { disk, directory } = source;
  try {
    return await buildSnapshot(source);
  } catch (error) {
    // A file that disappears after listing means that a process without the lock is rolling, deleting or compacting
    // segments.
    throw disk.exists(directory) ? mapMissingFileError(error, directory) : error;
  }
}

async function buildSnapshot(source: DirectorySnapshotOptions): Promise<LogSnapshot> {
  const { disk, directory, partitionFilter, task, origin } = source;
  const directories = await findLogDirectories(disk, directory, task);
  const [firstDirectory = directory] = directories;
  const isCleanNow = () => directories.every((each) => disk.exists(`${each}/${CLEAN_SHUTDOWN_FILE}`));
  for (const each of directories) assertNotLocked(disk, each);
  const isClean = isCleanNow();
  const ranges: ExportRange[] = [];
  const exclusions = await checkSkippedEntries(source, directories);
  const found = source.hasOnlySteps ? [] : await findSourcePartitions(disk, directory, task);
  for (const each of directories) assertDirectoryReadable(disk, each);
  const scan = createPartitionScanner(source, isClean);
  task.beginPhase('read', sumSegmentBytes(found.filter(partitionFilter)));
  for (const files of found) {
    if (!partitionFilter(files) || isMetadataTopic(files.topic)) continue;
    // A snapshot is one log directory, which cannot hold two topics of one name.
    const conflict = files.copy?.notes?.find(({ key }) => key === 'path.topicIdConflict');
    if (conflict !== undefined) {
      exclusions.push(createExclusionCheck(toRelativePath(directory, files.directory), conflict));
      continue;
    }
    assertPartitionReadable(disk, files);
    exclusions.push(...checkExcludedFiles(disk, files));
    if (files.segments.length === 0) continue;
    const range = await (isClean ? planAfterCleanShutdown : planAfterCrash)(source, await scan(files));
    if (!isCoordinatorTopic(files.topic) || range.logEndOffset > 0) ranges.push(range);
  }
  const scanned = ranges.map(toValidPrefix);
  const decided = await readPreparedTransactions(disk, scanned, task);
  const openProducers = new Map(scanned.map((log) => [partitionName(log), log.openProducers]));
  const applyOrigin = createOriginOffsetCopier(origin);
  const exported = ranges.map((range) => ({ range, view: applyOrigin(toManifestPartition(range)) }));
  const partitions = exported.map(({ view }) => view);
  const shutdownCheck: SnapshotCheck = {
    check: isClean ? 'closedInOrder' : 'notClosedInOrder',
    outcome: isClean ? 'good' : 'note',
    params: { partitions: ranges.length },
  };
  const checks: SnapshotCheck[] = [
    ...(origin === undefined ? [shutdownCheck] : copyOriginChecks(origin, partitions)),
    ...checkTopicIds(disk, ranges),
    ...checkIncompleteTransactions([...openProducers.values()].flat(), decided),
    ...ranges.flatMap(({ truncations }) => truncations),
    ...new Set(ranges.flatMap(({ corruptions }) => corruptions)),
    ...(isClean ? [] : ranges.flatMap((range) => checkEpochCheckpoint(disk, range))),
    ...exclusions,
  ];
  const files = [
    ...(await collectClusterFiles(source, firstDirectory, isClean)),
    ...createCheckpoints(source, exported, isClean),
    ...ranges.flatMap((range) => [
      ...(isClean ? collectFilesAfterCleanShutdown(disk, range) : collectFilesAfterCrash(disk, range)),
      ...createTopicIdFiles(source, range.files),
    ]),
  ];
  return {
    point: origin?.point ?? (isClean ? 'closed' : 'crashed'),
    capturedAtMs: origin?.createdAtMs,
    clusterId: readClusterId(disk, firstDirectory),
    partitions,
    files,
    checks,
    decided,
    openProducers,
    assertUnchanged: () => {
      for (const each of directories) assertNotLocked(disk, each);
      const isSame = isClean === isCleanNow();
      const hasSizeChanged = ranges.some(({ files: { segments } }) =>
        segments.some(({ path, size }) => disk.stat(path)?.size !== size),
      );
      if (!isSame || hasSizeChanged) {
        throw new SnapshotChangedError(snapshotMessage('snapshot.sourceChanged', { directory }));
      }
    },
    release: () => undefined,
  };
}

async function checkSkippedEntries(
  { disk, directory, task }: DirectorySnapshotOptions,
  directories: readonly string[],
): Promise<SnapshotCheck[]> {
  const links = listSkippedEntries(disk, directory, directories).map((path) =>
    createExclusionCheck(toRelativePath(directory, path), describeNonFile(disk, path)),
  );
  // The folders are only counted, because their names could reveal topics that are not selected.
  const count = (await listSkippedFolders(disk, directory, directories, task)).length;
  return count === 0 ? links : [...links, { check: 'foldersOmitted', outcome: 'note', params: { count } }];
}

function assertNotLocked(disk: Disk, directory: string): void {
  const holder = disk.lockHolder(`${directory}/${LOCK_FILE}`);
  if (holder === undefined) return;
  throw new SnapshotChangedError(snapshotMessage('snapshot.sourceLocked', { directory, holder }));
}

/** Returns true for the KRaft metadata log, which is not exported. */
export function isMetadataTopic(topic: string): boolean {
  return topic === CLUSTER_METADATA;
}

/** Returns the part of a partition before its first corruption. */
function toValidPrefix({ files, summary }: ExportRange): ScannedLog {
  const segments = files.segments
    .slice(0, summary.validBytes.length)
    .map((segment, i) => ({ ...segment, size: summary.validBytes[i] ?? 0 }));
  return { ...files, segments, openProducers: summary.openProducers };
}

function toManifestPartition({ files, summary, ...planned }: ExportRange): SnapshotPartitionView {
  return {
    topic: files.topic,
    partition: files.partition,
    isInternal: isCoordinatorTopic(files.topic),
    logStartOffset: summary.logStartOffset,
    lastStableOffset: planned.lastStableOffset,
    highWatermark: planned.logEndOffset,
    logEndOffset: planned.logEndOffset,
    sizeBytes: planned.keptBytes.reduce((sum, bytes) => sum + bytes, 0),
  };
}

/** Returns the files that describe the directory as a whole: its IDs, its settings and the clean shutdown marker. */
async function collectClusterFiles(
  source: DirectorySnapshotOptions,
  directory: string,
  isClean: boolean,
): Promise<readonly SnapshotFile[]> {
  const { disk, nowMs, task } = source;
  const copy = (name: string) => referenceFileIfExists(disk, `${directory}/${name}`, name);
  const meta = readMetaProperties(disk, directory);
  const stored = await findClusterState(disk, source.directory, task);
  const { state } = await importClusterState(disk, directory, {
    stored,
    task: { yieldIfDue: task.yieldIfDue },
  });
  return [
    // Always export a KRaft (version 1) `meta.properties`, generating one if the source has another version or none.
    ...(meta?.version === 1
      ? copy(META_PROPERTIES_FILE)
      : [
          createMemoryFile(
            META_PROPERTIES_FILE,
            formatMetaProperties(meta ?? DEFAULT_META_PROPERTIES),
            nowMs,
          ),
        ]),
    ...(isClean ? copy(CLEAN_SHUTDOWN_FILE) : []),
    ...createClusterFile(state, source),
  ];
}

/** Creates the checkpoints. After a crash, only recovery points and log start offsets are kept; see `ExportRange`. */
function createCheckpoints(
  { disk, directory, nowMs }: DirectorySnapshotOptions,
  exported: readonly { readonly range: ExportRange; readonly view: SnapshotPartitionView }[],
  isClean: boolean,
): readonly SnapshotFile[] {
  const partitions = exported.map(({ range, view }) => ({
    ...view,
    firstSegmentOffset: range.files.segments[0]?.baseOffset ?? 0,
    recoveryPoint: range.recoveryPoint,
  }));
  if (isClean)
    return createCheckpointFiles(disk, directory, partitions, nowMs).filter(
      // Write a high watermark checkpoint only if the source has one, because Kafka trusts it on startup.
      ({ path }) => path !== HIGH_WATERMARK_CHECKPOINT || disk.exists(`${directory}/${path}`),
    );
  const flushed = partitions.filter(({ recoveryPoint }) => recoveryPoint > 0);
  const recovery = createCheckpoint(
    RECOVERY_POINT_CHECKPOINT,
    flushed,
    nowMs,
    (entry) => entry.recoveryPoint,
  );
  return [...(flushed.length === 0 ? [] : [recovery]), createLogStartCheckpoint(partitions, nowMs)];
}

/** Returns the partition files that Kafka reads, unchanged. Files pending deletion are excluded. */
function collectFilesAfterCleanShutdown(disk: Disk, { files }: ExportRange): readonly SnapshotFile[] {
  const folder = partitionName(files);
  return disk.list(files.directory).flatMap(({ name, isDirectory }) => {
    if (isDirectory || name === PARTITION_METADATA_FILE) return [];
    const parsed = parseSegmentFileName(name);
    const isRead = parsed === undefined ? name === LEADER_EPOCH_FILE : isInUse(parsed.temporary);
    return isRead ? referenceFileIfExists(disk, `${files.directory}/${name}`, `${folder}/${name}`) : [];
  });
}

/**
 * Returns true if a file has no temporary suffix, or has `.swap`, which Kafka removes by renaming the file at the next
 * startup.
 */
function isInUse(temporary: string): boolean {
  return temporary === '' || temporary === SWAP_SUFFIX;
}

function collectFilesAfterCrash(
  disk: Disk,
  { files, keptBytes, flushedSegmentCount }: ExportRange,
): readonly SnapshotFile[] {
  const folder = partitionName(files);
  const logs = keptBytes.flatMap((sizeBytes, i) => {
    const segment = files.segments[i];
    if (segment === undefined) return [];
    const path = `${folder}/${baseName(segment.path)}`;
    return [referenceFilePrefix(disk, segment.path, { path, sizeBytes })];
  });
  const baseOffsets = files.segments.slice(0, logs.length).map(({ baseOffset }) => baseOffset);
  const flushedBaseOffsets = new Set(baseOffsets.slice(0, flushedSegmentCount));
  const auxiliaryFiles = disk.list(files.directory).flatMap(({ name }) => {
    const path = `${files.directory}/${name}`;
    const copyUnchanged = () => referenceFileIfExists(disk, path, `${folder}/${name}`);
    if (name === LEADER_EPOCH_FILE) return isValidEpochCheckpoint(disk, path) ? copyUnchanged() : [];
    const parsed = parseSegmentFileName(name);
    // Kafka completes an interrupted swap before recovery.
    if (parsed?.temporary === SWAP_SUFFIX) return copyUnchanged();
    if (parsed === undefined || parsed.temporary !== '' || parsed.kind === 'log') return [];
    if (parsed.kind !== 'snapshot') return flushedBaseOffsets.has(parsed.baseOffset) ? copyUnchanged() : [];
    const isKept =
      baseOffsets.includes(parsed.baseOffset) && tryReadProducerSnapshot(disk, path) !== undefined;
    return isKept ? copyUnchanged() : [];
  });
  return [...logs, ...auxiliaryFiles];
}

/**
 * Validates a leader epoch checkpoint. A malformed one always fails Kafka's startup, whereas recovery rebuilds a
 * missing one.
 */
export function isValidEpochCheckpoint(disk: Disk, path: string): boolean {
  const { entries, problem } = parseEpochCheckpoint(disk.readFile(path).toString('utf8'));
  return problem === null && entries.every(({ epoch, startOffset }) => epoch >= 0 && startOffset >= 0n);
}

/** Reports a malformed leader epoch checkpoint that is excluded after an unclean shutdown. */
function checkEpochCheckpoint(disk: Disk, { files }: ExportRange): readonly SnapshotCheck[] {
  const path = `${files.directory}/${LEADER_EPOCH_FILE}`;
  if (!disk.exists(path) || isValidEpochCheckpoint(disk, path)) return [];
  const file = `${partitionName(files)}/${LEADER_EPOCH_FILE}`;
  return [createExclusionCheck(file, corruptionMessage('lab.side.endsStart'))];
}

/**
 * Returns a partition's `partition.metadata` for export. Current brokers require a topic ID, so if there is none
 * (before Kafka 2.8), one is derived from the topic name.
 */
function createTopicIdFiles(
  { disk, codecs, nowMs }: DirectorySnapshotOptions,
  files: PartitionFiles,
): readonly SnapshotFile[] {
  const path = `${partitionName(files)}/${PARTITION_METADATA_FILE}`;
  const topicId = readTopicId(disk, files.directory);
  if (topicId !== undefined)
    return referenceFileIfExists(disk, `${files.directory}/${PARTITION_METADATA_FILE}`, path);
  const digest = codecs.sha256();
  digest.update(Buffer.from(`fencepost topic id of ${files.topic}`));
  const bytes = Buffer.from(digest.hex().slice(0, 32), 'hex');
  bytes.writeUInt8((bytes.readUInt8(6) & 0x0f) | 0x40, 6);
  bytes.writeUInt8((bytes.readUInt8(8) & 0x3f) | 0x80, 8);
  // Kafka's topic IDs never start with a dash in base64.
  bytes.writeUInt8(bytes.readUInt8(0) & 0x7f, 0);
  return [createMemoryFile(path, formatPartitionMetadata(uuidFromBytes(bytes)), nowMs)];
}

/** Reports the topics for which an ID was generated. */
function checkTopicIds(disk: Disk, ranges: readonly ExportRange[]): readonly SnapshotCheck[] {
  const withoutId = ranges.filter(({ files }) => readTopicId(disk, files.directory) === undefined);
  const topics = new Set(withoutId.map(({ files }) => files.topic));
  return [...topics].map((topic) => ({ check: 'topicIdMade', outcome: 'note', params: { topic } }));
}
