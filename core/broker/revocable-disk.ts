import type { Disk, DiskFile } from '#core/base/disk.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';

/** A disk whose write access can be withdrawn. */
export interface RevocableDisk extends Disk {
  /** Closes every open file. From then on writes fail with EROFS, and each read opens and closes its file. */
  revoke(): void;
}

/**
 * Wraps the disk of one broker instance. Revoking it has the effect of a process exit: unfinished work cannot modify the directory
 * that the next broker recovers. The instance's logs stay readable.
 * @param onWriteFailed Receives the errors of creating, writing, syncing or renaming a file before they are thrown.
 */
export function createRevocableDisk(
  disk: Disk,
  onWriteFailed: (path: string, error: unknown) => void,
): RevocableDisk {
  const openFiles = new Set<DiskFile>();
  let isRevoked = false;

  function requireWritable<Target>(target: Target | undefined): Target {
    if (!isRevoked && target !== undefined) return target;
    throw Object.assign(new Error('EROFS: the broker has stopped'), { code: 'EROFS' });
  }

  function reportAndThrow(path: string, error: unknown): never {
    if (!isRevoked) onWriteFailed(path, error);
    throw error;
  }

  function reportFailure<T>(path: string, write: () => T): T {
    try {
      return write();
    } catch (error) {
      return reportAndThrow(path, error);
    }
  }

  function rename(from: string, to: string): void {
    try {
      requireWritable(disk).rename(from, to);
    } catch (error) {
      // Windows routinely rejects renaming a directory with an open file. `DirectoryDeleter` retries.
      if (ignoreDiskError(() => disk.stat(from))?.isDirectory) throw error;
      reportAndThrow(to, error);
    }
  }

  function open(path: string, mode: 'read' | 'write'): DiskFile {
    const openFile = () => (isRevoked ? undefined : disk.open(path, mode));
    const file = mode === 'write' ? reportFailure(path, openFile) : openFile();
    if (file !== undefined) openFiles.add(file);
    const read = (action: (opened: DiskFile) => number): number => {
      if (!isRevoked && file !== undefined) return action(file);
      using temporary = disk.open(path, 'read');
      return action(temporary);
    };
    const close = (): void => {
      if (file !== undefined && openFiles.delete(file)) file.close();
    };
    const write = (position: number, bytes: Uint8Array): void =>
      reportFailure(path, () => requireWritable(file).write(position, bytes));
    return {
      path,
      read: (...range) => read((opened) => opened.read(...range)),
      size: () => read((opened) => opened.size()),
      write,
      // Write synchronously, so that no write is in progress when the disk is revoked.
      writeAsync: async (position, bytes) => write(position, bytes),
      truncate: (size) => reportFailure(path, () => requireWritable(file).truncate(size)),
      sync: async () =>
        requireWritable(file)
          .sync()
          .catch((error) => reportAndThrow(path, error)),
      close,
      [Symbol.dispose]: close,
    };
  }

  return {
    open,
    readFile: (path) => disk.readFile(path),
    exists: (path) => disk.exists(path),
    stat: (path) => disk.stat(path),
    realPath: (path) => disk.realPath(path),
    list: (path) => disk.list(path),
    statVolume: (path) => disk.statVolume(path),
    lockHolder: (path) => disk.lockHolder(path),
    replace: (path, contents) => reportFailure(path, () => requireWritable(disk).replace(path, contents)),
    makeDirectory: (path, options) =>
      reportFailure(path, () => requireWritable(disk).makeDirectory(path, options)),
    rename,
    setModified: (path, modifiedMs) => requireWritable(disk).setModified(path, modifiedMs),
    remove: (path) => requireWritable(disk).remove(path),
    removeDirectory: (path) => requireWritable(disk).removeDirectory(path),
    removeAsync: async (path) => requireWritable(disk).removeAsync(path),
    syncDirectory: (path) => disk.syncDirectory(path),
    lock: (path) => requireWritable(disk).lock(path),
    revoke() {
      isRevoked = true;
      for (const file of openFiles) file.close();
      openFiles.clear();
    },
  };
}
