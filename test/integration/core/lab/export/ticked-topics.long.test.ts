/** Every choice in the dialog's list of topics gives a file with exactly those topics and their steps. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { SavedRunKind } from '#core/lab-api/views/snapshot-views.ts';
import { RECIPES } from '../../../../../renderer/features/sandbox/recipes/recipes.ts';
import { selectTopics } from '../../../../../renderer/features/snapshots/export/select-topics.ts';
import { formatRunName } from '../../../../../renderer/features/snapshots/format-run.ts';
import { createTranslator } from '../../../../../renderer/i18n/messages.svelte.ts';
import { startProgramLab } from '../../../../support/lab/external-programs.ts';
import { EXTERNAL_APP } from '../../../../support/lab/lab-user.ts';
import { EVERYTHING, ReplayLab } from '../../../../support/lab/replay-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { StepLab } from '../../../../support/lab/step-lab.ts';
import { RecipeUser } from '../../../../support/recipes/recipe-user.ts';
import { sample } from '../../../../support/sample.ts';
import { readEntries } from '../../../../support/snapshot/edit-archive.ts';

const { t } = createTranslator(() => 'en');
/** For each topic, the names that only its clients use, and a headline of its steps. */
const TOPICS: Record<string, readonly [names: RegExp, headline: RegExp]> = {
  [EXTERNAL_APP.topic]: [/PRIVATE/, /C committed/],
  'REMOVED-topic': [/REMOVED/, /REMOVED-topic was deleted/],
  'demo-orders': [/demo-orders|order-service/, /killed/],
  payments: [/payments|shop/, /rejected A’s write/],
};

async function useLab(): Promise<ReplayLab> {
  const driver = new ReplayLab(await SimLab.start());
  const { sim, user } = driver;
  const lab = new StepLab(sim);
  await (await RecipeUser.start(lab, requireNonNull(RECIPES[0], 'the zombie recipe'))).pressNext();
  await user.runExternalApp();
  await user.playDemo('kill');
  const config = { 'bootstrap.servers': sim.lab.cluster.bootstrap, 'client.id': 'REMOVED-client' };
  const producer = new KafkaProducer({ platform: sim.lab.platform, config });
  await sim.settle(
    producer.send({ topic: 'REMOVED-topic', value: 'REMOVED-value' }).then(() => producer.close()),
  );
  await lab.press('topics.delete', { topic: 'REMOVED-topic' });
  return driver;
}

async function plan(
  { calls }: ReplayLab,
  ticked: readonly string[],
  place: SavedRunKind | undefined | null,
  source?: string,
) {
  const all = await calls['snapshots.listTopics']({ source });
  const keys = ticked.map((topic) => all.find(({ name }) => name === topic)?.key ?? topic);
  const selection = selectTopics(all, new Set(keys), place);
  const input = { ...EVERYTHING, source, ...requireNonNull(selection, 'a selection') };
  const { name, stepCount } = await calls['snapshots.plan'](input);
  return { input, stepCount, title: formatRunName(name, t) };
}

test('lists every topic with its origin and its contents, and names each selection', async () => {
  const driver = await useLab();
  expect(await driver.calls['snapshots.listTopics']({})).toMatchObject([
    {
      name: EXTERNAL_APP.topic,
      run: 'sandbox',
      programs: [EXTERNAL_APP.transactionalId],
      counts: { records: 1, markers: 1 },
    },
    { name: 'REMOVED-topic', run: 'sandbox', sizeBytes: null },
    { name: 'demo-orders', run: 'demo' },
    { name: 'payments', run: 'sandbox', programs: [] },
  ]);
  const name = async (...ticked: string[]) => (await plan(driver, ticked, undefined)).title;
  expect(await name('payments')).toBe('Fence a zombie');
  expect(await name('demo-orders')).toBe('Demo: recovery');
  expect(await name('payments', EXTERNAL_APP.topic)).toBe('Fence a zombie');
  expect(await name(EXTERNAL_APP.topic)).toMatch(/^\w+ C committed its transaction$/);
  expect(await name('demo-orders', 'payments')).toBe('Demo, Fence a zombie');
  expect(await name('demo-orders', EXTERNAL_APP.topic)).toBe('Demo, Sandbox run');
  await driver.relaunch();
  expect(await driver.calls['snapshots.listTopics']({})).toMatchObject([
    { name: EXTERNAL_APP.topic, isExternal: true },
    { name: 'demo-orders', run: null, sizeBytes: null },
    { name: 'payments' },
  ]);
});

test.each([
  ['the sandbox', 'sandbox'],
  ['Inspect', undefined],
  ['the next launch', 'sandbox'],
  ['the saved run', null],
] as const)('exports exactly the ticked topics from %s', async (where, place) => {
  const driver = await useLab();
  if (where === 'the next launch' || place === null) await driver.relaunch();
  const { lastVisit } = await driver.calls['snapshots.listSavedRuns'](null);
  const source = place === null ? (await driver.open(lastVisit?.path ?? '')).source : undefined;
  const all = await driver.calls['snapshots.listTopics']({ source });
  const choices = Array.from({ length: 2 ** all.length - 1 }, (_, index) =>
    all.filter((_, bit) => (index + 1) & (1 << bit)),
  );
  for (const choice of sample(choices.toReversed(), { long: 3 })) {
    const ticked = choice.map(({ name }) => name);
    const { input, title, stepCount } = await plan(driver, ticked, place, source);
    const story = { title, description: '', notes: [] };
    const path = await driver.export({ ...input, story });
    const entries = await readEntries(path);
    const page = readFileSync(await driver.export({ ...input, story, format: 'html' }), 'utf8');
    const logs = [...entries.keys()].flatMap((name) => /^logs\/([^_].*)-0\/partition/.exec(name)?.[1] ?? []);
    expect
      .soft(logs.sort())
      .toEqual(choice.flatMap(({ name, sizeBytes }) => (sizeBytes === null ? [] : name)));
    const opened = await driver.open(path);
    const headlines = (await driver.read(opened)).steps.map(({ en }) => en.headline);
    await driver.calls['opened.close']({ id: opened.source });
    expect.soft(headlines, String(ticked)).toHaveLength(stepCount);
    const hasSteps = where !== 'the next launch';
    for (const { name, sizeBytes } of all) {
      const [names, headline] = requireNonNull(TOPICS[name], name);
      const isTicked = ticked.includes(name);
      expect
        .soft(
          [names.test([...entries].join()), names.test(page), headline.test(headlines.join())],
          `${name} in ${ticked}`,
        )
        .toEqual([isTicked, isTicked && (hasSteps || sizeBytes !== null), isTicked && hasSteps]);
    }
  }
});

test('lists a topic that only the internal topics still name, and exports its names only if it is ticked', async () => {
  const driver = await useLab();
  await new StepLab(driver.sim).press('topics.delete', { topic: EXTERNAL_APP.topic });
  for (const _ of [1, 2]) await driver.relaunch();
  await driver.sim.settle(Promise.resolve(driver.calls['broker.crash'](null)));
  const whole = await driver.open(await driver.export());
  for (const [place, source] of [['sandbox'], [undefined], [null, whole.source]] as const) {
    expect(await driver.calls['snapshots.listTopics']({ source })).toMatchObject([
      { name: EXTERNAL_APP.topic, run: null, sizeBytes: null },
      { name: 'demo-orders', run: null },
      { name: 'payments' },
    ]);
    for (const ticked of [['payments'], ['payments', EXTERNAL_APP.topic]]) {
      const { input } = await plan(driver, ticked, place, source);
      const bytes = [...(await readEntries(await driver.export(input)))].join();
      expect([bytes.includes('PRIVATE'), bytes.includes('shop')]).toEqual([ticked.length > 1, true]);
    }
  }
});

test('keeps the demo’s own steps and its comparison beside other topics, also in a second export', async () => {
  const driver = await useLab();
  await driver.user.playDemo('pause');
  await driver.sim.settle(driver.sim.lab.demo.act({ kind: 'compare', producer: 'A' }));
  const demoTopics = driver.sim.lab.demo.currentRun?.topics ?? [];
  const read = async (ticked: readonly string[], source?: string) => {
    const { input } = await plan(driver, ticked, source ? null : 'sandbox', source);
    const opened = await driver.open(await driver.export(input));
    return { ...opened, headlines: (await driver.read(opened)).steps.map(({ en }) => en.headline) };
  };
  const { headlines } = await read(demoTopics);
  expect(headlines.at(-1)).toMatch(/without fencing/i);
  const talk = await read([...demoTopics, 'payments', EXTERNAL_APP.topic]);
  for (const each of [talk, await read([...demoTopics, 'payments'], talk.source)]) {
    expect(each.headlines.slice(-headlines.length)).toEqual(headlines);
    expect(each.headlines.join()).toMatch(/rejected A’s write/);
  }
});

test('tells the demo’s producers from the sandbox’s', async () => {
  const driver = await useLab();
  await driver.sim.settle(driver.sim.lab.demo.reset());
  await driver.user.playDemo('pause');
  await driver.sim.settle(driver.sim.lab.demo.act({ kind: 'compare', producer: 'A' }));
  // Without the topic of its comparison, the demo is narrated like the sandbox.
  const { input } = await plan(driver, ['demo-orders', 'payments'], 'sandbox');
  const { steps } = await driver.read(await driver.open(await driver.export(input)));
  expect(steps.flatMap(({ en }) => /.* was (killed|paused)/.exec(en.headline)?.[0] ?? [])).toEqual([
    'Producer A was paused',
    'Demo: Producer A was paused',
  ]);
});

test('has no steps of an earlier run of the demo, as the dialog states', async () => {
  const driver = await useLab();
  const listHeadlines = async () =>
    (await driver.read(await driver.open(await driver.export()))).steps.map(({ en }) => en.headline).join();
  expect(await listHeadlines()).toMatch(/killed/);
  await driver.sim.settle(driver.sim.lab.demo.reset());
  expect(await listHeadlines()).not.toMatch(/killed|Demo: /);
  await driver.user.playDemo('pause');
  expect(await listHeadlines()).not.toMatch(/killed|Demo: /);
});

test.each([
  ['first', 'second'],
  ['second', 'first'],
])('keeps the steps of transactions across two topics with only the %s', async (topic, other) => {
  const { driver, sim, launch } = await startProgramLab();
  const sendBoth = (producer: KafkaProducer) =>
    sim.settle(
      Promise.allSettled(
        ['first', 'second'].map((name) => producer.send({ topic: `${name}-topic`, value: 'v' })),
      ),
    );
  const zombie = await launch().openTransaction('till', 'first-topic');
  await sendBoth(zombie);
  const successor = await launch().openTransaction('till', 'first-topic');
  await sendBoth(successor);
  await sim.settle(successor.commitTransaction());
  await sendBoth(zombie);
  const whole = await driver.open(await driver.export());
  const listHeadlines = async (source: object) =>
    (await driver.read(source)).steps
      .map(({ en }) => en.headline)
      .filter((headline) => !/stored/.test(headline));
  for (const source of [{}, whole]) {
    const path = await driver.export({ ...source, topics: [`${topic}-topic`] });
    expect(await listHeadlines(await driver.open(path))).toEqual(await listHeadlines(whole));
    expect(await driver.read(await driver.open(path))).toMatchObject({ isPartial: true });
    expect([...(await readEntries(path))].join()).not.toContain(`${other}-topic`);
  }
});

test('keeps a processor’s commit with only its output', async () => {
  const driver = new ReplayLab(await SimLab.start());
  const recipe = requireNonNull(
    RECIPES.find(({ hasProcessor }) => hasProcessor),
    'a recipe',
  );
  await (await RecipeUser.start(new StepLab(driver.sim), recipe)).pressNext();
  const { steps } = await driver.read(await driver.open(await driver.export({ topics: ['payments-out'] })));
  expect(steps.map(({ en }) => en.headline).join()).toMatch(
    /killed.*aborted.*read the input again.*committed once/,
  );
});

test('draws an earlier visit’s topic beside a step without one, and is not named after the previous demo’s abort', async () => {
  const driver = await useLab();
  await driver.sim.settle(driver.sim.lab.demo.reset());
  await driver.sim.settle(driver.sim.lab.demo.act({ kind: 'start', producer: 'A' }));
  await driver.relaunch();
  expect.soft((await plan(driver, ['payments', 'demo-orders'], undefined)).title).toBe('');
  expect(readFileSync(await driver.export({ format: 'html' }), 'utf8').includes('"payments"')).toBe(true);
});
