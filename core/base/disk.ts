/** Metadata of a file or directory. */
export interface DiskStat {
  /** In bytes. */
  readonly size: number;
  /** In ms since the Unix epoch. */
  readonly modifiedMs: number;
  /** The device and inode number, which hard links share. It is rounded on Windows, so other files may share it too. */
  readonly fileId?: string;
  readonly isDirectory: boolean;
  /** True only for a regular file, not a directory, pipe, socket or device. */
  readonly isFile: boolean;
  /** True for a symbolic link that was not followed. */
  readonly isLink?: boolean;
  /** True for a regular file that has more than one name. */
  readonly isHardLink?: boolean;
}

/** Whether a symbolic link in the last component of a path, or among a directory's entries, is followed. Defaults to true. */
export interface LinkOptions {
  readonly followsLinks: boolean;
}

/** Options for a new file or directory. They do not apply to its parents. */
export interface AccessOptions {
  /** Whether only its owner may access it. Windows ignores this, and uses the parent's permissions. */
  readonly isPrivate: boolean;
}

/**
 * An open file, which `using` closes. Positions and sizes are in bytes. On failure, methods throw a system error with a `code`
 * such as ENOSPC.
 */
export interface DiskFile extends Disposable {
  readonly path: string;
  /** Reads up to `length` bytes at `position` into `target` at `targetStart`. Returns the number of bytes read. */
  read(position: number, target: Uint8Array, targetStart: number, length: number): number;
  /** Writes all of `bytes` at `position`. */
  write(position: number, bytes: Uint8Array): void;
  /** Like `write`, in the thread pool. The file must stay open and `bytes` unchanged until it settles. */
  writeAsync(position: number, bytes: Uint8Array): Promise<void>;
  size(): number;
  truncate(size: number): void;
  /** Flushes all writes to the device (fdatasync) without blocking the event loop. */
  sync(): Promise<void>;
  close(): void;
}

/** A directory entry. A symbolic link that is not followed is neither a file nor a directory. */
export interface DiskEntry {
  readonly name: string;
  readonly isDirectory: boolean;
  /** True only for a regular file or a link to one, like `java.io.File.isFile`. */
  readonly isFile: boolean;
}

/**
 * The file system interface of the log layer.
 *
 * Reads and appends are synchronous. A positioned call of typical size takes microseconds, a tenth of the cost of the
 * promise API, and a synchronous append makes validation and write atomic.
 */
export interface Disk {
  /** Opens a file. `read` requires an existing regular file; `write` creates it if missing and does not truncate it. */
  open(path: string, mode: 'read' | 'write', options?: LinkOptions): DiskFile;
  readFile(path: string): Buffer;
  /**
   * Replaces a file atomically, even across a crash: writes a temporary file, fsyncs it, renames it and fsyncs the
   * directory.
   */
  replace(path: string, contents: string | Uint8Array, options?: AccessOptions): void;
  exists(path: string): boolean;
  /** Returns undefined if the path does not exist. */
  stat(path: string, options?: LinkOptions): DiskStat | undefined;
  /**
   * Returns the absolute path with symbolic links resolved. If the path does not exist, resolves its existing prefix.
   */
  realPath(path: string): string;
  /** Returns the entries of a directory, sorted by name. */
  list(path: string, options?: LinkOptions): readonly DiskEntry[];
  /** Creates a directory and any missing parents. An existing directory is left unchanged. */
  makeDirectory(path: string, options?: AccessOptions): void;
  rename(from: string, to: string): void;
  /** Sets the modification time, in ms since the Unix epoch. */
  setModified(path: string, modifiedMs: number): void;
  /** Returns the total and usable space of the volume that contains a directory. */
  statVolume(path: string): { readonly totalBytes: number; readonly usableBytes: number };
  /** Removes a file; a missing file is not an error. */
  remove(path: string): void;
  /** Removes a directory recursively; a missing directory is not an error. */
  removeDirectory(path: string): void;
  /** Removes a file or directory in the thread pool, because freeing a large file is slow. A missing one is not an error. */
  removeAsync(path: string): Promise<void>;
  /** Makes the renames in a directory durable without blocking the event loop. */
  syncDirectory(path: string): Promise<void>;
  /** Returns the ID of the live OS process that holds a lock file, if any. Does not acquire the lock. */
  lockHolder(path: string): number | undefined;
  /**
   * Acquires the exclusive lock file of a directory.
   * @throws {Error} If a live OS process holds the lock. `code` is 'ELOCKED' and `holder` is the process ID.
   */
  lock(path: string): { release(): void };
}
