const POLL_INTERVAL_MS = 500;

/**
 * Calls `onExit` when the parent process exits, because the shell that runs npm scripts does not forward signals. Does
 * nothing outside npm, where the caller may want this process to outlive it.
 */
export function whenNpmEnds(onExit) {
  if (process.env.npm_lifecycle_event === undefined) return;
  const parent = process.ppid;
  const timer = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(timer);
    onExit();
  }, POLL_INTERVAL_MS);
  timer.unref();
}
