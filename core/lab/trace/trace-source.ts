/** The inputs of a transaction trace: logs and, where available, recorded events and frames. */

import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { LogSource, PartitionSource } from '#core/snapshot/compare/log-source.ts';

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
  readonly logs: LogSource;
  /** The recorded events; null if the source has only log files. */
  readonly lab: TraceEvents | null;
  readonly task: Pick<Task, 'setRemaining' | 'yieldIfDue'>;
}

/** Returns true if a partition can contain transactional records, which excludes `__transaction_state`. */
export function isDataPartition(files: PartitionSource): boolean {
  return files.topic !== TRANSACTION_STATE && parsePartitionName(partitionName(files)) !== undefined;
}
