import { fork } from 'node:child_process';
import { onAbort, TaskCancelledError, type TaskControl, type TaskProgress } from '#core/base/task.ts';
import type { Answer, Failure, Question, Simulator } from '#core/lab/result/rerun.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import { resolveChildProgram } from './entries.ts';

const MEMORY_GIB_MAX = 1;

/** Answers a question in a process of its own, so that the lab and its clients keep running. That process writes no file. */
export const simulateInChildProcess = ((question: Question, { signal, onProgress }: TaskControl = {}) => {
  const child = fork(resolveChildProgram('simulation'), [String(MEMORY_GIB_MAX * 2 ** 30)], {
    // With a larger heap, V8 would let garbage reach the limit.
    execArgv: [`--max-old-space-size=${MEMORY_GIB_MAX * 1024}`],
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
    serialization: 'advanced',
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
  });
  let removeListener = (): void => undefined;
  return new Promise<Answer | Failure>((resolve, reject) => {
    removeListener = onAbort(signal, () => reject(new TaskCancelledError()));
    child.on('message', (message: { answer: Answer } | { progress: TaskProgress }) =>
      'answer' in message ? resolve(message.answer) : onProgress?.(message.progress),
    );
    child.on('error', reject);
    child.stdout?.once('data', () =>
      resolve({ failure: labMessage('lab.rerun.outOfMemory', { gib: MEMORY_GIB_MAX }) }),
    );
    child.once('close', (code, exitSignal) =>
      resolve({ failure: labMessage('lab.rerun.exited', { status: String(exitSignal ?? code) }) }),
    );
    // Ignore errors from a closing channel; the exit is reported separately.
    child.send(question, () => undefined);
  }).finally(() => {
    removeListener();
    child.kill('SIGKILL');
  });
}) as Simulator;
