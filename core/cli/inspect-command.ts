/**
 * `fencepost inspect PATH [--json] [--summary]`: prints each record of a log directory, partition or `.log` file with
 * its transaction status, or the entries of an index, producer snapshot or checkpoint file. `--summary` prints offset
 * counts and the cause of each gap instead.
 */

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
import { inspect } from '#core/inspect/inspect.ts';
import { tryStat } from '#core/inspect/read/file-access.ts';
import { baseName, NotALogError, statUserPath, UnreadableError } from '#core/inspect/read/partition-files.ts';
import { renderPartitionSummary, renderSummaryTotals } from '#core/inspect/render-offset-summary.ts';
import { renderAuxiliaryFileCorruption, renderEntry, renderPartition } from '#core/inspect/render-text.ts';
import { computeOffsetSummary } from '#core/inspect/summary/offset-summary.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { EXIT_FAILED, EXIT_OK, resolvePath, UsageError } from './command.ts';
import { ReadProgress } from './progress-line.ts';
import { rejectSnapshotFile } from './reject-snapshot-file.ts';
import { StandardOutput } from './standard-output.ts';

const { disk, clock } = createNodePlatform();

/** A long time slice is fine: the CLI yields only to update its progress line. */
const SLICE_MS = 50;

export interface InspectOptions {
  /** Print one JSON document instead of text. */
  readonly json: boolean;
  /** Count every offset instead of printing every record. */
  readonly summary: boolean;
}

interface PrintContext extends InspectOptions {
  readonly output: StandardOutput;
  readonly progress: ReadProgress;
  readonly task: Task;
}

/**
 * Prints the report and returns the exit status, which is 1 if there is nothing to read. Corruption is reported but
 * does not fail the command.
 */
export async function runInspect(target: string, options: InspectOptions): Promise<number> {
  const output = new StandardOutput();
  const progress = new ReadProgress('inspect', { stream: process.stderr, nowMs: () => clock.monotonicMs() });
  const task = new Task({ clock, sliceMs: SLICE_MS, onProgress: progress.show });
  const context = { ...options, output, progress, task };
  if (target === '')
    throw new UsageError(
      'the path is empty; specify a log directory, a partition directory or a file in one',
    );
  const resolved = resolvePath(target);
  try {
    rejectSnapshotFile(disk, target);
    const auxiliaryFile = options.summary ? undefined : identifyAuxiliaryFile(resolved);
    if (options.summary) await printOffsetSummary(resolved, context);
    else if (auxiliaryFile !== undefined && statUserPath(disk, resolved).isFile)
      await printAuxiliaryFile(auxiliaryFile, context);
    else await printPartitions(resolved, context);
    progress.clear();
    await output.drain();
  } catch (error) {
    progress.clear();
    if (!(error instanceof NotALogError)) throw error;
    output.printError(`inspect: ${escapeUnprintable(error.message)}`);
    return EXIT_FAILED;
  }
  return EXIT_OK;
}

async function printPartitions(
  target: string,
  { json, output, progress, task }: PrintContext,
): Promise<void> {
  let count = 0;
  let isPartition = false;
  for await (const report of inspect(disk, target, task)) {
    progress.clear();
    isPartition = partitionName(report) === baseName(target);
    if (json) output.print(`${count === 0 ? '{"partitions":[\n' : ',\n'}${JSON.stringify(report)}`);
    else output.print(`${count === 0 ? '' : '\n'}${renderPartition(report)}\n`);
    count++;
    await output.drain();
  }
  // Validate the log directory's checkpoints. Each partition report already covers that partition's files.
  const isLogDirectory = !isPartition && tryStat(disk, target)?.isDirectory === true;
  const corruptFiles = isLogDirectory
    ? findCorruptAuxiliaryFiles(disk, target).map(toReportedCorruption)
    : [];
  if (json)
    output.print(`\n]${corruptFiles.length === 0 ? '' : `,"sideFiles":${JSON.stringify(corruptFiles)}`}}\n`);
  else
    for (const corruptFile of corruptFiles) output.print(`\n${renderAuxiliaryFileCorruption(corruptFile)}\n`);
}

/** Prints the offset summary. Memory use is bounded regardless of log size. */
async function printOffsetSummary(
  target: string,
  { json, output, progress, task }: PrintContext,
): Promise<void> {
  const options = { path: target, topic: null, partition: 0, depth: 'records' } as const;
  const summary = await computeOffsetSummary({ disk, clock }, options, task);
  progress.clear();
  if (json) {
    output.print(`${JSON.stringify(summary)}\n`);
    return;
  }
  for (const partition of summary.partitions) {
    output.print(`${renderPartitionSummary(partition)}\n\n`);
    await output.drain();
  }
  output.print(`${renderSummaryTotals(summary)}\n`);
}

async function printAuxiliaryFile(
  auxiliaryFile: AuxiliaryFile,
  { json, output }: PrintContext,
): Promise<void> {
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
      return;
    }
    output.print(json ? `${count === 0 ? '' : ','}${JSON.stringify(value)}` : `${renderEntry(value)}\n`);
    if (output.isFull) await output.drain();
  }
}

/** @throws {NotALogError} If the file cannot be read. */
function readFirstEntry<T>(file: string, first: () => T): T {
  try {
    return first();
  } catch (error) {
    if (isDiskError(error)) throw new UnreadableError(file, describeDiskError(error));
    throw error;
  }
}
