import { spawnSync } from 'node:child_process';

/** The environment variable whose value, a path, tags a process and everything that it starts. */
export const PROCESS_TAG = 'FENCEPOST_PROCESS_TAG';
const PS_LIMITS = { timeout: 5_000, maxBuffer: 64 * 2 ** 20 };
const TASKKILL_OPTIONS = { timeout: 10_000, stdio: 'ignore', windowsHide: true } as const;

/**
 * Sends a signal to the process group that a process leads. On Windows, it kills the process and its descendants instead, or only the
 * process if `taskkill` fails. A process can survive either, so a caller that waits for its exit needs a timeout.
 */
export function signalProcessTree(osPid: number, signal: NodeJS.Signals): void {
  try {
    if (process.platform !== 'win32') process.kill(-osPid, signal);
    else if (spawnSync('taskkill', ['/pid', String(osPid), '/t', '/f'], TASKKILL_OPTIONS).status !== 0)
      process.kill(osPid, 'SIGKILL');
  } catch {
    // Every process has already exited, or belongs to another user.
  }
}

/**
 * Sends a signal to the processes whose tag is below a directory. This reaches descendants that have left their process group, as
 * under `timeout` or `setsid`, even if their parent has exited. It does nothing on Windows, or without `ps`.
 *
 * @param exceptGroup A process group that has already received the signal.
 */
export function signalTaggedProcesses(directory: string, signal: NodeJS.Signals, exceptGroup?: number): void {
  if (process.platform === 'win32') return;
  const { stdout, error } = spawnSync('ps', ['axeww', '-o', 'pid,pgid,command'], {
    encoding: 'utf8',
    ...PS_LIMITS,
  });
  if (error !== undefined) return;
  for (const line of stdout.split('\n')) {
    const [, osPid, group] = /^ *(\d+) +(\d+) /.exec(line)?.map(Number) ?? [];
    if (!osPid || group === exceptGroup || !line.includes(` ${PROCESS_TAG}=${createProcessTag(directory)}`))
      continue;
    try {
      process.kill(osPid, signal);
    } catch {
      // The process has already exited.
    }
  }
}

/** Returns the value of `PROCESS_TAG` for a directory. It is ASCII, because `ps` can replace other characters. */
export function createProcessTag(directory: string): string {
  return encodeURI(`${directory}/`);
}
