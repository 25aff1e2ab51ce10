/** Information about other OS processes. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** States of a process that has exited but has not been reaped by its parent. */
const EXITED_STATES: readonly string[] = ['Z', 'X'];
/** Index of `starttime` in the result of `readProcStat`; field 22 in proc(5). */
const START_TIME_FIELD = 19;
const PS_TIMEOUT_MS = 5_000;

/** Returns whether a process with this ID exists and has not exited. */
export function isProcessAlive(osPid: number): boolean {
  try {
    process.kill(osPid, 0);
    return !EXITED_STATES.includes(readProcessState(osPid) ?? '');
  } catch (error) {
    // EPERM: the process belongs to another user.
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/** Returns the Linux state letter of a process (`R`, `S`, `T` …), or null on other systems and for a missing process. */
export function readProcessState(osPid: number): string | null {
  return readProcStat(osPid)[0] ?? null;
}

/**
 * Returns the start time of a process as an opaque token without whitespace, to distinguish processes that had the same ID.
 * Returns undefined if it cannot be read, and always on Windows.
 */
export function readProcessStartTime(osPid: number): string | undefined {
  if (process.platform === 'win32') return undefined;
  if (process.platform === 'linux') return readProcStat(osPid)[START_TIME_FIELD];
  const { status, stdout } = spawnSync('/bin/ps', ['-o', 'lstart=', '-p', String(osPid)], {
    encoding: 'utf8',
    env: { LC_ALL: 'C', TZ: 'UTC' },
    timeout: PS_TIMEOUT_MS,
  });
  return status === 0 ? stdout.trim().replaceAll(/\s+/g, '_') : undefined;
}

/** Returns the fields of /proc/PID/stat after the command name, which is in parentheses and may contain any character. */
function readProcStat(osPid: number): readonly string[] {
  if (process.platform !== 'linux') return [];
  try {
    const stat = readFileSync(`/proc/${osPid}/stat`, 'utf8');
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  } catch {
    return [];
  }
}
