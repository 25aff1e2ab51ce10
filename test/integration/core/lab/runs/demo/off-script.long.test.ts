import { expect, onTestFinished, test } from 'vitest';
import { startLab } from '#core/host/start-lab.ts';
import type { Lab } from '#core/lab/lab.ts';
import { observeRun } from '#core/lab/runs/demo/demo-history.ts';
import { playDemo, settleDemo } from '../../../../../support/lab/demo-driver.ts';

async function start(): Promise<Lab> {
  const running = await startLab({ port: 0 });
  onTestFinished(() => running.stop());
  return running.lab;
}

test('reports the epoch of the failed check when the partition has not seen the current epoch', async () => {
  const lab = await start();
  const { processIds } = await playDemo(lab, 'pause', 3);
  await lab.processes.get(String(processIds.A)).resume();
  expect((await playDemo(lab, 'pause')).values).toMatchObject({
    rejectedEpoch: 1,
    requiredEpoch: 2,
    coordinatorEpoch: 3,
  });
});

test("expects no zombie after A is killed, and does not attribute B's abort to A's restart", async () => {
  const lab = await start();
  const { processIds, values } = await playDemo(lab, 'pause', 3);
  expect.soft(values.staleProducer).toBe('A');
  const first = lab.processes.get(String(processIds.A));
  await first.kill();
  expect((await settleDemo(lab)).values.staleProducer).toBeUndefined();
  await lab.processes.get(String(processIds.B)).kill();
  await (await lab.processes.restart(first)).ready;
  const { situation, sentences } = await settleDemo(lab);
  expect(situation).toBe('restarted');
  expect(sentences).not.toContain('abortedByInit');
});

test('narrates a run whose events were trimmed, at any of its positions', async () => {
  const lab = await start();
  const { history } = lab;
  for (let step = 0; step < 8; step++) {
    await playDemo(lab, 'pause', 1);
    history.trim(history.last);
  }
  const { situation, sentences, values, processIds, steps } = await settleDemo(lab);
  expect([situation, sentences[0], values.endTxnVersion]).toEqual([
    'rejected',
    'partitionRejection',
    expect.any(Number),
  ]);

  const roles = new Map((['A', 'B'] as const).map((role) => [processIds[role], role]));
  const pausedSeq = steps.find((step) => step.situation === 'paused')?.seq ?? 0;
  expect(observeRun(history, { ...values, startSeq: 0, roles }, pausedSeq)).toMatchObject({
    transactions: [
      { status: 'committed' },
      { writer: 'A', status: 'open', endCause: undefined, marker: undefined },
    ],
    rejection: undefined,
  });
});
