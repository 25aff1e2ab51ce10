/** Answers "what if it is killed at any moment?" with one simulated run for each moment and each way to restart. */
import type { TaskControl } from '#core/base/task.ts';
import { KILL_MOMENTS_MAX, type KillChoice } from '#core/lab-api/experiment/what-if.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import {
  createKillSlide,
  describeKill,
  isHarmed,
  type KillMoment,
  measureHarm,
} from '../../result/kill-table.ts';
import type { KillAnswer, KillQuestion } from '../../result/rerun.ts';
import { simulateKill } from './kill-trial.ts';
import { IncompleteRunError, readCpuMs, type SimulationHost } from './simulated-run.ts';

const CPU_SECONDS_MAX = 120;

/** @throws {IncompleteRunError} Also if the records are not delivered even without a kill, which could then not be blamed. */
export async function answerKills(
  host: SimulationHost,
  question: KillQuestion,
  onProgress: TaskControl['onProgress'],
): Promise<KillAnswer> {
  const cpuLimitMs = readCpuMs(host) + CPU_SECONDS_MAX * 1000;
  const whole = await simulateKill(host, question);
  if (whole.messages.length === 0 || isHarmed(measureHarm(whole, whole)))
    throw new IncompleteRunError(labMessage('lab.whatIf.notDelivered'));
  const all = [...whole.messages.keys()].flatMap((message) =>
    (['dropped', 'released'] as const).map((outcome): Omit<KillChoice, 'resends'> => ({ message, outcome })),
  );
  const tried = all.filter((_, index) => Math.min(index, all.length - 1 - index) < KILL_MOMENTS_MAX / 2);
  const moments: KillMoment[] = [];
  for (const moment of tried) {
    if (readCpuMs(host) > cpuLimitMs)
      throw new IncompleteRunError(labMessage('lab.rerun.tooLong', { seconds: CPU_SECONDS_MAX }));
    onProgress?.({ phase: 'compare', doneBytes: moments.length, totalBytes: tried.length });
    const checked = await simulateKill(host, question, { ...moment, resends: false });
    const resent = await simulateKill(host, question, { ...moment, resends: true });
    const harms = [checked, resent].map((trial) => measureHarm(trial, whole));
    moments.push({ ...moment, ...describeKill(checked, whole), harms });
  }
  const { experiment, kill } = question;
  const circumstances = {
    process: kill.process,
    omissions: experiment.omissions,
    isRepeated: whole.isRepeated,
  };
  const verdict = moments.some(({ harms }) => harms.some(isHarmed)) ? 'differs' : 'same';
  return {
    verdict: whole.isRepeated ? verdict : 'timing',
    moments,
    slide: createKillSlide(moments, whole, circumstances),
  };
}
