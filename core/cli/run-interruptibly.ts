import type { CancellableTask } from '#core/snapshot/cancellable-task.ts';

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** Conventional exit status after Ctrl+C. */
export const EXIT_INTERRUPTED = 130;

/**
 * Runs `task` and cancels `work` on SIGINT or SIGTERM, so that it can remove partial output before the process exits.
 * @throws {TaskCancelledError} If interrupted.
 */
export async function runInterruptibly<T>(work: CancellableTask, task: () => Promise<T>): Promise<T> {
  const cancel = (): void => work.cancel();
  for (const signal of SIGNALS) process.once(signal, cancel);
  try {
    return await task();
  } finally {
    for (const signal of SIGNALS) process.off(signal, cancel);
  }
}
