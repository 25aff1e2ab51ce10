import type { Clock } from '#core/base/clock.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { Task } from '#core/base/task.ts';
import type { PartitionLog } from '../partition-log.ts';

export interface LogSweepOptions {
  readonly logs: () => Iterable<PartitionLog>;
  /** Returns whether the log is still open. Checked just before each visit. */
  readonly isOpen: (log: PartitionLog) => boolean;
  readonly visit: (log: PartitionLog) => void;
  /** Called after the last log. */
  readonly onComplete: () => void;
}

/**
 * Returns a task that visits every log, yielding every few milliseconds and ignoring I/O errors. Calling the task while
 * it is running has no effect.
 */
export function createLogSweep(
  clock: Clock,
  { logs, isOpen, visit, onComplete }: LogSweepOptions,
): () => void {
  let isRunning = false;
  const sweep = async (): Promise<void> => {
    const task = new Task({ clock });
    for (const log of [...logs()]) {
      if (isOpen(log)) ignoreDiskError(() => visit(log));
      const pause = task.yieldIfDue();
      if (pause !== undefined) await pause;
    }
    ignoreDiskError(onComplete);
  };
  return () => {
    if (isRunning) return;
    isRunning = true;
    sweep()
      .catch((error: unknown) => {
        // Rethrow from a timer so that the bug is reported like any other timer failure.
        clock.schedule(0, () => {
          throw error;
        });
      })
      .finally(() => {
        isRunning = false;
      });
  };
}
