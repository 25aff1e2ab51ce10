import type { Disk } from '#core/base/disk.ts';
import { NotALogError } from '#core/inspect/read/partition-files.ts';
import { statOf } from '#core/inspect/read/unreadable.ts';

/** @throws {NotALogError} Naming the right command, if a log snapshot was passed where Kafka's files are expected. */
export function rejectSnapshotFile(disk: Disk, path: string): void {
  if (!/\.fence$/i.test(path) || statOf(disk, path)?.isFile !== true) return;
  throw new NotALogError(
    `${path} is a log snapshot; read it with "fencepost open ${path}", and add --extract DIR to get its log directory`,
  );
}
