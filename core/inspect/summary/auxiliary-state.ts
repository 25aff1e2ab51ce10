/** Reads `.txnindex` and `.snapshot` files to explain removed offsets. Corrupt files are ignored. */
import type { Disk, DiskFile } from '#core/base/disk.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import {
  iterateTransactionIndex,
  TXN_INDEX_ENTRY,
  TXN_INDEX_VERSION,
  truncateTxnIndexVersion,
} from '#core/format/indexes.ts';
import {
  parseProducerSnapshot,
  type RawProducerSnapshotEntry,
  validateProducerSnapshot,
} from '#core/format/producer-snapshot.ts';
import { readProducerSnapshotBytes } from '../dump/auxiliary-dump.ts';
import { DumpFailure } from '../dump/dump-context.ts';
import type { PartitionFiles } from '../read/partition-files.ts';

/** Maximum number of aborted transactions loaded per partition. */
export const ABORTED_RANGES_MAX = 100_000;

/** About 180,000 producers. The entries are decoded without yielding, so a larger producer snapshot is ignored. */
const LOADED_SNAPSHOT_BYTES_MAX = 8 * 1024 * 1024;

/** An entry of a transaction index. */
export interface AbortedRange {
  /** Base offset of the segment that the index belongs to. */
  readonly segment: number;
  readonly producerId: number;
  readonly firstOffset: number;
  /** Offset of the ABORT marker. */
  readonly lastOffset: number;
  /** The LSO when the marker was written. */
  readonly lastStableOffset: number;
}

/** Returns the entries of a partition's transaction indexes, up to `ABORTED_RANGES_MAX`. */
export function readAbortedRanges(disk: Disk, files: PartitionFiles): readonly AbortedRange[] {
  const ranges: AbortedRange[] = [];
  for (const { path, baseOffset: segment } of files.segments) {
    tryReadFile(disk, path.replace(/\.log$/, '.txnindex'), (file) => {
      for (const entry of iterateTransactionIndex(file)) {
        const { version, ...range } = TXN_INDEX_ENTRY.read(entry);
        if (truncateTxnIndexVersion(version) > TXN_INDEX_VERSION || ranges.length === ABORTED_RANGES_MAX)
          break;
        ranges.push({ segment, ...range });
      }
    });
  }
  return ranges;
}

/** Returns the entries of a producer snapshot, or undefined if it is missing, corrupt or too large. */
export function tryReadProducerSnapshot(
  disk: Disk,
  path: string,
): readonly RawProducerSnapshotEntry[] | undefined {
  return tryReadFile(disk, path, (file) => {
    if (file.size() > LOADED_SNAPSHOT_BYTES_MAX) return undefined;
    const bytes = readProducerSnapshotBytes(file);
    return validateProducerSnapshot(bytes) === undefined ? [...parseProducerSnapshot(bytes)] : undefined;
  });
}

/** Returns undefined if the file is missing or unreadable, which `validateAuxiliaryFiles` reports. */
function tryReadFile<T>(disk: Disk, path: string, read: (file: DiskFile) => T): T | undefined {
  if (!disk.exists(path)) return undefined;
  try {
    using file = disk.open(path, 'read');
    return read(file);
  } catch (error) {
    if (error instanceof DumpFailure || isDiskError(error)) return undefined;
    throw error;
  }
}
