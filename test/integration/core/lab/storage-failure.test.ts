import { expect, onTestFinished, test, vi } from 'vitest';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';

/** Makes every replacement of a file fail, as a full disk does. Returns a function that ends the fault. */
function fillDisk({ lab }: SimLab): () => void {
  const replace = vi.spyOn(lab.platform.disk, 'replace').mockImplementation((path) => {
    throw Object.assign(new Error(`ENOSPC: ${path}`), { code: 'ENOSPC', syscall: 'write' });
  });
  const free = (): void => replace.mockRestore();
  onTestFinished(free);
  return free;
}

test.each([
  ['topics.create', 'new'],
  ['topics.grow', 'orders'],
] as const)('%s reports a full disk instead of retrying', async (call, topic) => {
  const sim = await SimLab.start();
  const calls = createLabHandlers(sim.lab);
  await sim.settle(Promise.resolve(calls['topics.create']({ topic: 'orders', partitions: 1 })));
  fillDisk(sim);
  const startedAtMs = sim.lab.clock.monotonicMs();
  await expect(sim.settle(Promise.resolve(calls[call]({ topic, partitions: 2 })))).rejects.toMatchObject({
    failure: { code: 'DISK_FAILED', message: expect.stringContaining('the disk is full') },
  });
  expect(sim.lab.clock.monotonicMs() - startedAtMs).toBeLessThan(2000);
});

test('the demo starts over after a reset that failed on a full disk', async () => {
  const sim = await SimLab.start();
  const { demo } = sim.lab;
  await sim.settle(demo.act({ kind: 'start', producer: 'A' }));
  const free = fillDisk(sim);
  await expect(sim.settle(sim.lab.reset({ includeProgress: false }))).rejects.toThrow();
  free();
  expect(await sim.settle(demo.describe())).toMatchObject({ situation: 'ready', processIds: { A: null } });
});
