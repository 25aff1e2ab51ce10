/** The signals that a terminal sends to all of its processes: for Ctrl-C, when it closes, and for Ctrl-Break on Windows. */
export const TERMINAL_SIGNALS = ['SIGINT', 'SIGHUP', 'SIGBREAK'] as const;

/** The deadline for saving the run at quit, when no window can show progress. A save normally takes about a second. */
export const QUIT_SAVE_TIMEOUT_MS = 120_000;

/**
 * Resolves when the process should shut down: on a termination signal, or when the IPC channel to its launcher closes. `npm start`
 * closes that channel to stop the application, and the OS closes it if the launcher is killed.
 *
 * The handlers stay installed, so that a second signal cannot interrupt the shutdown.
 */
export function waitForTermination(): Promise<void> {
  return new Promise((resolve) => {
    for (const signal of [...TERMINAL_SIGNALS, 'SIGTERM']) process.on(signal, () => resolve());
    process.once('disconnect', resolve);
    if (process.connected === false) resolve();
  });
}
