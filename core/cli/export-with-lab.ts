/** The exports that need a lab, because they contain a history or a story: a command's run, a log snapshot's copy and replay pages. */

import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { pluralize } from '#core/base/pluralize.ts';
import { Task, type TaskControl } from '#core/base/task.ts';
import { dirName } from '#core/inspect/read/partition-files.ts';
import { openLogPath } from '#core/lab/calls/log-calls.ts';
import { findOwnText, requireSnapshots } from '#core/lab/calls/snapshot-calls.ts';
import { readSourceTopics } from '#core/lab/export/read-source-topics.ts';
import { isRunFile } from '#core/lab/export/run-files.ts';
import { toSnapshotError } from '#core/lab/export/snapshot-error.ts';
import { readUntickedOfRuns } from '#core/lab/export/unticked-topics.ts';
import { Lab } from '#core/lab/lab.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type {
  ExportedFileView,
  ExportFormat,
  SnapshotSelection,
} from '#core/lab-api/views/snapshot-views.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { CommandError, resolvePath, UsageError } from './command.ts';
import { checkOutputFile, findExportFormat, isSnapshotFile } from './export-files.ts';
import { formatSnapshotCheck } from './format-snapshot-check.ts';
import { resolveSource, type SourceArguments } from './source-options.ts';

/** Opens a log snapshot, a directory or a cluster in a lab and exports it. @throws {LabError} */
export async function exportSource(
  local: Lab,
  args: SourceArguments,
  selection: SnapshotSelection,
  options: {
    readonly path: string;
    readonly format: ExportFormat;
    readonly redact: boolean;
    readonly control: TaskControl;
  },
): Promise<ExportedFileView> {
  const { control } = options;
  const source = await resolveSource(local.platform.disk, args);
  if (source.kind === 'remote') {
    const remote = await local.remote.connect(source.settings, control.signal);
    return requireSnapshots(remote).export(selection, { ...options, scenario: null });
  }
  const { path } = source;
  const snapshots = requireSnapshots(local);
  const archive = isSnapshotFile(local.platform.disk, path)
    ? await snapshots.archives.open({ path, upload: null, control })
    : undefined;
  const id = archive?.archiveId ?? (await openLogPath(local, path, control)).id;
  // A transactional ID selects topics that the user has not named.
  const isNamed = selection.topics.length > 0 && selection.transactionalIds.length === 0;
  if (archive && !isNamed) await rejectUnticked(local, id, 'choose the topics with --topic alone');
  const text = findOwnText(local, id);
  const story = text && { ...text, hasDefaultTitle: false };
  return snapshots.export(selection, { ...options, source: id, story, scenario: archive?.scenario ?? null });
}

/** Rejects a saved run that has a topic which the user has unticked in its lab's Export dialog. @throws {CommandError} */
export async function rejectUnticked(lab: Lab, source: string, remedy: string): Promise<void> {
  const { filePath } = lab.opened.get(source);
  const directories = isRunFile(filePath) ? Lab.listDataDirectories(dirName(filePath)) : [];
  const unticked = directories.flatMap((directory) => readUntickedOfRuns(lab.platform.disk, directory));
  if (unticked.length === 0) return;
  const topics = await readSourceTopics(await lab.getSource({ source }), new Task({ clock: lab.clock }));
  const topic = topics.find(({ key, name }) => unticked.includes(key) || unticked.includes(name));
  if (topic)
    throw new CommandError(`the topic ${topic.name} is unticked in the lab's Export dialog; ${remedy}`);
}

/** The file in which a command saves its run. `out` is the path as the user typed it. */
export type RunOutput = { readonly out: string; readonly path: string; readonly format: ExportFormat };

/** Rejects an unusable output file before the run starts. */
export function checkRunOutput(out: string, force: boolean): RunOutput {
  const format = findExportFormat(out);
  if (format === undefined) throw new UsageError(`--out ${out}: the name must end in .fence or .html`);
  const path = resolvePath(out);
  try {
    checkOutputFile(new NodeDisk(), path, format, force);
  } catch (error) {
    throw toSnapshotError(error, (reason) => labMessage('lab.exportFailed', { name: out, reason }));
  }
  return { out, path, format };
}

/** Returns the size and the checks of an exported file, which the user named `out`. */
export function formatExportedFile(out: string, { sizeBytes, checks }: ExportedFileView): string {
  const lines = checks.map((check) => `  ${formatSnapshotCheck(check)}`);
  return [`${out}: ${pluralize(sizeBytes, 'byte')}`, ...lines].map(escapeUnprintable).join('\n');
}
