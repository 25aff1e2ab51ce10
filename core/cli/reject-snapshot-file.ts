import type { Disk } from '#core/base/disk.ts';
import { verbatim } from '#core/base/message.ts';
import { tryStat } from '#core/inspect/read/file-access.ts';
import { NotALogError } from '#core/inspect/read/partition-files.ts';

/**
 * Rejects a `.fence` file passed where Kafka's log files are expected.
 * @throws {NotALogError} With a message that suggests `fencepost open`.
 */
export function rejectSnapshotFile(disk: Disk, path: string): void {
  if (!/\.fence$/i.test(path) || tryStat(disk, path)?.isFile !== true) return;
  throw new NotALogError(
    verbatim(
      `${path} is a log snapshot; read it with "fencepost open ${path}", and add --extract DIR to get its log directory`,
    ),
  );
}
