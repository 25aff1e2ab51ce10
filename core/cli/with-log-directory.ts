import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { tryStat } from '#core/inspect/read/file-access.ts';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';
import { createTemporaryDirectory } from '#core/platform/node/temporary-directory.ts';
import { ARCHIVE_FILES } from '#core/snapshot/archive/entries.ts';
import { InvalidSnapshotError } from '#core/snapshot/invalid-snapshot-error.ts';
import { CommandError, resolvePath } from './command.ts';

/**
 * Calls `use` with a path or, if that is a `.fence` file, with its logs extracted to a temporary directory.
 * @throws {CommandError} If the log snapshot is invalid.
 */
export async function withLogDirectory<T>(
  disk: Disk,
  path: string,
  task: Task,
  use: (path: string) => Promise<T>,
): Promise<T> {
  if (!/\.fence$/i.test(path) || !tryStat(disk, path)?.isFile) return use(path);
  const { openArchive } = await import('#core/snapshot/archive/read-archive.ts');
  const folder = resolvePath(createTemporaryDirectory('pack'));
  try {
    await openArchive({ disk, codecs: new NodeArchiveCodecs(), path, task }, folder);
    return await use(`${folder}/${ARCHIVE_FILES.logs}`);
  } catch (error) {
    if (error instanceof InvalidSnapshotError)
      throw new CommandError(`${path} cannot be opened: ${error.message}`);
    throw error;
  } finally {
    disk.removeDirectory(folder);
  }
}
