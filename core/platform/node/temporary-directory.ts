/** Temporary directories. Each name contains the owner's process ID, so a later run can remove those left by a killed process. */
import { existsSync, lstatSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { findLockHolder } from './lock-file.ts';
import { isProcessAlive } from './process-info.ts';

const NAME_PATTERN = /^fencepost-[a-z]+-pid(\d+)-\w{6}$/;
/** The empty file that proves that Fencepost created a directory. Its name alone does not. */
const MARKER_FILE = '.fencepost-temporary';

/** Creates a temporary directory owned by this process and returns its path. It holds only a hidden marker file. */
export function createTemporaryDirectory(purpose: 'lab' | 'broker' | 'pack' | 'bench' | 'verify'): string {
  const path = mkdtempSync(join(tmpdir(), `fencepost-${purpose}-pid${process.pid}-`));
  ignoreDiskError(() => writeFileSync(join(path, MARKER_FILE), ''));
  return path;
}

/** Removes a temporary directory. */
export function removeTemporaryDirectory(path: string): void {
  const remove = (name: string): void => rmSync(join(path, name), { recursive: true, force: true });
  try {
    // The marker goes last, because a later run needs it.
    for (const name of readdirSync(path)) if (name !== MARKER_FILE) remove(name);
    remove('');
  } catch {
    // Files that are still in use, as happens on Windows, are left for a later run to remove.
  }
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
  const stat = lstatSync(path);
  const isOwnedByUser = process.getuid === undefined || stat.uid === process.getuid();
  const isOurs = stat.isDirectory() && isOwnedByUser && existsSync(join(path, MARKER_FILE));
  if (isOurs && findLockHolder(join(path, '.lock')) === undefined) removeTemporaryDirectory(path);
}
