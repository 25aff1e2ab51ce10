/** Communication with `npm start`, which falls back to the browser if Electron fails before it has shown anything. */
import { app } from 'electron';

/** Notifies `npm start`, if it started this process, that no fallback is needed. */
export function reportStarted(): void {
  const token = process.env['FENCEPOST_STARTED_TOKEN'];
  if (token !== undefined) process.stderr.write(`${token}\n`);
}

/** Exits without a fallback to the browser, after a dialog has shown the reason. */
export function exitAfterDialog(status: number): void {
  reportStarted();
  process.stderr.write('', () => app.exit(status));
}
