import { expect } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('adds, applies, releases and clears faults', async ({ page, lab }) => {
  const ui = new LabPage(page);
  const banner = page.getByRole('region', { name: 'Active faults' });
  await ui.open(lab.url);
  await ui.openSandbox();
  const producer = await ui.addProducer();
  await ui.showOptions();
  await producer.press('Send');
  await expect(ui.status).toContainText('stored a new record');
  await ui.button('More faults').click();
  await page.getByLabel('API', { exact: true }).click();
  await expect(page.getByRole('option')).toHaveText([
    'Any API',
    'InitProducerId',
    'Produce',
    'EndTxn',
    'ApiVersions',
    'FindCoordinator',
    'Metadata',
  ]);
  await page.getByRole('option', { name: 'EndTxn' }).click();
  await expect(page.getByRole('dialog').getByLabel('Topic')).toHaveCount(0);
  await page.getByLabel('Fault type', { exact: true }).click();
  await page.getByRole('option', { name: 'Hold until delivered' }).click();
  await ui.button('Add fault').click();
  for (const name of ['Commit', 'Lose next ACK', 'Kill', 'Restart']) await producer.press(name);
  await expect(ui.button('Lose next ACK')).toHaveAttribute('aria-pressed', 'true');
  await expect(ui.message('EndTxn COMMIT')).toBeVisible();

  await ui.button('More faults').click();
  await page.getByLabel('Delay (ms)').fill('0');
  await expect(ui.button('Add fault')).toBeDisabled();
  await page.getByLabel('Fault type', { exact: true }).click();
  await page.getByRole('option', { name: 'Return an error' }).click();
  await page.getByLabel('Affected requests').click();
  await page.getByRole('option', { name: 'Randomly chosen requests' }).click();
  await expectNoViolations(page, 'fault editor');
  await ui.button('Add fault').click();
  await ui.button('+ 1 more').click();
  await expect(banner).toContainText('Request fails with NOT_LEADER_OR_FOLLOWER');
  await expectNoViolations(page, 'fault banner');

  await ui.button('Lose next ACK').click();
  await expect(banner).toContainText('1 active fault');
  await ui.goTo('Logs');
  await ui.button('Clear fault').click();
  await expect(banner).toContainText('1 message waits');
  await ui.button('Show in the sandbox').click();
  await ui.button('Deliver').click();
  await ui.goTo('Logs');
  await expect(banner).toBeHidden();
});

test('keeps every area usable after a crash, and commits after the restart', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  const producer = await ui.addProducer();
  await producer.press('Send');
  await expect(page.getByRole('gridcell', { name: /x-1/ })).toBeVisible();
  await ui.button('Crash broker').click();
  await expect(page.getByRole('banner')).toContainText('Broker crashed');
  await page.reload();
  for (const area of ['Logs', 'Transactions', 'Groups', 'Requests', 'Course', 'Sandbox']) {
    await ui.goTo(area);
    await expect(ui.button('Start broker')).toBeVisible();
    await expect(page.getByRole('alert').filter({ hasText: /./ })).toHaveText([/Broker crashed/]);
  }
  await expectNoViolations(page, 'crashed broker');
  await ui.button('Start broker').click();
  await expect(ui.button('Crash broker')).toBeEnabled();
  await producer.press('Commit');
  await expect(page.getByRole('gridcell', { name: /COMMIT/ })).toBeVisible();
  expect(await page.pageErrors()).toEqual([]);
});
