import { type Clock, sleep } from '#core/base/clock.ts';
import type { Disk, DiskEntry, DiskFile, DiskStat } from '#core/base/disk.ts';
import type { Random } from '#core/base/random.ts';

const SECTOR_BYTES = 512;
const VOLUME_BYTES = 2 ** 40;

type Directory = Map<string, Directory | Inode>;

/** The contents of a file, which open handles keep after a rename or removal. */
class Inode {
  bytes = Buffer.alloc(0);
  size = 0;
  /** Length of the prefix that survives a power loss. */
  syncedSize = 0;
  /** Length of the prefix that a running fsync covers. */
  syncingSize = 0;
  modifiedMs = 0;

  write(position: number, bytes: Uint8Array): void {
    this.resize(Math.max(this.size, position + bytes.length));
    this.bytes.set(bytes, position);
    this.#invalidateFrom(position);
  }

  resize(size: number): void {
    if (size > this.bytes.length) this.bytes = Buffer.concat([this.bytes], 2 * size);
    if (size < this.size) this.bytes.fill(0, size, this.size);
    this.size = size;
    this.#invalidateFrom(size);
  }

  #invalidateFrom(position: number): void {
    this.syncedSize = Math.min(this.syncedSize, position);
    this.syncingSize = Math.min(this.syncingSize, position);
  }
}

/**
 * An in-memory file system with absolute POSIX paths. As in a journaling file system, creating, renaming, truncating and removing
 * are durable at once, but written bytes are durable only after an fsync.
 */
export class SimDisk implements Disk {
  readonly #clock: Clock;
  readonly #getLatencyMs: () => number;
  readonly #root: Directory = new Map();
  readonly #locks = new Set<string>();

  /** @param getLatencyMs Returns the duration of the next asynchronous operation. */
  constructor(clock: Clock, getLatencyMs = () => 0) {
    this.#clock = clock;
    this.#getLatencyMs = getLatencyMs;
  }

  /** Discards all, some or none of a file's unsynced bytes, as a power loss does. The lost range may remain as zeros. */
  loseUnsyncedData(path: string, random: Random): void {
    const inode = this.#requireFile(path);
    const { size, syncedSize } = inode;
    const tornSize = Math.max(syncedSize, SECTOR_BYTES * random.nextInt(Math.floor(size / SECTOR_BYTES) + 1));
    inode.resize([syncedSize, tornSize, size][random.nextInt(3)] ?? size);
    if (random.nextInt(4) === 0) inode.resize(size);
    inode.syncedSize = inode.size;
  }

  open(path: string, mode: 'read' | 'write'): DiskFile {
    if (mode === 'write' && !this.exists(path)) this.replace(path, '');
    let opened: Inode | undefined = this.#requireFile(path);
    const getInode = (): Inode => opened ?? fail('EBADF', path);
    const close = (): void => {
      opened = undefined;
    };
    const modify = (): Inode => {
      if (mode === 'read') fail('EBADF', path);
      getInode().modifiedMs = this.#clock.nowMs();
      return getInode();
    };
    return {
      path,
      read(position, target, targetStart, length) {
        const { bytes, size } = getInode();
        return position >= size
          ? 0
          : bytes.copy(target, targetStart, position, Math.min(size, position + length));
      },
      write: (position, bytes) => modify().write(position, bytes),
      writeAsync: (position, bytes) => this.#wait().then(() => modify().write(position, bytes)),
      size: () => getInode().size,
      truncate: (size) => modify().resize(size),
      sync: async () => {
        const inode = getInode();
        inode.syncingSize = inode.size;
        await this.#wait();
        inode.syncedSize = Math.max(inode.syncedSize, inode.syncingSize);
      },
      close,
      [Symbol.dispose]: close,
    };
  }

  readFile(path: string): Buffer {
    const { bytes, size } = this.#requireFile(path);
    return Buffer.from(bytes.subarray(0, size));
  }

  replace(path: string, contents: string | Uint8Array): void {
    const inode = new Inode();
    inode.write(0, typeof contents === 'string' ? Buffer.from(contents) : contents);
    inode.syncedSize = inode.size;
    inode.modifiedMs = this.#clock.nowMs();
    this.#link(path, inode);
  }

  exists(path: string): boolean {
    return this.#find(path) !== undefined;
  }

  stat(path: string): DiskStat | undefined {
    const entry = this.#find(path);
    if (entry === undefined) return undefined;
    const isFile = entry instanceof Inode;
    return {
      size: isFile ? entry.size : 0,
      modifiedMs: isFile ? entry.modifiedMs : 0,
      isFile,
      isDirectory: !isFile,
    };
  }

  realPath(path: string): string {
    return path;
  }

  list(path: string): readonly DiskEntry[] {
    return [...this.#requireDirectory(path)]
      .map(([name, entry]) => ({ name, isFile: entry instanceof Inode, isDirectory: entry instanceof Map }))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  makeDirectory(path: string): void {
    if (this.exists(path)) return;
    this.makeDirectory(splitPath(path).parent);
    this.#link(path, new Map());
  }

  rename(from: string, to: string): void {
    this.#link(to, this.#find(from) ?? fail('ENOENT', from));
    this.remove(from);
  }

  setModified(path: string, modifiedMs: number): void {
    this.#requireFile(path).modifiedMs = modifiedMs;
  }

  statVolume(): ReturnType<Disk['statVolume']> {
    return { totalBytes: VOLUME_BYTES, usableBytes: VOLUME_BYTES };
  }

  remove(path: string): void {
    const { parent, name } = splitPath(path);
    if (this.exists(path)) this.#requireDirectory(parent).delete(name);
  }

  removeDirectory(path: string): void {
    this.remove(path);
  }

  removeAsync(path: string): Promise<void> {
    this.remove(path);
    return this.#wait();
  }

  syncDirectory(): Promise<void> {
    return this.#wait();
  }

  lockHolder(path: string): number | undefined {
    return this.#locks.has(path) ? 1 : undefined;
  }

  lock(path: string): { release(): void } {
    if (this.#locks.has(path)) fail('ELOCKED', path);
    this.#locks.add(path);
    return { release: () => this.#locks.delete(path) };
  }

  #wait(): Promise<void> {
    return sleep(this.#clock, this.#getLatencyMs());
  }

  #find(path: string): Directory | Inode | undefined {
    let entry: Directory | Inode | undefined = this.#root;
    for (const name of path.split('/')) {
      if (name !== '') entry = entry instanceof Map ? entry.get(name) : undefined;
    }
    return entry;
  }

  #requireFile(path: string): Inode {
    const entry = this.#find(path) ?? fail('ENOENT', path);
    return entry instanceof Inode ? entry : fail('EISDIR', path);
  }

  #requireDirectory(path: string): Directory {
    const entry = this.#find(path) ?? fail('ENOENT', path);
    return entry instanceof Map ? entry : fail('ENOTDIR', path);
  }

  #link(path: string, entry: Directory | Inode): void {
    const { parent, name } = splitPath(path);
    this.#requireDirectory(parent).set(name, entry);
  }
}

function splitPath(path: string): { readonly parent: string; readonly name: string } {
  const slash = path.lastIndexOf('/');
  return { parent: path.slice(0, Math.max(slash, 0)), name: path.slice(slash + 1) };
}

function fail(code: string, path: string): never {
  throw Object.assign(new Error(`${code}: ${path}`), { code });
}
