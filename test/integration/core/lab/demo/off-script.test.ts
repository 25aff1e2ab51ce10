import { expect, test } from 'vitest';
import { playDemo } from '../../../../support/lab/demo-driver.ts';
import { SandboxLab } from '../../../../support/lab/sandbox-lab.ts';

test("reports the epoch of the failed check when the partition's epoch lags the coordinator's", async () => {
  const { lab } = await SandboxLab.start();
  const { processes } = await playDemo(lab, 'pause', 3);
  await lab.processes.get(String(processes.A)).resume();
  expect((await playDemo(lab, 'pause')).values).toMatchObject({
    rejectedEpoch: 1,
    requiredEpoch: 2,
    coordinatorEpoch: 3,
  });
});
