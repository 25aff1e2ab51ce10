/**
 * `fencepost open FILE.fence`: verifies a log snapshot and summarises its contents. The archive is extracted to a
 * temporary directory, or with `--extract DIR` to a new directory that is kept.
 */

import path from 'node:path';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { pluralize } from '#core/base/pluralize.ts';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { matchSegmentFileName } from '#core/format/file-names.ts';
import { formatCommandLine } from '#core/host/command-line.ts';
import { identifyAuxiliaryFile } from '#core/inspect/auxiliary/auxiliary-file.ts';
import { tryStat } from '#core/inspect/read/file-access.ts';
import { NotALogError } from '#core/inspect/read/partition-files.ts';
import { parseStoredOutcomes, parseStoredVariant } from '#core/lab-api/stored-run.ts';
import type { ScenarioLanguage } from '#core/lab-api/views/scenario-text.ts';
import type { SnapshotScenario } from '#core/lab-api/views/snapshot-views.ts';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { createTemporaryDirectory } from '#core/platform/node/temporary-directory.ts';
import { openArchive, type VerifiedArchive } from '#core/snapshot/archive/read-archive.ts';
import { InvalidSnapshotError } from '#core/snapshot/invalid-snapshot-error.ts';
import {
  assertOutsideKafkaDirectory,
  isWithin,
  UnsafeOutputPathError,
} from '#core/snapshot/save/output-path.ts';
import { isFiltered } from '#core/snapshot/source/resolve-selection.ts';
import {
  CommandError,
  EXIT_INTERRUPTED,
  EXIT_OK,
  resolvePath,
  runInterruptibly,
  UsageError,
  writeStdout,
} from './command.ts';
import { formatClaim, formatScenarioHeading } from './format-claim.ts';
import { formatSnapshotCheck } from './format-snapshot-check.ts';

const { disk, clock } = createNodePlatform();

/** Options of `fencepost open`. */
export interface OpenArguments {
  readonly json: boolean;
  /** Directory to extract to. It must not exist yet. */
  readonly extract?: string | undefined;
  /** Maximum extracted size in bytes, unparsed. */
  readonly maxSize?: string | undefined;
  readonly language: ScenarioLanguage;
}

/** Verifies and prints a log snapshot. Throws a `CommandError` if the snapshot is rejected. */
export async function runOpen(file: string, args: OpenArguments): Promise<number> {
  if (file === '') throw new UsageError('the path is empty; specify a .fence file');
  if (args.maxSize !== undefined && !/^[0-9]{1,15}$/.test(args.maxSize)) {
    throw new UsageError(`--max-size ${args.maxSize}: expected a number of bytes`);
  }
  if (tryStat(disk, file)?.isDirectory || isKafkaFileName(path.basename(file))) {
    throw new CommandError(
      `${file} is not a .fence file; read Kafka's directories and files with: ${formatCommandLine(['fencepost', 'inspect', file])}`,
    );
  }
  const extractDirectory = args.extract === undefined ? undefined : resolvePath(args.extract);
  if (extractDirectory !== undefined && disk.exists(extractDirectory))
    throw new CommandError(`${args.extract} exists; choose a new folder`);
  const problem =
    extractDirectory === undefined ? undefined : validateExtractDirectory(file, extractDirectory);
  if (problem !== undefined)
    throw new CommandError(`${args.extract} was not created: ${problem}; choose another --extract`);
  const folder = extractDirectory ?? resolvePath(createTemporaryDirectory('pack'));
  try {
    const opened = await runInterruptibly((signal) =>
      extractAndVerify(file, folder, { ...args, task: new Task({ clock, signal }) }),
    );
    writeStdout(args.json ? formatJson(file, opened) : formatText(file, opened, args));
    return EXIT_OK;
  } catch (error) {
    disk.removeDirectory(folder);
    if (error instanceof TaskCancelledError) {
      throw new CommandError(
        `${file} cannot be opened: it was interrupted; no files were kept`,
        EXIT_INTERRUPTED,
      );
    }
    if (error instanceof InvalidSnapshotError)
      throw new CommandError(`${file} cannot be opened: ${error.message}`);
    if (error instanceof NotALogError)
      throw new CommandError(`${file} cannot be opened: its logs cannot be read; export it again`);
    if (isDiskError(error))
      throw new CommandError(`${file} cannot be opened: ${describeDiskError(error).text}`);
    throw error;
  } finally {
    if (extractDirectory === undefined) disk.removeDirectory(folder);
  }
}

function isKafkaFileName(name: string): boolean {
  return matchSegmentFileName(name) !== undefined || identifyAuxiliaryFile(name) !== undefined;
}

/** Returns the reason why a directory is not a valid extraction target, or undefined if it is valid. */
function validateExtractDirectory(file: string, extractDirectory: string): string | undefined {
  if (isWithin(disk, extractDirectory, resolvePath(file))) return 'it is the log snapshot itself';
  try {
    assertOutsideKafkaDirectory(disk, extractDirectory);
  } catch (error) {
    if (error instanceof UnsafeOutputPathError) return error.message;
    throw error;
  }
  return undefined;
}

async function extractAndVerify(
  file: string,
  folder: string,
  { maxSize, task }: OpenArguments & { readonly task: Task },
): Promise<VerifiedArchive> {
  const archive = await openArchive(
    {
      disk,
      codecs: new NodeArchiveCodecs(),
      path: resolvePath(file),
      task,
      extractedBytesMax: maxSize === undefined ? undefined : Number(maxSize),
    },
    folder,
  );
  const { manifest, corruptions } = archive;
  return { ...archive, manifest: { ...manifest, checks: [...manifest.checks, ...corruptions] } };
}

function formatJson(file: string, { manifest, statusCounts, scenario }: VerifiedArchive): string {
  const partitions = manifest.partitions.map((entry) => ({
    ...entry,
    verdicts: statusCounts.get(partitionName(entry)) ?? {},
  }));
  return `${JSON.stringify({ file, ...manifest, partitions, scenario })}\n`;
}

function formatText(
  file: string,
  { manifest, statusCounts, scenario }: VerifiedArchive,
  { language, extract }: OpenArguments,
): string {
  const { timeline, frames, selection } = manifest;
  const lines = [
    `${file}: written by ${manifest.writtenBy} at ${new Date(manifest.createdAtMs).toISOString()}, cluster ${manifest.clusterId || 'unknown'}; checksums match`,
    ...manifest.checks.map((check) => `  ${formatSnapshotCheck(check)}`),
    ...(isFiltered(selection) ? [`selected topics: ${selection.topics.join(', ') || 'none'}`] : []),
    ...manifest.partitions.map(
      (entry) =>
        `${partitionName(entry)}: log start ${entry.logStartOffset}, LSO ${entry.lastStableOffset}, LEO ${entry.logEndOffset}${formatCountsSuffix(statusCounts.get(partitionName(entry)))}`,
    ),
    `timeline: ${pluralize(timeline.events, 'event')}${timeline.firstMs === null ? '' : `, ${(((timeline.lastMs ?? 0) - timeline.firstMs) / 1000).toFixed(1)} s`}${formatCountsSuffix(timeline.byType)}`,
    `packet capture: ${pluralize(frames.count, 'request')} in ${pluralize(frames.packets, 'packet')}${formatCountsSuffix(frames.byApi)}`,
    ...(scenario === null ? [] : formatScenario(scenario, language)),
    ...(extract === undefined ? [] : [`extracted to ${extract}`]),
  ];
  return `${lines.map(escapeUnprintable).join('\n')}\n`;
}

/** Formats the snapshot's scenario results as `scenario run` does. */
function formatScenario(scenario: SnapshotScenario, language: ScenarioLanguage): readonly string[] {
  const variant = parseStoredVariant(scenario);
  return [
    formatScenarioHeading(scenario.id, language),
    ...parseStoredOutcomes(scenario).flatMap(({ checks, ...outcome }) =>
      formatClaim(outcome, { scenario: scenario.id, variant, checks, language }),
    ),
  ];
}

function formatCountsSuffix(counts: { readonly [name: string]: number } = {}): string {
  const parts = Object.entries(counts).map(([name, count]) => `${name} ${count}`);
  return parts.length === 0 ? '' : `; ${parts.join(', ')}`;
}
