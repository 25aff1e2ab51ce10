/** Preloaded into the main process: polyfills `webUtils` if the tests run on an Electron older than 29. */
const path = require('node:path');
const { app, session } = require('electron');

if (Number(process.versions.electron.split('.')[0]) < 29) {
  app
    .whenReady()
    .then(() => session.defaultSession.setPreloads([path.join(__dirname, 'old-electron-preload.cjs')]));
}
