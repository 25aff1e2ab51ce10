import { pathToFileURL } from 'node:url';
import { expect } from '@playwright/test';
import { DEFAULT_SETTINGS } from '../../renderer/features/sandbox/producer/producer-defaults.ts';
import { READER, ResultScripts } from '../support/lab/result-scripts.ts';
import { setList } from '../support/lab/set-list.ts';
import { expectNoViolations } from './accessibility.ts';
import { CallGate } from './call-gate.ts';
import { type LabFixture, test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';
import { RecipePage } from './pages/recipe-page.ts';
import { StepControl } from './pages/step-control.ts';
import { WhatIfPage } from './pages/what-if-page.ts';

const OWN_ID = /^With transactional.id=order-svc-c for C, billing receives ORD-3 and ORD-4 twice/;
const ORDERS = ['ORD-1', 'ORD-2'].map((key) => ({ key, value: 'paid', headers: [] }));
const KILL = /^Wherever B dies, the transaction is all or nothing/;

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

/** The consumer A reads, while C fences the zombie B. */
async function fenceZombie(lab: LabFixture): Promise<void> {
  const waitFor = (assertion: () => Promise<void>) => expect(assertion).toPass({ intervals: [20] });
  const findReader = async () => (await lab.call('producers.list', {})).value[0]?.consumption;
  await lab.call('consumers.start', READER);
  await waitFor(async () => expect((await findReader())?.hasJoined).toBe(true));
  await new ResultScripts({ call: (name, input) => lab.call(name, input), waitFor }).fenceZombie();
  await waitFor(async () => expect((await findReader())?.receivedCount).toBe(4));
}

test('answers the questions, and ends the talk, its page and its snapshot with the kept ones', {
  tag: '@long',
}, async ({ page, lab }) => {
  const [ui, whatIf, presenter] = [new LabPage(page), new WhatIfPage(page), new PresenterPage(page)];
  const dialog = new ExportDialog(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  await whatIf.open();
  await expect(page.getByText('Run an experiment first')).toBeVisible();
  await ui.button('Go to the System tab').click();
  await fenceZombie(lab);
  await whatIf.open();
  await expect(whatIf.answer.getByRole('heading')).toHaveText('billing receives each of 4 records once.');
  await expect(ui.button('Stop broker')).toBeHidden();
  await whatIf.keep(/^C has its own transactional.id/);
  await expect(whatIf.answer.getByRole('heading')).toHaveText(OWN_ID);
  await expectNoViolations(page, 'an answer');
  await whatIf.keep(/^B is killed/);
  await expect(whatIf.answer.getByRole('radio', { checked: true })).toHaveAccessibleName(
    /After PrepareCommit/,
  );
  await expectNoViolations(page, 'the kill table');

  await ui.button('Present').click();
  for (const headline of [OWN_ID, KILL]) {
    await presenter.main.getByRole('button', { name: 'Next', exact: true }).click();
    await expect(presenter.headline).toHaveText(headline);
  }
  await page.keyboard.press('ArrowLeft');
  await expect(presenter.headline).toHaveText(OWN_ID);
  await page.keyboard.press('Escape');

  const files: string[] = [];
  for (const [format, name] of [
    ['Web page', 'talk.html'],
    ['Log snapshot', 'talk.fence'],
  ] as const) {
    await ui.button('Export').click();
    await dialog.root.getByRole('radio', { name: format }).check();
    await expect(dialog.root).toContainText('The file ends with 2 What if slides.');
    const [download] = await Promise.all([
      page.waitForEvent('download', { timeout: 90_000 }),
      dialog.saveButton.click(),
    ]);
    files.push(test.info().outputPath(name));
    await download.saveAs(test.info().outputPath(name));
    await page.keyboard.press('Escape');
  }
  await page
    .locator('input[type="file"]')
    .first()
    .setInputFiles(files[1] ?? '');
  for (const address of [undefined, pathToFileURL(files[0] ?? '').href]) {
    if (address) await page.goto(address);
    await new StepControl(page).show(-1);
    await expect(page.getByRole('heading', { name: KILL })).toBeVisible({ timeout: 90_000 });
    await expect(page.getByRole('row', { name: /After PrepareCommit/ })).toContainText('2 of 2 twice');
  }
});

test('a web page does not inherit the tick for unsent records', async ({ page, lab }) => {
  const [ui, dialog] = [new LabPage(page), new ExportDialog(page)];
  await lab.call('producers.start', DEFAULT_SETTINGS);
  await setList((name, input) => lab.call(name, input), 'A', ORDERS);
  await ui.open(lab.url);
  await ui.openSandbox();
  await page.getByRole('button', { name: /^Send/ }).first().click();
  await expect(page.getByRole('main')).toContainText('stored a new record');
  await ui.button('Export').click();
  await dialog.root.getByLabel(/unsent records/).check();
  for (const name of ['Web page', 'Log snapshot']) await dialog.root.getByRole('radio', { name }).check();
  await expect(dialog.root.getByLabel(/unsent records/)).not.toBeChecked();
});

test('plays a row of the kill table live, from just before the kill', async ({ page, lab }) => {
  const [ui, whatIf, guide] = [new LabPage(page), new WhatIfPage(page), new RecipePage(page)];
  await fenceZombie(lab);
  await ui.open(lab.url);
  await ui.openSandbox();
  await whatIf.open();
  await whatIf.play(/^B is killed/);
  await expect(page.getByRole('dialog')).toContainText('B sends again what was not confirmed');
  await Promise.all([page.waitForEvent('load'), ui.button('Start').click()]);
  await expect(guide.bar).toContainText('Kill B');
  await guide.finish();
  await guide.expectStatus('ended');
  await guide.showResults();
  await expect(whatIf.answer.getByRole('heading')).toHaveText('billing receives ORD-1 and ORD-2 twice.');
});

test('stops answering when it is cancelled or left, and asks about a step', async ({ page, lab }) => {
  const gate = await CallGate.install(page);
  const [ui, whatIf] = [new LabPage(page), new WhatIfPage(page)];
  const countAnswers = () => gate.calls.filter((name) => name === 'experiments.answer').length;
  await fenceZombie(lab);
  await ui.open(lab.url);
  await ui.openSandbox();
  gate.hold('experiments.answer');
  await whatIf.open();
  await expect(whatIf.answer).toContainText('Working it out');
  await ui.button('Cancel').click();
  await expect(whatIf.answer).toContainText('Cancelled');
  gate.release();
  await ui.button('Change something else…').click();
  expect(countAnswers()).toBe(1);
  await page.getByRole('radio', { name: 'Leave out a step' }).click();
  await page.getByRole('dialog').getByRole('combobox', { name: 'Step' }).click();
  await page.getByRole('option', { name: /C commits/ }).click();
  await ui.button('Ask').click();
  await expect(whatIf.answer.getByRole('heading')).toHaveText(
    /^With “C commits” left out, .*ORD-3 and ORD-4/,
  );
});

test('a recipe’s result leads to the questions about that recipe alone', async ({ page, lab }) => {
  const [ui, whatIf, guide] = [new LabPage(page), new WhatIfPage(page), new RecipePage(page)];
  await ui.open(lab.url);
  await ui.openSandbox();
  for (const name of [/^Fence a zombie/, /^Cause a duplicate/]) {
    await ui.button('Things to try').click();
    await page.getByRole('dialog').getByRole('button', { name }).click();
    await guide.hasStep();
    await guide.finish();
  }
  await ui.button('Try a change').click();
  await whatIf.select(/idempotence\?/);
  await expect(whatIf.questions).not.toContainText('transactional.id');
  await whatIf.questions.getByLabel('Experiment').click();
  await page.getByRole('option').first().click();
  await whatIf.select(/^B has its own transactional.id/);
});
