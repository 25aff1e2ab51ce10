import { expect, type Page } from '@playwright/test';
import { toHeadline } from '../support/headline.ts';
import { expectNoViolations } from './accessibility.ts';
import { expectToAddUp } from './adds-up.ts';
import { INPUTS } from './inputs.ts';
import { test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { DEMO_BUTTONS, LabPage } from './pages/lab-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';

const PATHS = {
  pause: DEMO_BUTTONS,
  kill: ['Start producer A', 'Kill A', 'Restart A', 'Let A write and commit', 'Inspect the ABORT marker'],
};

/** The causes that each slide must give, so that an audience can predict the next one. */
const CAUSES: { readonly [path: string]: readonly RegExp[] } = {
  pause: [
    /two instances of one order service, so they share one ID: the transactional\.id/,
    /epoch \(e\), a number that every write carries/,
    /looks dead/,
    /one owner, so the coordinator aborted.*rejects writes with an older epoch/,
    /skips aborted records/,
    /does not notify A/,
    /leader learns new epochs from its log/,
  ],
  kill: [
    /transactional\.id/,
    /every write/,
    /does not abort/,
    /old epoch is fenced/,
    /raised the epoch to 4/,
  ],
};

async function openLab(page: Page, url: string) {
  const ui = new LabPage(page);
  await ui.open(url);
  return { ui, presenter: new PresenterPage(page) };
}

for (const [path, buttons] of Object.entries(PATHS)) {
  test(`every step of the ${path} path is legible from the back row`, {
    tag: path === 'pause' ? '@long' : [],
  }, async ({ page, lab }) => {
    const { ui, presenter } = await openLab(page, lab.url);
    await presenter.open();
    for (const [index, name] of buttons.entries()) {
      await expect(ui.step(name)).toBeEnabled();
      await expect(presenter.main.locator('header').first()).toContainText(CAUSES[path]?.[index] ?? /^$/);
      await presenter.expectLegible();
      await expectToAddUp(presenter.main, lab);
      if (name !== buttons.at(-1)) await ui.step(name).click();
    }
    const a = page.getByRole('region', { name: 'Producer A' });
    await expect(a).toContainText(path === 'pause' ? /fenced.*epoch 1.*aborted/s : /epoch 4.*committed/s);
    await expect(page.getByRole('region', { name: 'Coordinator' })).toContainText('current epoch 4');
    await expect(page.getByRole('img', { name: /epoch differs/ })).toHaveCount(path === 'pause' ? 1 : 0);
    await expectNoViolations(page, 'dark');
    await page.emulateMedia({ colorScheme: 'light' });
    await expectNoViolations(page, 'light');

    await presenter.toggleLanguage();
    await presenter.expectLegible();
    for (const _ of buttons.slice(1)) {
      await presenter.press('PageUp');
      await presenter.expectLegible();
    }
  });
}

test('the run without fencing is legible from the back row', async ({ page, lab }) => {
  const { ui, presenter } = await openLab(page, lab.url);
  await presenter.open();
  await ui.playDemo();
  await ui.step('Run without fencing').click();
  await expect(presenter.main).toContainText('Delivered twice: o-3, o-4, o-5');
  await presenter.expectLegible();
  await expectToAddUp(presenter.main, lab);
  await expectNoViolations(page, 'dark');
  await presenter.toggleLanguage();
  await presenter.expectLegible();
  await page.emulateMedia({ colorScheme: 'light' });
  await expectNoViolations(page, 'light');
});

test.describe('in full screen', () => {
  test.use({ allowsFullScreen: true });

  test('is full screen and keeps the display awake until it or full screen is left', {
    tag: '@long',
  }, async ({ page, lab }) => {
    await page.context().grantPermissions(['screen-wake-lock']);
    const { presenter } = await openLab(page, lab.url);
    await presenter.expectToHoldScreen(() => page.keyboard.press('Escape'));
    await presenter.expectToHoldScreen(() => page.evaluate(() => document.exitFullscreen()));
  });

  test('allows improvising, survives a reload and closes with Esc', { tag: '@long' }, async ({
    page,
    lab,
  }) => {
    const { ui, presenter } = await openLab(page, lab.url);
    await ui.goTo('Logs');
    await ui.button('Present').click();
    const ring = page.locator('[data-pointer-ring]');
    await expect(ui.step('Start producer A')).toBeEnabled();
    await page.mouse.move(600, 400);
    await expect(ring).toBeVisible();
    await page.keyboard.press('PageUp');
    await expect(ring).toBeHidden();
    await page.mouse.move(610, 400);
    await expect(ring).toBeVisible();
    await page.mouse.move(-50, -50);
    await expect(ring).toBeHidden();

    await page.keyboard.press('Space');
    await expect(presenter.main).toContainText('A started, committed one transaction and opened a second.');
    await expect(presenter.main).not.toContainText(/TV[12]/);
    await ui.improvise('Pause');
    await expect(presenter.headline).toContainText('A is paused');
    await ui.improvise('Skip to the timeout');
    await expect(presenter.headline).toContainText('timed out');
    await ui.improvise('Resume');
    await expect(ui.step('Let A send')).toBeEnabled();
    await expect(presenter.headline).toContainText('timed out');
    await expect(presenter.main).toContainText(/rejects writes with an older epoch.*does not notify A/);
    await expect(presenter.main).not.toContainText('zombie');
    await ui.step('Start producer B').click();
    await expect(presenter.headline).toContainText('zombie');
    await expect(presenter.main.getByRole('region', { name: 'Producer A, zombie' })).toBeVisible();

    await page.reload();
    await expect(presenter.headline).toContainText('zombie');
    await ui.button('Details').click();
    await expect(page.locator(':fullscreen')).toBeAttached();
    await expect(page.getByRole('complementary')).toContainText('transaction.timeout.ms expired');
    await ui.lane('demo-orders-0').getByRole('gridcell', { name: /ABORT/ }).click();
    await expect(ui.inspector).toContainText('ABORT');
    await page.keyboard.press('Escape');
    await expect(ui.inspector).toBeHidden();
    await page.context().grantPermissions(['clipboard-write']);
    await ui.button('Copy image').click();
    await expect(page.getByText('The image was copied.')).toBeVisible();

    await ui.improvise('Start over');
    await expect(presenter.main.getByRole('figure')).toContainText('demo-order-service-2');
    await page.keyboard.press('Escape');
    await expect(presenter.main).toBeHidden();
  });

  test('shows the answers of the quiz only in a run that asked its question', async ({ page, lab }) => {
    const { ui, presenter } = await openLab(page, lab.url);
    await presenter.open();
    for (const name of PATHS.pause.slice(0, 2)) await ui.step(name).click();
    await expect(presenter.headline).toContainText('A is paused');
    await ui.improvise('Skip to the timeout');
    await ui.step('Resume A').click();
    await ui.step('Let A send').click();
    await expect(ui.step('Inspect the rejection')).toBeEnabled();
    await expect(presenter.main.getByRole('button', { name: /Append the batch/ })).toHaveCount(0);
  });

  test('keeps Details off a sandbox that has no room beside it', async ({ page, lab }) => {
    await page.setViewportSize({ width: 1366, height: 768 });
    const { ui, presenter } = await openLab(page, lab.url);
    await ui.openSandbox();
    await (await ui.addProducer()).press('Send');
    await ui.button('Add consumer').click();
    await presenter.open();
    await ui.button('Details').click();
    const details = presenter.main.getByLabel('Details', { exact: true });
    for (const _ of ['with controls', 'without']) {
      await expect(async () => {
        const [panel, broker] = [
          await details.boundingBox(),
          await presenter.main.locator('.broker').boundingBox(),
        ];
        expect(panel?.y).toBeGreaterThanOrEqual((broker?.y ?? Infinity) + (broker?.height ?? 0));
      }).toPass({ timeout: 30_000 });
      await ui.button('Controls').click();
    }
  });

  test('Space advances again after a control was used or left with the keyboard', async ({ page, lab }) => {
    const { ui, presenter } = await openLab(page, lab.url);
    const { keyboard } = page;
    const more = presenter.main.getByRole('button', { name: 'More actions' });
    const menu = page.getByLabel('More actions', { exact: true });
    const [first = '', second = '', third = '', fourth = ''] = PATHS.pause;
    const advance = async (key: string, next: string) => {
      await keyboard.press(key);
      await expect(ui.step(next)).toBeEnabled();
      await expect(menu).toBeHidden();
    };
    await presenter.open();
    await advance('Space', second);
    await INPUTS.keyboard(more);
    await expect(menu.locator('button:focus')).toBeVisible();
    await keyboard.press('Space');
    await expect(menu, 'Space works in a menu that has just opened').toBeHidden();
    await INPUTS.keyboard(more);
    await INPUTS.keyboard(menu.getByRole('button', { name: 'Start over' }));
    await expect(presenter.main.getByRole('figure')).toContainText('demo-order-service-2');
    await expect(ui.step(first)).toBeEnabled();
    await expect(more).toBeFocused();
    await advance('Space', second);

    await keyboard.press('Tab');
    await expect(presenter.main.getByRole('button', { name: 'Details' })).toBeFocused();
    await keyboard.press('Space');
    await expect(page.getByRole('complementary')).toBeVisible();
    await advance('Space', third);

    await keyboard.press('Shift+Tab');
    await expect(more).toBeFocused();
    await advance('ArrowLeft', 'Forward to step 2');
    await advance('Space', third);
    await advance('Space', fourth);
  });

  test('keeps a selected record in its place, and uncovered', async ({ page, lab }) => {
    const { ui, presenter } = await openLab(page, lab.url);
    await presenter.open();
    await ui.playDemo();
    await expect(ui.inspector).toBeVisible();
    await page.keyboard.press('Escape');
    await presenter.expectLegibleSlide();
    const cells = ui.lane('demo-orders-0').getByRole('gridcell');
    for (const cell of [cells.first(), cells.last()]) {
      const box = await cell.boundingBox();
      await cell.click();
      await expect(ui.inspector).toBeVisible();
      await cell.click({ trial: true });
      expect(await cell.boundingBox()).toEqual(box);
      await page.keyboard.press('Escape');
      await expect(ui.inspector).toBeHidden();
    }
  });
});

test('every step of a replay is legible from the back row', async ({ page, lab }) => {
  const file = test.info().outputPath('fencing-replay.fence');
  const { ui, presenter } = await openLab(page, lab.url);
  await ui.playDemo();
  const dialog = new ExportDialog(page);
  await dialog.open();
  await (await dialog.download()).saveAs(file);
  await dialog.close();
  await page.locator('input[type="file"]').setInputFiles(file);
  await expect(page.getByRole('banner')).toContainText('fencing-replay');
  await presenter.open();
  await expect(presenter.headline).toContainText('rejected');
  await presenter.expectLegibleStory();
});

for (const partitions of [1, 2])
  test(`shows ten offsets on ${partitions} partitions without scrolling`, async ({ page, lab }) => {
    const { ui, presenter } = await openLab(page, lab.url);
    await ui.openSandbox();
    await lab.call('topics.create', { topic: 'payments', partitions });
    const a = await ui.addProducer();
    for (let count = 0; count < 5; count++) {
      await a.press('Send');
      await a.press('Commit');
    }
    await a.press('Kill');
    await presenter.open();
    await ui.button('Controls').click();
    await expect(presenter.main.getByRole('gridcell')).toHaveCount(10);
    await presenter.expectLegible();
    await expect(presenter.main.locator('.lane [data-omitted]')).toHaveCount(0);
  });

test('presents the sandbox while its controls stay available', async ({ page, lab }) => {
  const { ui, presenter } = await openLab(page, lab.url);
  await ui.openSandbox();
  await ui.button('Present').click();
  await expect(presenter.headline).toHaveText('Nothing has happened yet.');
  const a = await ui.addProducer();
  await a.press('Send');
  await expect(presenter.main.getByRole('gridcell', { name: /open/ }).first()).toBeVisible();
  await a.press('Kill');
  await expect(presenter.headline).toHaveText(toHeadline('process', { change: 'killed', isOpen: 'true' }));
  await presenter.press('PageUp');
  await a.expectState('in a transaction');
  await expect(a.region.getByRole('button')).toHaveCount(0);
  await presenter.press('PageDown');
  await expect(a.button('Restart')).toBeEnabled();
});
