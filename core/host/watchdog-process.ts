/**
 * Entry point of the watchdog, which kills orphaned child processes. A paused process cannot detect its parent's exit
 * itself.
 *
 * The lab writes `+<pid>` and `-<pid>` lines to stdin to add and remove OS processes. When the lab exits for any
 * reason, stdin closes and every listed process is killed. Then the temporary directories in its arguments are removed,
 * with the processes that are tagged with them.
 */
import { removeTemporaryDirectory } from '#core/platform/node/temporary-directory.ts';
import { splitLines } from './line-splitter.ts';
import { signalProcessTree, signalTaggedProcesses } from './process-tree.ts';

const pids = new Set<number>();

splitLines(process.stdin, (line) => {
  const pid = Number(line.slice(1));
  if (line.startsWith('+')) pids.add(pid);
  else pids.delete(pid);
});
process.stdin.on('close', () => {
  for (const pid of pids) {
    try {
      if (pid < 0) signalProcessTree(-pid, 'SIGKILL');
      else process.kill(pid, 'SIGKILL');
    } catch {
      // The process has already exited.
    }
  }
  for (const directory of process.argv.slice(2)) {
    signalTaggedProcesses(directory, 'SIGKILL');
    removeTemporaryDirectory(directory);
  }
  process.exit(0);
});
process.stdin.on('error', () => process.stdin.destroy());

// Ignore termination signals. The watchdog must run until the lab exits and stdin closes.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined);

// Ignore EPIPE, which occurs if the lab died while the watchdog was starting. The lab's child processes must still be
// killed.
process.stdout.on('error', () => undefined);
process.stdout.write('ready\n');
