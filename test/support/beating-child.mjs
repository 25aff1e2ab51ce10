/** A child process that sends a heartbeat every 10 ms. On request it prints, exits or pauses by blocking on a pipe. */
import { readSync } from 'node:fs';

let beats = 0;
setInterval(() => process.send({ beat: ++beats }), 10);
process.on('message', (message) => {
  if (message.kind === 'pause') {
    process.send('blocking');
    readSync(3, Buffer.alloc(1));
  }
  if (message.print !== undefined) process.stdout.write(message.print);
  if (message.complain !== undefined) process.stderr.write(message.complain);
  if (message.exit !== undefined) process.exit(message.exit);
});
process.on('disconnect', () => process.exit(0));
