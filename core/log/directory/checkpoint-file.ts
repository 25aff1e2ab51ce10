/**
 * Checkpoint files contain a version line, an entry count and one line per entry:
 *
 *   0
 *   2
 *   orders 0 42
 *   orders 1 17
 *
 * An empty file is valid and has no entries. A malformed file is an error.
 * @see Kafka's `CheckpointFile`
 */

import type { Disk } from '#core/base/disk.ts';
import { readSmallFile } from '#core/base/read-small-file.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { type ParsedCheckpoint, parseOffsetCheckpoint } from '#core/protocol/stored/text-files.ts';

export const RECOVERY_POINT_CHECKPOINT = 'recovery-point-offset-checkpoint';
export const LOG_START_CHECKPOINT = 'log-start-offset-checkpoint';
export const HIGH_WATERMARK_CHECKPOINT = 'replication-offset-checkpoint';
/** Written by the log cleaner. */
export const CLEANER_CHECKPOINT = 'cleaner-offset-checkpoint';

const VERSION = '0';

/** Thrown for a malformed checkpoint file. */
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
  const { entries, problem } = parse(readSmallFile(disk, path).toString('utf8'));
  if (problem !== null) throw new CheckpointError(`${path}: ${problem.text}`);
  return entries;
}

/** Formats a checkpoint file from its entry lines. */
export function formatCheckpoint(lines: readonly string[]): string {
  return [VERSION, String(lines.length), ...lines, ''].join('\n');
}

/** An entry of an offset checkpoint file. */
export interface PartitionOffset {
  readonly partition: TopicPartition;
  readonly offset: number;
}

/**
 * Reads the offsets by partition name, such as `orders-0`.
 * @throws {CheckpointError} If the file is malformed.
 */
export function readOffsetCheckpoint(disk: Disk, path: string): ReadonlyMap<string, number> {
  const entries = readCheckpoint(disk, path, parseOffsetCheckpoint);
  return new Map(entries.map((entry) => [partitionName(entry), Number(entry.offset)]));
}

/** Formats an offset checkpoint file. */
export function formatOffsetCheckpoint(offsets: readonly PartitionOffset[]): string {
  return formatCheckpoint(
    offsets.map(({ partition, offset }) => `${partition.topic} ${partition.partition} ${offset}`),
  );
}
