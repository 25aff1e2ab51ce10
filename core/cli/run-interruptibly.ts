const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** Conventional exit status after Ctrl+C. */
export const EXIT_INTERRUPTED = 130;

/**
 * Runs `action` and aborts its signal on SIGINT or SIGTERM, so that it can remove partial output before the process exits.
 * @throws {TaskCancelledError} If interrupted.
 */
export async function runInterruptibly<T>(action: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const abort = new AbortController();
  const cancel = (): void => abort.abort();
  for (const signal of SIGNALS) process.once(signal, cancel);
  try {
    return await action(abort.signal);
  } finally {
    for (const signal of SIGNALS) process.off(signal, cancel);
  }
}
