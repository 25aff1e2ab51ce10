/**
 * `fencepost export SOURCE --out FILE.fence`: exports a log directory that is not in use, a log snapshot or topics of a cluster
 * as a log snapshot or a replay page. It can also export one partition's records as CSV or JSON, or a single `.log` segment. The source is never modified.
 */

import path from 'node:path';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { verbatim } from '#core/base/message.ts';
import { pluralize } from '#core/base/pluralize.ts';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { parsePartitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { tryListDirectory } from '#core/inspect/read/file-access.ts';
import { NotALogError, statUserPath, UnreadableError } from '#core/inspect/read/partition-files.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { isLogArchiveName } from '#core/lab-api/views/log-source-views.ts';
import type {
  ExportFormat,
  SnapshotArchivePart,
  SnapshotSelection,
} from '#core/lab-api/views/snapshot-views.ts';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { createTemporaryDirectory } from '#core/platform/node/temporary-directory.ts';
import type { SnapshotManifest } from '#core/snapshot/archive/manifest.ts';
import type { WrittenArchive } from '#core/snapshot/archive/write-archive.ts';
import { exportRecords } from '#core/snapshot/save/export-records.ts';
import { assertNotSource, isWithin, UnsafeOutputPathError } from '#core/snapshot/save/output-path.ts';
import { writeFile } from '#core/snapshot/save/write-file.ts';
import { writeSelection } from '#core/snapshot/scope/write-selection.ts';
import { assertPartitionReadable } from '#core/snapshot/source/assert-readable.ts';
import { isCoordinatorTopic, readPrefix, SnapshotChangedError } from '#core/snapshot/source/log-snapshot.ts';
import {
  createTopicFilter,
  type ResolvedSelection,
  resolveSelection,
} from '#core/snapshot/source/resolve-selection.ts';
import { isMetadataTopic } from '#core/snapshot/source/snapshot-directory.ts';
import packageJson from '../../package.json' with { type: 'json' };
import {
  CommandError,
  EXIT_INTERRUPTED,
  EXIT_OK,
  printLine,
  resolvePath,
  runInterruptibly,
  UsageError,
  writeStdout,
} from './command.ts';
import { checkOutputFile, findExportFormat, isSnapshotFile } from './export-files.ts';
import { type ExportInput, openClusterInput, openDirectoryInput } from './export-input.ts';
import { formatSnapshotCheck } from './format-snapshot-check.ts';
import { ReadProgress } from './progress-line.ts';
import { loadClusterSettings, type SourceArguments } from './source-options.ts';
import { withLogDirectory } from './with-log-directory.ts';

const platform = createNodePlatform();
const { disk, clock } = platform;

/** Options of `fencepost export`. */
export interface ExportArguments extends SourceArguments {
  readonly out: string;
  readonly topic: readonly string[];
  readonly transactionalId: readonly string[];
  readonly includeDeletedTopics: boolean;
  readonly includeUnsentRecords: boolean;
  /** Partition name such as `orders-0`. Requires `format` or `segment`. */
  readonly partition?: string | undefined;
  /** Parts of the snapshot to include. Empty means all. */
  readonly part: readonly SnapshotArchivePart[];
  /**
   * Time range in epoch ms. A log snapshot includes, in full, each topic that has a record in the range; only the first
   * record at or after `from` is tested against `to`. CSV and JSON include only the records in the range, and a
   * replay page or a log snapshot's copy only the steps and events in it.
   */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  readonly format: 'fence' | 'csv' | 'json';
  readonly segment?: string | undefined;
  /** Replace keys, values and header values with tokens. */
  readonly redact: boolean;
  /** Replace an existing output file. */
  readonly force: boolean;
  readonly json: boolean;
}

/** Runs the export. Throws a `CommandError` if nothing was written. */
export async function runExport(args: ExportArguments): Promise<number> {
  const usageError = findUsageError(args);
  if (usageError !== undefined) throw new UsageError(usageError);
  const out = resolvePath(args.out);
  const progress = new ReadProgress('export', { stream: process.stderr, nowMs: () => clock.monotonicMs() });
  try {
    if (args.data !== undefined) checkDirectory(args.data, args, out);
    const format = isPage(args) ? 'html' : 'fence';
    const isWhole = args.partition === undefined;
    checkOutputFile(
      disk,
      out,
      isWhole ? format : args.segment === undefined ? args.format : 'log',
      args.force,
    );
    if (isWhole && (format === 'html' || isFromSnapshot(args)))
      return await exportWithLab(args, { path: out, format }, progress);
    return await runInterruptibly(async (signal) => {
      const task = new Task({ clock, signal, onProgress: progress.show });
      const exportInput = isWhole ? exportSnapshot : exportPartition;
      const run = async (input: ExportInput): Promise<number> => {
        try {
          return await exportInput(args, { input, out, task, progress });
        } finally {
          await input.close();
        }
      };
      const { data } = args;
      if (data === undefined)
        return run(await openClusterInput(platform, await loadClusterSettings(disk, args), task));
      return withLogDirectory(disk, resolvePath(data), task, async (directory, root, manifest) => {
        if (root && manifest) await checkSnapshotPartition(root, manifest, args, task);
        return run(await openDirectoryInput(platform, directory, data, task));
      });
    });
  } catch (error) {
    progress.clear();
    if (error instanceof TaskCancelledError) {
      throw new CommandError(`${args.out} was not written: it was interrupted`, EXIT_INTERRUPTED);
    }
    const reason = formatExportError(error, args);
    throw reason === undefined ? error : new CommandError(`${args.out} was not written: ${reason}`);
  }
}

function isPage({ out, partition }: ExportArguments): boolean {
  return partition === undefined && findExportFormat(out) === 'html';
}

function isFromSnapshot({ data }: ExportArguments): boolean {
  return data !== undefined && isSnapshotFile(disk, resolvePath(data));
}

/** Rejects a partition of the log snapshot extracted to `folder`, if it can have records that the user never sent. */
async function checkSnapshotPartition(
  folder: string,
  manifest: SnapshotManifest,
  args: ExportArguments,
  task: Task,
): Promise<void> {
  if (args.includeUnsentRecords) return;
  const { readExperimentFile } = await import('#core/snapshot/archive/stored-experiment.ts');
  const { rejectUnsentRecords } = await import('#core/lab/export/unsent-records.ts');
  const { topic } = parsePartitionName(args.partition ?? '') as TopicPartition;
  rejectUnsentRecords(await readExperimentFile(disk, folder, manifest, task), [topic]);
}

/** Rejects a file where a log directory is required, and an output path inside the source or its symlinked partitions. */
function checkDirectory(data: string, { partition }: ExportArguments, out: string): void {
  const directory = resolvePath(data);
  const stat = statUserPath(disk, directory);
  if (stat.isFile && partition === undefined && !isLogArchiveName(data) && !isSnapshotFile(disk, directory))
    throw new NotALogError(verbatim(`--data ${data} is a file; specify the log directory that contains it`));
  assertNotSource(disk, out, directory);
  const partitions = tryListDirectory(disk, directory).filter(
    ({ name }) => parsePartitionName(name) !== undefined,
  );
  const sourceDirectories = [directory, ...partitions.map(({ name }) => `${directory}/${name}`)];
  if (stat.isDirectory && sourceDirectories.some((folder) => isWithin(disk, out, folder)))
    throw new UnsafeOutputPathError(verbatim(`it is inside --data ${data}, which must not be modified`));
}

function findUsageError(args: ExportArguments): string | undefined {
  const { data, out, partition, format, segment, topic, transactionalId, part, from, to, redact } = args;
  if (data === '' || out === '') return `${data === '' ? '--data' : '--out'} is empty; specify a path`;
  if (from !== undefined && to !== undefined && from > to) return '--from must not be later than --to';
  if (part.length > 0 && isPage(args)) return '--part applies only to a .fence file';
  if (part.length > 0 && !part.includes('logs') && !isFromSnapshot(args))
    return `--part ${part.join(', ')}: only the logs part can be exported from a ${data === undefined ? 'cluster' : 'directory'}`;
  if (segment !== undefined && data === undefined) return '--segment requires a log directory';
  if (segment !== undefined && (from !== undefined || to !== undefined))
    return '--segment cannot be combined with --from or --to';
  const isPartitionExport = format !== 'fence' || segment !== undefined;
  if (isPartitionExport && partition === undefined)
    return '--format csv, json and --segment require --partition, like orders-0';
  if (partition === undefined) return undefined;
  if (parsePartitionName(partition) === undefined)
    return `--partition ${partition}: expected a topic and a partition number, like orders-0`;
  if (!isPartitionExport)
    return '--partition requires --format csv, --format json or --segment; for a log snapshot, use --topic';
  if (segment !== undefined && !/^[0-9]{1,20}$/.test(segment))
    return `--segment ${segment}: expected the base offset of a segment`;
  if (segment !== undefined && format !== 'fence') return '--segment and --format cannot be combined';
  if (redact) return '--redact cannot be combined with --partition; export a log snapshot with --topic';
  if (part.length > 0) return '--part and --partition cannot be combined';
  if (topic.length + transactionalId.length > 0)
    return '--partition cannot be combined with --topic or --transactional-id';
  return undefined;
}

interface ExportContext {
  readonly input: ExportInput;
  readonly out: string;
  readonly task: Task;
  readonly progress: ReadProgress;
}

function toSelection(args: ExportArguments): SnapshotSelection {
  const { topic, transactionalId, from, to, part } = args;
  return {
    includesDeleted: args.includeDeletedTopics,
    unsentRecords: args.includeUnsentRecords ? 'final' : undefined,
    topics: topic,
    transactionalIds: transactionalId,
    fromMs: from ?? null,
    toMs: to ?? null,
    ...(part.length === 0 ? {} : { parts: part }),
  };
}

/** Loads the lab only now, because the other exports start faster without it. */
async function exportWithLab(
  args: ExportArguments,
  file: { readonly path: string; readonly format: ExportFormat },
  progress: ReadProgress,
): Promise<number> {
  const { withTemporaryLab } = await import('./temporary-lab.ts');
  const { exportSource, formatExportedFile } = await import('./export-with-lab.ts');
  const exported = await withTemporaryLab(({ lab }, signal) => {
    const options = { ...file, redact: args.redact, control: { signal, onProgress: progress.show } };
    return exportSource(lab, args, toSelection(args), options).catch((error: unknown) => {
      throw signal.aborted ? new TaskCancelledError() : error;
    });
  });
  progress.clear();
  const { sizeBytes, checks } = exported;
  printLine(
    args.json
      ? JSON.stringify({ file: args.out, sizeBytes, checks })
      : formatExportedFile(args.out, exported),
  );
  return EXIT_OK;
}

async function exportSnapshot(args: ExportArguments, context: ExportContext): Promise<number> {
  const { input, out, task, progress } = context;
  const selected = await restrictToTimeRange(
    input,
    await resolveSelection(toSelection(args), await input.readTopics()),
    args,
  );
  const failedCheck = selected.checks.find(({ outcome }) => outcome === 'bad');
  if (failedCheck !== undefined) throw new NotALogError(verbatim(formatSnapshotCheck(failedCheck)));
  const snapshot = await input.snapshot(selected.partitionFilter, task);
  const createTempDirectory = () => resolvePath(createTemporaryDirectory('pack'));
  const written = await writeSelection(
    { ...platform, codecs: new NodeArchiveCodecs(), createTempDirectory, path: out, task },
    {
      snapshot,
      selected,
      scanLog: input.scanLog,
      redact: args.redact,
      history: null,
      scenario: null,
      checks: input.checks,
      writtenBy: `Fencepost ${packageJson.version}`,
    },
  ).finally(snapshot.release);
  progress.clear();
  printExportResult(args, written);
  return EXIT_OK;
}

/** Narrows a selection to the topics with a record in the time range. */
async function restrictToTimeRange(
  input: ExportInput,
  selected: ResolvedSelection,
  { from, to }: Pick<ExportArguments, 'from' | 'to'>,
): Promise<ResolvedSelection> {
  if (from === undefined && to === undefined) return selected;
  const { selection, partitionFilter } = selected;
  const topics = new Set(selection.topics.filter(isCoordinatorTopic));
  for (const partition of input.partitions.filter(partitionFilter)) {
    if (topics.has(partition.topic) || isCoordinatorTopic(partition.topic)) continue;
    const found = await input.findRecordFrom(partition, from ?? -1);
    if (found !== undefined && found.timestampMs <= (to ?? Number.POSITIVE_INFINITY))
      topics.add(partition.topic);
  }
  const filter = { topics: [...topics], transactionalIds: selection.transactionalIds };
  const isSelected = createTopicFilter(filter.topics);
  return { ...selected, filter, partitionFilter: ({ topic }) => isSelected(topic) };
}

function printExportResult(
  { out, json }: ExportArguments,
  { sizeBytes, files, manifest }: WrittenArchive,
): void {
  if (json) {
    const { point, partitions, checks, decided } = manifest;
    printLine(JSON.stringify({ file: out, sizeBytes, files, point, partitions, checks, decided }));
    return;
  }
  const hasProblems = manifest.checks.some(({ check, outcome }) => outcome === 'bad' || check === 'cutTail');
  const problemNote = hasProblems ? '; the source logs have problems, listed below' : '';
  const lines = [
    `${out}: ${pluralize(sizeBytes, 'byte')}, ${pluralize(manifest.partitions.length, 'partition')}, ${pluralize(files, 'file')}; checksums match${problemNote}`,
    ...manifest.checks.map((check) => `  ${formatSnapshotCheck(check)}`),
  ];
  printLine(lines.map(escapeUnprintable).join('\n'));
}

async function exportPartition(
  args: ExportArguments,
  { input, out, task, progress }: ExportContext,
): Promise<number> {
  const partition = parsePartitionName(args.partition ?? '') as TopicPartition;
  if (isMetadataTopic(partition.topic)) throw new NotALogError(labMessage('lab.metadataNotExported'));
  const files = await input.loadPartition(partition);
  if (files.fault?.isSkipped)
    throw new NotALogError(verbatim(`${files.directory}: ${files.fault.reason.text}`));
  if (args.segment === undefined) assertPartitionReadable(input.disk, files);
  const segment = files.segments.find(
    ({ baseOffset }) => String(baseOffset) === String(Number(args.segment)),
  );
  if (args.segment !== undefined && segment === undefined) {
    throw new NotALogError(verbatim(`${args.partition} has no segment ${args.segment}`));
  }
  let corruption: string | null = null;
  const format = args.format === 'csv' ? 'csv' : 'json';
  const chunks =
    segment === undefined
      ? exportRecords({
          disk: input.disk,
          files,
          format,
          fromOffset: 0,
          toOffset: null,
          fromMs: args.from ?? null,
          toMs: args.to ?? null,
          task,
          onCorruption: ({ message }) => {
            corruption = message;
          },
        })
      : readPrefix(input.disk, segment.path, segment.size);
  const kind = segment === undefined ? format : 'log';
  const sizeBytes = await writeFile(disk, out, { chunks, kind, task });
  progress.clear();
  const warning = corruption === null ? '' : `\n  the export stopped at corrupt data: ${corruption}`;
  writeStdout(
    args.json
      ? `${JSON.stringify({ file: args.out, sizeBytes, ...(corruption === null ? {} : { damage: corruption }) })}\n`
      : `${escapeUnprintable(`${args.out}: ${sizeBytes} bytes`)}${warning}\n`,
  );
  return EXIT_OK;
}

/** Returns a user-facing reason for an export error, or undefined if the error is unexpected. */
function formatExportError(error: unknown, { out, partition }: ExportArguments): string | undefined {
  if (error instanceof NotALogError || error instanceof SnapshotChangedError) {
    // Suggest --topic only for user topics: internal topics are included in every snapshot.
    const isUserTopicError =
      error instanceof UnreadableError && /\/(?!__)[^/]+-[0-9]+(\/[^/]+)?$/.test(error.path);
    const hint = isUserTopicError && partition === undefined ? '; or select other topics with --topic' : '';
    return error.message + hint;
  }
  if (error instanceof UnsafeOutputPathError) return `${error.message}; choose another --out`;
  if (!isDiskError(error)) return undefined;
  const location = 'path' in error && typeof error.path === 'string' ? error.path : undefined;
  if (location === undefined || location.startsWith(path.resolve(out))) return describeDiskError(error).text;
  return `${location} cannot be read: ${describeDiskError(error).text}`;
}
