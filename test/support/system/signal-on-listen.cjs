/** Preloaded into the CLI: sends SIGTERM to the process when the broker binds its port, in the middle of start-up. */
const { Server } = require('node:net');

const { listen } = Server.prototype;
Server.prototype.listen = function (...args) {
  Server.prototype.listen = listen;
  process.kill(process.pid, 'SIGTERM');
  return listen.apply(this, args);
};
