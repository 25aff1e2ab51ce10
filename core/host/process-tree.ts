import { spawnSync } from 'node:child_process';

/** Sends a signal to the process group that a process leads. On Windows, it kills the process and its descendants instead. */
export function signalProcessTree(osPid: number, signal: NodeJS.Signals): void {
  try {
    if (process.platform !== 'win32') process.kill(-osPid, signal);
    else spawnSync('taskkill', ['/pid', String(osPid), '/t', '/f'], { stdio: 'ignore', windowsHide: true });
  } catch {
    // Every process has already exited.
  }
}
