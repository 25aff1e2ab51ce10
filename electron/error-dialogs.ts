/** Native dialogs for failures, all of which can save diagnostics. They are asynchronous, so the broker keeps running. */

import { app, BrowserWindow, dialog, ipcMain, type MessageBoxOptions } from 'electron';
import { is } from 'valibot';
import { describeInstallation } from '#core/host/installation.ts';
import { saveText } from '#core/host/save-text.ts';
import {
  createErrorReport,
  DIAGNOSTICS_FILE_NAME,
  ERROR_REPORT,
  formatDiagnostics,
} from '#core/lab-api/diagnostics.ts';
import { chooseSavePath } from './file-dialogs.ts';
import { getCurrentLabels } from './language.ts';
import { isFromPage } from './window.ts';

const DETAIL_LENGTH_MAX = 500;
/** Maximum number of uncaught error dialogs, in case an error recurs with a different message each time. */
const UNCAUGHT_DIALOGS_MAX = 5;

let createDiagnostics = (error: string | null): string =>
  formatDiagnostics({ about: describeInstallation().about, nowMs: Date.now(), error, events: [] });

/**
 * Makes `create`, which includes the lab's events, the source of all later diagnostics. Also handles save requests from
 * the page in `window`.
 */
export function serveDiagnostics(window: BrowserWindow, create: typeof createDiagnostics): void {
  createDiagnostics = create;
  ipcMain.handle('fencepost:saveDiagnostics', async (event, error: unknown) => {
    if (isFromPage(event, window) && is(ERROR_REPORT, error)) await saveDiagnostics(error);
  });
}

/** Writes a diagnostics file to a path that the user chooses. A failure is shown in a dialog. */
export function saveDiagnostics(error: string | null): Promise<void> {
  return saveFile(createDiagnostics(error));
}

async function saveFile(diagnostics: string): Promise<void> {
  try {
    const path = await chooseSavePath(revealWindow(), DIAGNOSTICS_FILE_NAME);
    if (path !== null) await saveText(path, 'txt', diagnostics);
  } catch (error) {
    await showNotice(getCurrentLabels().cannotSave, summarize(error));
  }
}

/** Shows a warning that needs no decision. */
export async function showNotice(message: string, detail: string): Promise<void> {
  await showMessageBox({ type: 'warning', message, detail, buttons: [getCurrentLabels().continue] });
}

interface ErrorDialog<Choice> {
  readonly message: string;
  readonly detail: string;
  readonly error: unknown;
  /** The buttons before Save Diagnostics and Quit. The first is the default button; if there are none, Quit is the default. */
  readonly choices: readonly Choice[];
  /** Closes the dialog as if the default had been chosen. */
  readonly signal?: AbortSignal;
}

/** Shows an error and resolves with the user's choice. The dialog reopens after the user saves diagnostics. */
export async function showErrorDialog<Choice extends 'continue' | 'wait' | 'reload' | 'openReadOnly'>({
  error,
  choices,
  ...options
}: ErrorDialog<Choice>): Promise<Choice | 'quit'> {
  const labels = getCurrentLabels();
  // Created before the dialog opens, so that the last events listed are those that preceded the error.
  const diagnostics = createDiagnostics(createErrorReport(error));
  const buttons = [...choices, 'saveDiagnostics', 'quit'] as const;
  const defaultId = buttons.indexOf(choices[0] ?? 'quit');
  while (!options.signal?.aborted) {
    const { response } = await showMessageBox({
      ...options,
      type: 'error',
      buttons: buttons.map((button) => labels[button]),
      defaultId,
      // Dismissing a start-up failure must not start the application.
      cancelId: choices[0] === 'openReadOnly' ? buttons.indexOf('quit') : defaultId,
    });
    if (buttons[response] !== 'saveDiagnostics') return choices[response] ?? 'quit';
    await saveFile(diagnostics);
  }
  return choices[0] ?? 'quit';
}

/** Reports uncaught errors of the main process, one at a time and each only once. */
export function reportUncaughtErrors(): void {
  const shown = new Set<string>();
  let isShowing = false;
  const report = async (error: unknown): Promise<void> => {
    process.stderr.write(`${createErrorReport(error)}\n`);
    const summary = summarize(error);
    if (isShowing || shown.has(summary) || shown.size >= UNCAUGHT_DIALOGS_MAX) return;
    isShowing = true;
    shown.add(summary);
    await app.whenReady();
    const labels = getCurrentLabels();
    const detail = `${labels.internalErrorDetail}\n\n${summary}`;
    const choice = await showErrorDialog({
      message: labels.internalError,
      detail,
      error,
      choices: ['continue'],
    });
    isShowing = false;
    if (choice === 'quit') app.quit();
  };
  process.on('uncaughtException', (error) => void report(error));
  process.on('unhandledRejection', (error) => void report(error));
}

function summarize(error: unknown): string {
  return (error instanceof Error ? error.message : String(error)).slice(0, DETAIL_LENGTH_MAX);
}

/** Shows a message box on the window, if there is one. */
export function showMessageBox(options: MessageBoxOptions): ReturnType<typeof dialog.showMessageBox> {
  const window = revealWindow();
  const titled = { title: app.name, noLink: true, ...options };
  return window ? dialog.showMessageBox(window, titled) : dialog.showMessageBox(titled);
}

/** Shows the window as a dialog's parent. On macOS, a dialog without one blocks the main process and ignores its `signal`. */
function revealWindow(): BrowserWindow | undefined {
  const [window] = BrowserWindow.getAllWindows();
  if (window?.isVisible() === false) window.show();
  return window;
}
