import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import type { Message } from '#core/base/message.ts';
import { NewerRevisionError } from '#core/base/stored-format.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import { NotALogError } from '#core/inspect/read/partition-files.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { InvalidSnapshotError } from '#core/snapshot/invalid-snapshot-error.ts';
import { UnsafeOutputPathError } from '#core/snapshot/save/output-path.ts';
import { SnapshotChangedError } from '#core/snapshot/source/log-snapshot.ts';

/**
 * Converts a known export or open failure to a `LabError`. Returns other errors unchanged.
 *
 * @param wrap Wraps the reason in a message that names the failed operation.
 * @param invalidHint The advice for an invalid archive, if the user supplied it.
 */
export function toSnapshotError(
  error: unknown,
  wrap: (reason: Message) => Message,
  invalidHint?: 'hint.invalidSnapshot',
): unknown {
  if (error instanceof TaskCancelledError) return labError('CANCELLED', labMessage('lab.cancelled'));
  if (error instanceof InvalidSnapshotError)
    return labError('INVALID_SNAPSHOT', wrap(error.description), invalidHint);
  if (error instanceof NewerRevisionError) return labError('FAILED', wrap(error.description));
  if (error instanceof UnsafeOutputPathError)
    return labError('UNSAFE_OUTPUT_PATH', wrap(error.description), 'hint.otherLocation');
  if (error instanceof SnapshotChangedError) return labError('SOURCE_CHANGED', wrap(error.description));
  if (error instanceof NotALogError) return labError('NOT_A_LOG', wrap(error.description));
  return isDiskError(error) ? labError('DISK_FAILED', wrap(describeDiskError(error))) : error;
}
