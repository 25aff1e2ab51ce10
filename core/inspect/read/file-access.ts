/**
 * Error-tolerant file access, and user-facing reasons why a file cannot be read. The reasons must match the UI's
 * corruption messages in `core/lab-api`, which localise them.
 */

import type { Disk, DiskFile, DiskStat } from '#core/base/disk.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import type { LogFile } from './preallocation.ts';

const DANGLING_LINK_REASON = 'it is a link that leads nowhere; bring back what it leads to, or remove it';
export const SPECIAL_FILE_REASON = 'it is a pipe, a socket or a device where Kafka has a file; move it away';

/** Replaces invalid UTF-8 in a listed file name. The file cannot be opened under the resulting name. */
const REPLACEMENT_CHARACTER = '\ufffd';
const NON_UTF8_NAME_REASON = 'its name is not UTF-8; rename it';

/** Returns true if a listed path contained invalid UTF-8. */
export function hasNonUtf8Name(path: string): boolean {
  return path.includes(REPLACEMENT_CHARACTER);
}

/** Minimum size reported for an unreadable file, so that scanners attempt a read instead of reporting truncation. */
const UNREADABLE_SIZE_MIN = 64;

/** Returns a user-facing reason and remedy for an I/O error. */
export function describeIoError({ code, message }: Error & { readonly code: string }): string {
  switch (code) {
    case 'EACCES':
    case 'EPERM':
      return 'permission is denied; read it as its owner, or change its permissions';
    case 'ENOENT':
      return 'it was removed meanwhile; read the folder again';
    case 'ELOOP':
      return 'it is a link that leads back to itself; remove it, or let it lead to the file';
    case 'EIO':
      return 'its device failed; copy what can be read to another disk';
    default:
      return message;
  }
}

/** Explains why a directory entry is not a regular file. Kafka ignores such entries. */
export function describeNonFile(disk: Disk, path: string): string {
  try {
    const stat = disk.stat(path);
    if (stat === undefined) return describeUnresolvedEntry(path);
    return stat.isDirectory ? 'it is a folder where Kafka has a file; move it away' : SPECIAL_FILE_REASON;
  } catch (error) {
    if (isDiskError(error)) return describeIoError(error);
    throw error;
  }
}

/** Explains why a listed entry cannot be found: a non-UTF-8 name or a dangling symlink. */
export function describeUnresolvedEntry(path: string): string {
  return hasNonUtf8Name(path) ? NON_UTF8_NAME_REASON : DANGLING_LINK_REASON;
}

/** Returns the reason why a file cannot be opened, or undefined if it opens or does not exist. */
export function findOpenError(disk: Disk, path: string): string | undefined {
  try {
    disk.open(path, 'read').close();
    return undefined;
  } catch (error) {
    if (!isDiskError(error)) throw error;
    return error.code === 'ENOENT' ? undefined : describeIoError(error);
  }
}

/** Like `disk.stat`, but also returns undefined on I/O errors. */
export function tryStat(disk: Disk, path: string): DiskStat | undefined {
  try {
    return disk.stat(path);
  } catch (error) {
    if (isDiskError(error)) return undefined;
    throw error;
  }
}

/** Reads a text file. Returns undefined if it is missing, unreadable, empty or larger than `sizeMax` bytes. */
export function tryReadText(disk: Disk, path: string, sizeMax: number): string | undefined {
  const stat = tryStat(disk, path);
  if (stat === undefined || !stat.isFile || stat.size === 0 || stat.size > sizeMax) return undefined;
  try {
    return disk.readFile(path).toString('utf8');
  } catch (error) {
    if (isDiskError(error)) return undefined;
    throw error;
  }
}

/** Placeholder for a file that failed to open. Every read or write rethrows the original error. */
class UnreadableFile implements DiskFile {
  readonly path: string;
  readonly #error: Error;
  readonly #size: number;

  constructor(path: string, error: Error, size: number) {
    this.path = path;
    this.#error = error;
    this.#size = size;
  }

  read(): number {
    throw this.#error;
  }
  write(): void {
    throw this.#error;
  }
  size(): number {
    return this.#size;
  }
  truncate(): void {
    throw this.#error;
  }
  sync(): Promise<void> {
    return Promise.reject(this.#error);
  }
  syncNow(): void {
    throw this.#error;
  }
  close(): void {
    // Nothing is open.
  }
}

/**
 * Opens a segment's `.log`. An open error is deferred to the first read, so that scans handle it like any I/O error.
 * Returns undefined if the file no longer exists, since a running broker may delete segments.
 */
export function openSegmentFile(
  disk: Disk,
  {
    path,
    size,
    isPreallocated = false,
  }: { readonly path: string; readonly size: number; readonly isPreallocated?: boolean },
): LogFile | undefined {
  try {
    return Object.assign(disk.open(path, 'read'), { isPreallocated });
  } catch (error) {
    if (!isDiskError(error)) throw error;
    if (error.code === 'ENOENT') return undefined;
    return new UnreadableFile(path, error, Math.max(UNREADABLE_SIZE_MIN, size));
  }
}
