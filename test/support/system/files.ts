/**
 * The paths and directories of tests. Below its entry points the product takes absolute paths with forward slashes on every system,
 * so tests get them here and join them with `pathe`.
 */
import fs from 'node:fs';
import os from 'node:os';
import { sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { join, resolve } from 'pathe';

/** The repository root. */
export const ROOT = resolve(fileURLToPath(new URL('../../..', import.meta.url)));

/** Linux's RAM disk. */
const MEMORY_DISK = '/dev/shm';
/** In a container, it can be as small as 64 MB. */
const MEMORY_DISK_BYTES_MIN = 2 ** 30;

/** Returns the absolute path of a file or directory in the repository. */
export function repositoryPath(relativePath: string): string {
  return join(ROOT, relativePath);
}

/** Returns the absolute path of a file or directory in test/fixtures. */
export function fixturePath(relativePath = ''): string {
  return join(ROOT, 'test/fixtures', relativePath);
}

/**
 * Creates an empty directory, which the caller removes. Its path has no links or short names, but like many users' home directories
 * it has a space and Korean letters.
 *
 * @param options.prefersMemory For a test that syncs small files often.
 */
export function createTestDirectory({ prefersMemory = false } = {}): string {
  const parent = prefersMemory && hasMemoryDisk() ? MEMORY_DISK : os.tmpdir();
  return resolve(fs.realpathSync.native(fs.mkdtempSync(join(parent, 'fencepost 시험-'))));
}

function hasMemoryDisk(): boolean {
  if (process.platform !== 'linux' || !fs.existsSync(MEMORY_DISK)) return false;
  const { bsize, bavail } = fs.statfsSync(MEMORY_DISK);
  return bsize * bavail >= MEMORY_DISK_BYTES_MIN;
}

/** Returns a path as a user types it, and as the product's entry points report it: on Windows, with backslashes. */
export function toNativePath(path: string): string {
  return path.replaceAll('/', sep);
}

/** Returns the relative paths of all files and directories below a directory. */
export function listRecursively(directory: string): string[] {
  return fs
    .readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll(sep, '/'));
}

/** Copies a file or directory, creating its parents. */
export function copyRecursively(from: string, to: string, filter = (_path: string) => true): void {
  fs.cpSync(from, to, { recursive: true, dereference: true, filter: (path) => filter(resolve(path)) });
}

/** Removes a file or directory, if it exists. */
export function removeRecursively(path: string): void {
  fs.rmSync(path, { recursive: true, force: true });
}
