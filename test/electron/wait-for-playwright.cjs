/**
 * Preloaded into the main process: delays `app.whenReady` until Playwright connects and calls `__playwright_run`.
 * Otherwise Playwright can miss the page load and hang. Its own loader does the same, but is not used with a custom
 * executable.
 */
const { app } = require('electron');

const ready = app.whenReady();
let connected;
const bothReady = new Promise((resolve) => {
  connected = resolve;
}).then(() => ready);

app.whenReady = () => bothReady;
globalThis.__playwright_run = () => connected();
globalThis.requireInMain = require;
