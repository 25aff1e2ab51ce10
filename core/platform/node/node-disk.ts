import {
  closeSync,
  type Dirent,
  existsSync,
  fdatasync,
  fstatSync,
  fsync,
  fsyncSync,
  ftruncateSync,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  realpathSync,
  renameSync,
  rm,
  rmSync,
  statfsSync,
  statSync,
  unlinkSync,
  utimesSync,
  write,
  writeSync,
} from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { promisify } from 'node:util';
import type { AccessOptions, Disk, DiskEntry, DiskFile, DiskStat, LinkOptions } from '#core/base/disk.ts';
import { createDiskError, ignoreDiskError, isDiskError } from '#core/base/disk-error.ts';
import { acquireLock, findLockHolder } from './lock-file.ts';
import { makeDirectory } from './make-directory.ts';
import { openRegularFile } from './open-regular-file.ts';

/** Windows reports these while another process, typically a virus scanner, has the file open. */
const FILE_IN_USE_CODES = new Set(['EPERM', 'EBUSY', 'EACCES']);
const RENAME_RETRY_DELAYS_MS = [1, 4, 15, 40];
/**
 * Time for which rename retries are disabled after they fail. Retries block the thread, so a series of failing renames
 * should wait only once.
 */
const RETRY_SUSPENSION_MS = 1000;

/** Windows neither supports nor needs an fsync of a directory. */
const CAN_SYNC_DIRECTORY = process.platform !== 'win32';

const writeAsync = promisify(write);
const fsyncAsync = promisify(fsync);
const rmAsync = promisify(rm);

class NodeDiskFile implements DiskFile {
  readonly path: string;
  readonly #fd: number;
  #isClosed = false;

  constructor(path: string, fd: number) {
    this.path = path;
    this.#fd = fd;
  }

  read(position: number, target: Uint8Array, targetStart: number, length: number): number {
    let done = 0;
    while (done < length) {
      const bytesRead = readSync(this.#fd, target, targetStart + done, length - done, position + done);
      if (bytesRead === 0) break;
      done += bytesRead;
    }
    return done;
  }

  write(position: number, bytes: Uint8Array): void {
    let done = 0;
    while (done < bytes.length) {
      done += writeSync(this.#fd, bytes, done, bytes.length - done, position + done);
    }
  }

  async writeAsync(position: number, bytes: Uint8Array): Promise<void> {
    for (let done = 0; done < bytes.length;) {
      done += (await writeAsync(this.#fd, bytes, done, bytes.length - done, position + done)).bytesWritten;
    }
  }

  size(): number {
    return fstatSync(this.#fd).size;
  }

  truncate(size: number): void {
    ftruncateSync(this.#fd, size);
  }

  sync(): Promise<void> {
    return new Promise((resolve, reject) => {
      fdatasync(this.#fd, (error) => {
        // Ignore errors caused by closing the file during the sync. Closing does not discard written data.
        if (error && !this.#isClosed) reject(error);
        else resolve();
      });
    });
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    closeSync(this.#fd);
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

/** A `Disk` backed by the local file system. */
export class NodeDisk implements Disk {
  #noRetriesUntilMs = 0;

  open(path: string, mode: 'read' | 'write', options?: LinkOptions): DiskFile {
    return new NodeDiskFile(path, mode === 'read' ? openRegularFile(path, options) : openForWriting(path));
  }

  readFile(path: string): Buffer {
    return readFileSync(path);
  }

  replace(path: string, contents: string | Uint8Array, options?: AccessOptions): void {
    const temporary = `${path}.tmp`;
    const fd = openSync(temporary, 'w', options?.isPrivate ? 0o600 : 0o666);
    try {
      const bytes = typeof contents === 'string' ? Buffer.from(contents) : contents;
      let done = 0;
      while (done < bytes.length) done += writeSync(fd, bytes, done);
      fsyncSync(fd);
    } catch (error) {
      // Remove the temporary file. It would waste space, and a new data directory would not count as empty when the
      // broker next starts.
      ignoreDiskError(() => unlinkSync(temporary));
      throw error;
    } finally {
      closeSync(fd);
    }
    this.rename(temporary, path);
    syncDirectory(dirname(path));
  }

  exists(path: string): boolean {
    return existsSync(path);
  }

  stat(path: string, options?: LinkOptions): DiskStat | undefined {
    const stat = (options?.followsLinks === false ? lstatSync : statSync)(path, { throwIfNoEntry: false });
    if (stat === undefined) return undefined;
    return {
      size: stat.size,
      modifiedMs: stat.mtimeMs,
      fileId: `${stat.dev}:${stat.ino}`,
      isDirectory: stat.isDirectory(),
      isFile: stat.isFile(),
      isLink: stat.isSymbolicLink(),
      isHardLink: stat.isFile() && stat.nlink > 1,
    };
  }

  realPath(path: string): string {
    const absolutePath = resolve(path);
    for (let ancestor = absolutePath; ; ancestor = dirname(ancestor)) {
      try {
        return join(realpathSync.native(ancestor), relative(ancestor, absolutePath)).replaceAll(sep, '/');
      } catch (error) {
        if (dirname(ancestor) === ancestor) throw error;
      }
    }
  }

  list(path: string, options?: LinkOptions): readonly DiskEntry[] {
    return readdirSync(path, { withFileTypes: true })
      .map((entry) => toDiskEntry(path, entry, options))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  makeDirectory(path: string, options?: AccessOptions): void {
    makeDirectory(path, options);
  }

  rename(from: string, to: string): void {
    const delaysMs = performance.now() < this.#noRetriesUntilMs ? [] : [...RENAME_RETRY_DELAYS_MS];
    for (;;) {
      try {
        renameSync(from, to);
        return;
      } catch (error) {
        if (!isDiskError(error) || !FILE_IN_USE_CODES.has(error.code)) throw error;
        const delayMs = delaysMs.shift();
        if (delayMs === undefined) {
          this.#noRetriesUntilMs = performance.now() + RETRY_SUSPENSION_MS;
          throw error;
        }
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delayMs);
      }
    }
  }

  setModified(path: string, modifiedMs: number): void {
    utimesSync(path, modifiedMs / 1000, modifiedMs / 1000);
  }

  statVolume(path: string): { readonly totalBytes: number; readonly usableBytes: number } {
    const { bsize, blocks, bavail } = statfsSync(path);
    return { totalBytes: blocks * bsize, usableBytes: bavail * bsize };
  }

  remove(path: string): void {
    try {
      unlinkSync(path);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    }
  }

  removeDirectory(path: string): void {
    try {
      rmSync(path, { recursive: true, force: true });
    } catch (error) {
      // rmSync has no code for a failing or read-only disk.
      throw isDiskError(error) ? error : createDiskError('EIO', path);
    }
  }

  removeAsync(path: string): Promise<void> {
    return rmAsync(path, { recursive: true, force: true });
  }

  async syncDirectory(path: string): Promise<void> {
    if (!CAN_SYNC_DIRECTORY) return;
    const fd = openSync(path, 'r');
    await fsyncAsync(fd).finally(() => closeSync(fd));
  }

  lockHolder(path: string): number | undefined {
    return findLockHolder(path);
  }

  lock(path: string): { release(): void } {
    return acquireLock(path);
  }
}

/** Converts a directory entry. A dangling or inaccessible link is neither a file nor a directory. */
function toDiskEntry(folder: string, entry: Dirent, options?: LinkOptions): DiskEntry {
  const { name } = entry;
  if (!entry.isSymbolicLink() || options?.followsLinks === false)
    return { name, isDirectory: entry.isDirectory(), isFile: entry.isFile() };
  try {
    const target = statSync(`${folder}/${name}`);
    return { name, isDirectory: target.isDirectory(), isFile: target.isFile() };
  } catch {
    return { name, isDirectory: false, isFile: false };
  }
}

/**
 * Opens a file for reading and writing, creating it if missing. Mode 'a+' is unsuitable because Linux would ignore
 * write positions.
 */
function openForWriting(path: string): number {
  try {
    return openSync(path, 'r+');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    return openSync(path, 'wx+');
  }
}

/** Fsyncs a directory to make a rename durable. */
function syncDirectory(path: string): void {
  if (!CAN_SYNC_DIRECTORY) return;
  const fd = openSync(path, 'r');
  try {
    fsyncSync(fd);
  } finally {
    closeSync(fd);
  }
}
