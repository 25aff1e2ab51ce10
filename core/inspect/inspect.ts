/**
 * Inspects a Kafka log directory, partition directory or segment, reporting each record with its transaction status.
 */

import type { Disk } from '#core/base/disk.ts';
import type { Task, YieldingTask } from '#core/base/task.ts';
import { findSourcePartitions, listCopyNotes } from './cluster-copies.ts';
import { createFileReader } from './pages/file-partition-reader.ts';
import { loadSchemaDecoder, SCHEMAS_PARTITION } from './payload/schema-registry.ts';
import { type PartitionFiles, sumSegmentBytes } from './read/partition-files.ts';
import { searchRecords } from './search-records.ts';
import type { PartitionReport } from './transactions/partition-report.ts';
import { reportPartition } from './transactions/partition-report.ts';
import type { SearchView } from './views/record-views.ts';

/** Chooses the partitions to read, and their order. */
export type SelectPartitions = (all: readonly PartitionFiles[]) => readonly PartitionFiles[];

const NO_OP_TASK = { yieldIfDue: () => undefined, setRemaining: () => undefined };

/**
 * Yields a report for each partition at `path`, without writing or locking anything. For a directory, auxiliary files
 * are validated too. An unreadable file is noted in its partition's report. `decodesPayloads` adds `RecordReport.decoded`, and
 * previews long contents among their neighbours.
 * @throws {NotALogError} If the path is unreadable or contains no Kafka files.
 * @throws {TaskCancelledError}
 */
export async function* inspect(
  disk: Disk,
  path: string,
  task: Pick<Task, 'yieldIfDue' | 'setRemaining'> = NO_OP_TASK,
  {
    select = (all) => all,
    decodesPayloads = false,
  }: { readonly select?: SelectPartitions; readonly decodesPayloads?: boolean } = {},
): AsyncGenerator<PartitionReport, void> {
  const all = await findSourcePartitions(disk, path, task);
  const partitions = select(all);
  const decoding = decodesPayloads ? { schemas: await loadSchemas(disk, all, task) } : undefined;
  task.setRemaining(sumSegmentBytes(partitions));
  const checksAuxiliaryFiles = disk.stat(path)?.isDirectory === true;
  for (const files of partitions)
    yield await reportPartition(disk, files, task, { checksAuxiliaryFiles, decoding });
}

/** Runs `searchRecords` on the files at `path`. @throws The errors of `inspect`. */
export async function searchFiles(
  disk: Disk,
  {
    path,
    select,
    ...query
  }: {
    readonly path: string;
    readonly select: SelectPartitions;
    readonly text: string;
    readonly matchesMax: number;
  },
  task: Task,
): Promise<SearchView> {
  const all = await findSourcePartitions(disk, path, task);
  const partitions = select(all).map((files) => ({ ...files, sizeBytes: sumSegmentBytes([files]) }));
  const schemas = await loadSchemas(disk, all, task);
  const view = await searchRecords(
    { ...query, partitions, open: (files) => ({ ...openForScan(disk, files), schemas }) },
    task,
  );
  const notes = listCopyNotes(partitions);
  return notes.length === 0 ? view : { ...view, notes };
}

async function loadSchemas(disk: Disk, all: readonly PartitionFiles[], task: YieldingTask) {
  const files = all.find(({ topic }) => topic === SCHEMAS_PARTITION.topic);
  return files && loadSchemaDecoder(openForScan(disk, files), task);
}

/** Opens a partition for a full scan, which needs no list of open transactions. */
function openForScan(disk: Disk, files: PartitionFiles) {
  return createFileReader({
    disk,
    files,
    logStartOffset: files.checkpointedLogStart,
    openTransactions: async () => [],
  });
}
