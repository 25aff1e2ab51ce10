/**
 * Entry point of the simulation process. It answers one question from `simulateInChildProcess`, and exits when the lab does. Its argument is
 * a limit of its memory in bytes. Beyond that, it writes to stdout, which it uses for nothing else, and kills itself.
 */

import { Worker } from 'node:worker_threads';
import { answerQuestion } from '#core/lab/player/simulation/answer-question.ts';
import type { KillQuestion, Question } from '#core/lab/result/rerun.ts';
import { NodeCpuMeter } from '#core/platform/node/node-cpu-meter.ts';
import { describeInstallation } from './installation.ts';
import { TERMINAL_SIGNALS } from './termination.ts';

/** A thread of its own, because one Send can allocate gigabytes without yielding, and no option of V8 limits buffers. */
const MEMORY_GUARD = `setInterval(() => {
  if (process.memoryUsage.rss() < ${Number(process.argv[2])}) return;
  require('node:fs').writeSync(1, 'out of memory');
  process.kill(process.pid, 'SIGKILL');
}, 10);`;
new Worker(MEMORY_GUARD, { eval: true }).unref();

const host = { installation: describeInstallation(), cpu: new NodeCpuMeter(), osPid: process.pid };

process.on('message', async (question: Question | KillQuestion) => {
  const answer = await answerQuestion(host, question, (progress) => process.send?.({ progress }));
  process.send?.({ answer });
});
process.on('disconnect', () => process.exit(0));
// The lab receives these too, and ends this process.
for (const signal of TERMINAL_SIGNALS) process.on(signal, () => undefined);
