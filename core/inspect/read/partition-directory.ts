import type { Disk, DiskEntry } from '#core/base/disk.ts';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import type { Message } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { matchSegmentFileName } from '#core/format/file-names.ts';
import { describeUnresolvedEntry, findOpenError, hasNonUtf8Name, tryStat } from './file-access.ts';
import { looksPreallocated } from './preallocation.ts';

const PARTITION_METADATA_FILES = new Set(['leader-epoch-checkpoint', 'partition.metadata']);

/** One segment's `.log`. */
export interface SegmentFile {
  readonly baseOffset: number;
  readonly path: string;
  readonly size: number;
  /** The reason why the file cannot be opened, if any. */
  readonly openError?: Message;
  /** Set for an active segment that may end in unused space. */
  readonly isPreallocated?: boolean;
}

/**
 * The reason why a partition has no segments. `unreadable`: the directory cannot be listed. `no-log`: it has auxiliary
 * files but no `.log`.
 */
export interface PartitionDirectoryProblem {
  readonly kind: 'unreadable' | 'no-log';
  /** User-facing explanation. */
  readonly reason: Message;
  /** The file system error, if the directory is unreadable. */
  readonly cause?: Message;
}

export interface PartitionDirectoryListing {
  /** All directory entries. Empty if the directory cannot be listed. */
  readonly entries: readonly DiskEntry[];
  /** Sorted by base offset. As in Kafka, directories, pipes and dangling symlinks are ignored. */
  readonly segments: readonly SegmentFile[];
  /** Undefined if there are segments, or no Kafka files at all. */
  readonly fault?: PartitionDirectoryProblem;
}

/** Lists a partition directory and checks that its segments can be opened. */
export function readPartitionDirectory(disk: Disk, directory: string): PartitionDirectoryListing {
  let entries: readonly DiskEntry[];
  try {
    entries = disk.list(directory);
  } catch (error) {
    if (!isDiskError(error)) throw error;
    // A running broker renames the directory when its topic is deleted.
    if (error.code === 'ENOENT' && !hasNonUtf8Name(directory)) return { entries: [], segments: [] };
    const cause = error.code === 'ENOENT' ? describeUnresolvedEntry(directory) : describeDiskError(error);
    const reason = corruptionMessage('lab.side.cannotRead', { reason: cause });
    return { entries: [], segments: [], fault: { kind: 'unreadable', reason, cause } };
  }
  const segments = entries.flatMap((entry) => toSegmentFile(disk, directory, entry) ?? []);
  const active = segments.at(-1);
  if (active !== undefined && looksPreallocated(disk, directory, active.size))
    segments[segments.length - 1] = { ...active, isPreallocated: true };
  const fault = segments.length > 0 ? undefined : detectMissingLog(entries);
  return fault === undefined ? { entries, segments } : { entries, segments, fault };
}

/** Returns undefined if the directory entry is not a `.log` segment. */
function toSegmentFile(disk: Disk, directory: string, { name, isFile }: DiskEntry): SegmentFile | undefined {
  const parsed = matchSegmentFileName(name);
  if (!isFile || parsed?.kind !== 'log') return undefined;
  const path = `${directory}/${name}`;
  const openError = findOpenError(disk, path);
  const segment = { baseOffset: parsed.baseOffset, path, size: tryStat(disk, path)?.size ?? 0 };
  return openError === undefined ? segment : { ...segment, openError };
}

/** Returns a `no-log` problem if a directory without segments still contains other partition files. */
function detectMissingLog(entries: readonly DiskEntry[]): PartitionDirectoryProblem | undefined {
  const isKafkaFile = ({ name }: DiskEntry): boolean =>
    matchSegmentFileName(name) !== undefined || PARTITION_METADATA_FILES.has(name);
  if (!entries.some(isKafkaFile)) return undefined;
  const reason = corruptionMessage('lab.side.noLog');
  return { kind: 'no-log', reason };
}
