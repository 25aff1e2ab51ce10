/** Temporary directories. Each name contains the owner's process ID, so a later run can remove those left by a killed process. */
import { lstatSync, mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { findLockHolder } from './lock-file.ts';
import { isProcessAlive } from './process-info.ts';
import { removeRecursively } from './remove.ts';

const NAME_PATTERN = /^fencepost-[a-z]+-pid(\d+)-\w{6}$/;

/** Creates an empty temporary directory owned by this process and returns its path. */
export function createTemporaryDirectory(purpose: 'lab' | 'broker' | 'pack' | 'bench'): string {
  return mkdtempSync(join(tmpdir(), `fencepost-${purpose}-pid${process.pid}-`));
}

/** Removes a temporary directory. Files that are still in use, as happens on Windows, are left for a later run to remove. */
export function removeTemporaryDirectory(path: string): void {
  ignoreDiskError(() => removeRecursively(path));
}

/** Removes the current user's temporary directories whose owner has exited, unless a broker is running in them. */
export function removeStaleTemporaryDirectories(): void {
  ignoreDiskError(() => {
    for (const name of readdirSync(tmpdir())) {
      const owner = NAME_PATTERN.exec(name)?.[1];
      if (owner === undefined || isProcessAlive(Number(owner))) continue;
      ignoreDiskError(() => removeIfUnused(join(tmpdir(), name)));
    }
  });
}

function removeIfUnused(path: string): void {
  const isOwnedByUser = process.getuid === undefined || lstatSync(path).uid === process.getuid();
  if (isOwnedByUser && findLockHolder(join(path, '.lock')) === undefined) removeRecursively(path);
}
