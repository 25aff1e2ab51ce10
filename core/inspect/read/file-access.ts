/** Error-tolerant file access, and user-facing reasons why a file cannot be read. */

import type { Disk, DiskEntry, DiskStat } from '#core/base/disk.ts';
import { describeDiskError, ignoreDiskError, isDiskError } from '#core/base/disk-error.ts';
import { diskMessage } from '#core/base/disk-messages.ts';
import type { Message } from '#core/base/message.ts';
import { pathMessage } from './path-messages.ts';
import type { LogFile } from './preallocation.ts';
import { readTextBytes } from './source-disk.ts';

/**
 * The character that replaces invalid UTF-8 in a directory listing. The file cannot be opened under the resulting name.
 */
const REPLACEMENT_CHARACTER = '\ufffd';

/** Returns true if a listed path contained invalid UTF-8. */
export function hasNonUtf8Name(path: string): boolean {
  return path.includes(REPLACEMENT_CHARACTER);
}

/** Minimum size reported for an unreadable file, so that scanners attempt a read instead of reporting truncation. */
const UNREADABLE_SIZE_MIN = 64;

/** Explains why a directory entry is not read as a regular file. */
export function describeNonFile(disk: Disk, path: string): Message {
  try {
    const stat = disk.stat(path);
    if (stat === undefined) return describeUnresolvedEntry(path);
    if (stat.isDirectory) return pathMessage('path.directory');
    return diskMessage(stat.isLink ? 'disk.link' : 'disk.specialFile');
  } catch (error) {
    if (isDiskError(error)) return describeDiskError(error);
    throw error;
  }
}

/** Explains why a listed entry cannot be found: a non-UTF-8 name or a dangling symlink. */
export function describeUnresolvedEntry(path: string): Message {
  return pathMessage(hasNonUtf8Name(path) ? 'path.nonUtf8Name' : 'path.brokenLink');
}

/** Returns the reason why a file cannot be opened, or undefined if it opens or does not exist. */
export function findOpenError(disk: Disk, path: string): Message | undefined {
  try {
    disk.open(path, 'read').close();
    return undefined;
  } catch (error) {
    if (!isDiskError(error)) throw error;
    return error.code === 'ENOENT' ? undefined : describeDiskError(error);
  }
}

/** Like `disk.stat`, but also returns undefined on I/O errors. */
export function tryStat(disk: Disk, path: string): DiskStat | undefined {
  return ignoreDiskError(() => disk.stat(path));
}

/**
 * Returns a directory's entries, or an empty array on an I/O error. Unreadable partition directories are reported
 * separately, when `partition-files.ts` discovers the partitions.
 */
export function tryListDirectory(disk: Disk, directory: string): readonly DiskEntry[] {
  return ignoreDiskError(() => disk.list(directory)) ?? [];
}

/** Reads a text file. I/O errors propagate, including ETOOLARGE. */
export function readText(disk: Disk, path: string): string {
  return readTextBytes(disk.open(path, 'read')).toString('utf8');
}

/** Like `readText`, but returns undefined if the file is missing, unreadable or too large. */
export function tryReadText(disk: Disk, path: string): string | undefined {
  return tryStat(disk, path)?.isFile ? ignoreDiskError(() => readText(disk, path)) : undefined;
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
    const read = (): never => {
      throw error;
    };
    return { path, read, size: () => Math.max(UNREADABLE_SIZE_MIN, size), [Symbol.dispose]: () => undefined };
  }
}
