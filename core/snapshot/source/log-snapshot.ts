import type { Disk, DiskFile } from '#core/base/disk.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import { MessageError } from '#core/base/message.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type {
  PreparedTransactionView,
  SnapshotCheck,
  SnapshotPartitionView,
} from '#core/lab-api/views/snapshot-views.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { snapshotMessage } from '../snapshot-messages.ts';
import type { StoredEntry } from '../zip/stored-entry.ts';

/** Bytes per read. Small enough that checksumming a chunk does not block the event loop. */
const CHUNK_SIZE = 256 * 1024;

/** A file to export. Its path is relative to the log directory. */
export interface SnapshotFile {
  readonly path: string;
  readonly sizeBytes: number;
  readonly modifiedMs: number;
  /** The size and CRC-32, if the file is to be archived without compression, which is faster. */
  readonly stored?: StoredEntry;
  /**
   * Yields the contents in chunks, each valid until the next is read.
   * @throws {SnapshotChangedError} If the file was removed or truncated.
   */
  contents(): Iterable<Buffer>;
}

/**
 * A log directory prepared for export: the files to copy, their sizes, and the checks to record in the
 * manifest.
 */
export interface LogSnapshot {
  /**
   * The source: a running lab (`turn`), a directory after a clean (`closed`) or unclean (`crashed`) shutdown,
   * or a remote cluster (`fetched`).
   */
  readonly point: 'turn' | 'closed' | 'crashed' | 'fetched';
  /** The time at which the logs were captured, if they are copied from an earlier snapshot. */
  readonly capturedAtMs?: number | undefined;
  readonly clusterId: string;
  readonly partitions: readonly SnapshotPartitionView[];
  readonly files: readonly SnapshotFile[];
  readonly checks: readonly SnapshotCheck[];
  /** Transactions that were in PrepareCommit or PrepareAbort when the snapshot was taken. */
  readonly decided: readonly PreparedTransactionView[];
  /** The PIDs with an open transaction, by partition name. */
  readonly openProducers: ReadonlyMap<string, readonly number[]>;
  /**
   * Checks that the source is unchanged. Call it after reading all files.
   * @throws {SnapshotChangedError} If it changed.
   */
  assertUnchanged(): void;
  /** Releases the segment files, which are retained until this call. */
  release(): void;
}

/** Returns true for partitions to include in a snapshot. */
export type PartitionFilter = (partition: TopicPartition) => boolean;

/** Thrown when the source of a snapshot is in use or changes while it is read. The message is user-facing. */
export class SnapshotChangedError extends MessageError {
  override readonly name = 'SnapshotChangedError';
}

/**
 * Returns true for the topic of any Kafka coordinator. Its non-empty partitions are captured for every
 * snapshot. Unlike `isInternalTopic`, this includes the topic of the share coordinator, which Fencepost's
 * broker does not have.
 * @see Kafka's `Topic.isInternal`
 */
export function isCoordinatorTopic(topic: string): boolean {
  return topic === TRANSACTION_STATE || topic === CONSUMER_OFFSETS || topic === '__share_group_state';
}

/** Creates a snapshot entry from in-memory contents. */
export function createMemoryFile(path: string, contents: Buffer | string, modifiedMs: number): SnapshotFile {
  const bytes = typeof contents === 'string' ? Buffer.from(contents) : contents;
  return { path, sizeBytes: bytes.length, modifiedMs, contents: () => [bytes] };
}

/** Creates a snapshot entry from the first `sizeBytes` bytes of a file, followed by `end`. */
export function referenceFilePrefix(
  disk: Disk,
  from: string,
  target: { readonly path: string; readonly sizeBytes: number; readonly end?: Buffer | undefined },
): SnapshotFile {
  const { path, sizeBytes, end = Buffer.alloc(0) } = target;
  return {
    path,
    sizeBytes: sizeBytes + end.length,
    modifiedMs: disk.stat(from)?.modifiedMs ?? 0,
    *contents() {
      yield* readPrefix(disk, from, sizeBytes);
      if (end.length > 0) yield end;
    },
  };
}

/** Returns a snapshot entry for an entire file, or an empty array if the file does not exist. */
export function referenceFileIfExists(disk: Disk, from: string, path: string): readonly SnapshotFile[] {
  const sizeBytes = disk.stat(from)?.size;
  return sizeBytes === undefined ? [] : [referenceFilePrefix(disk, from, { path, sizeBytes })];
}

/**
 * Opens a previously listed file for reading.
 * @throws {SnapshotChangedError} If it was removed.
 */
export function openSourceFile(disk: Disk, path: string): DiskFile {
  try {
    return disk.open(path, 'read');
  } catch (error) {
    throw mapMissingFileError(error, path);
  }
}

/** Converts ENOENT for a previously listed file to `SnapshotChangedError`. Returns other errors unchanged. */
export function mapMissingFileError(error: unknown, path: string): unknown {
  return isDiskError(error) && error.code === 'ENOENT'
    ? new SnapshotChangedError(snapshotMessage('snapshot.sourceDeleted', { path }))
    : error;
}

/**
 * Yields the first `sizeBytes` bytes of a file, reusing one buffer.
 * @throws {SnapshotChangedError} If the file was removed or truncated.
 */
export function* readPrefix(disk: Disk, path: string, sizeBytes: number): Generator<Buffer, void> {
  using file = openSourceFile(disk, path);
  const chunk = Buffer.allocUnsafe(Math.min(CHUNK_SIZE, sizeBytes));
  for (let done = 0; done < sizeBytes;) {
    const bytesRead = file.read(done, chunk, 0, Math.min(chunk.length, sizeBytes - done));
    if (bytesRead === 0) {
      throw new SnapshotChangedError(snapshotMessage('snapshot.sourceTruncated', { path }));
    }
    done += bytesRead;
    yield chunk.subarray(0, bytesRead);
  }
}

/** Returns the total size of files, partitions or segments. */
export function sumSizeBytes(items: readonly { readonly sizeBytes: number }[]): number {
  return items.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}
