/** The quick tier's sample of `recipes.long.test.ts` and `start-afresh.long.test.ts`. */
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { RECIPES } from '../../../../../renderer/features/sandbox/recipes/recipes.ts';
import { USED_TOPIC } from '../../../../support/lab/lab-user.ts';
import { ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { showsPromisedResult } from '../../../../support/recipes/promised-results.ts';
import { RecipeUser } from '../../../../support/recipes/recipe-user.ts';

test('the zombie recipe reaches its result by Next alone', async () => {
  const lab = new StepLab(await SimLab.start());
  const recipe = RECIPES.find(({ id }) => id === 'zombie');
  const user = await RecipeUser.start(lab, requireNonNull(recipe, 'the recipe'));
  expect(await user.pressNext()).toMatchObject({ status: 'reached' });
  const directories = (await lab.calls['lab.describe'](null)).brokers.map(({ directory }) => directory);
  expect(showsPromisedResult(lab.sim.lab, directories, user.run)).toBe(true);
});

test('starting afresh empties the lab and keeps its records in a saved run', async () => {
  const driver = new ReplayLab(await SimLab.start());
  const { sim, calls, user } = driver;
  const readRecords = async (ref: { source?: string }) => {
    const { value } = await calls['lanes.list']({ ...ref, topics: [USED_TOPIC], recordsMax: 100 });
    return value.flatMap(({ batches }) =>
      batches.flatMap(({ records }) => records.map((record) => record.value)),
    );
  };
  await user.commitRoutinely(await user.startProducer(), 1);
  const records = await readRecords({});
  expect(records).not.toEqual([]);

  expect(await sim.startAfresh()).toEqual([]);
  expect([sim.lab.topicNames(), sim.lab.processes.all()]).toEqual([[], []]);
  const { runs } = await calls['snapshots.listSavedRuns'](null);
  expect(await readRecords(await driver.open(requireNonNull(runs[0], 'a saved run').path))).toEqual(records);
});
