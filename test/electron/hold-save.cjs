/** Preloaded into the main process: after a request to quit, holds the end of the run's save until `heldSave.release` is called. */
const fs = require('node:fs');
const { app } = require('electron');

const heldSave = { isHeld: false, launches: new Set() };
const released = new Promise((resolve) => {
  heldSave.release = resolve;
});
let isQuitting = false;
app.on('before-quit', () => {
  isQuitting = true;
  // A test that fails during the save ends with another request to quit, which must not hang.
  if (heldSave.isHeld) heldSave.release();
});
app.on('second-instance', (_event, _argv, _directory, data) => heldSave.launches.add(JSON.stringify(data)));

// A save ends by removing its temporary folder.
const { rm } = fs;
fs.rm = (...args) => {
  if (!isQuitting) return rm(...args);
  heldSave.isHeld = true;
  void released.then(() => rm(...args));
};
globalThis.heldSave = heldSave;
