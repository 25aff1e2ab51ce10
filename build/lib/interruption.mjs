import fs from 'node:fs';

const POLL_INTERVAL_MS = 500;
/** SIGBREAK is Ctrl-Break on Windows. */
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK'];
const initialAncestors = describeAncestors();

/**
 * Calls `stop` once, on a termination signal or when npm exits, because the shell that runs its scripts does not forward signals.
 * Further signals are ignored until the returned function is called.
 */
export function onInterruption(stop) {
  const interrupted = new AbortController();
  interrupted.signal.addEventListener('abort', () => stop());
  const interrupt = () => interrupted.abort();
  for (const signal of SIGNALS) process.on(signal, interrupt);
  // Outside npm, the caller may want this process to outlive it.
  const isUnderNpm = process.env.npm_lifecycle_event !== undefined;
  const poll = () => describeAncestors() !== initialAncestors && interrupt();
  const timer = isUnderNpm ? setInterval(poll, POLL_INTERVAL_MS).unref() : undefined;
  return () => {
    clearInterval(timer);
    for (const signal of SIGNALS) process.off(signal, interrupt);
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
