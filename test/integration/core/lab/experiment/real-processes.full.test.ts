/** Random runs with real processes, played again through the host or simulated, some beside a busy loop. */
import { setTimeout } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { assert, expect, onTestFinished, test, vi } from 'vitest';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { Task } from '#core/base/task.ts';
import { simulateInChildProcess } from '#core/host/simulate-in-child-process.ts';
import { startLab } from '#core/host/start-lab.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { readQuestion } from '#core/lab/commands/plan-rerun.ts';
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

/** The pauses of a person who looks at the result of each press. */
const PAUSES_MS = [700, 1_200, 1_800, 2_500, 4_000];

test.each(SEEDS)('answers about the unhurried run of seed %i', { timeout: 600_000 }, async (seed) => {
  const busyLoop = seed % 2 === 0 ? new Worker('for (;;);', { eval: true }) : undefined;
  const running = await startLab({ port: 0, brokerCount: seed % 5 === 0 ? 3 : 1 });
  onTestFinished(() => running.stop().then(() => void busyLoop?.terminate()));
  const { lab } = running;
  const random = new SeededRandom(seed);
  await pressAtRandom(lab, seed, 20, () => setTimeout(PAUSES_MS[random.nextInt(PAUSES_MS.length)]));
  const settings = [{ process: 'A', key: 'buffer.memory', value: '33554433' }];
  const source = await lab.getSource({});
  const question = await readQuestion(
    lab,
    source,
    { unticked: [], settings },
    new Task({ clock: lab.clock }),
  );
  const answer = await simulateInChildProcess(question);
  assert('slide' in answer);
  const { headline, body } = answer.slide.text.en;
  process.stdout.write(
    `Seed ${seed}: the control ${answer.verdict === 'same' ? 'repeats' : 'does not repeat'} it.\n`,
  );
  expect(headline).toContain('the result is the same');
  expect(body.includes('does not repeat the recorded run')).toBe(answer.verdict !== 'same');
});
