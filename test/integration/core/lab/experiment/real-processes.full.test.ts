/** Random runs with real processes, run again through the host, beside a busy loop. */
import { setTimeout } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startLab } from '#core/host/start-lab.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { formatPlayed, pressAtRandom, readLogs } from '../../../../support/lab/experiment-user.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['RERUN_SEEDS'] ?? '1-10').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);
/** A client that waits for a stopped broker never settles, and the user then presses on. */
const POLLS_MAX = 400;

test.each(SEEDS)('repeats the run of seed %i', { timeout: 600_000 }, async (seed) => {
  const busyLoop = new Worker('for (;;);', { eval: true });
  const running = await startLab({ port: 0, brokerCount: seed % 5 === 0 ? 3 : 1 });
  onTestFinished(() => running.stop().then(() => void busyLoop.terminate()));
  const original = running.lab;
  await pressAtRandom(original, seed, 25, async () => {
    for (let polls = 0, settled = 0; polls < POLLS_MAX && settled < 10; polls++) {
      await setTimeout(20);
      settled = original.recorder.findBusy() === undefined ? settled + 1 : 0;
    }
  });
  const logs = await readLogs(original);
  const firstStop = original.recorder.read().steps.length + 1;
  await createLabHandlers(original)['experiments.start']({ unticked: [], settings: [], firstStop });
  const view = await createLabHandlers(running.lab)['experiments.next']({ number: firstStop });
  expect(running.lab.brokerCount).toBe(original.brokerCount);
  expect(view?.end?.isAsExpected, view ? formatPlayed(view) : '').toBe(true);
  await vi.waitFor(async () => expect(await readLogs(running.lab)).toEqual(logs), 30_000);
});
