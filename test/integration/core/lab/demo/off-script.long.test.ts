import { expect, onTestFinished, test } from 'vitest';
import { startLab } from '#core/host/start-lab.ts';
import type { Lab } from '#core/lab/lab.ts';
import { playDemo, settleDemo } from '../../../../support/lab/demo-driver.ts';

async function start(): Promise<Lab> {
  const running = await startLab({ port: 0 });
  onTestFinished(() => running.stop());
  return running.lab;
}

test("reports the epoch of the failed check when the partition's epoch lags the coordinator's", async () => {
  const lab = await start();
  const { processes } = await playDemo(lab, 'pause', 3);
  await lab.processes.get(String(processes.A)).resume();
  expect((await playDemo(lab, 'pause')).values).toMatchObject({
    rejectedEpoch: 1,
    requiredEpoch: 2,
    coordinatorEpoch: 3,
  });
});

test("expects no zombie after A is killed, and does not attribute B's abort to A's restart", async () => {
  const lab = await start();
  const { processes, values } = await playDemo(lab, 'pause', 3);
  expect.soft(values.staleProducer).toBe('A');
  const first = lab.processes.get(String(processes.A));
  await first.kill();
  expect((await settleDemo(lab)).values.staleProducer).toBeUndefined();
  await lab.processes.get(String(processes.B)).kill();
  await (await lab.processes.restart(first)).ready;
  const { situation, sentences } = await settleDemo(lab);
  expect(situation).toBe('restarted');
  expect(sentences).not.toContain('abortedByInit');
});
