/** Runs `fencepost verify` as a child process, so that the brokers of its trials never block the lab. */

import { fork } from 'node:child_process';
import { type Message, MessageError, verbatim } from '#core/base/message.ts';
import { normalizeSeparators } from '#core/base/normalize-separators.ts';
import { onAbort } from '#core/base/task.ts';
import type { SearchHost, SearchRun } from '#core/lab/runs/verify/search-service.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { VerifyReport } from '#core/lab-api/views/verify-views.ts';
import {
  createTemporaryDirectory,
  removeTemporaryDirectory,
} from '#core/platform/node/temporary-directory.ts';
import { formatCommandLine } from './command-line.ts';
import { resolveChildProgram } from './entries.ts';
import { resolveUserEnvironment } from './login-path.ts';

/** The time in which a stopped search must write its report and exit. */
const STOP_TIMEOUT_MS = 20_000;
const STDERR_CHARACTERS_MAX = 2_000;

/** A message from the command to the lab. The lab's only message is `stop`, because Windows has no SIGINT for a child process. */
export type SearchUpdate = { readonly report: VerifyReport } | { readonly failure: Message };

/** Returns a host whose searches and examples run on this process's executable, which may be Electron. */
export function createSearchHost(): SearchHost {
  return {
    exampleCommand: [process.execPath, resolveChildProgram('example')],
    formatCommandLine,
    createDirectory() {
      const path = createTemporaryDirectory('pack');
      return { path: normalizeSeparators(`${path}/results`), remove: () => removeTemporaryDirectory(path) };
    },
    run: runSearch,
  };
}

async function runSearch({ args, directory, signal, onReport }: SearchRun): Promise<void> {
  const child = fork(resolveChildProgram('cli'), ['verify', ...args], {
    cwd: directory,
    // On macOS, Electron would fork its helper. The search runs only its own executable as Node.js, and the examples need that.
    execPath: process.execPath,
    execArgv: [],
    env: { ...(await resolveUserEnvironment()), ELECTRON_RUN_AS_NODE: '1' },
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
  let last: SearchUpdate | undefined;
  let stderr = '';
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    stderr = (stderr + text).slice(-STDERR_CHARACTERS_MAX);
  });
  child.on('message', (update: SearchUpdate) => {
    last = update;
    if ('report' in update) onReport(update.report);
  });
  const status = await new Promise<string>((resolve, reject) => {
    child.on('error', reject);
    child.once('close', (code, exitSignal) => resolve(String(exitSignal ?? code)));
    onAbort(signal, () => {
      // Ignore errors from a closing channel; the exit is reported separately.
      child.send('stop', () => undefined);
      setTimeout(() => {
        child.kill('SIGKILL');
        resolve('SIGKILL');
      }, STOP_TIMEOUT_MS).unref();
    });
  });
  // Invalid options are rejected before the command sends anything.
  if (last === undefined && stderr !== '') throw new MessageError(verbatim(stderr.trim()));
  if (last !== undefined && 'failure' in last) throw new MessageError(last.failure);
  if (last === undefined || last.report.result === 'running')
    throw new MessageError(labMessage('lab.searchExited', { status }));
}
