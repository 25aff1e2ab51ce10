/** A random run that is played again has the same logs. `RERUN_SEEDS=1-500` runs more seeds. */
import { expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import {
  formatPlayed,
  pressAtRandom,
  readLogs,
  startRerun,
} from '../../../../support/lab/experiment-user.ts';
import { setList } from '../../../../support/lab/set-list.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { sample } from '../../../../support/sample.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['RERUN_SEEDS'] ?? '1-50').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);
/** Exceeds the sandbox's `request.timeout.ms`, and a broker's start. */
const THINK_MS = 6_000;

// Seed 39 resumes a processor whose session has expired.
test.each([...new Set([39, ...sample(SEEDS, { long: 3 })])])('repeats the run of seed %i', async (seed) => {
  const original = await SimLab.start(seed % 5 === 1 ? 3 : 1);
  await pressAtRandom(original.lab, seed, 30, () => original.settle(sleep(original.lab.clock, THINK_MS)));
  const { sim, play } = await startRerun(original);
  const view = await play();
  expect(view.played.length).toBeGreaterThan(20);
  expect(view.verdict, formatPlayed(view)).toBe('same');
  expect(await sim.settle(readLogs(sim.lab)), formatPlayed(view)).toEqual(
    await original.settle(readLogs(original.lab)),
  );
});

/**
 * The fixed seeds cover a send just after a broker's restart (236), a retry at the end (282), a stepped retry with other records behind it
 * (289, 363), and a producer that starts while its rival commits (366) or starts (456).
 */
test.each([...new Set([236, 282, 289, 363, 366, 456, ...sample(SEEDS, { long: 1 })])])(
  'does not blame a change for a race (seed %i)',
  async (seed) => {
    const original = await SimLab.start(seed % 5 === 1 ? 3 : 1);
    const random = new SeededRandom(seed);
    const pick = (pausesMs: readonly number[]) => pausesMs[random.nextInt(pausesMs.length)] ?? 0;
    await pressAtRandom(original.lab, seed, 30, () =>
      original.settle(sleep(original.lab.clock, pick([200, 500, 2_000, 40, 1_007, 990, 3_004, THINK_MS]))),
    );
    const settings = ['A', 'B'].map((process) => ({ process, key: 'buffer.memory', value: '33554433' }));
    const { play } = await startRerun(original, { settings });
    const view = await play(() => (seed % 2 === 0 ? pick([0, 300, 2_000, 7_000]) : 0));
    expect(view.text, formatPlayed(view)).toContain('the result is the same');
  },
);

/**
 * A third of the odd seeds keep their patterns. The fixed seeds cover an auto-send whose first send meets a fault (27), that is fenced at
 * once (30), whose later keys decide an error (33), that ends before a rejected command (61), that runs step by step (203), and that a
 * processor waits for (241).
 */
test.each([...new Set([27, 30, 33, 61, 203, 241, ...sample(SEEDS, { long: 1 })])])(
  'does not blame a change for an auto-send (seed %i)',
  async (seed) => {
    const original = await SimLab.start(seed % 5 === 1 ? 3 : 1);
    const { lab } = original;
    const calls = createLabHandlers(lab);
    const call: Parameters<typeof setList>[0] = async (name, input) => calls[name](input as never) as never;
    const random = new SeededRandom(seed);
    const orders = Array.from({ length: 100 }, (_, index) => ({
      topic: index % 7 < 3 ? 'shop.orders' : 'shop.refunds',
      key: `ORD-${index}`,
      value: `{"order":${index}}`,
      headers: [],
    }));
    const think = () => original.settle(sleep(lab.clock, THINK_MS + 100));
    await pressAtRandom(lab, seed, 20, async () => {
      await think();
      const letter = random.nextInt(2) === 0 || lab.processes.all().length < 2 ? 'A' : 'B';
      const { id, settings, state, isAtListEnd } = lab.processes.get(letter);
      if (state !== 'running' || random.nextInt(2) === 0) return;
      // The lab rejects a list while its broker is stopped.
      if (!(settings.list || seed % 6 === 3) || isAtListEnd)
        await original.settle(setList(call, id, orders).catch(() => undefined));
      else
        await calls[`producers.${settings.transactionsPerSecond > 0 ? 'stop' : 'start'}Auto`]({
          process: id,
        });
      await think();
    });
    const settings = [{ process: 'A', key: 'buffer.memory', value: '33554433' }];
    const view = await (await startRerun(original, { settings })).play();
    expect(view.text, formatPlayed(view)).toContain('the result is the same');
  },
);
