/** Reports a slow or failed start to the user, and the outcome to `npm start`, which can fall back to the browser. */
import { app } from 'electron';
import { findForeignDirectory, formatStartFailure } from '#core/host/start-failure.ts';
import type { LogRecoveryEvent, StartLabOptions } from '#core/host/start-lab.ts';
import { showErrorDialog, showMessageBox } from './error-dialogs.ts';
import { type DesktopLabels, LABELS } from './labels.ts';
import { getCurrentLabels, getCurrentLanguage } from './language.ts';

const STARTUP_TIMEOUT_MS = 30_000;
/** Set by `npm start`, which watches standard error for it. Text after it on the same line is the reason for a failed start. */
const LAUNCHER_TOKEN = process.env['FENCEPOST_STARTED_TOKEN'];
/** Whether `npm start` started this process. */
export const HAS_LAUNCHER = LAUNCHER_TOKEN !== undefined;

/** A failure of the window's page before its first call. */
export class PageStartError extends Error {
  override readonly name = 'PageStartError';
  /** The text of the dialog, in the current language. */
  readonly description: string;

  /** @param detail Chromium's own report, which is not translated. */
  constructor(kind: keyof DesktopLabels['pageFailures'], detail?: string) {
    const suffix = detail === undefined ? '' : ` (${detail})`;
    super(LABELS.en.pageFailures[kind] + suffix);
    const labels = getCurrentLabels();
    this.description = labels.pageLoadFailed(labels.pageFailures[kind] + suffix);
  }
}

/** Waits for `step`. After each timeout, lets the user keep waiting or quit. The dialog closes when `step` settles. */
export async function offerToWait<T>(
  step: Promise<T>,
  { message, getDetail, quit }: { readonly message: string; getDetail(): string; quit(): void },
): Promise<T> {
  const labels = getCurrentLabels();
  const finished = new AbortController();
  const showDialog = async (): Promise<void> => {
    const { response } = await showMessageBox({
      type: 'question',
      message,
      detail: getDetail(),
      buttons: [labels.wait, labels.quit],
      defaultId: 0,
      cancelId: 0,
      signal: finished.signal,
    });
    if (finished.signal.aborted) return;
    if (response === 1) quit();
    else timer = setTimeout(() => void showDialog(), STARTUP_TIMEOUT_MS);
  };
  let timer = setTimeout(() => void showDialog(), STARTUP_TIMEOUT_MS);
  try {
    return await step;
  } finally {
    clearTimeout(timer);
    finished.abort();
  }
}

/** Waits for the lab's `start`, and shows the progress of log recovery if it takes long. */
export function monitorStartup<T>(
  dataDirectory: string,
  start: (onRecovering: (event: LogRecoveryEvent) => void) => Promise<T>,
): Promise<T> {
  const labels = getCurrentLabels();
  let progress: string | undefined;
  const started = start((event) => {
    progress = labels.labRecovering(event, Math.floor((100 * event.doneBytes) / event.totalBytes));
  });
  return offerToWait(started, {
    message: labels.slowStart,
    getDetail: () => [labels.slowStartDetail, progress, dataDirectory].filter(Boolean).join('\n\n'),
    quit: () => exitWithoutFallback(1),
  });
}

/** Shows why the application cannot start. Resolves with the directory that the user chose to open read-only instead, if any. */
export async function showStartFailure(
  error: unknown,
  { data, port }: StartLabOptions = {},
): Promise<string | undefined> {
  const detail =
    error instanceof PageStartError
      ? error.description
      : formatStartFailure(error, { data, port, language: getCurrentLanguage() });
  const directory = findForeignDirectory(error);
  const choices = directory === undefined ? [] : (['openReadOnly'] as const);
  const choice = await showErrorDialog({ message: getCurrentLabels().cannotStart, detail, error, choices });
  return choice === 'openReadOnly' ? directory : undefined;
}

/** Notifies `npm start`, if it started this process, that no fallback is needed. */
export function reportStarted(): void {
  if (HAS_LAUNCHER) process.stderr.write(`${LAUNCHER_TOKEN}\n`);
}

/**
 * Reports why there is no window, stops the lab and exits. `npm start` then prints the reason and serves the UI to a browser,
 * which a dialog would delay.
 */
export async function abandonStart(error: unknown): Promise<void> {
  await app.whenReady();
  if (!HAS_LAUNCHER) await showStartFailure(error);
  else process.stderr.write(`${LAUNCHER_TOKEN}${formatStartFailure(error, {})}\n`);
  // Use `quit` so that the lab shuts down cleanly.
  app.once('will-quit', () => app.exit(1));
  app.quit();
}

/** Exits without a fallback to the browser, after a dialog or the terminal has shown the reason. */
export function exitWithoutFallback(status: number): void {
  reportStarted();
  process.stderr.write('', () => app.exit(status));
}
