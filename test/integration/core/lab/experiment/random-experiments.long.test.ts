/** A random run that is run again has the same logs, and is never called different. `RERUN_SEEDS=1-500` runs more seeds. */
import { expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import {
  formatPlayed,
  pressAtRandom,
  readLogs,
  startRerun,
} from '../../../../support/lab/experiment-user.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { sample } from '../../../../support/sample.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['RERUN_SEEDS'] ?? '1-50').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);
/** Exceeds the sandbox's `request.timeout.ms`, and a broker's start. */
const THINK_MS = 6_000;

test.each(sample(SEEDS, { long: 3 }))('repeats the run of seed %i', async (seed) => {
  const original = await SimLab.start(seed % 5 === 1 ? 3 : 1);
  await pressAtRandom(original.lab, seed, 30, () => original.settle(sleep(original.lab.clock, THINK_MS)));
  const { sim, play } = await startRerun(original);
  const view = await play();
  expect(view.played.length).toBeGreaterThan(20);
  expect(view.end?.verdict, formatPlayed(view)).toBe('same');
  expect(await sim.settle(readLogs(sim.lab)), formatPlayed(view)).toEqual(
    await original.settle(readLogs(original.lab)),
  );
});

test.each(sample(SEEDS, { long: 2 }))('does not call a hasty run different (seed %i)', async (seed) => {
  const original = await SimLab.start();
  const pausesMs = [200, 500, 2_000, 40, 12_000];
  let count = 0;
  const think = () => original.settle(sleep(original.lab.clock, pausesMs[count++ % pausesMs.length] ?? 0));
  await pressAtRandom(original.lab, seed, 30, think);
  const view = await (await startRerun(original)).play();
  expect(['same', 'timing'], formatPlayed(view)).toContain(view.end?.verdict);
});
