/**
 * Prevents silently incomplete snapshots: an unreadable file in a selected partition fails the export. Files that a
 * Kafka broker could not load, such as those with invalid names, are excluded and reported instead.
 */
import type { Disk, DiskEntry } from '#core/base/disk.ts';
import type { Message } from '#core/base/message.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import {
  matchSegmentFileName,
  parseKraftSnapshotName,
  parseSegmentFileName,
  SWAP_SUFFIX,
} from '#core/format/file-names.ts';
import { describeInvalidName, identifyAuxiliaryFile } from '#core/inspect/auxiliary/auxiliary-file.ts';
import { describeNonFile, findOpenError, tryListDirectory } from '#core/inspect/read/file-access.ts';
import { baseName, type PartitionFiles, UnreadableError } from '#core/inspect/read/partition-files.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import { CLEAN_SHUTDOWN_FILE } from '#core/log/directory/log-directory.ts';
import { META_PROPERTIES_FILE } from '#core/log/directory/meta-properties.ts';

const METADATA_FILES = new Set([CLEAN_SHUTDOWN_FILE, META_PROPERTIES_FILE, 'fencepost.json']);

/**
 * Checks the metadata and checkpoint files of a log directory.
 * @throws {NotALogError} If one is unreadable.
 */
export function assertDirectoryReadable(disk: Disk, directory: string): void {
  for (const entry of tryListDirectory(disk, directory)) {
    const isKafkaFile =
      METADATA_FILES.has(entry.name) || identifyAuxiliaryFile(entry.name)?.kind === 'offset-checkpoint';
    if (isKafkaFile) assertFileReadable(disk, directory, entry);
  }
}

/**
 * Checks a partition directory and its Kafka files.
 * @throws {NotALogError} If one is unreadable.
 */
export function assertPartitionReadable(disk: Disk, { directory, fault }: PartitionFiles): void {
  if (fault?.cause !== undefined) {
    throw new UnreadableError(directory, fault.cause);
  }
  for (const entry of tryListDirectory(disk, directory))
    if (isLoadedByKafka(entry.name)) assertFileReadable(disk, directory, entry);
}

/** Returns whether Kafka loads a file of this name from a partition directory. Files that await deletion are not loaded. */
export function isLoadedByKafka(name: string): boolean {
  return (
    parseSegmentFileName(name)?.temporary === SWAP_SUFFIX ||
    matchSegmentFileName(name) !== undefined ||
    identifyAuxiliaryFile(name) !== undefined ||
    parseKraftSnapshotName(name) !== undefined
  );
}

/** @throws {NotALogError} If the entry is not a readable regular file. */
export function assertFileReadable(disk: Disk, directory: string, { name, isFile }: DiskEntry): void {
  const path = `${directory}/${name}`;
  const reason = isFile ? findOpenError(disk, path) : describeNonFile(disk, path);
  if (reason !== undefined) throw new UnreadableError(path, reason);
}

/** Reports exclusions from a snapshot: a partition without segments, and files with names that Kafka cannot use. */
export function checkExcludedFiles(disk: Disk, files: PartitionFiles): readonly SnapshotCheck[] {
  const name = partitionName(files);
  const fileChecks = tryListDirectory(disk, files.directory).flatMap(({ name: file, isFile }) => {
    const reason = isFile ? describeInvalidName(file) : undefined;
    return reason === undefined ? [] : [createExclusionCheck(`${name}/${file}`, reason)];
  });
  return files.fault === undefined
    ? fileChecks
    : [createExclusionCheck(baseName(files.directory), files.fault.reason), ...fileChecks];
}

/** Reports the links and special files in a partition directory, which are never read. I/O errors propagate. */
export function checkSkippedEntries(disk: Disk, files: PartitionFiles): readonly SnapshotCheck[] {
  return disk
    .list(files.directory)
    .filter(({ isFile, isDirectory }) => !isFile && !isDirectory)
    .map(({ name }) =>
      createExclusionCheck(
        `${partitionName(files)}/${name}`,
        describeNonFile(disk, `${files.directory}/${name}`),
      ),
    );
}

/** Reports a file that a snapshot omits. */
export function createExclusionCheck(file: string, reason: Message): SnapshotCheck {
  return { check: 'leftOut', outcome: 'bad', params: { file, reason: reason.text }, messages: { reason } };
}
