/** Reports a slow or failed start to the user, and the outcome to `npm start`, which can fall back to the browser. */
import { app, type WebContents } from 'electron';
import { findForeignDirectory, formatStartFailure } from '#core/host/start-failure.ts';
import type { LogRecoveryEvent, StartLabOptions } from '#core/host/start-lab.ts';
import { showErrorDialog, showMessageBox } from './error-dialogs.ts';
import { getCurrentLabels, getCurrentLanguage } from './language.ts';

const STARTUP_TIMEOUT_MS = 30_000;

/** Waits for the page to load. Rejects with a localised error if loading fails or times out, or the page has crashed. */
export async function waitForPageLoad(contents: WebContents, loaded: Promise<void>): Promise<void> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const timeout = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(() => reject(new Error('Loading the page timed out')), STARTUP_TIMEOUT_MS);
  });
  try {
    await Promise.race([loaded, timeout]);
    if (contents.isCrashed()) throw new Error('The renderer process is gone');
  } catch (cause) {
    throw new Error(getCurrentLabels().pageLoadFailed, { cause });
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Waits for `start`. After each timeout, for example during a long log recovery, shows the progress and lets the user keep
 * waiting or quit.
 */
export async function monitorStartup<T>(
  dataDirectory: string,
  start: (onRecovering: (event: LogRecoveryEvent) => void) => Promise<T>,
): Promise<T> {
  const labels = getCurrentLabels();
  const finished = new AbortController();
  let progress: string | undefined;
  const showDialog = async (): Promise<void> => {
    const { response } = await showMessageBox({
      type: 'question',
      message: labels.slowStart,
      detail: [labels.slowStartDetail, progress, dataDirectory].filter(Boolean).join('\n\n'),
      buttons: [labels.wait, labels.quit],
      defaultId: 0,
      cancelId: 0,
      signal: finished.signal,
    });
    if (finished.signal.aborted) return;
    if (response === 1) exitAfterDialog(1);
    else timer = setTimeout(() => void showDialog(), STARTUP_TIMEOUT_MS);
  };
  let timer = setTimeout(() => void showDialog(), STARTUP_TIMEOUT_MS);
  try {
    return await start((event) => {
      progress = labels.labRecovering(event, Math.floor((100 * event.doneBytes) / event.totalBytes));
    });
  } finally {
    clearTimeout(timer);
    finished.abort();
  }
}

/** Shows why the application cannot start. Resolves with the directory that the user chose to open read-only instead, if any. */
export async function showStartFailure(
  error: unknown,
  { data, port }: StartLabOptions = {},
): Promise<string | undefined> {
  const detail = formatStartFailure(error, { data, port, language: getCurrentLanguage() });
  const directory = findForeignDirectory(error);
  const choices = directory === undefined ? [] : (['openReadOnly'] as const);
  const choice = await showErrorDialog({ message: getCurrentLabels().cannotStart, detail, error, choices });
  return choice === 'openReadOnly' ? directory : undefined;
}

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
