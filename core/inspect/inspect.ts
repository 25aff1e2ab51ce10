/**
 * Inspects a Kafka log directory, partition directory or segment, reporting each record with its transaction status.
 */

import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { findPartitions, sumSegmentBytes } from './read/partition-files.ts';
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
  task.setRemaining(sumSegmentBytes(partitions));
  const checksAuxiliaryFiles = disk.stat(path)?.isDirectory === true;
  for (const files of partitions) yield await reportPartition(disk, files, task, { checksAuxiliaryFiles });
}
