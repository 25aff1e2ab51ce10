/**
 * Follows the recipes by the Next key, also after every other action at every step, and judges each verdict from the logs.
 *
 *   RECIPE_SEEDS=100 npx vitest run lab/recipes -t random
 */
import { describe, expect, it } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import type { RecipeProgress } from '../../../../renderer/features/sandbox/recipes/recipe-progress.ts';
import { RECIPES, type Recipe } from '../../../../renderer/features/sandbox/recipes/recipes.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../support/lab/step-lab.ts';
import { startUsedLab } from '../../../support/lab/used-lab.ts';
import { showsPromisedResult } from '../../../support/recipes/promised-results.ts';
import { RecipeUser } from '../../../support/recipes/recipe-user.ts';
import { sample } from '../../../support/sample.ts';

const SEEDS = Number(process.env['RECIPE_SEEDS'] ?? 2);
/** Longer than a follower may lag, and than a request may take. */
const TALK_MS = 50_000;
const ENUMERATION_TIMEOUT_MS = 900_000;

function findRecipe(id: Recipe['id']): Recipe {
  return requireNonNull(
    RECIPES.find((each) => each.id === id),
    'the recipe',
  );
}

/** Starts a recipe in a new lab, which is stopped as soon as `use` ends, because one test can need hundreds. */
async function withRecipe(
  recipe: Recipe,
  version: 1 | 2,
  use: (user: RecipeUser, lab: StepLab) => Promise<unknown>,
) {
  const lab = new StepLab(await SimLab.start(recipe.tab === 'replicas' ? 3 : 1));
  lab.sim.lab.cluster.control?.setTransactionVersion(version);
  await use(await RecipeUser.start(lab, recipe), lab).finally(() => lab.sim.settle(lab.sim.lab.stop()));
}

/** Presses Next to the end, compares the verdict with the logs, and returns it. */
async function finish(user: RecipeUser, lab: StepLab, talkMs = 0) {
  const progress = await user.pressNext(Infinity, talkMs);
  const directories = (await lab.calls['lab.describe'](null)).brokers.map(({ directory }) => directory);
  const isShown = showsPromisedResult(lab.sim.lab, directories, user.run);
  // A run whose client or settings are gone, or whose log is too long, makes no claim about its logs.
  const isCalledOff =
    progress.status === 'missed' && ['removed', 'changed', 'crowded'].includes(progress.cause);
  if (isShown !== (progress.status === 'reached') && !isCalledOff)
    user.fail(`It is wrongly ${progress.status}`);
  return progress;
}

describe.each([1, 2] as const)('under TV%i', (version) => {
  it('every recipe reaches its result by Next alone, with these reasons', async () => {
    const lines: string[] = [];
    for (const recipe of RECIPES)
      await withRecipe(recipe, version, async (user, lab) => {
        expect((await finish(user, lab)).status, recipe.id).toBe('reached');
        lines.push(`# ${recipe.id}`, ...user.trail, `Headline: ${(await lab.read()).headline}`, '');
      });
    await expect(lines.join('\n')).toMatchFileSnapshot(`recipes-tv${version}.txt`);
  });

  it.each(sample([version === 1 ? 1 : 3, version === 1 ? 3 : 1] as const, { long: 1 }))(
    'one recipe after another reaches its result in a used lab of %i brokers',
    async (brokers) => {
      const lab = new StepLab((await startUsedLab({ transactions: 3 }, brokers)).sim);
      await lab.press('lab.setTransactionVersion', { transactionVersion: version });
      for (const recipe of RECIPES.filter(({ tab }) => tab !== 'replicas' || brokers === 3)) {
        const user = await RecipeUser.start(lab, recipe);
        if ((await finish(user, lab)).status !== 'reached') user.fail('It missed');
        await user.leave();
      }
    },
  );

  // The transaction version does not concern the other producers.
  for (const recipe of RECIPES.filter((each) => version === 2 || each.isTransactional || each.hasProcessor)) {
    it(`${recipe.id} ends truthfully after any other action at any step`, {
      timeout: ENUMERATION_TIMEOUT_MS,
    }, async () => {
      const detours: (readonly [presses: number, offer: number])[] = [];
      await withRecipe(recipe, version, async (user) => {
        for (let presses = 0; (await user.pressNext(Math.min(presses, 1))).status === 'running'; presses++)
          for (const index of (await user.listOffers()).keys()) detours.push([presses, index]);
      });
      const failures: string[] = [];
      for (const [presses, index] of sample(detours, { long: 2 }))
        await withRecipe(recipe, version, async (user, lab) => {
          await user.pressNext(presses);
          await user.take(requireNonNull((await user.listOffers())[index], 'the same offer'));
          await finish(user, lab).catch((error) => failures.push(error.message));
        });
      expect(failures.join('\n\n')).toBe('');
    });

    it.each(sample([...Array(SEEDS).keys()], { long: 1 }))(
      `${recipe.id} ends truthfully after random actions, seed %i`,
      (seed) =>
        withRecipe(recipe, version, async (user, lab) => {
          const random = new SeededRandom(seed * 100 + RECIPES.indexOf(recipe) * 2 + version);
          for (let count = 0; count < 4; count++) {
            if ((await user.pressNext(random.nextInt(recipe.isStepped ? 5 : 2))).status !== 'running') break;
            const offers = (await user.listOffers()).filter(([name]) => !/^topics|^startAuto/.test(name));
            await user.take(requireNonNull(offers[random.nextInt(offers.length)], 'an offer'));
          }
          await finish(user, lab);
        }),
    );
  }
});

it.each(RECIPES)('$id reaches its result for a speaker who talks at every step', (recipe) =>
  withRecipe(recipe, 2, async (user, lab) => {
    if ((await finish(user, lab, TALK_MS)).status !== 'reached') user.fail('It missed');
  }),
);

/** For each cause of a miss: a recipe, the presses of Next, and the offers that the user then takes. */
const MISSES: Record<
  Extract<RecipeProgress, { status: 'missed' }>['cause'],
  readonly [Recipe['id'], number, ...RegExp[]]
> = {
  killed: ['zombie', 1, /^kill-/],
  replaced: ['lateWrite', 1, /^startSecondInstance/],
  timedOut: ['lateWrite', 1, /skipToTimeout/],
  failed: ['zombie', 1, /skipToTimeout/, /^commit-/],
  stored: ['lateWrite', 5, /^Deliver Produce/],
  lost: ['lateWrite', 4, /dropped/],
  committed: ['decided', 2, /^commit-/],
  aborted: ['decided', 4, /^kill-/, /skipToTimeout/, /stopStepping/],
  noLateEndTxn: ['lateEndTxn', 3, /^Deliver EndTxn/],
  replicated: ['failover', 2, /^clearFault/, /^broker.crash .*1/],
  nothingBlocked: ['lso', 2, /^restart-/],
  crowded: ['lateEndTxn', 1, /^send 300/],
  shared: ['compaction', 1, /^producers.start/, /^send-/],
  changed: ['zombie', 1, /^topics.grow/],
  removed: ['zombie', 1, /^kill-/, /^dismiss-/],
};

it.each(Object.entries(MISSES))('reports a miss with its cause: %s', (cause, [id, presses, ...patterns]) =>
  withRecipe(findRecipe(id), 2, async (user, lab) => {
    await user.pressNext(presses);
    for (const pattern of patterns) {
      const offer = (await user.listOffers()).findLast(([name]) => pattern.test(name));
      await user.take(requireNonNull(offer, `an offer like ${pattern}`));
      await user.look();
    }
    expect(await finish(user, lab)).toEqual({ status: 'missed', cause });
  }),
);

it('keeps a late write as the last step of its story, with both cards, when its clients are removed', () =>
  withRecipe(findRecipe('lateWrite'), 2, async (user, lab) => {
    await finish(user, lab);
    await user.leave();
    const last = (await lab.calls['story.moments']({ sinceSeq: 0 })).value.at(-1);
    expect(last?.name).toBe('fenced');
    expect((await lab.calls['producers.list']({ at: last?.seq })).value).toMatchObject([
      { state: 'dead' },
      { state: 'running' },
    ]);
    expect((await lab.calls['producers.list']({})).value).toEqual([]);
  }));
