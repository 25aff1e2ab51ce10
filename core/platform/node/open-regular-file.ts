import { closeSync, constants, fstatSync, openSync } from 'node:fs';
import type { LinkOptions } from '#core/base/disk.ts';
import { createDiskError } from '#core/base/disk-error.ts';

/** O_NONBLOCK prevents `open` from blocking on a named pipe. Windows has neither flag. */
const READ_ONLY = constants.O_RDONLY | (constants.O_NONBLOCK ?? 0);
const NO_FOLLOW = constants.O_NOFOLLOW ?? 0;

/**
 * Opens a regular file for reading and returns its descriptor. The type is checked on the descriptor, so replacing the file after
 * an earlier check cannot make a read block.
 * @throws {Error} With `code` EISDIR for a directory, or ESPECIAL for a pipe or device.
 */
export function openRegularFile(path: string, options?: LinkOptions): number {
  const fd = openSync(path, options?.followsLinks === false ? READ_ONLY | NO_FOLLOW : READ_ONLY);
  try {
    const stat = fstatSync(fd);
    if (!stat.isFile()) throw createDiskError(stat.isDirectory() ? 'EISDIR' : 'ESPECIAL', path);
    return fd;
  } catch (error) {
    closeSync(fd);
    throw error;
  }
}
