/**
 * Preloaded into a launch: makes each request for the single-instance lock slow, so that launches which do not take turns are sure to
 * overlap. An overlap leaves the file `overlapped` in the user data folder.
 */
const fs = require('node:fs');
const path = require('node:path');
const { app } = require('electron');

/** Longer than the interval between the requests of a waiting launch. */
const REQUEST_MS = 300;

const request = app.requestSingleInstanceLock.bind(app);
app.requestSingleInstanceLock = (data) => {
  const folder = app.getPath('userData');
  const requesting = path.join(folder, 'requesting');
  if (fs.existsSync(requesting)) fs.writeFileSync(path.join(folder, 'overlapped'), '');
  fs.writeFileSync(requesting, '');
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, REQUEST_MS);
  const hasLock = request(data);
  fs.rmSync(requesting, { force: true });
  return hasLock;
};
