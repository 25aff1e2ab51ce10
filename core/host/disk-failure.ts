/** Classifies file system errors and formats them for the user. */
import { isDiskError } from '#core/base/disk-error.ts';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';

/** A classified file system error. All strings are safe to print. */
export interface DiskProblem {
  readonly kind: 'readOnly' | 'full' | 'quota' | 'denied' | 'cannotMake' | 'tooManyFiles' | 'device';
  /** The file or directory that the failed operation accessed. */
  readonly path: string;
  /** The directory in use, which identifies the volume. */
  readonly volume: string;
  /** The operating system's error message. */
  readonly reason: string;
}

/** Returns the first file system error in a `cause` chain, if any. */
function findSystemError(error: unknown): NodeJS.ErrnoException | undefined {
  for (
    let current: unknown = error, depth = 0;
    current instanceof Error && depth < 8;
    current = current.cause, depth++
  ) {
    if (isDiskError(current)) return current;
  }
  return undefined;
}

/**
 * Classifies a file system error, possibly wrapped, that occurred while using `directory`. Returns undefined for other
 * errors.
 */
export function classifyDiskError(error: unknown, directory: string): DiskProblem | undefined {
  const cause = findSystemError(error);
  if (cause === undefined || cause.syscall === 'listen') return undefined;
  const kind = classifyErrorCode(cause);
  if (kind === undefined) return undefined;
  const path = escapeUnprintable(cause.path ?? directory);
  return { kind, path, volume: escapeUnprintable(directory), reason: escapeUnprintable(cause.message) };
}

/** Classifies and formats a file system error. Returns undefined for other errors. */
export function formatDiskError(error: unknown, directory: string): string | undefined {
  const problem = classifyDiskError(error, directory);
  return problem === undefined ? undefined : formatDiskProblem(problem);
}

function classifyErrorCode({ code, syscall }: NodeJS.ErrnoException): DiskProblem['kind'] | undefined {
  switch (code) {
    case 'EROFS':
      return 'readOnly';
    case 'ENOSPC':
      return 'full';
    case 'EDQUOT':
      return 'quota';
    case 'EACCES':
    case 'EPERM':
      return 'denied';
    case 'ENOENT':
      // A recursive mkdir on a read-only volume fails with ENOENT.
      return syscall === 'mkdir' ? 'cannotMake' : undefined;
    case 'EMFILE':
    case 'ENFILE':
      return 'tooManyFiles';
    case 'EIO':
      return 'device';
    default:
      return undefined;
  }
}

/** Formats a file system error as an English clause that gives the problem and a remedy. */
export function formatDiskProblem({ kind, path, volume, reason }: DiskProblem): string {
  switch (kind) {
    case 'readOnly':
      return `${volume} is on a read-only volume; make it writable, or choose another directory`;
    case 'full':
      return `the volume of ${volume} is full; make room on it, then start again`;
    case 'quota':
      return `the quota on the volume of ${volume} is used up; make room, then start again`;
    case 'denied':
      return `not allowed to use ${path}; change its owner or permissions, or choose another directory`;
    case 'cannotMake':
      return `${path} cannot be made, its volume may be read-only; make it writable, or choose another directory`;
    case 'tooManyFiles':
      return `too many files are open for ${volume}; raise the limit (ulimit -n), then start again`;
    case 'device':
      return `the device of ${volume} failed (${reason}); check it, or choose another directory`;
  }
}
