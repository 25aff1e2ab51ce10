/** Error-tolerant file access, and user-facing reasons why a file cannot be read. */

import type { Disk, DiskFile, DiskStat } from '#core/base/disk.ts';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import type { Message } from '#core/base/message.ts';
import { pathMessage } from './path-messages.ts';
import type { LogFile } from './preallocation.ts';

/** Replaces invalid UTF-8 in a listed file name. The file cannot be opened under the resulting name. */
const REPLACEMENT_CHARACTER = '\ufffd';

/** Returns true if a listed path contained invalid UTF-8. */
export function hasNonUtf8Name(path: string): boolean {
  return path.includes(REPLACEMENT_CHARACTER);
}

/** Minimum size reported for an unreadable file, so that scanners attempt a read instead of reporting truncation. */
const UNREADABLE_SIZE_MIN = 64;

/** Explains why a directory entry is not a regular file. Kafka ignores such entries. */
export function describeNonFile(disk: Disk, path: string): Message {
  try {
    const stat = disk.stat(path);
    if (stat === undefined) return describeUnresolvedEntry(path);
    return pathMessage(stat.isDirectory ? 'path.directory' : 'path.specialFile');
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
