import { copyFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { EXTERNAL_APP } from '../support/lab/lab-user.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test('does not take another file of the same name for the previous run', async ({ page, lab }) => {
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
  await ui.button('Replay that run').click();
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
  await expect(ui.button('Replay that run')).toBeHidden();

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
