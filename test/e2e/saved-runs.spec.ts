import { copyFileSync, existsSync, mkdirSync, readFileSync, rmdirSync } from 'node:fs';
import { expect } from '@playwright/test';
import { formatCommandLine } from '#core/host/command-line.ts';
import { getBuiltPath } from '#core/host/entries.ts';
import { EXAMPLE_APPLICATION } from '#core/lab-api/verify-contract.ts';
import { EXTERNAL_APP } from '../support/lab/lab-user.ts';
import { readEntries } from '../support/snapshot/edit-archive.ts';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';
import { StepControl } from './pages/step-control.ts';
import { SEARCH_TIMEOUT_MS } from './pages/verify-page.ts';

test('does not take another file of the same name for the previous run', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  await lab.user.commitRoutinely(await lab.user.startProducer('own-run'), 1);
  await lab.quit();
  await lab.launch();
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.goTo('Sandbox');
  const path = test.info().outputPath('fencepost-run-1.fence');
  copyFileSync(new URL('../fixtures/snapshots/zombie-is-fenced.fence', import.meta.url), path);
  await lab.call('snapshots.open', { path, upload: null });
  await page.reload();
  await ui.button('Open that run').click();
  await expect(page.getByRole('main')).toContainText('own-run');
});

test('continues from the last visit, and starts afresh as on the first launch', async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  const card = await ui.addProducer();
  for (const action of ['Send', 'Commit', 'Send']) await card.press(action);
  await expect(ui.lane('payments-1').getByRole('gridcell', { name: 'x-2' })).toBeVisible();
  await lab.quit();
  await lab.launch();
  await ui.open(lab.url);
  await expect(ui.status).toContainText(/last visit.*payment-service-1 is still open/s);
  await ui.button('Present').click();
  await expect(page.getByRole('heading', { level: 1, name: 'last visit' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('main')).not.toContainText(/unknown|epoch –|not recorded/);
  await card.press('Restart');
  await expect(ui.lane('payments-1').getByRole('gridcell', { name: 'ABORT marker' })).toBeVisible();
  await expect(ui.button('Open that run')).toBeHidden();

  await lab.user.runExternalApp();
  await ui.stepSwitch.click();
  await ui.button('Start afresh').click();
  await expect(page.getByRole('dialog')).toContainText(EXTERNAL_APP.topic);
  await Promise.all([page.waitForEvent('load'), ui.button('Delete and start afresh').click()]);
  await expect(ui.stepSwitch).not.toBeChecked();
  expect((await ui.addProducer()).id).toBe('A');
  await card.press('Send');
  await expect(ui.lane('payments-0').getByRole('gridcell', { name: 'x-1' })).toBeVisible();
  await expect(page.getByText('Earlier: not kept')).toBeHidden();
  expect((await lab.call('snapshots.listSavedRuns', null)).runs).toHaveLength(2);
});

test('ticks the topics of each place, saves on Enter, and keeps the run until it is deleted', {
  tag: '@long',
}, async ({ page, lab }) => {
  const [ui, dialog] = [new LabPage(page), new ExportDialog(page)];
  await lab.user.fence(await lab.user.startProducer());
  const file = test.info().outputPath('sandbox.fence');
  const { seq } = await lab.call('lab.describe', null);
  await lab.user.runExternalApp();
  await lab.user.playDemo('kill');
  await ui.open(lab.url);
  for (const [area, topics, fileName] of [
    ['Demo', ['demo-orders'], 'demo-recovery'],
    ['Logs', [EXTERNAL_APP.topic, 'demo-orders', 'payments'], 'demo-sandbox-run'],
    ['Sandbox', [EXTERNAL_APP.topic, 'payments'], 'the-broker-rejected'],
  ] as const) {
    await ui.goTo(area);
    await dialog.open();
    await dialog.expectTicked(topics);
    const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')]);
    expect(download.suggestedFilename()).toContain(fileName);
    const names = [...(await readEntries(await download.path())).keys()];
    expect(names.flatMap((name) => /^logs\/([^_].*)-0\/partition/.exec(name)?.[1] ?? []).sort()).toEqual(
      topics,
    );
    await download.saveAs(file);
    await expect(ui.button('Done')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(dialog.root).toBeHidden();
  }
  await page.locator('input[type="file"]').setInputFiles(file);
  await expect(new SourceMenu(page).selected('sandbox.fence')).toBeVisible();
  await dialog.open();
  await page.getByRole('checkbox', { name: 'payments' }).uncheck();
  expect((await dialog.download()).suggestedFilename()).toContain('c-committed-its-transaction');
  await dialog.close();
  await ui.goTo('Sandbox');
  await ui.rewindTo(seq);
  await dialog.openExpanded();
  await expect(dialog.root).toContainText('includes everything that has happened since');
  await dialog.root.getByLabel('Select the topics of a transactional ID').click();
  await page.getByRole('option', { name: 'payment-service-1' }).click();
  await dialog.expectTicked(['payments']);
  await dialog.root.getByLabel('Title').fill('Week 3 homework');
  await dialog.download();

  await lab.quit();
  await lab.launch();
  await ui.open(lab.url);
  await ui.goTo('Demo');
  await dialog.open();
  await expect(dialog.root).toContainText('Tick at least one topic');
  await ui.button('Show saved runs').click();
  await expect(page.getByRole('menu')).toContainText(/2 runs, .* of 128 MiB/);
  await expectNoViolations(page, 'saved runs');
  await page.getByRole('menuitem', { name: /^Week 3 homework/ }).click();
  await new StepControl(page).points.getByText('Rejected').click();
  await expect(page.getByRole('main')).toContainText('The broker rejected A’s write');
  for (const [answer, count] of [
    ['Cancel', 2],
    ['Delete', 1],
  ] as const) {
    await new SourceMenu(page).choose('Delete “Week 3 homework”');
    await ui.button(answer).click();
    await expect.poll(async () => (await lab.call('snapshots.listSavedRuns', null)).runs).toHaveLength(count);
  }
  await expect(new SourceMenu(page).selected('This lab')).toBeVisible();
});

test('asks before another broker count discards a run that cannot be saved', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  const question = page.getByRole('dialog', { name: 'This run could not be saved' });
  for (const name of ['1', '1.unfinished']) mkdirSync(`${lab.dataDirectory}/fencepost-run-${name}.fence.tmp`);
  await lab.user.runExternalApp();
  await ui.open(lab.url);
  await ui.goTo('Sandbox');
  await ui.button('1 broker').click();
  for (const name of ['Cancel', 'Restart without saving']) {
    await ui.button('Restart').click();
    await question.getByRole('button', { name }).click();
  }
  await expect(ui.button('3 of 3 brokers running')).toBeVisible();
  await expect(page.getByText('The last steps of the previous run cannot be replayed')).toBeVisible();
});

test('stores a title once the disk accepts it, and names the run with it after a kill', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  const dialog = new ExportDialog(page);
  const obstacle = `${lab.dataDirectory}/fencepost-lab.json.tmp`;
  await lab.user.runExternalApp();
  await ui.open(lab.url);
  await ui.goTo('Sandbox');
  await dialog.openExpanded();
  mkdirSync(obstacle);
  await dialog.root.getByLabel('Title').fill('Week 3');
  const warning = dialog.root.getByText('could not be saved in the data folder');
  await expect(warning).toBeVisible();
  rmdirSync(obstacle);
  await expect(warning).toBeHidden();

  lab.process.kill('SIGKILL');
  await lab.quit();
  await lab.launch();
  await ui.open(lab.url);
  await dialog.openSavedRun('Week 3');
  await dialog.expectTicked([EXTERNAL_APP.topic]);
});

test('keeps the results of a running search when it is ended, and reports where they are', async ({
  page,
  lab,
}) => {
  test.setTimeout(SEARCH_TIMEOUT_MS);
  const command = formatCommandLine([process.execPath, getBuiltPath('example.cjs'), 'faulty']);
  const target = { ...EXAMPLE_APPLICATION, command, directory: lab.dataDirectory };
  await lab.call('verify.start', { target, language: 'en', discardsResults: false });
  await expect
    .poll(async () => (await lab.call('verify.describe', null))?.hasUnsavedResults, {
      timeout: SEARCH_TIMEOUT_MS,
    })
    .toBe(true);
  let printed = '';
  lab.process.stderr?.on('data', (chunk) => {
    printed += chunk;
  });
  await lab.quit();
  await expect.poll(() => printed).toMatch(/fault search are kept in .+\.zip\n/);
  const [, path = ''] = /kept in (.+)/.exec(printed) ?? [];
  expect(readFileSync(path, 'latin1')).toContain('report.html');
  await lab.launch();
  await new LabPage(page).open(lab.url);
  await expect(page.getByText(`The results of your last fault search are in ${path}.`)).toBeVisible();
});

test('renames a killed run with the keyboard, and offers none of its notes for deletion', async ({
  page,
  lab,
}) => {
  const [ui, dialog] = [new LabPage(page), new ExportDialog(page)];
  const name = '<i>결제</i> {retry} & "kill"';
  await lab.user.killAndRestart(await lab.user.startProducer());
  await ui.open(lab.url);
  await ui.goTo('Sandbox');
  await ui.button('Add a note at this position').click();
  await page.getByRole('dialog').getByRole('textbox').fill('The restart aborts it');
  await expect.poll(() => existsSync(`${lab.dataDirectory}/fencepost-run-1.unfinished.fence`)).toBe(true);
  lab.process.kill('SIGKILL');
  await lab.quit();
  await lab.launch();
  await ui.open(lab.url);
  await dialog.openSavedRun('Producer A restarted');
  // A title that is not saved leaves the run its name.
  await dialog.root.getByLabel('Title').fill('Never mind');
  await page.keyboard.press('Escape');
  await expect(dialog.root).toBeHidden();
  expect((await lab.call('snapshots.listSavedRuns', null)).runs).toMatchObject([{ name: { title: '' } }]);

  await page.keyboard.press('s');
  await page.getByRole('menuitem', { name: /^Run again: Producer A restarted/ }).focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('textbox', { name: 'Name' })).toBeFocused();
  await expectNoViolations(page, 'rename');
  await page.keyboard.insertText(name);
  await page.keyboard.press('Enter');
  await expect(new SourceMenu(page).selected(name)).toBeFocused();
  await expect(page.getByRole('main')).toContainText(name);
  await dialog.openExpanded();
  await expect(dialog.root.getByLabel('Title')).toHaveValue(name);
  await expect(dialog.root.getByRole('region', { name: 'Notes' }).getByRole('textbox')).toHaveValue(
    'The restart aborts it',
  );
  await dialog.download();
  await expect(dialog.root.getByText('never exported')).toBeHidden();
});
