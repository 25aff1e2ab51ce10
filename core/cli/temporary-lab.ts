import type { RunningLab } from '#core/host/running-lab.ts';
import { formatStartFailure } from '#core/host/start-failure.ts';
import { startLab } from '#core/host/start-lab.ts';
import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { CommandError, EXIT_INTERRUPTED, runInterruptibly } from './command.ts';

/**
 * Runs `action` in a lab with a free port and a temporary directory, then stops the lab. The signal aborts on SIGINT or SIGTERM.
 * @throws {CommandError} If the lab cannot start.
 */
export async function withTemporaryLab<T>(
  action: (running: RunningLab, signal: AbortSignal) => Promise<T>,
  transactionVersion?: TransactionVersion,
): Promise<T> {
  return runInterruptibly(async (signal) => {
    const running = await startLab({ port: 0, transactionVersion }).catch((error: unknown) => {
      throw new CommandError(formatStartFailure(error, { port: 0 }));
    });
    try {
      if (signal.aborted) throw new CommandError('interrupted during start-up', EXIT_INTERRUPTED);
      return await action(running, signal);
    } finally {
      await running.stop();
    }
  });
}
