import type { ArchiveCodecs } from '#core/base/archive-codecs.ts';
import type { Disk } from '#core/base/disk.ts';
import type { Platform } from '#core/base/platform.ts';
import type { Task } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { baseName } from '#core/inspect/read/partition-files.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { ExportScope, SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import { exportRecords } from '#core/snapshot/save/export-records.ts';
import { trackProgress, writeFile, writeZip } from '#core/snapshot/save/write-file.ts';
import {
  assertFileReadable,
  checkSkippedEntries,
  isLoadedByKafka,
} from '#core/snapshot/source/assert-readable.ts';
import type { CapturedPartition } from '#core/snapshot/source/captured-logs.ts';
import { readPrefix, referenceFileIfExists, type SnapshotFile } from '#core/snapshot/source/log-snapshot.ts';
import { isMetadataTopic } from '#core/snapshot/source/snapshot-directory.ts';
import { checkTrimmed, trimLog } from '#core/snapshot/source/trim-logs.ts';
import { type Cluster, requireCapability } from '../cluster/cluster.ts';
import { downloadPartitions } from '../sources/capture/remote-export.ts';
import type { Source } from '../sources/source.ts';

/** Identifies the partition, segment or record range to export. */
export interface LogPartSelection {
  readonly topic: string;
  readonly partition: number;
  /** ID of a log source; omitted for the lab's own log. */
  readonly source?: string | undefined;
  readonly part: ExportScope;
}

/** The parts of `Lab` that an export reads from. */
export interface LogExportContext {
  readonly platform: Platform;
  readonly cluster: Cluster;
  getSource(ref: SourceRef): Promise<Source>;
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
  lab: LogExportContext,
  {
    codecs,
    createTempDirectory,
  }: { readonly codecs: ArchiveCodecs; readonly createTempDirectory: () => string },
  request: LogPartExport,
): Promise<readonly SnapshotCheck[]> {
  const { topic, partition, source, part, path, task } = request;
  if (isMetadataTopic(topic)) throw labError('BAD_INPUT', labMessage('lab.metadataNotExported'));
  const { disk } = lab.platform;
  const name = partitionName(request);
  const isSelected = (candidate: TopicPartition): boolean => partitionName(candidate) === name;
  const zip = async (files: readonly SnapshotFile[], logStartOffset = 0) => {
    const directory = createTempDirectory();
    try {
      const trimmed = await trimLog(
        { ...lab.platform, task, directory },
        { topic, partition, logStartOffset },
        files,
      );
      await writeZip({ disk, codecs, path, task }, trimmed?.files ?? files);
      return trimmed ? [checkTrimmed(1), ...trimmed.omissions] : [];
    } finally {
      await disk.removeAsync(directory);
    }
  };
  const requireFound = <T>(found: T | undefined): T => {
    if (found !== undefined) return found;
    throw labError(
      'NO_SUCH_PARTITION',
      labMessage('lab.noPartition', { partition: name }),
      'hint.selectAnother',
    );
  };
  if (source !== undefined) {
    const { disk: sourceDisk, findPartition } = requireFound((await lab.getSource({ source })).logs.files);
    const files = await findPartition({ topic, partition });
    const skipped = checkSkippedEntries(sourceDisk, files);
    if (part.kind !== 'partition') {
      const checks = await exportFromFiles({ sourceDisk, disk }, files, { ...request, part });
      return part.kind === 'records' ? [...skipped, ...checks] : checks;
    }
    // The directory of a single opened segment can be any folder, such as Downloads.
    const entries = sourceDisk
      .list(files.directory)
      .filter((entry) => entry.isFile && isLoadedByKafka(entry.name));
    for (const entry of entries) assertFileReadable(sourceDisk, files.directory, entry);
    const stored = entries.flatMap(({ name: file }) =>
      referenceFileIfExists(sourceDisk, `${files.directory}/${file}`, `${name}/${file}`),
    );
    return [...skipped, ...(await zip(stored, files.checkpointedLogStart))];
  }
  const { platform, cluster } = lab;
  const { fetcher } = cluster;
  const view = cluster.logs.describePartition(request);
  const fetched =
    fetcher && (await downloadPartitions({ platform, cluster, fetcher, createTempDirectory }, [view], task));
  if (part.kind === 'partition') {
    const { files, partitions, release } =
      fetched ?? (await requireCapability(cluster, 'files').snapshot(isSelected));
    const own = files.filter((file) => file.path.startsWith(`${name}/`));
    return zip(own, partitions.find(isSelected)?.logStartOffset).finally(release);
  }
  const { partitions, release } = fetched
    ? { ...fetched, partitions: fetched.logs }
    : await requireCapability(cluster, 'files').capture();
  try {
    return await exportFromFiles({ sourceDisk: disk, disk }, requireFound(partitions.find(isSelected)), {
      ...request,
      part,
    });
  } finally {
    release();
  }
}

/** Exports a segment or a record range from `sourceDisk` to `disk`. */
async function exportFromFiles(
  { sourceDisk, disk }: { readonly sourceDisk: Disk; readonly disk: Disk },
  files: CapturedPartition,
  {
    part,
    path,
    task,
  }: LogPartExport & { readonly part: Exclude<ExportScope, { readonly kind: 'partition' }> },
): Promise<readonly SnapshotCheck[]> {
  if (part.kind === 'segment') {
    const segment = files.segments.find(({ baseOffset }) => baseOffset === part.baseOffset);
    if (segment === undefined) {
      throw labError(
        'NO_SUCH_SEGMENT',
        labMessage('lab.noSegment', { partition: partitionName(files), segment: part.baseOffset }),
      );
    }
    task.beginPhase('logs', segment.size);
    await writeFile(disk, path, {
      chunks: trackProgress(readPrefix(sourceDisk, segment.path, segment.size), task),
      kind: 'log',
      task,
    });
    return [];
  }
  const checks: SnapshotCheck[] = [];
  const chunks = exportRecords({
    disk: sourceDisk,
    files,
    format: part.format,
    fromOffset: part.fromOffset,
    toOffset: Math.min(part.toOffset ?? Infinity, files.logEndOffset ?? Infinity),
    task,
    onCorruption: ({ file, position, reason }) => {
      const params = { file: baseName(file), position, reason: reason.text };
      checks.push({ check: 'recordsEnd', outcome: 'bad', params, messages: { reason } });
    },
  });
  await writeFile(disk, path, { chunks, kind: part.format, task });
  return checks;
}
