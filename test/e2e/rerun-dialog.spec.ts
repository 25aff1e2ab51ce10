import { fileURLToPath } from 'node:url';
import { expect, type Locator, type Page } from '@playwright/test';
import { formatResultText } from '#core/lab/result/result-text.ts';
import { OMISSIONS } from '#core/lab-api/experiment/experiment.ts';
import { describeMissing } from '#core/lab-api/texts/experiment/describe-steps.ts';
import { expectNoViolations } from './accessibility.ts';
import { type LabFixture, test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';
import { WhatIfPage } from './pages/what-if-page.ts';

const RUN_TIMEOUT_MS = 60_000;

const findDialog = (page: Page): Locator => page.getByRole('dialog', { name: /^Run again/ });

/** Starts the experiment without a stop, and returns its state at the end. */
async function playToEnd(page: Page, lab: LabFixture) {
  await findDialog(page).getByLabel('Stop first before step').click();
  await page.getByRole('option', { name: 'Play to the end' }).click();
  await Promise.all([
    page.waitForEvent('load'),
    findDialog(page).getByRole('button', { name: 'Start', exact: true }).click(),
  ]);
  const readView = () => lab.call('experiments.describe', null);
  await expect.poll(async () => (await readView())?.end, { timeout: RUN_TIMEOUT_MS }).toBeTruthy();
  return readView();
}

test('runs a saved run again with a changed setting and without a client, and then that run again', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  const dialog = findDialog(page);
  const exporting = new ExportDialog(page);
  const whatIf = new WhatIfPage(page);
  const title = 'Why the till was fenced';
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.user.fence(await lab.user.startProducer('till'));
  await lab.user.commitRoutinely(await lab.user.startProducer('mistake'), 1);
  await ui.open(lab.url);
  await ui.openSandbox();
  await exporting.openExpanded();
  await exporting.root.getByLabel('Title').fill(title);
  await exporting.close();
  await expect.poll(() => lab.call('snapshots.listDrafts', null)).toMatchObject([{ title }]);
  await lab.quit();
  await lab.launch();
  await ui.open(lab.url);
  await new SourceMenu(page).choose(`Run again: ${title}`);
  await expect(dialog).toHaveAccessibleName(`Run again: ${title}`);
  await expect(dialog).toContainText(/empty, temporary lab.+saved first.+keeps its topics/s);
  await expect(dialog.getByRole('row', { name: /INVALID_PRODUCER_EPOCH/ })).toBeVisible();
  await expect(dialog.getByRole('region', { name: 'Not repeated' })).toBeHidden();

  await test.step('only the changed settings are listed, and each can be undone', async () => {
    await ui.button('Cancel').click();
    await whatIf.open();
    await ui.button('Change something else…').click();
    const client = page.getByRole('dialog').getByRole('region', { name: 'Producer B' });
    const form = page.getByRole('dialog', { name: 'Configure producer B' });
    await client.getByRole('button', { name: 'Configure' }).click();
    await expect(form.getByLabel('topic', { exact: true })).toBeHidden();
    await form.getByLabel('transactional.id', { exact: true }).fill('till-2');
    await form.getByLabel('additional producer.properties').fill('max.block.ms=9000');
    await form.getByRole('button', { name: 'Apply' }).click();
    await expect(client.getByRole('button', { name: /^Undo/ })).toHaveCount(2);
    await client.getByRole('button', { name: 'Undo the change of max.block.ms' }).click();
    await expect(client).toContainText(/transactional\.id=till-2\s+was till-1/);
    await expectNoViolations(page, 'Change something else');
    await ui.button('Ask').click();
    await ui.button('Play it live').click();
    await expectNoViolations(page, 'Run again');
  });

  const steps = dialog.getByRole('checkbox');
  const stepCount = await steps.count();
  await test.step('unticking the start of C with the keyboard also leaves out its steps', async () => {
    await steps.first().focus();
    await page.keyboard.press('End');
    await expect(steps.last()).toBeFocused();
    await dialog.getByRole('checkbox', { name: /\bC\b/ }).first().press('Space');
    await expect(dialog.getByRole('row').last()).toContainText('left out, because step');
    await steps.last().press('Space');
    await expect(steps.last()).not.toBeChecked();
  });
  const untickedCount = await dialog.getByRole('checkbox', { checked: false }).count();

  const changed = await playToEnd(page, lab);
  expect(changed?.end).toMatchObject({
    isAsExpected: true,
    headline: {
      en: expect.stringMatching(/^With transactional.id=till-2 for B, (?!the result is the same)/),
    },
  });
  expect(changed?.stepCount).toBe(stepCount - untickedCount);

  await test.step('the new run has the title, and remembers its change and the steps that were kept', async () => {
    await ui.button('Present').click();
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('dialog').getByRole('combobox').fill('Run again');
    await page.getByRole('option', { name: /^Run again/ }).click();
    await expect(dialog).toHaveAccessibleName(`Run again: ${title}`);
    await expect(steps).toHaveCount(stepCount - untickedCount);
    await expect(dialog).toContainText('Changed: transactional.id=till-2 (B)');
    expect((await playToEnd(page, lab))?.end?.headline).toEqual(changed?.end?.headline);
    await page.getByRole('button', { name: /^Exit/ }).click();
  });

  const banner = page.getByRole('region', { name: `Temporary lab: ${title}` });
  await Promise.all([
    page.waitForEvent('load'),
    banner.getByRole('button', { name: 'Return to my lab' }).click(),
  ]);
  await page.getByRole('button', { name: /^Source / }).click();
  await expect(page.getByRole('group', { name: /^Saved runs/ }).locator('b[title]')).toHaveText([
    `Rehearsal with transactional.id=till-2 (B): ${title}`,
    `Variant with transactional.id=till-2 (B): ${title}`,
    title,
  ]);
});

test('names what it does not repeat, and runs the rest', async ({ page, lab }) => {
  const ui = new LabPage(page);
  const dialog = findDialog(page);
  await lab.user.commitRoutinely(await lab.user.startProducer('yesterday'), 1);
  await lab.quit();
  await lab.launch();
  await ui.open(lab.url);
  await ui.openSandbox();
  const process = await lab.user.startProducer('today');
  await lab.user.runExternalApp();
  await lab.user.commitRoutinely(process, 1);
  await lab.call('producers.startAuto', { process });
  await lab.call('producers.stopAuto', { process });

  await ui.button('Run again').click();
  await expect(ui.button('Start')).toBeFocused();
  await expect(dialog.getByRole('region', { name: 'Not repeated' }).getByRole('listitem')).toHaveCount(3);
  await expect(dialog.getByRole('checkbox').first()).toHaveAccessibleName(/payments.*set-up/);
  await ui.button('Cancel').click();
  await new WhatIfPage(page).open();
  await new WhatIfPage(page).play(/TV1/);
  const view = await playToEnd(page, lab);
  const slide = JSON.stringify((await lab.call('story.read', { subject: 'sandbox' }))?.steps.at(-1));
  const named = OMISSIONS.filter((each) => slide.includes(formatResultText('en', `omission.${each}`)));
  expect(named.toSorted()).toEqual(['autoSend', 'earlierData', 'external']);
  expect(view?.end?.headline.en).toBe('With TV1, the result is the same.');
  await expect(page.getByRole('gridcell', { name: /COMMIT/ }).first()).toBeVisible();
});

test.describe('a log snapshot of an earlier release', () => {
  test.use({ paths: [fileURLToPath(new URL('../fixtures/releases/0.9.0/snapshot.fence', import.meta.url))] });

  test('can be continued from its end, but not run again', { tag: '@long' }, async ({ page, lab }) => {
    const ui = new LabPage(page);
    await page.goto(lab.url);
    await expect(ui.button('Run again')).toBeDisabled();
    await expect(ui.button('Run again')).toHaveAttribute('title', describeMissing('older', 'en'));
    await ui.button('Continue in the sandbox').click();
    await expect(page.getByRole('dialog')).toContainText('from the end of the run');
    await expect(page.getByRole('dialog').getByRole('button', { name: 'Run again' })).toBeHidden();
  });
});
