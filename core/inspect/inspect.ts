/**
 * Inspects a Kafka log directory, partition directory or segment, reporting each record with its transaction status.
 */

import type { Disk } from '#core/base/disk.ts';
import type { Message } from '#core/base/message.ts';
import type { Task } from '#core/base/task.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import {
  type AuxiliaryFileCorruption,
  findCorruptAuxiliaryFiles,
  toReportedCorruption,
} from './auxiliary/auxiliary-file.ts';
import { baseName, findPartitions, type PartitionFiles } from './read/partition-files.ts';
import type { PartitionReport } from './transactions/partition-report.ts';
import { reportPartition } from './transactions/partition-report.ts';

const NO_OP_TASK = { yieldIfDue: () => undefined, setRemaining: () => undefined };

/**
 * Yields a report for each partition at `path`, without writing or locking anything. For a directory, auxiliary files
 * are validated too. An unreadable file is noted in its partition's report.
 * @throws {NotALogError} If the path is unreadable or contains no Kafka files.
 * @throws {TaskCancelledError}
 */
export async function* inspect(
  disk: Disk,
  path: string,
  task: Pick<Task, 'yieldIfDue' | 'setRemaining'> = NO_OP_TASK,
): AsyncGenerator<PartitionReport, void> {
  const partitions = findPartitions(disk, path);
  task.setRemaining(
    partitions.flatMap(({ segments }) => segments).reduce((bytes, { size }) => bytes + size, 0),
  );
  const checksAuxiliaryFiles = disk.stat(path)?.isDirectory === true;
  for (const files of partitions) {
    const report = await reportPartition(disk, files, task);
    const sideFiles = checksAuxiliaryFiles
      ? [
          ...findUnreadableSegments(files, report.damage),
          ...findCorruptAuxiliaryFiles(disk, files.directory),
        ].map(toReportedCorruption)
      : [];
    yield sideFiles.length === 0 ? report : { ...report, sideFiles };
  }
}

/** Returns the segments that cannot be opened, except the one already reported as the first corruption. */
function findUnreadableSegments(
  { segments }: PartitionFiles,
  corruption: string | null,
): readonly AuxiliaryFileCorruption<Message>[] {
  return segments.flatMap(({ path, openError }) => {
    if (openError === undefined || corruption?.startsWith(`${path}: `) === true) return [];
    return [
      { file: baseName(path), damage: corruptionMessage('lab.side.cannotRead', { reason: openError }) },
    ];
  });
}
