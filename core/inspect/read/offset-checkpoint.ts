import type { Disk } from '#core/base/disk.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { parseOffsetCheckpoint } from '#core/protocol/stored/text-files.ts';
import { smallText } from './unreadable.ts';

const SIZE_MAX = 1 << 26;

/**
 * Partition name → offset, out of one of a log directory's offset checkpoints. A file that is not there or cannot be read says
 * nothing, nor does a line that is malformed.
 */
export function readOffsetCheckpoint(disk: Disk, path: string): ReadonlyMap<string, number> {
  const { entries } = parseOffsetCheckpoint(smallText(disk, path, SIZE_MAX) ?? '');
  return new Map(
    entries.filter(({ offset }) => offset >= 0n).map((entry) => [partitionName(entry), Number(entry.offset)]),
  );
}
