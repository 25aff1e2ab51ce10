import type { ArchiveCodecs } from '#core/base/archive-codecs.ts';
import type { Task } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import { baseName } from '#core/inspect/read/partition-files.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { ExportScope, SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import { exportRecords } from '#core/snapshot/save/export-records.ts';
import { trackProgress, writeFile, writeZip } from '#core/snapshot/save/write-file.ts';
import { readPrefix, referenceFileIfExists } from '#core/snapshot/source/log-snapshot.ts';
import { snapshotLiveLogs } from '#core/snapshot/source/snapshot-live-logs.ts';
import type { PartitionSegments } from '#core/snapshot/summary/summarize-partition.ts';
import type { SnapshotServiceContext } from './snapshot-service-context.ts';

/** Identifies the partition, segment or record range to export. */
export interface LogPartSelection {
  readonly topic: string;
  readonly partition: number;
  /** ID of an opened log source; omitted for the lab's own log. */
  readonly opened?: string | undefined;
  readonly part: ExportScope;
}

interface LogPartExport extends LogPartSelection {
  readonly path: string;
  readonly task: Task;
}

/**
 * Writes part of a log to a file and returns the problems found. A live log is exported up to its current log end
 * offset.
 * @throws {LabError} If the partition or segment does not exist. Also throws on cancellation, on a disk error, or if a
 *   source file changes during the export.
 */
export async function exportLogPart(
  lab: SnapshotServiceContext,
  packing: ArchiveCodecs,
  request: LogPartExport,
): Promise<readonly SnapshotCheck[]> {
  if (request.opened !== undefined)
    return exportFromOpenedSource(lab, packing, { ...request, opened: request.opened });
  const { topic, partition, part } = request;
  if (part.kind === 'partition') {
    await exportLivePartition(lab, packing, request);
    return [];
  }
  const release = await lab.broker.logs.hold();
  try {
    const captured = lab.log(topic, partition).capture();
    const segments = captured.segments.map(({ baseOffset, sizeBytes: size }) => ({
      baseOffset,
      size,
      path: `${captured.directory}/${segmentFileName(baseOffset, 'log')}`,
    }));
    const files = { segments, checkpointedLogStart: captured.logStartOffset };
    return await exportFromFiles(lab, { ...request, part }, { files, logEndOffset: captured.logEndOffset });
  } finally {
    release();
  }
}

async function exportFromOpenedSource(
  lab: SnapshotServiceContext,
  packing: ArchiveCodecs,
  request: LogPartExport & { readonly opened: string },
): Promise<readonly SnapshotCheck[]> {
  const { topic, partition, opened, part, path, task } = request;
  const { disk } = lab.platform;
  const files = await lab.opened.get(opened).files.findPartition({ topic, partition });
  if (part.kind !== 'partition') return exportFromFiles(lab, { ...request, part }, { files });
  const found = disk
    .list(files.directory)
    .filter(({ isFile }) => isFile)
    .flatMap(({ name }) =>
      referenceFileIfExists(disk, `${files.directory}/${name}`, `${partitionName(files)}/${name}`),
    );
  await writeZip({ disk, packing, path, task }, found);
  return [];
}

async function exportLivePartition(
  lab: SnapshotServiceContext,
  packing: ArchiveCodecs,
  { topic, partition, path, task }: LogPartExport,
): Promise<void> {
  const { disk, clock } = lab.platform;
  const selectedName = partitionName({ topic, partition });
  lab.log(topic, partition);
  const selects = (candidate: { topic: string; partition: number }): boolean =>
    partitionName(candidate) === selectedName;
  const snapshot = await snapshotLiveLogs({
    disk,
    clock,
    logs: lab.broker.logs,
    selects,
    // A single-partition export includes no coordinator state.
    decided: () => [],
  });
  try {
    const files = snapshot.files.filter((file) => file.path.startsWith(`${selectedName}/`));
    await writeZip({ disk, packing, path, task }, files);
  } finally {
    snapshot.release();
  }
}

/** Exports a segment or a record range. */
async function exportFromFiles(
  lab: SnapshotServiceContext,
  request: LogPartExport & { readonly part: Exclude<ExportScope, { readonly kind: 'partition' }> },
  { files, logEndOffset = Infinity }: { readonly files: PartitionSegments; readonly logEndOffset?: number },
): Promise<readonly SnapshotCheck[]> {
  const { topic, partition, part, path, task } = request;
  const { disk } = lab.platform;
  if (part.kind === 'segment') {
    const segment = files.segments.find(({ baseOffset }) => baseOffset === part.baseOffset);
    if (segment === undefined) {
      throw labError(
        'NO_SUCH_SEGMENT',
        labMessage('lab.noSegment', { partition: `${topic}-${partition}`, segment: part.baseOffset }),
      );
    }
    task.beginPhase('logs', segment.size);
    await writeFile(disk, path, {
      pieces: trackProgress(readPrefix(disk, segment.path, segment.size), task),
      kind: 'log',
      task,
    });
    return [];
  }
  const checks: SnapshotCheck[] = [];
  const chunks = exportRecords({
    disk,
    files,
    format: part.format,
    fromOffset: Math.max(part.fromOffset, files.checkpointedLogStart),
    toOffset: Math.min(part.toOffset ?? Infinity, logEndOffset),
    task,
    onCorruption: ({ file, position, reason }) => {
      const params = { file: baseName(file), position, reason: reason.text };
      checks.push({ check: 'recordsEnd', outcome: 'bad', params, messages: { reason } });
    },
  });
  await writeFile(disk, path, { pieces: chunks, kind: part.format, task });
  return checks;
}
