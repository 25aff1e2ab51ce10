/**
 * Preloaded into the main process: the page never loads, or with `--test-slow` only once a dialog has reported the delay. The
 * waits for it are skipped.
 */
const timers = require('node:timers/promises');
const { BrowserWindow, dialog, ipcMain } = require('electron');

const isSlow = process.argv.includes('--test-slow');
const { loadURL } = BrowserWindow.prototype;
BrowserWindow.prototype.loadURL = function loadLate(url) {
  return new Promise((resolve) => {
    if (!isSlow) return;
    dialog.showMessageBox = async (_window, { message, signal }) => {
      resolve(loadURL.call(this, url));
      await new Promise((closed) => signal.addEventListener('abort', closed));
      process.stdout.write(`closed ${message}\n`);
      return { response: 0 };
    };
  });
};

// The diagnostics handler is registered once the lab has started. Any earlier, the wait for the lab could time out first.
const handle = ipcMain.handle.bind(ipcMain);
ipcMain.handle = (channel, listener) => {
  handle(channel, listener);
  if (channel !== 'fencepost:saveDiagnostics') return;
  const delay = timers.setTimeout;
  if (isSlow) require('./zero-startup-timeout.cjs');
  else timers.setTimeout = (_ms, ...args) => delay(0, ...args);
};
