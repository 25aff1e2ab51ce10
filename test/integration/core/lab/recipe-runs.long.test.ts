/** A recipe is one run: other clients stay out of its story, and it holds none of them. */
import { describe, expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { findStepRecipe, nameRun } from '#core/lab-api/run-name.ts';
import type { Story, StoryStep } from '#core/lab-api/views/story-views.ts';
import { DEFAULT_SETTINGS } from '../../../../renderer/features/sandbox/producer/producer-defaults.ts';
import { closeRun, releaseOthers } from '../../../../renderer/features/sandbox/recipes/recipe-run.ts';
import { RECIPES, type Recipe } from '../../../../renderer/features/sandbox/recipes/recipes.ts';
import { startProgramLab } from '../../../support/lab/external-programs.ts';
import { StepLab } from '../../../support/lab/step-lab.ts';
import { RecipeUser } from '../../../support/recipes/recipe-user.ts';
import { sample } from '../../../support/sample.ts';

/** Longer than a headline is protected. */
const TALK_MS = 9_000;
const OTHER = { ...DEFAULT_SETTINGS, topic: 'pay' };
const LATE_WRITE = requireNonNull(
  RECIPES.find(({ id }) => id === 'lateWrite'),
  'the recipe',
);

const LSO = requireNonNull(
  RECIPES.find(({ id }) => id === 'lso'),
  'the recipe',
);

async function startLab({ tab }: Recipe) {
  const programs = await startProgramLab(tab === 'replicas' ? 3 : 1);
  return { ...programs, lab: new StepLab(programs.sim) };
}

/** Returns the headline, the steps and the live picture of a run. */
async function readSlide({ call, run }: RecipeUser) {
  const { recorded } = run;
  const { moment, condition } = await call('story.headline', { run: recorded, isLive: true });
  const { steps } = requireNonNull(
    await call('story.read', { run: recorded, subject: 'sandbox' }),
    'a story',
  );
  const scene = await call('story.scene', {
    figure: { diagram: 'system', panels: [{ clientIds: [], topics: recorded.topics }] },
  });
  return { moment, condition, steps, system: scene.diagram === 'system' ? scene.system : undefined };
}

function outline({ narration, figure }: StoryStep): string {
  return `${narration.kind === 'moment' && narration.name} ${figure.diagram}`;
}

function outlineRecipes(story: Story | null) {
  return story?.steps.filter((step) => findStepRecipe(step, story.recipes)).map(outline);
}

describe.each(sample(RECIPES, { long: 2 }))('$id', (recipe) => {
  it('tells and exports only its own run, beside other clients', async () => {
    const { lab, launch, driver, sim } = await startLab(recipe);
    await lab.crash();
    await lab.press('producers.start', { ...OTHER, transactionalId: 'slow', transactionTimeoutMs: TALK_MS });
    await lab.press('producers.start', { ...OTHER, transactionalId: 'busy', transactionsPerSecond: 1 });
    await lab.press('consumers.start', {
      topic: 'pay',
      groupId: 'billing',
      isolation: 'read_committed',
      commitMode: 'auto',
      output: null,
    });
    await lab.send();
    const user = await RecipeUser.start(lab, recipe);
    const { topics, diagram } = user.run.recorded;
    for (let isRunning = true; isRunning;) {
      isRunning = (await user.pressNext(1)).status === 'running';
      launch()
        .createProducer()
        .send({ topic: 'pay', value: 'v' })
        .catch(() => undefined);
      await lab.think(recipe.tab === 'batches' ? TALK_MS / 3 : TALK_MS);
      const { moment, condition, steps, system } = await sim.settle(readSlide(user));
      const drawn = [undefined, ...(system?.clients ?? []).map(({ id }) => id)];
      const narrations = steps.flatMap(({ narration }) =>
        narration.kind === 'moment' ? [narration, narration.condition] : [],
      );
      for (const told of [requireNonNull(moment, 'a headline'), condition, ...narrations]) {
        expect(drawn).toContain(told?.values['process']);
        expect(JSON.stringify(told)).not.toMatch(/"(pay|slow|busy|billing)\b/);
      }
      expect(steps.map(outline).filter((line) => !line.endsWith(` ${diagram}`))).toEqual([]);
    }
    expect((await user.look()).status).toBe('reached');
    await lab.press('producers.kill', { process: 'B' });
    const { steps, moment, system } = await sim.settle(readSlide(user));
    if (recipe.isStepped && moment?.values['checker']) expect(system?.protocol?.comparison).toBeTruthy();
    for (const run of [user.run.recorded, undefined]) {
      const exported = await lab.calls['story.read'](await driver.open(await driver.export({ run, topics })));
      expect(exported?.steps.map(outline)).toEqual(steps.map(outline));
      expect(outlineRecipes(exported)).toEqual(steps.map(outline));
      expect(exported?.isPartial).toBe(false);
    }
  });

  it('leaves no transaction that ends in a later headline, after any of its steps', async () => {
    for (let presses = 1, isRunning = true; isRunning; presses++) {
      const { lab, sim } = await startLab(recipe);
      const user = await RecipeUser.start(lab, recipe);
      isRunning = (await user.pressNext(presses)).status === 'running';
      const sinceSeq = sim.lab.history.last;
      await user.leave();
      await lab.think(TALK_MS);
      const { value: moments } = await user.call('story.moments', { sinceSeq });
      expect(moments.filter(({ values }) => values['cause'] === 'admin')).toEqual([]);
      const open = sim.lab.cluster.metadata.transactions().filter(({ state }) => state === 'Ongoing');
      expect(open, `after ${presses} steps`).toEqual([]);
      await sim.settle(sim.lab.stop());
    }
  });

  it('has the headlines of the whole lab if it is alone', async () => {
    const { lab, sim } = await startLab(recipe);
    await lab.press('topics.delete', { topic: 'pay' });
    const user = await RecipeUser.start(lab, recipe);
    for (let isRunning = true; isRunning;) {
      isRunning = (await user.pressNext(1)).status === 'running';
      const { moment } = await lab.calls['story.headline']({ isLive: true });
      expect((await sim.settle(readSlide(user))).moment).toEqual(moment);
    }
  });

  it('holds no program that starts after any of its steps', async () => {
    for (let presses = 1, isRunning = true; isRunning; presses++) {
      const { lab, launch, sim } = await startLab(recipe);
      const user = await RecipeUser.start(lab, recipe);
      isRunning = (await user.pressNext(presses)).status === 'running';
      await releaseOthers(user.call, user.run);
      const sent = launch().createProducer().send({ topic: 'pay', value: 'v' });
      await lab.think(TALK_MS / 3);
      expect(await Promise.race([sent, 'held']), `after ${presses} steps`).not.toBe('held');
      await sim.settle((await launch().openTransaction()).commitTransaction());
      await closeRun(user.call, user.run);
      expect((await user.call('faults.list', {})).value).toMatchObject({
        rules: [],
        held: [],
        stepping: { isOn: false },
      });
      await sim.settle(sim.lab.stop());
    }
  });
});

it('tells a broker’s crash during a recipe', async () => {
  const { lab, sim } = await startLab(LATE_WRITE);
  const user = await RecipeUser.start(lab, LATE_WRITE);
  await user.pressNext(1);
  await lab.press('broker.crash', null);
  const { moment, steps } = await sim.settle(readSlide(user));
  expect([moment?.name, steps.map(outline).at(-1)]).toEqual(['broker', 'broker system']);
});

it('steps a program after a recipe only if the user turns stepping on', async () => {
  const { lab, launch } = await startLab(LATE_WRITE);
  const user = await RecipeUser.start(lab, LATE_WRITE);
  await user.pressNext();
  await launch().openTransaction();
  await lab.press('faults.stopStepping', null);
  await lab.press('faults.startStepping', { process: 'B' });
  await closeRun(user.call, user.run);
  launch()
    .createProducer({ 'transactional.id': 'own' })
    .initTransactions()
    .catch(() => undefined);
  await lab.think(TALK_MS);
  expect(await lab.listWaiting()).toEqual(['D@0@app InitProducerId request']);
});

it('repeats a recipe with the same names and steps, although the window still follows the selection', async () => {
  const { lab } = await startLab(LATE_WRITE);
  const trails = [];
  for (const topic of ['payments', 'payments2']) {
    const user = await RecipeUser.start(lab, LATE_WRITE);
    await lab.press('faults.startStepping', { process: user.run.process.id, isTurn: true });
    await user.pressNext();
    await user.leave();
    expect(user.run.process.settings.topic).toBe(topic);
    trails.push(user.trail);
  }
  expect(trails[1]).toEqual(trails[0]);
  expect(trails[1]?.[1]).toContain('Turn on Step by step');
});

it('does not reuse the label of an open transaction’s producer, or of a program', async () => {
  const { lab, launch, sim } = await startLab(LATE_WRITE);
  const visit = async (presses: number) => {
    const user = await RecipeUser.start(lab, LATE_WRITE);
    await user.pressNext(presses);
    await user.leave();
    return toProcessLabel(user.run.process.id);
  };
  expect([await visit(0), await visit(1), await visit(0)]).toEqual(['A', 'A', 'A']);
  await lab.press('producers.start', { ...OTHER, transactionalId: 'own' });
  const owner = requireNonNull(sim.lab.processes.all()[0], 'the producer').id;
  await lab.send(0, owner);
  for (const name of ['kill', 'dismiss'] as const) await lab.press(`producers.${name}`, { process: owner });
  expect([await visit(0), await visit(0)]).toEqual(['B', 'B']);
  await sim.settle((await launch().openTransaction()).commitTransaction());
  expect([await visit(0), await visit(0)]).toEqual(['C', 'C']);
});

describe('after the LSO recipe', () => {
  async function finish() {
    const started = await startLab(LSO);
    const user = await RecipeUser.start(started.lab, LSO);
    await user.pressNext();
    const readStory = () => started.sim.settle(user.call('story.read', { subject: 'sandbox' }));
    return { ...started, user, readStory, own: outlineRecipes(await readStory()) };
  }

  it('lists neither another client nor later work under it, also in a snapshot', async () => {
    const { lab, driver, user, readStory, own } = await finish();
    await lab.press('producers.start', DEFAULT_SETTINGS);
    await lab.send(0, 'C');
    await closeRun(user.call, user.run);
    await lab.press('producers.kill', { process: 'B' });
    const opened = await driver.open(await driver.export({ topics: ['payments'] }));
    for (const story of [await readStory(), await lab.calls['story.read'](opened)]) {
      expect(outlineRecipes(story)).toEqual(own);
      expect(nameRun(story).moment?.values).toMatchObject({ client: 'B', change: 'killed' });
    }
  });

  it('keeps its writes at the step limit', async () => {
    const { lab, readStory, own } = await finish();
    await lab.press('producers.start', { ...OTHER, transactionalId: 'busy', transactionsPerSecond: 2 });
    for (let round = 0; round < 30; round++) {
      await lab.think(1_500);
      for (const name of ['pause', 'resume'] as const) await lab.press(`producers.${name}`, { process: 'C' });
    }
    const story = await readStory();
    expect(story?.isPartial).toBe(true);
    expect(outlineRecipes(story)).toEqual(own);
  });

  it('drops a label from its lane once another client has that label', async () => {
    const { lab, sim, user } = await finish();
    const listWriters = async (at?: number) => {
      const { value } = await sim.settle(
        user.call('lanes.list', { topics: ['payments'], recordsMax: 9, at }),
      );
      return [...new Set(value[0]?.batches.flatMap(({ processId }) => processId ?? []))];
    };
    const endSeq = sim.lab.history.last;
    await user.leave();
    await RecipeUser.start(lab, LATE_WRITE);
    expect(await listWriters()).toEqual(['B']);
    await lab.press('producers.start', DEFAULT_SETTINGS);
    await lab.send(0, 'B@1');
    await lab.press('sandbox.unload', { processes: ['B@1'] });
    expect(await listWriters()).toEqual(['B@1']);
    expect(await listWriters(endSeq)).toEqual(['A', 'B']);
  });
});

it('starts the producers of the LSO recipe one after the other', async () => {
  const { lab } = await startLab(LSO);
  const user = await RecipeUser.start(lab, LSO);
  await user.look();
  const { value } = await user.call('story.moments', user.run.recorded);
  expect(value.map(({ processId, name }) => `${processId} ${name}`)).toEqual(['A readyToBegin', 'B ready']);
});
