/**
 * The boundary for untrusted log directories and files. Every reader of an opened source uses a disk from `createSourceDisk`.
 *
 * Symbolic links are not followed even if they stay inside the source, because a source can also hold private files: one that
 * was cloned with Git has `.git/config`, and an archive may have been extracted into the home directory.
 */

import type { Disk, DiskEntry, DiskFile, DiskStat } from '#core/base/disk.ts';
import { createDiskError, ignoreDiskError } from '#core/base/disk-error.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';

const NO_FOLLOW = { followsLinks: false } as const;

/** Enough for a checkpoint of about 50,000 partitions. Text files are parsed without yielding. */
const TEXT_BYTES_MAX = 4 * 1024 * 1024;
const TEXT_LINES_MAX = 100_000;
/** About 500,000 aborted transactions in one segment. */
const TRANSACTION_INDEX_BYTES_MAX = 16 * 1024 * 1024;
const DIRECTORY_ENTRIES_MAX = 100_000;
const TEXT_FILE =
  /(-checkpoint|\/partition\.metadata|\/meta\.properties|\/fencepost\.json|\/\.kafka_cleanshutdown)$/;

/**
 * Returns a read-only view of `disk` that is confined to a source. It opens only regular files, and follows symbolic links only
 * in `sourcePath` itself, which the user chose. The source of a partition or a file includes the enclosing log directory, whose
 * checkpoints and other partitions describe it.
 *
 * Any other link is listed as neither a file nor a directory. Reading fails with a disk error, which readers report as they do
 * for any unreadable file: ESYMLINK, ESPECIAL, ETOOLARGE, or EACCES outside the source.
 */
export function createSourceDisk(disk: Disk, sourcePath: string): Disk {
  const source = splitPath(sourcePath);
  const isFolder = ignoreDiskError(() => disk.stat(sourcePath))?.isDirectory === true;
  // A renamed folder such as `orders-0.<id>-stray` is read without its parent's checkpoints, which describe the current `orders-0`.
  const isPartition = parsePartitionName(source.at(-1) ?? '') !== undefined;
  const rootDepth = source.length - (isFolder ? Number(isPartition) : 2);

  /** Checks the directories on a path, and returns whether its last component may be a link. */
  function authorize(path: string): { readonly followsLinks: boolean } {
    const parts = splitPath(path);
    const firstOther = parts.findIndex((part, i) => part !== source[i]);
    const chosenDepth = firstOther < 0 ? parts.length : firstOther;
    if (chosenDepth < rootDepth || parts.includes('..', chosenDepth)) throw createDiskError('EACCES', path);
    let parent = path;
    for (let depth = parts.length - 1; depth > chosenDepth; depth--) {
      parent = parent.slice(0, parent.lastIndexOf('/'));
      if (disk.stat(parent, NO_FOLLOW)?.isLink) throw createDiskError('ESYMLINK', parent);
    }
    return { followsLinks: firstOther < 0 };
  }

  const stat = (path: string): DiskStat | undefined => disk.stat(path, authorize(path));

  function open(path: string, mode: 'read' | 'write'): DiskFile {
    if (mode === 'write') return rejectWrite(path);
    const options = authorize(path);
    // Check before opening, because opening a device can have side effects and Windows has no O_NOFOLLOW.
    const found = disk.stat(path, options);
    if (found?.isLink) throw createDiskError('ESYMLINK', path);
    if (found?.isFile === false) throw createDiskError(found.isDirectory ? 'EISDIR' : 'ESPECIAL', path);
    if ((found?.size ?? 0) > getSizeLimit(path)) throw createDiskError('ETOOLARGE', path);
    return disk.open(path, 'read', options);
  }

  function list(path: string): readonly DiskEntry[] {
    if (stat(path)?.isLink) throw createDiskError('ESYMLINK', path);
    const entries = disk.list(path, NO_FOLLOW);
    if (entries.length > DIRECTORY_ENTRIES_MAX) throw createDiskError('ETOOLARGE', path);
    return entries.map((entry) => {
      if (entry.isFile || entry.isDirectory) return entry;
      // The entry may be the link that the user chose.
      const { isFile = false, isDirectory = false } =
        ignoreDiskError(() => stat(`${path}/${entry.name}`)) ?? {};
      return { name: entry.name, isFile, isDirectory };
    });
  }

  return {
    open,
    stat,
    list,
    readFile: (path) => readTextBytes(open(path, 'read')),
    exists: (path) => ignoreDiskError(() => stat(path)) !== undefined,
    lockHolder: (path) => (stat(path)?.isFile ? disk.lockHolder(path) : undefined),
    realPath: (path) => disk.realPath(path),
    statVolume: (path) => disk.statVolume(path),
    replace: rejectWrite,
    makeDirectory: rejectWrite,
    rename: rejectWrite,
    setModified: rejectWrite,
    remove: rejectWrite,
    removeDirectory: rejectWrite,
    removeAsync: rejectWrite,
    syncDirectory: rejectWrite,
    lock: rejectWrite,
  };
}

/**
 * Reads a whole text file and closes it.
 * @throws {Error} With `code` ETOOLARGE if it has too many bytes or lines to be parsed without blocking.
 */
export function readTextBytes(file: DiskFile): Buffer {
  try {
    const size = file.size();
    if (size > TEXT_BYTES_MAX) throw createDiskError('ETOOLARGE', file.path);
    const buffer = Buffer.alloc(size);
    const bytes = buffer.subarray(0, file.read(0, buffer, 0, size));
    if (hasTooMany(bytes, '\n') || hasTooMany(bytes, '\r')) throw createDiskError('ETOOLARGE', file.path);
    return bytes;
  } finally {
    file.close();
  }
}

function hasTooMany(bytes: Buffer, lineEnd: string): boolean {
  let count = 0;
  for (let at = bytes.indexOf(lineEnd); at >= 0; at = bytes.indexOf(lineEnd, at + 1))
    if (++count > TEXT_LINES_MAX) return true;
  return false;
}

/** Returns the size limit of a file, in bytes. The readers of segments, other indexes and producer snapshots have their own. */
function getSizeLimit(path: string): number {
  if (path.endsWith('.txnindex')) return TRANSACTION_INDEX_BYTES_MAX;
  return TEXT_FILE.test(path) ? TEXT_BYTES_MAX : Number.POSITIVE_INFINITY;
}

function splitPath(path: string): readonly string[] {
  return path.split('/').filter((part) => part !== '');
}

function rejectWrite(path: string): never {
  throw createDiskError('EROFS', path);
}
