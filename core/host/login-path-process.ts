/** Entry point of the process that sends the login shell's PATH to its parent. It leads the process group that the shell starts in. */
import { shellEnv } from 'shell-env';
import { signalProcessTree } from './process-tree.ts';

// The parent has stopped waiting, or has exited. An interactive shell ignores SIGTERM.
const killShell = () => signalProcessTree(process.pid, 'SIGKILL');

process.once('disconnect', killShell);
if (process.connected)
  void shellEnv().then(({ PATH = '' }) => {
    // Programs that the shell's startup files have left running, such as an SSH agent, are the user's.
    process.off('disconnect', killShell);
    process.send?.(PATH);
  });
