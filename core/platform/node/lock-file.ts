/**
 * The exclusive lock on a log directory.
 *
 * Kafka takes an OS lock on an empty `.lock` file. Node has no such call, so the holder writes its process ID into that file and
 * deletes it on release. After a crash an unrelated process can have the same ID, so the holder must also match the recorded start
 * time or, on Windows, have the file open. On Linux, a lock held by Kafka itself is found in /proc/locks.
 */
import {
  closeSync,
  constants,
  openSync,
  readFileSync,
  readSync,
  realpathSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { openRegularFile } from './open-regular-file.ts';
import { isProcessAlive, readProcessStartTime } from './process-info.ts';

const GUARD_POLL_MS = 5;
const GUARD_STALE_MS = 2_000;
/** Attempts to create the guard file. They take about 5 s, long enough for a guard file left by a crash to become stale. */
const GUARD_ATTEMPTS_MAX = 1_000;
/** More than a process ID and its start time need. */
const CONTENTS_BYTES_MAX = 256;
const UNKNOWN_START_TIME = '-';
/** libuv's flag to open a file without sharing on Windows. Node accepts it but does not export it. */
const UV_FS_O_EXLOCK = 0x1000_0000;

/** Locks held by this process. Any other lock file with our process ID is stale. */
const heldLocks = new Set<string>();

/**
 * Takes the lock. Releasing it more than once has no effect.
 *
 * @throws {Error} With `code` 'ELOCKED' and the process ID in `holder` if a live process holds the lock, or with `code` 'EBUSY' if
 *   the guard file cannot be acquired.
 */
export function acquireLock(file: string): { release(): void } {
  const path = toCanonicalPath(file);
  const contents = `${process.pid} ${readProcessStartTime(process.pid) ?? UNKNOWN_START_TIME}\n`;
  acquireGuard(`${path}.guard`);
  try {
    const holder = findLockHolder(path);
    if (holder !== undefined) {
      throw Object.assign(new Error(`${path} is held by process ${holder}`), { code: 'ELOCKED', holder });
    }
    writeFileSync(path, contents);
    return createLockHandle(path);
  } finally {
    rmSync(`${path}.guard`, { force: true });
  }
}

/** Returns the process ID of the lock's live holder, or undefined if the lock is free or the file does not exist. */
export function findLockHolder(file: string): number | undefined {
  try {
    return findLiveHolder(toCanonicalPath(file));
  } catch (error) {
    // The holder may delete the file at any point of the check.
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

function toCanonicalPath(file: string): string {
  return join(realpathSync(dirname(file)), basename(file));
}

function createLockHandle(path: string): { release(): void } {
  const fd = process.platform === 'win32' ? openSync(path, 'r') : undefined;
  let isHeld = true;
  heldLocks.add(path);
  return {
    release: () => {
      if (!isHeld) return;
      isHeld = false;
      heldLocks.delete(path);
      try {
        // Kafka also deletes it. Without the file, the next start need not read /proc/locks, which blocks for about 10 ms.
        rmSync(path, { force: true });
      } catch {
        // A read-only folder prevents the deletion. An empty file also has no holder. If that fails too, other processes
        // can take the lock only after this one exits.
        ignoreDiskError(() => truncateSync(path));
      } finally {
        if (fd !== undefined) closeSync(fd);
      }
    },
  };
}

function findLiveHolder(path: string): number | undefined {
  const contents = readIfPresent(path, readLockFile);
  if (contents === undefined) return undefined;
  const kafkaPid = findKernelLockHolder(path);
  if (kafkaPid !== undefined) return kafkaPid;
  const [pidText, startTime] = contents.trim().split(' ');
  const osPid = Number(pidText);
  if (!Number.isInteger(osPid) || osPid <= 0) return undefined;
  if (osPid === process.pid) return heldLocks.has(path) ? osPid : undefined;
  if (!isProcessAlive(osPid)) return undefined;
  const isHolder = process.platform === 'win32' ? isOpenElsewhere(path) : matchesStartTime(osPid, startTime);
  return isHolder ? osPid : undefined;
}

/**
 * Returns whether a process has the recorded start time. An unknown time counts as a match, so that two brokers never
 * share a directory.
 */
function matchesStartTime(osPid: number, recorded: string | undefined): boolean {
  const actual = readProcessStartTime(osPid);
  return actual === undefined || recorded === UNKNOWN_START_TIME || recorded === actual;
}

function isOpenElsewhere(path: string): boolean {
  try {
    closeSync(openSync(path, constants.O_RDONLY | UV_FS_O_EXLOCK));
    return false;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EBUSY') return true;
    throw error;
  }
}

/** Returns the ID of the process that holds an fcntl lock on the file, as Java's FileLock does. */
function findKernelLockHolder(path: string): number | undefined {
  const locks = process.platform === 'linux' ? readIfPresent('/proc/locks') : undefined;
  if (locks === undefined || locks === '') return undefined;
  const inode = String(statSync(path).ino);
  for (const line of locks.split('\n')) {
    // "1: POSIX ADVISORY WRITE 4711 08:01:131073 0 EOF"
    const fields = line.split(/ +/);
    if (fields[1] === 'POSIX' && fields[5]?.split(':')[2] === inode) return Number(fields[4]);
  }
  return undefined;
}

/** Creates the short-lived guard file that makes checking and taking the lock one atomic step. */
function acquireGuard(guard: string): void {
  for (let attempt = 0; attempt < GUARD_ATTEMPTS_MAX; attempt++) {
    try {
      closeSync(openSync(guard, 'wx'));
      return;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
    const stat = statSync(guard, { throwIfNoEntry: false });
    // Use the absolute age, because the system clock may have been set back.
    if (stat !== undefined && Math.abs(Date.now() - stat.mtimeMs) > GUARD_STALE_MS)
      rmSync(guard, { force: true });
    else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, GUARD_POLL_MS);
  }
  const message = `timed out waiting for ${guard}; delete that file if no other broker is starting`;
  throw Object.assign(new Error(message), { code: 'EBUSY' });
}

/** Reads the start of a lock file, which is untrusted in an opened directory. */
function readLockFile(path: string): Buffer {
  const fd = openRegularFile(path);
  try {
    const bytes = Buffer.alloc(CONTENTS_BYTES_MAX);
    return bytes.subarray(0, readSync(fd, bytes));
  } finally {
    closeSync(fd);
  }
}

function readIfPresent(path: string, read: (path: string) => Buffer = readFileSync): string | undefined {
  try {
    return read(path).toString('utf8');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'EACCES') return undefined;
    throw error;
  }
}
