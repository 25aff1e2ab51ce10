/** Preloaded into the main process: makes an old Electron behave like the one in package.json. */
const path = require('node:path');
const { app, session } = require('electron');

// Since Electron 28, an unpackaged application is imported by an ES module (electron/electron#40501).
setImmediate(() => delete process.mainModule);

if (Number(process.versions.electron.split('.')[0]) < 29) {
  app
    .whenReady()
    .then(() => session.defaultSession.setPreloads([path.join(__dirname, 'old-electron-preload.cjs')]));
}
