/** Preloaded into the main process: the page never loads, and the wait for it times out immediately. */
const { BrowserWindow } = require('electron');

BrowserWindow.prototype.loadURL = () => {
  // Not earlier, or the wait for the lab could time out first.
  require('./zero-startup-timeout.cjs');
  return new Promise(() => undefined);
};
