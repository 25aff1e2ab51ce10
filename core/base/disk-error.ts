import { diskMessage } from './disk-messages.ts';
import { type Message, verbatim } from './message.ts';

/**
 * Returns true for an operating system error such as ENOSPC, EIO or EACCES. Excludes Node's `ERR_*` codes, which
 * indicate bugs.
 */
export function isDiskError(error: unknown): error is Error & { readonly code: string } {
  return (
    error instanceof Error &&
    'code' in error &&
    typeof error.code === 'string' &&
    /^E[A-Z0-9]+$/.test(error.code)
  );
}

/** Returns the first operating system error in a `cause` chain, if any. */
export function findDiskError(error: unknown): (Error & { readonly code: string }) | undefined {
  if (isDiskError(error)) return error;
  return error instanceof Error ? findDiskError(error.cause) : undefined;
}

const STORAGE_CODES = new Set(['ENOSPC', 'EDQUOT', 'EROFS', 'EACCES', 'EPERM', 'EMFILE', 'ENFILE', 'EIO']);

const MESSAGE_KEYS: {
  readonly [code: string]: Exclude<keyof typeof diskMessage.templates, 'disk.newerRevision'>;
} = {
  EACCES: 'disk.denied',
  EPERM: 'disk.denied',
  ENOSPC: 'disk.full',
  EDQUOT: 'disk.quota',
  EROFS: 'disk.readOnly',
  ENOENT: 'disk.notFound',
  EISDIR: 'disk.isDirectory',
  EEXIST: 'disk.exists',
  ELOOP: 'disk.linkLoop',
  EMFILE: 'disk.tooManyFiles',
  ENFILE: 'disk.tooManyFiles',
  EIO: 'disk.io',
  // Fencepost's own codes, for files that it does not read.
  ESYMLINK: 'disk.link',
  ESPECIAL: 'disk.specialFile',
  ETOOLARGE: 'disk.tooLarge',
  ENOTUTF8: 'disk.notUtf8',
  EUTF16: 'disk.utf16',
};

/** Creates an error that callers handle like one from the operating system. */
export function createDiskError(code: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${path}`), { code, path });
}

/** Returns the first error in a `cause` chain that means that storage is full, read-only, failing or out of handles. */
export function findStorageError(error: unknown): (Error & { readonly code: string }) | undefined {
  const cause = findDiskError(error);
  // Exclude socket errors, which have a `port` and use some of the same codes.
  return cause !== undefined && STORAGE_CODES.has(cause.code) && !('port' in cause) ? cause : undefined;
}

/** Returns the cause of a file system error and a remedy, or the operating system's message for an uncommon code. */
export function describeDiskError({
  code = '',
  syscall,
  message,
}: Error & { readonly code?: string | undefined; readonly syscall?: string | undefined }): Message {
  // A recursive mkdir on a read-only volume fails with ENOENT.
  const key = code === 'ENOENT' && syscall === 'mkdir' ? 'disk.cannotCreate' : MESSAGE_KEYS[code];
  return key === undefined ? verbatim(message) : diskMessage(key);
}

/** Returns the result of an operation, or undefined if it fails with an I/O error. Other errors are rethrown. */
export function ignoreDiskError<T>(operation: () => T): T | undefined {
  try {
    return operation();
  } catch (error) {
    if (isDiskError(error)) return undefined;
    throw error;
  }
}
