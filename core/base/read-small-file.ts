import type { Disk } from './disk.ts';
import { createDiskError } from './disk-error.ts';

/** Several times the metadata of a broker with 100,000 partitions. */
const BYTES_MAX = 32 * 1024 * 1024;

/**
 * Reads a metadata or settings file of a data directory, which can come from someone else.
 * @throws {Error} With `code` ETOOLARGE if parsing it would take gigabytes of memory. I/O errors propagate.
 */
export function readSmallFile(disk: Disk, path: string): Buffer {
  if ((disk.stat(path)?.size ?? 0) > BYTES_MAX) throw createDiskError('ETOOLARGE', path);
  return disk.readFile(path);
}
