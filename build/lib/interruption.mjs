import fs from 'node:fs';

/** The conventional exit status after Ctrl-C. */
export const EXIT_INTERRUPTED = 130;
const POLL_INTERVAL_MS = 500;
/** SIGBREAK is Ctrl-Break on Windows. `disconnect` is the end of the IPC channel to a parent, if there is one. */
const EVENTS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK', 'disconnect'];
const initialAncestors = describeAncestors();

/**
 * Calls `stop` once, on a termination signal or when npm exits, because the shell that runs its scripts does not forward signals.
 * Further signals are ignored until the returned function is called.
 */
export function onInterruption(stop = () => process.exit(EXIT_INTERRUPTED)) {
  const interrupted = new AbortController();
  interrupted.signal.addEventListener('abort', () => stop());
  const interrupt = () => interrupted.abort();
  for (const event of EVENTS) process.on(event, interrupt);
  if (process.connected === false) interrupt();
  // Outside npm, the caller may want this process to outlive it.
  const isUnderNpm = process.env.npm_lifecycle_event !== undefined;
  const poll = () => describeAncestors() !== initialAncestors && interrupt();
  const timer = isUnderNpm ? setInterval(poll, POLL_INTERVAL_MS).unref() : undefined;
  return () => {
    clearInterval(timer);
    for (const event of EVENTS) process.off(event, interrupt);
  };
}

/** Returns a text that changes when npm or its shell exits. */
function describeAncestors() {
  try {
    // On Windows, an orphan keeps the ID of its parent.
    process.kill(process.ppid, 0);
    // Debian's sh stays between npm and its script, and survives a kill of npm.
    const stat = process.platform === 'linux' ? fs.readFileSync(`/proc/${process.ppid}/stat`, 'utf8') : '';
    return `${process.ppid} ${/\(sh\) \S (\d+)/.exec(stat)?.[1]}`;
  } catch (error) {
    return `${process.ppid} ${error.code}`;
  }
}
