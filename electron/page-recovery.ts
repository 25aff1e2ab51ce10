import { app, type WebContents } from 'electron';
import { showErrorDialog } from './error-dialogs.ts';
import { getCurrentLabels } from './language.ts';

/**
 * Offers to reload the page when its process crashes or hangs. The lab runs in the main process and is unaffected. Every reload
 * needs the user's confirmation, so a page that keeps crashing cannot cause a loop.
 */
export function offerPageRecovery(contents: WebContents, isQuitting: () => boolean): void {
  let hangDialog: AbortController | undefined;
  let isKillRequested = false;

  contents.on('render-process-gone', async (_event, { reason, exitCode }) => {
    hangDialog?.abort();
    if (isQuitting()) return;
    const labels = getCurrentLabels();
    const choice = isKillRequested
      ? 'reload'
      : await showErrorDialog({
          message: labels.pageCrashed,
          detail: labels.pageFailedDetail,
          error: new Error(`The renderer process is gone: ${reason}, exit code ${exitCode}`),
          choices: ['reload'],
        });
    isKillRequested = false;
    if (choice === 'quit') app.quit();
    // Defer the reload, because navigating while Chromium is still reporting the renderer's exit can crash the main
    // process.
    else setImmediate(() => contents.isDestroyed() || contents.reload());
  });

  contents.on('responsive', () => hangDialog?.abort());
  contents.on('unresponsive', async () => {
    if (hangDialog !== undefined || isKillRequested) return;
    hangDialog = new AbortController();
    const labels = getCurrentLabels();
    const choice = await showErrorDialog({
      message: labels.pageHung,
      detail: labels.pageFailedDetail,
      error: new Error('The renderer process is unresponsive'),
      choices: ['wait', 'reload'],
      signal: hangDialog.signal,
    });
    hangDialog = undefined;
    if (choice === 'wait' || contents.isDestroyed()) return;
    // Kill the renderer process, because a hung page handles neither a reload nor a request to close.
    isKillRequested = true;
    contents.forcefullyCrashRenderer();
    if (choice === 'quit') app.quit();
  });
}
