/** Entry point of the simulation process. It answers one question from `simulateInChildProcess`, and exits when the lab does. */

import { answerQuestion } from '#core/lab/player/simulation/answer-question.ts';
import type { KillQuestion, Question } from '#core/lab/result/rerun.ts';
import { NodeCpuMeter } from '#core/platform/node/node-cpu-meter.ts';
import { describeInstallation } from './installation.ts';
import { TERMINAL_SIGNALS } from './termination.ts';

const host = { installation: describeInstallation(), cpu: new NodeCpuMeter(), osPid: process.pid };

process.on('message', async (question: Question | KillQuestion) => {
  const answer = await answerQuestion(host, question, (progress) => process.send?.({ progress }));
  process.send?.({ answer });
});
process.on('disconnect', () => process.exit(0));
// The lab receives these too, and ends this process.
for (const signal of TERMINAL_SIGNALS) process.on(signal, () => undefined);
