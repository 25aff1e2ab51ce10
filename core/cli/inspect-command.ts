/**
 * `fencepost inspect PATH`: prints each record of a log directory, log snapshot, partition or `.log` file with
 * its time and transaction status, or the entries of an index, producer snapshot or checkpoint file. `--summary` prints offset
 * counts and the cause of each gap instead.
 */

import type { Disk } from '#core/base/disk.ts';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { Task } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { AuxiliaryEntries } from '#core/inspect/auxiliary/auxiliary-entries.ts';
import {
  type AuxiliaryFile,
  describeAuxiliaryReadError,
  findCorruptAuxiliaryFiles,
  identifyAuxiliaryFile,
  readAuxiliaryEntries,
  toReportedCorruption,
} from '#core/inspect/auxiliary/auxiliary-file.ts';
import { inspect, type SelectPartitions, searchFiles } from '#core/inspect/inspect.ts';
import { tryStat } from '#core/inspect/read/file-access.ts';
import { findLogDirectories, toRelativePath } from '#core/inspect/read/nested-log-directory.ts';
import {
  baseName,
  NotALogError,
  type PartitionFiles,
  statUserPath,
  UnreadableError,
} from '#core/inspect/read/partition-files.ts';
import { describeSkippedFolders, listSkippedFolders } from '#core/inspect/read/skipped-folders.ts';
import { createSourceDisk } from '#core/inspect/read/source-disk.ts';
import {
  isUnused,
  renderPartitionSummary,
  renderSummaryTotals,
  renderTopicOverview,
} from '#core/inspect/render-offset-summary.ts';
import {
  renderAuxiliaryFileCorruption,
  renderEntry,
  renderPartition,
  renderSearch,
} from '#core/inspect/render-text.ts';
import { computeOffsetSummary } from '#core/inspect/summary/offset-summary.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { sortUserTopicsFirst } from '#core/protocol/internal-topics.ts';
import { CommandError, EXIT_FAILED, EXIT_OK, resolvePath, UsageError } from './command.ts';
import { formatSummaryJson } from './format-summary-json.ts';
import { ReadProgress } from './progress-line.ts';
import { StandardOutput } from './standard-output.ts';
import { stringifyInPieces } from './stringify-in-pieces.ts';
import { withLogDirectory } from './with-log-directory.ts';

const { disk: hostDisk, clock } = createNodePlatform();

/** The time between yields to the event loop. It can be long, because only the progress line needs updating. */
const TIME_SLICE_MS = 50;
const SEARCH_MATCHES_MAX = 10_000;

/** Options of `fencepost inspect`. */
export interface InspectOptions {
  /** Print one JSON document instead of text. */
  readonly json: boolean;
  /** Print the offset summary instead of the records. */
  readonly summary: boolean;
  readonly topic?: string | undefined;
  /** Print only the records that contain this text. */
  readonly search?: string | undefined;
  /** Fail if the record listing finds corruption. */
  readonly strict: boolean;
}

interface PrintContext extends InspectOptions {
  readonly disk: Disk;
  readonly output: StandardOutput;
  readonly progress: ReadProgress;
  readonly task: Task;
  /** The result of `listSkippedFolders`. It is undefined instead of empty, so that the JSON output omits the field. */
  readonly skippedFolders: readonly string[] | undefined;
}

/**
 * Prints the report and returns the exit status, which is 1 if there is nothing to read. Corruption is reported but
 * fails the command only if `strict` is set.
 */
export async function runInspect(target: string, options: InspectOptions): Promise<number> {
  const output = new StandardOutput();
  const progress = new ReadProgress('inspect', { stream: process.stderr, nowMs: () => clock.monotonicMs() });
  const task = new Task({ clock, sliceMs: TIME_SLICE_MS, onProgress: progress.show });
  if (target === '')
    throw new UsageError(
      'the path is empty; specify a log directory, a partition directory or a file in one',
    );
  if (options.search === '') throw new UsageError('--search needs the text to find');
  let isCorrupt = false;
  try {
    await withLogDirectory(hostDisk, resolvePath(target), task, async (path) => {
      const disk = createSourceDisk(hostDisk, path);
      const folders = await listSkippedFolders(disk, path, await findLogDirectories(disk, path, task), task);
      const skippedFolders = folders.length > 0 ? folders : undefined;
      const context = { ...options, disk, output, progress, task, skippedFolders };
      const auxiliaryFile = identifyAuxiliaryFile(path);
      if (options.search !== undefined) await printSearch(path, options.search, context);
      else if (options.summary) await printOffsetSummary(path, context);
      else if (auxiliaryFile !== undefined && statUserPath(disk, path).isFile)
        isCorrupt = await printAuxiliaryFile(auxiliaryFile, context);
      else isCorrupt = await printPartitions(path, context);
      if (!options.json)
        for (const { text } of describeSkippedFolders(folders))
          output.print(`note: ${escapeUnprintable(text)}\n`);
    });
    progress.clear();
    await output.drain();
  } catch (error) {
    progress.clear();
    if (!(error instanceof NotALogError)) throw error;
    output.printError(`inspect: ${escapeUnprintable(error.message)}`);
    return EXIT_FAILED;
  }
  return options.strict && isCorrupt ? EXIT_FAILED : EXIT_OK;
}

/** Returns the partitions of the requested topic, or all. @throws {CommandError} If there are none. */
function selectTopic<T extends Pick<PartitionFiles, 'topic' | 'copy'>>(
  all: readonly T[],
  topic: string | undefined,
): readonly T[] {
  const selected = all.filter(
    (each) => topic === undefined || [each.topic, each.copy?.storedTopic].includes(topic),
  );
  if (selected.length > 0) return selected;
  throw new CommandError(
    `there is no topic named ${topic}; use --summary without --topic to list the partitions`,
  );
}

async function printSearch(
  path: string,
  text: string,
  { disk, json, topic, output, progress, task, skippedFolders }: PrintContext,
): Promise<void> {
  const select: SelectPartitions = (all) => sortUserTopicsFirst(selectTopic(all, topic));
  const view = await searchFiles(disk, { path, select, text, matchesMax: SEARCH_MATCHES_MAX }, task);
  progress.clear();
  const { matches, ...rest } = view;
  const partitions = Array.from(Map.groupBy(matches, partitionName).values(), (records) => ({
    topic: records[0]?.topic,
    partition: records[0]?.partition,
    records,
  }));
  output.print(`${json ? JSON.stringify({ partitions, ...rest, skippedFolders }) : renderSearch(view)}\n`);
}

async function summarize(
  path: string,
  depth: 'contents' | 'records',
  { disk, topic, progress, task }: PrintContext,
) {
  const summary = await computeOffsetSummary(
    { disk, clock },
    { path, topic: topic ?? null, partition: null, depth },
    task,
  );
  progress.clear();
  return { ...summary, partitions: selectTopic(summary.partitions, topic) };
}

/** Prints the records of the selected partitions. Returns true if any file is corrupt. */
async function printPartitions(target: string, context: PrintContext): Promise<boolean> {
  const { disk, json, topic, output, progress, task } = context;
  if (!json) output.print(`${renderTopicOverview(await summarize(target, 'contents', context))}\n\n`);
  const select: SelectPartitions = (all) => selectTopic(json ? all : sortUserTopicsFirst(all), topic);
  let isCorrupt = false;
  let count = 0;
  let isPartitionDirectory = false;
  for await (const report of inspect(disk, target, task, { select, decodesPayloads: !json })) {
    progress.clear();
    isPartitionDirectory = partitionName(report) === baseName(target);
    if (json) output.print(count === 0 ? '{"partitions":[\n' : ',\n');
    else if (count > 0) output.print('\n');
    for (const piece of json ? stringifyInPieces(report) : renderPartition(report)) {
      output.print(json ? piece : `${piece}\n`);
      if (output.isFull) await output.drain();
    }
    count++;
    isCorrupt ||= report.damage !== null || report.sideFiles !== undefined;
    await output.drain();
  }
  // Validate the log directory's checkpoints. Each partition report already covers that partition's files.
  const isLogDirectory = !isPartitionDirectory && tryStat(disk, target)?.isDirectory === true;
  const corruptFiles = (isLogDirectory ? await findLogDirectories(disk, target, task) : []).flatMap(
    (directory) =>
      findCorruptAuxiliaryFiles(disk, directory)
        .map(toReportedCorruption)
        .map((found) => ({ ...found, file: toRelativePath(target, `${directory}/${found.file}`) })),
  );
  const toField = (name: string, list: readonly unknown[] = []) =>
    list.length === 0 ? '' : `,"${name}":${JSON.stringify(list)}`;
  if (json)
    output.print(
      `\n]${toField('sideFiles', corruptFiles)}${toField('skippedFolders', context.skippedFolders)}}\n`,
    );
  else
    for (const corruptFile of corruptFiles) output.print(`\n${renderAuxiliaryFileCorruption(corruptFile)}\n`);
  return isCorrupt || corruptFiles.length > 0;
}

/** Prints the offset summary. Memory use is bounded regardless of log size. */
async function printOffsetSummary(target: string, context: PrintContext): Promise<void> {
  const { json, output } = context;
  const summary = await summarize(target, 'records', context);
  if (json) {
    output.print(`${formatSummaryJson(summary, context.skippedFolders)}\n`);
    return;
  }
  for (const partition of sortUserTopicsFirst(summary.partitions)) {
    if (isUnused(partition)) continue;
    output.print(`${renderPartitionSummary(partition)}\n\n`);
    await output.drain();
  }
  output.print(`${renderSummaryTotals(summary)}\n`);
}

/** Prints the entries of an index, producer snapshot or checkpoint file. Returns true if it is corrupt. */
async function printAuxiliaryFile(
  auxiliaryFile: AuxiliaryFile,
  { disk, json, output }: PrintContext,
): Promise<boolean> {
  const { name: file, kind } = auxiliaryFile;
  const entries = readAuxiliaryEntries(disk, auxiliaryFile);
  const next = (): ReturnType<AuxiliaryEntries['next']> => {
    try {
      return entries.next();
    } catch (error) {
      return { done: true, value: describeAuxiliaryReadError(error) };
    }
  };
  // Read the first entry before printing the header, so that an unreadable file produces no output.
  let step = readFirstEntry(auxiliaryFile.path, () => entries.next());
  if (json) output.print(`{"file":${JSON.stringify(file)},"kind":${JSON.stringify(kind)},"entries":[`);
  else output.print(`${file}: ${kind}\n`);
  for (let count = 0; ; count++, step = next()) {
    const { done, value } = step;
    if (done === true) {
      if (json) output.print(`],"damage":${JSON.stringify(value?.text ?? null)}}\n`);
      else if (value !== null) output.print(`  corruption: ${escapeUnprintable(value.text)}\n`);
      else if (count === 0) output.print('  no entries\n');
      return value !== null;
    }
    output.print(json ? `${count === 0 ? '' : ','}${JSON.stringify(value)}` : `${renderEntry(value)}\n`);
    if (output.isFull) await output.drain();
  }
}

/** @throws {NotALogError} If the file cannot be read. */
function readFirstEntry<T>(file: string, readEntry: () => T): T {
  try {
    return readEntry();
  } catch (error) {
    if (isDiskError(error)) throw new UnreadableError(file, describeDiskError(error));
    throw error;
  }
}
