/** The exports that need a lab, because they contain a history or a story: the demo's run, a log snapshot's copy and replay pages. */

import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { pluralize } from '#core/base/pluralize.ts';
import type { TaskControl } from '#core/base/task.ts';
import { openLogPath } from '#core/lab/calls/log-calls.ts';
import { requireSnapshots } from '#core/lab/calls/snapshot-calls.ts';
import type { Lab } from '#core/lab/lab.ts';
import type {
  ExportedFileView,
  ExportFormat,
  SnapshotSelection,
} from '#core/lab-api/views/snapshot-views.ts';
import { isSnapshotFile } from './export-files.ts';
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
  return snapshots.export(selection, { ...options, source: id, scenario: archive?.scenario ?? null });
}

/** Returns the size and the checks of an exported file, which the user named `out`. */
export function formatExportedFile(out: string, { sizeBytes, checks }: ExportedFileView): string {
  const lines = checks.map((check) => `  ${formatSnapshotCheck(check)}`);
  return [`${out}: ${pluralize(sizeBytes, 'byte')}`, ...lines].map(escapeUnprintable).join('\n');
}
