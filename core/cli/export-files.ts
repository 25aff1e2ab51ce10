/** The file names that `export` and `--out` accept. */

import type { Disk } from '#core/base/disk.ts';
import { verbatim } from '#core/base/message.ts';
import { tryStat } from '#core/inspect/read/file-access.ts';
import { EXPORT_FORMATS, type ExportFormat } from '#core/lab-api/views/snapshot-views.ts';
import {
  assertSafeOutputPath,
  type OutputKind,
  UnsafeOutputPathError,
} from '#core/snapshot/save/output-path.ts';

/** Returns the format that a file's extension names, if it names one. */
export function findExportFormat(path: string): ExportFormat | undefined {
  return EXPORT_FORMATS.find((format) => path.toLowerCase().endsWith(`.${format}`));
}

/** Returns whether a path is a `.fence` file. */
export function isSnapshotFile(disk: Disk, path: string): boolean {
  return findExportFormat(path) === 'fence' && tryStat(disk, path)?.isFile === true;
}

/** @throws {UnsafeOutputPathError} If the file may not be written, or exists and `force` is false. */
export function checkOutputFile(disk: Disk, path: string, kind: OutputKind, force: boolean): void {
  // Check the path first, so that --force is not suggested for a file that it would not replace.
  assertSafeOutputPath(disk, path, kind);
  if (!force && (disk.stat(path)?.size ?? 0) > 0)
    throw new UnsafeOutputPathError(verbatim('it already exists (--force replaces it)'));
}
