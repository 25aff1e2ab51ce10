/**
 * Checkpoint files: a version line, a line with the number of lines that follow, then those.
 *
 *   0
 *   2
 *   orders 0 42
 *   orders 1 17
 *
 * A malformed file is an error, not a reason to guess; a file of no bytes is legal and says nothing. (source: CheckpointFile)
 */

import type { Disk } from '#core/base/disk.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { type ParsedCheckpoint, parseOffsetCheckpoint } from '#core/protocol/stored/text-files.ts';

export const RECOVERY_POINT_CHECKPOINT = 'recovery-point-offset-checkpoint';
export const LOG_START_CHECKPOINT = 'log-start-offset-checkpoint';
export const HIGH_WATERMARK_CHECKPOINT = 'replication-offset-checkpoint';
/** Written by the log cleaner. */
export const CLEANER_CHECKPOINT = 'cleaner-offset-checkpoint';

const VERSION = '0';

/** A checkpoint file that does not follow its format. */
export class CheckpointError extends Error {
  override readonly name = 'CheckpointError';
}

/** Returns the entries of a checkpoint; none if the file is missing. @throws {CheckpointError} If it is malformed. */
export function readCheckpoint<Entry>(
  disk: Disk,
  path: string,
  parse: (text: string) => ParsedCheckpoint<Entry>,
): readonly Entry[] {
  if (!disk.exists(path)) return [];
  const { entries, problem } = parse(disk.readWhole(path).toString('utf8'));
  if (problem !== null) throw new CheckpointError(`${path}: ${problem}`);
  return entries;
}

export function checkpointText(lines: readonly string[]): string {
  return [VERSION, String(lines.length), ...lines, ''].join('\n');
}

/** An offset a partition. */
export interface PartitionOffset {
  readonly partition: TopicPartition;
  readonly offset: number;
}

/** Offsets by partition name (`orders-0`). @throws {CheckpointError} */
export function readOffsetCheckpoint(disk: Disk, path: string): ReadonlyMap<string, number> {
  const entries = readCheckpoint(disk, path, parseOffsetCheckpoint);
  return new Map(entries.map((entry) => [partitionName(entry), Number(entry.offset)]));
}

export function offsetCheckpointText(offsets: readonly PartitionOffset[]): string {
  return checkpointText(
    offsets.map(({ partition, offset }) => `${partition.topic} ${partition.partition} ${offset}`),
  );
}
