/** The recipes with stops must reach their end although the user presses Deliver next instead of any one step. */
import { expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import {
  RECIPES,
  type Recipe,
  type RecipeStep,
} from '../../../../renderer/features/sandbox/recipes/recipes.ts';
import { StepLab } from '../../../support/lab/step-lab.ts';

const A = { process: 'A' };
const STEPS_MAX = 60;

async function findStep({ calls }: StepLab, recipe: Recipe): Promise<RecipeStep> {
  const processes = (await calls['producers.list']({})).value;
  const { waiting = [], retries = [] } = (await calls['diagrams.system']({}))?.protocol ?? {};
  return recipe.findStep({
    process: requireNonNull(processes[0], 'producer A'),
    processes,
    waiting,
    retries,
    isStepping: (await calls['faults.list']({})).value.stepping.isOn,
    moments: (await calls['story.moments']({ sinceSeq: 0, ...A })).value,
    lanes: (await calls['lanes.list']({ topics: ['payments'], recordsMax: 32 })).value,
    stickyRuns: [],
    rules: [],
    brokers: [],
    topic: undefined,
    selected: undefined,
  });
}

async function follow(lab: StepLab, { name, message }: RecipeStep): Promise<void> {
  if (message)
    await lab.press(name === 'timeOut' ? 'faults.timeOut' : 'faults.release', {
      ...message,
      outcome: 'released',
    });
  else if (name === 'wait') await lab.think(500);
  else if (name === 'send') await lab.send();
  else if (name === 'startStepping') await lab.press('faults.startStepping', A);
  else await lab.press(`producers.${name as 'kill'}`, A);
}

for (const recipe of RECIPES.filter(({ id }) => ['lateWrite', 'decided', 'lateEndTxn'].includes(id)))
  it.each([1, 2] as const)(`${recipe.id} ends after any one detour under TV%i`, async (version) => {
    for (let detour = 0, count = 1; detour < count; detour++) {
      const lab = await StepLab.start({ version, partitions: recipe.partitionCount ?? 1 });
      await lab.press('faults.stopStepping', null);
      let step = await findStep(lab, recipe);
      for (count = 0; step.name !== 'done' && count < STEPS_MAX; count++) {
        const isDetour = count === detour && lab.sim.lab.faults.held.length > 0;
        await (isDetour ? lab.act('deliver') : follow(lab, step));
        step = await findStep(lab, recipe);
      }
      expect(step.name, `after a detour at step ${detour}`).toBe('done');
    }
  });
