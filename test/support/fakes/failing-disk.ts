import type { AccessOptions, Disk, DiskEntry, DiskFile, LinkOptions } from '#core/base/disk.ts';

/** A disk operation that can be made to fail. */
export type DiskOperation =
  'open' | 'list' | 'stat' | 'read' | 'write' | 'truncate' | 'replace' | 'rename' | 'remove' | 'sync';

/** A `Disk` wrapper that injects I/O errors. */
export class FailingDisk implements Disk {
  readonly #disk: Disk;
  /** Returns the error code to throw for an operation, or undefined to let it succeed. */
  fails: (operation: DiskOperation, path: string) => string | undefined = () => undefined;
  /** Number of bytes of a failed write that still reach the file. */
  tornBytes = 0;

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  check(operation: DiskOperation, path: string): void {
    const code = this.fails(operation, path);
    if (code !== undefined) throw Object.assign(new Error(`${code}: ${operation} ${path}`), { code });
  }

  open(path: string, mode: 'read' | 'write', options?: LinkOptions): DiskFile {
    this.check('open', path);
    return new FailingFile(this, this.#disk.open(path, mode, options));
  }
  readFile(path: string): Buffer {
    this.check('open', path);
    this.check('read', path);
    return this.#disk.readFile(path);
  }
  replace(path: string, contents: string | Uint8Array, options?: AccessOptions): void {
    this.check('replace', path);
    this.#disk.replace(path, contents, options);
  }
  exists(path: string): boolean {
    return this.#disk.exists(path);
  }
  stat(path: string, options?: LinkOptions): ReturnType<Disk['stat']> {
    this.check('stat', path);
    return this.#disk.stat(path, options);
  }
  realPath(path: string): string {
    return this.#disk.realPath(path);
  }
  list(path: string, options?: LinkOptions): readonly DiskEntry[] {
    this.check('list', path);
    return this.#disk.list(path, options);
  }
  makeDirectory(path: string, options?: AccessOptions): void {
    this.#disk.makeDirectory(path, options);
  }
  rename(from: string, to: string): void {
    this.check('rename', from);
    this.#disk.rename(from, to);
  }
  setModified(path: string, modifiedMs: number): void {
    this.#disk.setModified(path, modifiedMs);
  }
  statVolume(path: string): { readonly totalBytes: number; readonly usableBytes: number } {
    return this.#disk.statVolume(path);
  }
  remove(path: string): void {
    this.check('remove', path);
    this.#disk.remove(path);
  }
  removeDirectory(path: string): void {
    this.#disk.removeDirectory(path);
  }
  removeAsync(path: string): Promise<void> {
    return this.#disk.removeAsync(path);
  }
  async syncDirectory(path: string): Promise<void> {
    this.check('sync', path);
    await this.#disk.syncDirectory(path);
  }
  lockHolder(path: string): number | undefined {
    return this.#disk.lockHolder(path);
  }
  lock(path: string): { release(): void } {
    return this.#disk.lock(path);
  }
}

class FailingFile implements DiskFile {
  readonly #disk: FailingDisk;
  readonly #file: DiskFile;

  constructor(disk: FailingDisk, file: DiskFile) {
    this.#disk = disk;
    this.#file = file;
  }

  get path(): string {
    return this.#file.path;
  }
  read(position: number, target: Uint8Array, targetStart: number, length: number): number {
    this.#disk.check('read', this.path);
    return this.#file.read(position, target, targetStart, length);
  }
  write(position: number, bytes: Uint8Array): void {
    try {
      this.#disk.check('write', this.path);
    } catch (error) {
      this.#file.write(position, bytes.subarray(0, this.#disk.tornBytes));
      throw error;
    }
    this.#file.write(position, bytes);
  }
  async writeAsync(position: number, bytes: Uint8Array): Promise<void> {
    this.write(position, bytes);
  }
  size(): number {
    return this.#file.size();
  }
  truncate(size: number): void {
    this.#disk.check('truncate', this.path);
    this.#file.truncate(size);
  }
  async sync(): Promise<void> {
    this.#disk.check('sync', this.path);
    await this.#file.sync();
  }
  close(): void {
    this.#file.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }
}
