import type { Disk } from '#core/base/disk.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { parseOffsetCheckpoint } from '#core/protocol/stored/text-files.ts';
import { tryReadText } from './file-access.ts';

const SIZE_MAX = 1 << 26;

/**
 * Reads an offset checkpoint file into a map keyed by partition name. Malformed lines are skipped, and a missing or
 * unreadable file gives an empty map.
 */
export function readOffsetCheckpoint(disk: Disk, path: string): ReadonlyMap<string, number> {
  const { entries } = parseOffsetCheckpoint(tryReadText(disk, path, SIZE_MAX) ?? '');
  return new Map(
    entries.filter(({ offset }) => offset >= 0n).map((entry) => [partitionName(entry), Number(entry.offset)]),
  );
}
