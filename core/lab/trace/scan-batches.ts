/** Batch scanning with progress reporting, for transaction traces. */

import type { YieldingTask } from '#core/base/task.ts';
import { findLogPosition } from '#core/inspect/pages/index-lookup.ts';
import { type LogPosition, type WalkedBatch, walkBatches } from '#core/inspect/pages/walk-batches.ts';
import type { PartitionSource } from '#core/snapshot/compare/log-source.ts';
import type { TraceSource } from './trace-source.ts';

export type TraceScanSource = Pick<TraceSource, 'disk' | 'task'>;

/**
 * Yields batch headers from a position to the captured end of the log, skipping corrupt regions. Each value is valid
 * only until the next iteration.
 */
export async function* scanBatchesFrom(
  { disk, task }: TraceScanSource,
  files: PartitionSource,
  from: LogPosition | undefined,
  onCorruption: () => void = () => undefined,
): AsyncGenerator<WalkedBatch, void> {
  if (from === undefined) return;
  task.setRemaining(countBytesFrom(files, from));
  // Bytes are counted per batch below, so the walk must not count them again.
  const uncounted = { yieldIfDue: () => task.yieldIfDue() };
  const options = { from, depth: 'headers', task: uncounted, usesListedSize: true, onCorruption } as const;
  for await (const batch of walkBatches(disk, files, options)) {
    const { size } = batch.scanner.head;
    yield batch;
    const pause = task.yieldIfDue(size);
    if (pause !== undefined) await pause;
  }
}

/** Returns the position from which to scan for an offset, or the start of the log if the offset is below it. */
export function findScanStart(
  { disk }: TraceScanSource,
  files: PartitionSource,
  offset: number,
): LogPosition | undefined {
  return findLogPosition(disk, files, offset);
}

/** Adds the size of a partition to the expected bytes and returns the task. */
export function beginPartitionSearch({ task }: TraceScanSource, { segments }: PartitionSource): YieldingTask {
  task.setRemaining(segments.reduce((sum, { size }) => sum + size, 0));
  return task;
}

function countBytesFrom({ segments }: PartitionSource, { segment, position }: LogPosition): number {
  let bytes = -position;
  for (const { baseOffset, size } of segments) if (baseOffset >= segment) bytes += size;
  return Math.max(0, bytes);
}
