/**
 * File and directory removal without `fs.rmSync`, which on Windows does nothing or crashes for a non-ASCII path in Node 23 to 24.13.0.
 *
 * @see https://github.com/nodejs/node/issues/56049
 */
import { lstatSync, readdirSync, rmdirSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';

/** Removes a file or a symbolic link. A missing file is not an error. */
export function removeFile(path: string): void {
  ignoreMissing(() => unlinkSync(path));
}

/** Removes a directory and its contents without following symbolic links. A missing directory is not an error. */
export function removeRecursively(path: string): void {
  ignoreMissing(() => {
    if (lstatSync(path).isDirectory()) {
      for (const name of readdirSync(path)) removeRecursively(join(path, name));
      rmdirSync(path);
    } else {
      unlinkSync(path);
    }
  });
}

function ignoreMissing(remove: () => void): void {
  try {
    remove();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
