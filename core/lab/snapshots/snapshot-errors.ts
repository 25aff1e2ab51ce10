import { isDiskError } from '#core/base/disk-error.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import { NotALogError } from '#core/inspect/read/partition-files.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { InvalidSnapshotError } from '#core/snapshot/invalid-snapshot-error.ts';
import { UnsafeOutputPathError } from '#core/snapshot/save/output-path.ts';
import { SnapshotChangedError } from '#core/snapshot/source/log-snapshot.ts';

/**
 * Converts a known export, open or compare failure to a `LabError` whose message starts with `prefix`. Returns other
 * errors unchanged.
 */
export function toSnapshotError(error: unknown, prefix: string): unknown {
  if (error instanceof TaskCancelledError) return labError('CANCELLED', `${prefix}: it was cancelled.`);
  if (error instanceof InvalidSnapshotError)
    return labError('PACK_REFUSED', `${prefix}: ${error.message}.`, 'Nothing of it was kept.');
  if (error instanceof UnsafeOutputPathError)
    return labError('TARGET_REFUSED', `${prefix}: ${error.message}.`, 'Choose another place.');
  if (error instanceof SnapshotChangedError)
    return labError('CHANGED_MEANWHILE', `${prefix}: ${error.message}.`);
  if (error instanceof NotALogError) return labError('NOT_A_LOG', `${prefix}: ${error.message}`);
  if (!isDiskError(error)) return error;
  switch (error.code) {
    case 'ENOSPC':
    case 'EDQUOT':
      return labError('DISK_FULL', `${prefix}: the disk is full.`, 'Make room, or choose another place.');
    case 'ENOENT':
      return labError('NO_SUCH_FILE', `${prefix}: there is no such file or folder.`, 'Choose another place.');
    case 'EACCES':
    case 'EPERM':
    case 'EROFS':
      return labError(
        'NOT_ALLOWED',
        `${prefix}: not allowed there.`,
        'Choose another place, or change its permissions.',
      );
    case 'EISDIR':
      return labError('IS_A_FOLDER', `${prefix}: it is a folder.`, 'Choose a file.');
    default:
      return labError('DISK_FAILED', `${prefix}: ${error.message}.`);
  }
}
