/** The recipes by the Next key. Their verdicts after other actions are enumerated on simulated time, in `lab/recipes`. */

import { expect } from '@playwright/test';
import { recipesEn } from '../../renderer/features/sandbox/recipes/en.ts';
import { recipesKo } from '../../renderer/features/sandbox/recipes/ko.ts';
import { RECIPES } from '../../renderer/features/sandbox/recipes/recipes.ts';
import { expectNoViolations } from './accessibility.ts';
import { expectToAddUp } from './adds-up.ts';
import { CallGate } from './call-gate.ts';
import { test as base } from './lab-fixture.ts';
import { readConnectors } from './model/read-page.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage, ProcessCard } from './pages/lab-page.ts';
import { CONTROLS_TEXT_SIZE_MIN, PresenterPage } from './pages/presenter-page.ts';
import { RecipePage } from './pages/recipe-page.ts';

const TO_TWO_MESSAGES = ['Send', 'Step by step', 'Send', 'Kill', 'second instance'];

const test = base.extend<{ ui: LabPage; recipe: RecipePage }>({
  ui: ({ page }, use) => use(new LabPage(page)),
  recipe: async ({ page, lab, ui }, use) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await ui.open(lab.url);
    await ui.openSandbox();
    await use(new RecipePage(page));
    await expect(page.getByRole('alert').filter({ hasText: /\S/ })).toHaveCount(0);
  },
});

test.use({ viewport: { width: 1366, height: 768 } });

test('leads to a late write by one dark button, and on to its marker and its export', {
  tag: '@long',
}, async ({ page, ui, recipe }) => {
  await (await ui.addProducer()).press('Send');
  await recipe.choose('Deliver a late write');
  await recipe.press(...TO_TWO_MESSAGES);
  await expect(ui.message('InitProducerId').locator('[aria-current]')).toHaveText('Deliver');
  await expect(ui.client('B').getByRole('button')).toHaveText([/Producer B/, 'Restart', 'More']);
  await expectNoViolations(page, 'step');
  const height = (await recipe.bar.boundingBox())?.height;
  await recipe.finish(async () => {
    await expect(page.locator('button.primary')).toHaveCount(await recipe.next.count());
    expect((await recipe.bar.boundingBox())?.height).toBe(height);
  });
  await expect(ui.rejectedCell('invoices')).toBeVisible();
  await expectNoViolations(page, 'result');

  await ui.button('Show the marker').click();
  await expect(ui.inspector).toContainText('ABORT');
  await ui.button('Export this run').click();
  const dialog = page.getByRole('dialog');
  await new ExportDialog(page).expand();
  await expect(dialog).toContainText('order-service');
  await expect(dialog.getByLabel('Description')).toHaveAttribute('placeholder', /never reached the log/);
  await expect(dialog).not.toContainText('payment-service');
  await dialog.getByRole('checkbox', { name: 'payments' }).check();
  await expect(dialog.getByLabel('Description')).toHaveAttribute('placeholder', '');
  await page.keyboard.press('Escape');
  await page.getByRole('banner').getByRole('button', { name: 'Export' }).click();
  await new ExportDialog(page).expand();
  await expect(dialog).toContainText('payment-service');
});

test('performs one step for a double or held press, none when rewound, and reports a miss', {
  tag: '@long',
}, async ({ page, ui, lab, recipe }) => {
  await recipe.choose('Deliver a late write');
  await recipe.hasStep();
  await page.evaluate(() => {
    for (const _ of [1, 2])
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
  });
  await expect(recipe.next).toContainText('Step by step');
  await recipe.hasStep();
  await page.locator('body').dispatchEvent('keydown', { key: 'PageDown', repeat: true });
  await page.keyboard.press('PageUp');
  await expect(recipe.bar).toContainText('earlier moment');
  await expect(page.locator('button.primary')).toHaveCount(1);
  await page.keyboard.press('PageDown');
  await recipe.expectStatus('running');
  expect(await lab.call('faults.list', {})).toMatchObject({ value: { stepping: { isOn: false } } });
  await expect(page.getByRole('gridcell', { name: /offset \d/ })).toHaveCount(1);

  await recipe.press(...TO_TWO_MESSAGES.slice(1));
  await expect(ui.message('InitProducerId')).toBeVisible();
  await ui.message('Produce x-2').getByRole('button', { name: 'Deliver' }).click();
  await recipe.expectStatus('missed');
  await expect(recipe.bar).toContainText('stored it');
  await expect(page.locator('button.primary')).toHaveText([/Deliver next/]);
  await ui.button('Stop broker').click();
  await expect(ui.button('Start broker')).toBeEnabled();
  await ui.button('Redo recipe').click();
  await recipe.press('Send from A');
});

base(
  'reports no failure for the pending reload of a slide whose recipe was replaced',
  { tag: '@long' },
  async ({ page, lab }) => {
    const [gate, ui, recipe] = [await CallGate.install(page), new LabPage(page), new RecipePage(page)];
    await ui.open(lab.url);
    await ui.openSandbox();
    await new PresenterPage(page).open();
    await recipe.choose('Deliver a late write');
    gate.hold('story.scene');
    await recipe.press('Send', 'Step by step');
    await recipe.hasStep();
    gate.hold('sandbox.load');
    const { heldCount } = gate;
    await recipe.choose('Deliver a late EndTxn');
    await expect.poll(() => gate.heldCount).toBeGreaterThan(heldCount);
    gate.release();
    await recipe.press('Send from A');
    await expect(page.getByRole('alert').filter({ hasText: /\S/ })).toHaveCount(0);
  },
);

for (const { id } of RECIPES)
  for (const version of [2, 1] as const)
    test(`presents ${id} under TV${version}`, async ({ page, lab, recipe }) => {
      const presenter = new PresenterPage(page);
      await lab.call('lab.setTransactionVersion', { transactionVersion: version });
      await page.setViewportSize({ width: 1280, height: 720 });
      await page.emulateMedia({ colorScheme: version === 1 ? 'dark' : 'light' });
      await presenter.open();
      if (version === 1) await presenter.toggleLanguage();
      await recipe.choose((version === 1 ? recipesKo : recipesEn)[`recipe.${id}`]);
      await recipe.finish(async () => {
        await expect(presenter.main.getByRole('figure').first()).toBeVisible();
        await expectToAddUp(presenter.main, lab);
        await presenter.expectLegibleSlide();
        await expect(presenter.main.locator('.lane [data-omitted]')).toHaveCount(0);
        await expect(presenter.main.locator('[data-node^="transaction:"] [data-omitted]')).toHaveCount(0);
      });
      await expectNoViolations(page, 'result');
    });

test('presents the other recipes on the three brokers of the failover', async ({ page, lab, recipe }) => {
  test.slow();
  const presenter = new PresenterPage(page);
  await page.setViewportSize({ width: 1280, height: 720 });
  await presenter.open();
  for (const id of ['failover', 'decided', 'processor', 'lateEndTxn', 'lso', 'segments'] as const) {
    await recipe.choose(recipesEn[`recipe.${id}`]);
    await recipe.expectStatus('running');
    await recipe.finish(async () => {
      await expect(presenter.main.getByRole('figure').first()).toBeVisible();
      await expectToAddUp(presenter.main, lab);
      await presenter.expectLegibleSlide();
    });
  }
});

for (const [id, ...slides] of [
  ['lso', /blocked by A’s transaction.*0 records.*read_uncommitted.*3 records/s, /no longer blocked.*LSO 4/s],
  ['processor', /Read again from.*offset not committed/s, /Input offset committed.*1 record.*2 records/s],
] as const)
  test(`draws the cause and the result of ${id}`, async ({ page, recipe }) => {
    const presenter = new PresenterPage(page);
    const figure = presenter.main.getByRole('figure');
    await presenter.open();
    await recipe.choose(recipesEn[`recipe.${id}`]);
    await recipe.press('Send', 'Kill', ...(id === 'lso' ? ['Send', 'Send'] : ['Restart']));
    await expect(figure).toContainText(slides[0]);
    await recipe.finish();
    await expect(figure).toContainText(slides[1]);
  });

test('keeps a stepped slide legible with Controls open', async ({ page, ui, recipe }) => {
  const presenter = new PresenterPage(page);
  await page.setViewportSize({ width: 1280, height: 720 });
  await presenter.open();
  await recipe.choose('Deliver a late write');
  await recipe.press(...TO_TWO_MESSAGES);
  await ui.button('Controls').click();
  await expect(ui.message('InitProducerId').getByRole('button', { name: 'Lose' })).toBeVisible();
  await presenter.expectLegibleSlide();

  await recipe.press('InitProducerId');
  await expect(ui.message('WriteTxnMarkers')).toBeVisible();
  await expect(ui.message('InitProducerId')).toBeInViewport({ ratio: 0.999 });
  await expect(ui.client('A')).toContainText('epoch 0 older than 1');
  await recipe.press('WriteTxnMarkers ABORT', 'WriteTxnMarkers response');
  await expect(ui.client('A')).toContainText('epoch 0 fenced: older than 1');
});

test('draws the arrow of the headline on a slide, with and without Controls', async ({
  page,
  ui,
  recipe,
}) => {
  const presenter = new PresenterPage(page);
  await presenter.open();
  await recipe.choose('Fence a zombie');
  await recipe.finish();
  await ui.button('Controls').click();
  await ui.selectClient('B');
  for (const name of ['Send', 'Commit']) await new ProcessCard(page, 'B').press(name);
  await expect(presenter.headline).toContainText('committed');
  const listSenders = async () => (await readConnectors(page)).connectors.map(({ from }) => from);
  await ui.selectClient('A');
  await expect.poll(listSenders).toEqual(['Producer B']);
  await ui.button('Controls').click();
  await expect(presenter.main.getByRole('button', { name: 'Send' })).toHaveCount(0);
  await expect.poll(listSenders).toEqual(['Producer B']);
});

// The options of an expanded card scroll.
for (const { id } of RECIPES.filter(({ expandsCard }) => !expandsCard))
  test(`presents ${id} with Controls open`, async ({ page, ui, recipe }) => {
    const presenter = new PresenterPage(page);
    await page.setViewportSize({ width: 1280, height: 720 });
    await presenter.open();
    await recipe.choose(recipesEn[`recipe.${id}`]);
    await recipe.expectStatus('running');
    await ui.button('Controls').click();
    await recipe.finish(() => presenter.expectLegibleSlide(CONTROLS_TEXT_SIZE_MIN));
  });

test('repeats a late EndTxn under the other version', async ({ lab, ui, recipe }) => {
  await recipe.choose('Deliver a late EndTxn');
  await recipe.finish();
  await expect(ui.status).toContainText('rejected the delayed EndTxn');
  await ui.button('Repeat under TV1').click();
  await recipe.expectStatus('running');
  await recipe.finish();
  await expect(ui.status).toContainText('ended a later transaction');
  await ui.stepSwitch.click();
  await expect(ui.clients).toContainText('The coordinator has none open');
  await ui.button('Close the recipe').click();
  await expect.poll(() => lab.call('lab.describe', null)).toMatchObject({ transactionVersion: 2 });
});
