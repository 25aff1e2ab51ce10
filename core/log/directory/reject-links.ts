/**
 * Keeps a broker's writes inside its data directory. The directory can come from someone else, and `unzip`, `tar` and `cp` keep the links
 * in it. Neither a broker nor the lab creates links, so one check before they start covers all later writes.
 */
import type { Disk, DiskEntry } from '#core/base/disk.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import type { Message } from '#core/base/message.ts';
import { CLUSTER_FILE } from './cluster-file.ts';
import { directoryMessage } from './directory-messages.ts';
import { needsInitialization } from './log-directory.ts';
import { LogDirectoryError } from './log-directory-error.ts';

const NO_FOLLOW = { followsLinks: false };
/** Matches the folders that a broker can write to: partitions, deleted partitions and `broker-N`. Other folders are the user's. */
const BROKER_FOLDER = /-(\d+|delete)$/i;

/**
 * Checks that an existing data directory has no symbolic links, junctions, hard links or special files. It may itself be a link.
 * @throws {LogDirectoryError} For the first such entry. I/O errors propagate.
 */
export function rejectLinks(disk: Disk, directory: string): void {
  const problem = findUnsafeEntry(disk, directory);
  if (problem === undefined) return;
  // Report an unrelated folder as such, instead of telling the user to remove a link from it.
  if (disk.stat(`${directory}/${CLUSTER_FILE}`, NO_FOLLOW) === undefined)
    needsInitialization(disk, directory);
  throw new LogDirectoryError('unsafe', problem);
}

function findUnsafeEntry(disk: Disk, directory: string): Message | undefined {
  for (const { name } of listIfPresent(disk, directory)) {
    const path = `${directory}/${name}`;
    // An entry that cannot be examined, such as a system folder, cannot be opened either.
    const stat = ignoreDiskError(() => disk.stat(path, NO_FOLLOW));
    if (stat === undefined) continue;
    if (stat.isLink) return directoryMessage('directory.symbolicLink', { path });
    if (stat.isHardLink) return directoryMessage('directory.hardLink', { path });
    if (!stat.isFile && !stat.isDirectory) return directoryMessage('directory.specialFile', { path });
    const problem = stat.isDirectory && BROKER_FOLDER.test(name) ? findUnsafeEntry(disk, path) : undefined;
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** A running broker can remove a deleted partition during the check. */
function listIfPresent(disk: Disk, directory: string): readonly DiskEntry[] {
  try {
    return disk.list(directory, NO_FOLLOW);
  } catch (error) {
    if (disk.stat(directory) === undefined) return [];
    throw error;
  }
}
