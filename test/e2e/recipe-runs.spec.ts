/** A recipe is one run in the window. Its story and its faults are enumerated on simulated time, in `lab/recipe-runs`. */
import { expect } from '@playwright/test';
import kafkajs from 'kafkajs';
import { DEFAULT_SETTINGS } from '../../renderer/features/sandbox/producer/producer-defaults.ts';
import { recipesEn } from '../../renderer/features/sandbox/recipes/en.ts';
import { RECIPES } from '../../renderer/features/sandbox/recipes/recipes.ts';
import { toHeadline } from '../support/headline.ts';
import { CallGate } from './call-gate.ts';
import { test as base } from './lab-fixture.ts';
import { LabPage, ProcessCard } from './pages/lab-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';
import { RecipePage } from './pages/recipe-page.ts';

const LATENCY_MS = 30;
const BUSY = { ...DEFAULT_SETTINGS, name: 'busy', topic: 'traffic', transactionsPerSecond: 2 };

const test = base.extend<{ ui: LabPage; recipe: RecipePage; gate: CallGate }>({
  ui: ({ page }, use) => use(new LabPage(page)),
  gate: async ({ page }, use) => use(await CallGate.install(page)),
  recipe: async ({ page, lab, ui, gate }, use) => {
    gate.latencyMs = LATENCY_MS;
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await ui.open(lab.url);
    await ui.openSandbox();
    await use(new RecipePage(page));
    await expect(page.getByRole('alert').filter({ hasText: /\S/ })).toHaveCount(0);
  },
});

test.use({ viewport: { width: 1366, height: 768 } });

test('keeps Back, Next and Send to the recipe, beside a busy producer and with an edited value', {
  tag: '@long',
}, async ({ page, lab, ui, recipe }) => {
  const presenter = new PresenterPage(page);
  await lab.call('producers.start', { ...BUSY, transactionalId: 'busy' });
  await recipe.choose('Fence a zombie');
  await recipe.hasStep();
  await new ProcessCard(page, 'B').editRecord('Value', 'parcel-{n}');
  await recipe.bar.focus();
  await recipe.press('Send', 'Pause');
  for (const headline of [ui.status, presenter.headline]) {
    if (headline === presenter.headline) await presenter.open();
    await expect(headline).toContainText('paused');
    await page.keyboard.press('PageUp');
    await expect(headline).toContainText(/stored a new record.* B/);
    await page.keyboard.press('PageDown');
    await expect(recipe.next).toContainText('second instance');
  }
});

test('follows other clients after a recipe, and names the producer that is still stepped', async ({
  page,
  lab,
  ui,
  recipe,
}) => {
  test.slow();
  const presenter = new PresenterPage(page);
  await lab.call('producers.start', DEFAULT_SETTINGS);
  await expect(ui.client('A')).toBeVisible();
  await recipe.choose('Deliver a late write');
  await recipe.finish();
  await expect.soft(page.getByRole('group', { name: 'Step by step' })).toContainText('Applies to');

  await presenter.open();
  await ui.button('Controls').click();
  await ui.selectClient('A');
  await lab.call('producers.kill', { process: 'A' });
  await expect.soft(presenter.headline).toContainText(/A was killed/);
  await ui.button('Controls').click();
  await expect(presenter.headline).toContainText('rejected');
  await page.keyboard.press('Escape');

  await ui.selectClient('C');
  await expect(ui.status).toContainText('rejected');
  const { bootstrap } = await lab.call('lab.describe', null);
  const program = new kafkajs.Kafka({ brokers: [bootstrap], logLevel: kafkajs.logLevel.NOTHING }).producer();
  await program.connect();
  await program.send({ topic: 'own', messages: [{ value: 'v' }] }).finally(() => program.disconnect());
  await expect(ui.status).toContainText('own-');
  await expect(ui.lane('own-0')).toBeVisible();
});

for (const { id } of RECIPES)
  test(`repeats ${id} by Again, and after a stepped recipe`, async ({ page, lab, ui, recipe, gate }) => {
    test.slow();
    const presenter = new PresenterPage(page);
    const follow = async () => {
      const steps: string[] = [];
      await recipe.expectStatus('running');
      await recipe.finish(async () =>
        steps.push(String(await recipe.bar.textContent()).replace(/\b[A-Z]\b/g, '_')),
      );
      const topic = (await lab.call('producers.list', {})).value.at(-1)?.settings.topic ?? '';
      const { value: lanes } = await lab.call('lanes.list', { topics: [topic], recordsMax: 50 });
      // The sticky partitioner chooses at random, and the leader of a new topic can be any broker.
      if (id === 'batch') return [...new Set(steps.map((step) => step.replace(/\d+/g, '#')))];
      const logs = lanes.map(({ batches }) =>
        batches.map(({ verdict, producerEpoch }) => `${verdict} ${producerEpoch}`),
      );
      return [steps.map((step) => step.replace(/broker \d/, 'broker')), logs];
    };
    const choose = () => recipe.choose(recipesEn[`recipe.${id}`]);
    await choose();
    const first = await follow();
    // That recipe offers the other transaction version in the place of Again.
    await (id === 'lateEndTxn' ? choose() : ui.button('Redo recipe').click());
    expect(await follow()).toEqual(first);

    await recipe.choose('Deliver a late write');
    await recipe.press('Send', 'Step by step');
    await expect(ui.stepSwitch).toBeChecked();
    await lab.call('producers.start', BUSY);
    await choose();
    expect(await follow()).toEqual(first);

    await presenter.open();
    // The bar and the headline load separately, so the bar can show the result first.
    await expect(async () => {
      const { input } = JSON.parse(gate.sent.findLast((call) => call.includes('"story.headline"')) ?? '');
      const { moment } = await lab.call('story.headline', input);
      expect(await presenter.headline.textContent()).toBe(moment && toHeadline(moment.name, moment.values));
    }).toPass({ timeout: 30_000 });
    const headline = String(await presenter.headline.textContent());
    await page.keyboard.press('PageUp');
    await expect(recipe.bar).toContainText('earlier moment');
    await expect(presenter.main).not.toContainText(BUSY.topic);
    await page.keyboard.press('PageDown');
    await recipe.expectStatus('reached');
    await expect(presenter.headline).toHaveText(headline);
  });

test('turns off what a recipe turned on when it is left', async ({ page, lab, ui, recipe }) => {
  test.slow();
  const expectFaults = (rules: readonly object[], isOn: boolean) =>
    expect.poll(() => lab.call('faults.list', {})).toMatchObject({ value: { rules, stepping: { isOn } } });
  const close = () => ui.button('Close the recipe').click();
  const closeAfterReload = async () => {
    const { value } = await lab.call('faults.list', {});
    await page.reload();
    await recipe.expectStatus('running');
    await expectFaults(
      value.rules.map(({ id }) => ({ id })),
      value.stepping.isOn,
    );
    await close();
  };
  const exits = [close, closeAfterReload];
  for (const leave of [...exits, () => ui.goTo('Course')]) {
    await recipe.choose('Lose an acknowledged record');
    await recipe.expectStatus('running');
    await recipe.press('Hold');
    await expectFaults([{}], false);
    await leave();
    await expectFaults([], false);
    await ui.goTo('Sandbox');
  }
  for (const leave of [...exits, () => recipe.finish().then(() => ui.goTo('Course'))]) {
    await recipe.choose('Deliver a late write');
    await recipe.press('Send');
    await expect(recipe.next).toContainText('Step by step');
    await ui.stepSwitch.click();
    await expect(recipe.next).toContainText('Send');
    await expectFaults([], true);
    await recipe.bar.focus();
    await leave();
    await expectFaults([], false);
  }
});

test('keeps the replication held while the user inspects the log', async ({ lab, ui, recipe }) => {
  await recipe.choose('Lose an acknowledged record');
  await recipe.expectStatus('running');
  await recipe.press('Hold', 'Send');
  await expect(recipe.next).toContainText('Kill broker');
  await ui.goTo('Transactions');
  await ui.goTo('Logs');
  await ui.goTo('Sandbox');
  await expect(recipe.next).toContainText('Kill broker');
  expect((await lab.call('faults.list', {})).value.rules).toHaveLength(1);
});

test('folds the topics of earlier recipes into one line', async ({ page, recipe }) => {
  const topics = page.getByRole('region', { name: /^Topic / });
  const fold = page.getByRole('button', { name: /^\+ \d+ more topics$/ });
  const start = async () => {
    await recipe.choose('Cause a duplicate');
    await recipe.expectStatus('running');
    await recipe.finish();
  };
  for (const count of [1, 2, 3]) {
    await start();
    await expect(topics).toHaveCount(count);
  }
  for (const count of [3, 4]) {
    await start();
    await expect(fold).toHaveText(`+ ${count} more topics`);
    await expect(topics).toHaveCount(1);
    await fold.click();
    await expect(topics).toHaveCount(count + 1);
    await topics.last().getByRole('button').click();
    await expect(topics.last().getByRole('gridcell').first()).toBeVisible();
  }
});
