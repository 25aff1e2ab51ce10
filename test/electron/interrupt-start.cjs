/**
 * Preloaded into the main process: holds the lab's start until the page has loaded, and then quits or crashes the page, as
 * `--test-interrupt=quit|crash` selects.
 */
const { once } = require('node:events');
const { Server } = require('node:net');
const { app } = require('electron');

const pageLoaded = once(app, 'web-contents-created').then(async ([, contents]) => {
  await once(contents, 'dom-ready');
  return contents;
});

const { _listen2 } = Server.prototype;
Server.prototype._listen2 = function interrupt(...args) {
  Server.prototype._listen2 = _listen2;
  void pageLoaded.then((contents) => {
    if (process.argv.includes('--test-interrupt=quit')) return app.quit();
    contents.once('render-process-gone', () => this._listen2(...args));
    process.kill(contents.getOSProcessId(), 'SIGKILL');
  });
};
