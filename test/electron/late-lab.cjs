/**
 * Preloaded into the main process: servers never start listening, so the lab hangs, and the start-up timeout fires
 * immediately.
 */
const { Server } = require('node:net');

Server.prototype._listen2 = () => undefined;
require('./zero-startup-timeout.cjs');
