import type { Disk } from '#core/base/disk.ts';
import { ignoreDiskError, isDiskError } from '#core/base/disk-error.ts';
import { MessageError } from '#core/base/message.ts';
import { parsePartitionName } from '#core/base/topic-partition.ts';
import { matchSegmentFileName } from '#core/format/file-names.ts';
import { snapshotMessage } from '../snapshot-messages.ts';

/** Type of an output file, named after its extension. */
export type OutputKind = 'fence' | 'html' | 'csv' | 'json' | 'zip' | 'log' | 'svg' | 'txt';

/** File names that identify a Kafka log directory or partition directory. */
const KAFKA_FILES = [
  'meta.properties',
  'recovery-point-offset-checkpoint',
  'log-start-offset-checkpoint',
  'replication-offset-checkpoint',
  'cleaner-offset-checkpoint',
  'leader-epoch-checkpoint',
  'partition.metadata',
];

/**
 * Thrown when writing to a path could overwrite unrelated data or modify a Kafka directory. The message gives the
 * reason.
 */
export class UnsafeOutputPathError extends MessageError {
  override readonly name = 'UnsafeOutputPathError';
}

/**
 * Checks that an export may be written to a path. It may replace only an empty file or a file with the export's
 * extension. A non-empty `.log` is never replaced, because a real segment cannot be distinguished from an exported one.
 * @throws {UnsafeOutputPathError} If the file may not be replaced, or the path is inside a Kafka directory.
 * @throws {Error} With `code` EISDIR for a directory, or EEXIST for a pipe, socket or device.
 */
export function assertSafeOutputPath(disk: Disk, path: string, kind: OutputKind): void {
  assertOutsideKafkaDirectory(disk, path);
  const stat = disk.stat(path);
  if (stat === undefined) return;
  if (!stat.isFile) {
    const [code, fileType] = stat.isDirectory
      ? ['EISDIR', 'a folder']
      : ['EEXIST', 'a pipe, a socket or a device'];
    throw Object.assign(new Error(`${code}: ${path} is ${fileType}`), { code, path });
  }
  if (stat.size === 0) return;
  if (kind === 'log') throw new UnsafeOutputPathError(snapshotMessage('snapshot.segmentExists'));
  if (!path.toLowerCase().endsWith(`.${kind}`))
    throw new UnsafeOutputPathError(snapshotMessage('snapshot.otherFileExists', { kind }));
}

/**
 * Checks that a path, with symlinks resolved, is outside any Kafka log or partition directory.
 * @throws {UnsafeOutputPathError} If it is inside one.
 */
export function assertOutsideKafkaDirectory(disk: Disk, path: string): void {
  for (const folder of listAncestors(resolveParentLinks(disk, path)))
    if (isKafkaDirectory(disk, folder))
      throw new UnsafeOutputPathError(snapshotMessage('snapshot.insideLogDirectory', { folder }));
}

/**
 * Checks that an export to `path` does not replace a source file under any of its names: a symbolic link, a hard link, or
 * another spelling on a case-insensitive file system.
 * @throws {UnsafeOutputPathError} If it would.
 */
export function assertNotSource(disk: Disk, path: string, source: string): void {
  if (isSameFile(disk, path, source))
    throw new UnsafeOutputPathError(snapshotMessage('snapshot.replacesSource', { source }));
}

function isSameFile(disk: Disk, first: string, second: string): boolean {
  const [a, b] = [first, second].map((path) => ignoreDiskError(() => disk.stat(path)));
  if (!a?.isFile || !b?.isFile) return false;
  return a.fileId === b.fileId && a.size === b.size && a.modifiedMs === b.modifiedMs;
}

/** Returns true if the path, with symlinks resolved, is `folder` or is inside it. */
export function isWithin(disk: Disk, path: string, folder: string): boolean {
  const resolved = resolveParentLinks(disk, path);
  const root = disk.realPath(folder);
  return resolved === root || listAncestors(resolved).includes(root);
}

/** Resolves symlinks except in the last path component, which a rename replaces instead of following. */
function resolveParentLinks(disk: Disk, path: string): string {
  const slash = path.lastIndexOf('/');
  if (slash < 0) return `${disk.realPath('.')}/${path}`;
  const folder = disk.realPath(path.slice(0, slash) || '/');
  return `${folder === '/' ? '' : folder}/${path.slice(slash + 1)}`;
}

/** Returns the ancestor directories, nearest first, excluding the root. */
function listAncestors(path: string): readonly string[] {
  const folders: string[] = [];
  for (let slash = path.lastIndexOf('/'); slash > 0; slash = path.lastIndexOf('/', slash - 1))
    folders.push(path.slice(0, slash));
  return folders;
}

function isKafkaDirectory(disk: Disk, folder: string): boolean {
  if (KAFKA_FILES.some((name) => disk.exists(`${folder}/${name}`))) return true;
  // A copied partition may contain only `.log` files, so look for those. List only directories named like a partition,
  // because others can be very large.
  if (parsePartitionName(folder.slice(folder.lastIndexOf('/') + 1)) === undefined) return false;
  try {
    return disk.list(folder).some(({ name }) => matchSegmentFileName(name)?.kind === 'log');
  } catch (error) {
    if (isDiskError(error)) return false;
    throw error;
  }
}
