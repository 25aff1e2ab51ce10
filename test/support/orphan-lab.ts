/**
 * A stand-in lab for tests to kill. Starts a running and a paused child, and prints their and the watchdog's OS process
 * IDs.
 */
import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { ProcessHost } from '#core/host/process-host.ts';
import { repositoryPath } from './system/files.ts';

const child = repositoryPath('test/support/beating-child.mjs');
const spawned: ChildProcess[] = [];
subscribe('child_process', (message) => spawned.push((message as { process: ChildProcess }).process));
const host = new ProcessHost({ program: child });
const listener = { onMessage: () => undefined, onLine: () => undefined, onExit: () => undefined };
const running = await host.launch(listener);
const paused = await host.launch(listener);
const state = await paused.pause();
const children = spawned.map(({ pid }) => pid);
// Deferred, because the new watchdog receives its process list in the same tick in which it is spawned.
subscribe('child_process', () => setImmediate(() => process.stdout.write('watchdog restarted\n')));
process.stdout.write(
  `${JSON.stringify({ running: running.osPid, paused: paused.osPid, state, watchdog: children[0], children })}\n`,
);
if (process.argv[2] === 'throw') throw new Error('the lab has a bug');
if (process.argv[2] === 'exit') process.exit(3);
setInterval(() => undefined, 1_000);
