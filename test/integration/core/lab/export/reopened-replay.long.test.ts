/** Checks that a reopened log snapshot replays as its source did. `replay.long.test.ts` has one run of each kind. */
import { expect, test } from 'vitest';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { sample } from '../../../../support/sample.ts';

test.each(
  sample(
    [
      ['pause', 2],
      ['kill', 1],
      ['kill', 2],
    ] as const,
    { long: 1 },
  ),
)('replays the %s demo under transaction.version %i', async (path, version) => {
  await (await ReplayLab.playDemo(path, version)).expectSameWhenReopened();
});

test.each(
  sample(
    [
      'partitions-and-offsets',
      'batch-size',
      'leader-failure',
      'exactly-once',
      'zombie-producer',
      'batch-bytes',
      'log-cleanup',
    ] as const,
    { long: 2 },
  ),
)('replays the lesson %s', async (id) => {
  await (await ReplayLab.runLesson(id)).expectSameWhenReopened();
});

test('redacts the records in the files that a lesson recorded', async () => {
  const driver = await ReplayLab.runLesson('log-cleanup');
  const { steps } = await driver.read(await driver.open(await driver.export({ redact: true })));
  const scenes = JSON.stringify(steps.map(({ scene }) => scene));
  expect(scenes).toContain('"key"');
  expect(scenes).not.toMatch(/alice|bob/);
});

test.each(sample([2, 3, 4, 5, 6, 7, 8, 9, 10], { long: 2 }))(
  'replays the random sandbox run %i',
  async (seed) => {
    await (await ReplayLab.exploreSandbox(seed)).expectSameWhenReopened();
  },
);

test('keeps the cause of a marker at the end of a log snapshot, where the files are read', async () => {
  const driver = await ReplayLab.playDemo('kill', 2);
  const listCauses = async ({ source }: { readonly source?: string } = {}) => {
    const query = {
      source,
      topic: 'demo-orders',
      partition: 0,
      fromOffset: 0,
      direction: 'up',
      recordsMax: 50,
    } as const;
    const { value } = await driver.sim.settle(Promise.resolve(driver.calls['logs.batches'](query)));
    return value.flatMap(({ marker }) => (marker ? [marker.cause] : []));
  };
  expect(await listCauses(await driver.open(await driver.export({})))).toEqual(await listCauses());
});
