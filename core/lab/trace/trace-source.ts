/** The inputs of a transaction trace: logs and, where available, recorded events and frames. */

import type { Disk } from '#core/base/disk.ts';
import type { Task, YieldingTask } from '#core/base/task.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { findLogPosition } from '#core/inspect/pages/index-lookup.ts';
import { type LogPosition, type WalkedBatch, walkBatches } from '#core/inspect/pages/walk-batches.ts';
import { sumSegmentBytes } from '#core/inspect/read/partition-files.ts';
import type { CapturedLogs, CapturedPartition } from '#core/snapshot/source/captured-logs.ts';

/** The history recorded by the running lab or stored in a snapshot. */
export interface TraceEvents {
  /** Oldest first. */
  readonly events: readonly AnyEvent[];
  /** False if older events have been dropped. */
  readonly isComplete: boolean;
  readonly findProcessId: (clientId: string | null) => string | null;
  /** Returns true if a frame's bytes are still available. */
  readonly hasFrame: (frame: number) => boolean;
}

export interface TraceSource {
  readonly disk: Disk;
  readonly logs: CapturedLogs;
  /** The recorded events; null if the source has only log files. */
  readonly lab: TraceEvents | null;
  readonly task: Pick<Task, 'setRemaining' | 'yieldIfDue'>;
}

/** The inputs that a scan of log files needs. */
export type TraceScanSource = Pick<TraceSource, 'disk' | 'task'>;

/**
 * Yields batch headers from the indexed position at or before `offset` to the captured end of the log, skipping corrupt
 * regions. Each value is valid only until the next iteration.
 */
export async function* scanBatchesFrom(
  { disk, task }: TraceScanSource,
  files: CapturedPartition,
  offset: number,
  onCorruption: () => void = () => undefined,
): AsyncGenerator<WalkedBatch, void> {
  const from = findLogPosition(disk, files, offset);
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

/** Adds the size of a partition to the expected bytes and returns the task. */
export function beginPartitionSearch({ task }: TraceScanSource, files: CapturedPartition): YieldingTask {
  task.setRemaining(sumSegmentBytes([files]));
  return task;
}

function countBytesFrom({ segments }: CapturedPartition, { segment, position }: LogPosition): number {
  let bytes = -position;
  for (const { baseOffset, size } of segments) if (baseOffset >= segment) bytes += size;
  return Math.max(0, bytes);
}
