import { mkdirSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { AccessOptions } from '#core/base/disk.ts';

/**
 * Creates a directory and any missing parents. Does not use Node's recursive `mkdir`, which loops forever if the parent
 * exists but allows no new entries, as in /proc.
 * @throws The file system error for the first directory that cannot be created.
 */
export function makeDirectory(path: string, options?: AccessOptions): void {
  const missing = [resolve(path)];
  for (let next = missing.at(-1); next !== undefined; next = missing.at(-1)) {
    try {
      mkdirSync(next, options?.isPrivate && missing.length === 1 ? 0o700 : 0o777);
    } catch (error) {
      const parent = dirname(next);
      const isParentMissing = (error as NodeJS.ErrnoException).code === 'ENOENT' && !isDirectory(parent);
      if (isParentMissing && parent !== next) {
        missing.push(parent);
        continue;
      }
      if (!isDirectory(next)) throw error;
    }
    missing.pop();
  }
}

function isDirectory(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}
