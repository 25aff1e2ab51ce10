import { randomBytes } from 'node:crypto';
import type { Disk } from '#core/base/disk.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';

const RESERVE_FILE = '.fencepost-reserve';
const RESERVE_BYTES_MAX = 1024 * 1024;

/** A file that holds back some space in the data directory. Starting and resetting the lab must write before they can delete. */
export class DiskReserve {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #path: string;

  constructor(disk: Disk, directory: string) {
    this.#disk = disk;
    this.#directory = directory;
    this.#path = `${directory}/${RESERVE_FILE}`;
  }

  /** Frees the reserved space. */
  release(): void {
    ignoreDiskError(() => this.#disk.remove(this.#path));
  }

  /** Reserves the space unless it already is. It takes at most half of the free space, and ignores disk errors. */
  restore(): void {
    const disk = this.#disk;
    ignoreDiskError(() => {
      if (disk.stat(this.#path)?.size) return;
      const size = Math.min(RESERVE_BYTES_MAX, Math.floor(disk.statVolume(this.#directory).usableBytes / 2));
      using file = disk.open(this.#path, 'write');
      // Zeros would take no space on a file system that compresses.
      file.write(0, randomBytes(size));
    });
  }
}
