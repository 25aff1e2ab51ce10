/**
 * With `preallocate=true`, Kafka creates the active segment at `segment.bytes` and trims it on a roll or a clean shutdown.
 * Until then the file ends in zeros, which are unused space and not corruption.
 */
import type { Disk, DiskFile } from '#core/base/disk.ts';

/** About the smallest `segment.bytes` that Kafka allows. */
const SEGMENT_BYTES_MIN = 1_000_000;
const CHUNK_BYTES = 1 << 18;

/** An open `.log` file. */
export interface LogFile extends Pick<DiskFile, 'path' | 'read' | 'size'>, Disposable {
  /** True if zeros after the last batch are expected. */
  readonly isPreallocated?: boolean;
}

/** Returns true if an active segment is probably preallocated: its size is round and the shutdown was not clean. */
export function looksPreallocated(disk: Disk, directory: string, sizeBytes: number): boolean {
  const isRound = sizeBytes % 1024 === 0 || sizeBytes % 1000 === 0;
  const marker = directory.replace(/[^/]*$/, '.kafka_cleanshutdown');
  return isRound && sizeBytes >= SEGMENT_BYTES_MIN && !disk.exists(marker);
}

/** Checks whether only unused space follows `from`. Yields the size of each chunk read, so that the caller can pause. */
export function* checkUnusedTail(file: LogFile, from: number): Generator<number, boolean> {
  if (file.isPreallocated !== true) return false;
  const zeros = Buffer.alloc(CHUNK_BYTES);
  const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
  for (let position = from; ; position += CHUNK_BYTES) {
    const length = file.read(position, chunk, 0, CHUNK_BYTES);
    if (chunk.compare(zeros, 0, length, 0, length) !== 0) return false;
    if (length < CHUNK_BYTES) return true;
    yield length;
  }
}
