/** File and path helpers for dumps. */
import type { Disk, DiskFile } from '#core/base/disk.ts';
import { describeNonFile } from '../read/file-access.ts';
import type { DumpFile } from './dump-options.ts';
import { DumpFailure } from './dump-options.ts';

/** Thrown when a path is a directory, pipe or device instead of a regular file. */
export class NotAFileError extends DumpFailure {
  override readonly name = 'NotAFileError';
}

/**
 * Opens a file, passes it to `use` and closes it.
 * @throws {DumpFailure} If the file does not exist.
 */
export async function withFile<T>(disk: Disk, path: string, use: (file: DiskFile) => Promise<T>): Promise<T> {
  const stat = disk.stat(path);
  if (stat === undefined) throw new DumpFailure(`${path} does not exist`);
  if (!stat.isFile) throw new NotAFileError(`cannot be read: ${describeNonFile(disk, path).text}`);
  const file = disk.open(path, 'read');
  try {
    return await use(file);
  } finally {
    file.close();
  }
}

/** Returns the path of a file. */
export function getPath({ directory, name }: DumpFile): string {
  return `${directory}/${name}`;
}

/** Returns the path of the same segment's file with another suffix. */
export function getSiblingPath({ directory, name }: DumpFile, suffix: string): string {
  return `${directory}/${getStem(name)}${suffix}`;
}

/** Returns the part of a file name before the first dot. */
function getStem(name: string): string {
  const dot = name.indexOf('.');
  return dot < 0 ? name : name.slice(0, dot);
}

/**
 * Parses the base offset from a file name.
 * @throws {DumpFailure} If it is not a number.
 */
export function parseBaseOffset(name: string): bigint {
  const stem = getStem(name);
  if (!/^[+-]?[0-9]{1,20}$/.test(stem)) {
    throw new DumpFailure(
      `its name does not begin with an offset, as 00000000000000000000${name.slice(stem.length)} does`,
    );
  }
  return BigInt.asIntN(64, BigInt(stem.replace('+', '')));
}
