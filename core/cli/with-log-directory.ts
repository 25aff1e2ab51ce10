import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { tryStat } from '#core/inspect/read/file-access.ts';
import { resolveLogPath } from '#core/inspect/read/nested-log-directory.ts';
import { NotALogError } from '#core/inspect/read/partition-files.ts';
import { createSourceDisk } from '#core/inspect/read/source-disk.ts';
import { isLogArchiveName } from '#core/lab-api/views/log-source-views.ts';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';
import { createTemporaryDirectory } from '#core/platform/node/temporary-directory.ts';
import { ARCHIVE_FILES } from '#core/snapshot/archive/entries.ts';
import type { SnapshotManifest } from '#core/snapshot/archive/manifest.ts';
import { InvalidSnapshotError } from '#core/snapshot/invalid-snapshot-error.ts';
import { CommandError, INTERRUPT_SIGNALS, resolvePath } from './command.ts';

/**
 * Calls `use` with the logs at a path. A `.fence` file or an archive is extracted to a temporary directory, which is passed as `root`.
 * @throws {CommandError} If the log snapshot or archive is invalid.
 * @throws {NotALogError} If the path holds the directories of different clusters.
 */
export async function withLogDirectory<T>(
  disk: Disk,
  path: string,
  task: Task,
  use: (path: string, root?: string, manifest?: SnapshotManifest) => Promise<T>,
): Promise<T> {
  const isSnapshot = /\.fence$/i.test(path);
  if (!(isSnapshot || isLogArchiveName(path)) || !tryStat(disk, path)?.isFile)
    return use(await resolveLogPath(createSourceDisk(disk, path), path, task));
  const archive = { disk, codecs: new NodeArchiveCodecs(), path, task };
  const { extractLogs, nameArchiveIn } = await import('#core/snapshot/archive/extract-logs.ts');
  const folder = resolvePath(createTemporaryDirectory('pack'));
  const remove = removeOnExit(disk, folder);
  try {
    if (isSnapshot) {
      const { openArchive } = await import('#core/snapshot/archive/read-archive.ts');
      const { manifest } = await openArchive(archive, folder);
      return await use(`${folder}/${ARCHIVE_FILES.logs}`, folder, manifest);
    }
    const logs = await extractLogs(archive, folder);
    return await use(logs.path, logs.root);
  } catch (error) {
    if (error instanceof InvalidSnapshotError)
      throw new CommandError(
        `${path} cannot be opened: ${nameArchiveIn(error.description, folder, path).text}`,
      );
    if (error instanceof NotALogError) throw new NotALogError(nameArchiveIn(error.description, folder, path));
    throw error;
  } finally {
    remove();
  }
}

/** Removes a folder if the process exits, or if a signal that no command handles ends it. Returns a function that removes it now. */
function removeOnExit(disk: Disk, folder: string): () => void {
  const onSignal = (signal: NodeJS.Signals): void => {
    remove();
    process.kill(process.pid, signal);
  };
  const remove = (): void => {
    process.off('exit', remove);
    for (const signal of INTERRUPT_SIGNALS) process.off(signal, onSignal);
    disk.removeDirectory(folder);
  };
  process.on('exit', remove);
  for (const signal of INTERRUPT_SIGNALS)
    if (process.listenerCount(signal) === 0) process.on(signal, onSignal);
  return remove;
}
