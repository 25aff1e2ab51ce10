/** Preloaded into the main process: makes an old Electron behave like the one in package.json. */
const path = require('node:path');
const { app, session } = require('electron');

const major = Number.parseInt(process.versions.electron, 10);

// Since Electron 28, an unpackaged application is imported by an ES module (electron/electron#40501).
setImmediate(() => delete process.mainModule);

// Since Electron 35, the event has the message, and the other arguments are deprecated.
if (major < 35)
  app.on('web-contents-created', (_event, contents) => {
    const emit = contents.emit.bind(contents);
    contents.emit = (name, ...args) =>
      name === 'console-message' ? emit(name, { message: args[2], ...args[0] }) : emit(name, ...args);
  });

if (major < 29) {
  app
    .whenReady()
    .then(() => session.defaultSession.setPreloads([path.join(__dirname, 'old-electron-preload.cjs')]));
}
