/** Preloaded into the main process: the page never loads, and the wait for it times out immediately. */
const { BrowserWindow, ipcMain } = require('electron');

BrowserWindow.prototype.loadURL = () => new Promise(() => undefined);

// The diagnostics handler is registered once the lab has started. Any earlier, the wait for the lab could time out first.
const handle = ipcMain.handle.bind(ipcMain);
ipcMain.handle = (channel, listener) => {
  if (channel === 'fencepost:saveDiagnostics') require('./zero-startup-timeout.cjs');
  handle(channel, listener);
};
