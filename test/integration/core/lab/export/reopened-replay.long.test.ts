/** Checks that a reopened log snapshot replays as its source did. `replay.long.test.ts` has one run of each kind. */
import { expect, test } from 'vitest';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';

test.each([
  ['pause', 2],
  ['kill', 1],
  ['kill', 2],
] as const)('replays the %s demo under transaction.version %i', async (path, version) => {
  await (await ReplayLab.playDemo(path, version)).expectSameWhenReopened();
});

test.each([
  'partitions-and-offsets',
  'batch-size',
  'leader-failure',
  'exactly-once',
  'zombie-producer',
  'batch-bytes',
  'log-cleanup',
] as const)('replays the lesson %s', async (id) => {
  await (await ReplayLab.runLesson(id)).expectSameWhenReopened();
});

test('redacts the records in the files that a lesson recorded', async () => {
  const driver = await ReplayLab.runLesson('log-cleanup');
  const { steps } = await driver.read(await driver.open(await driver.export({ redact: true })));
  const scenes = JSON.stringify(steps.map(({ scene }) => scene));
  expect(scenes).toContain('"key"');
  expect(scenes).not.toMatch(/alice|bob/);
});

test.each([2, 3, 4, 5, 6, 7, 8, 9, 10])('replays the random sandbox run %i', async (seed) => {
  await (await ReplayLab.exploreSandbox(seed)).expectSameWhenReopened();
});
