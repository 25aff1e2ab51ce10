import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect } from '@playwright/test';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';

test('exports a log snapshot of the demo and reopens it', async ({ page, lab }) => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-pack-'));
  const file = path.join(folder, 'zombie.fence');
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.step('Start producer A').click();
  await expect(ui.step('Pause A')).toBeEnabled();

  await test.step('export while a transaction is open', async () => {
    await ui.area('Snapshots').click();
    await expect(page.getByText(/transactions? (is|are) open at export time/)).toBeVisible();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export snapshot' }).click();
    await (await download).saveAs(file);
    await expect(page.getByText(/^Saved snapshot\.fence /)).toBeVisible();
    await expect(page.getByText(/Archive verified/)).toBeVisible();
  });

  await test.step('show the checks of a changed selection instead of the saved file', async () => {
    await page.getByRole('switch', { name: /^Requests/ }).click();
    await expect(page.getByRole('heading', { name: 'Checks before export' })).toBeVisible();
  });

  await test.step('continue the demo after the export', async () => {
    await ui.goTo('Demo');
    await ui.step('Pause A').click();
    await ui.step('Start producer B').click();
    await expect(ui.step('Let B write and commit')).toBeEnabled();
  });

  await test.step('open the snapshot', async () => {
    await ui.area('Snapshots').click();
    await page.locator('input[type="file"]').setInputFiles(file);
    await expect(new SourceMenu(page).selected('zombie.fence')).toBeVisible();
    await expect(ui.inspector).toContainText('a running lab');
    await expect(ui.inspector).toContainText('--files "$(ls logs/demo-orders-0/*.log | paste -sd, -)"');
    await expect(ui.inspector).toContainText(
      'Kafka renames the partition directories with a “-stray” suffix',
    );
  });

  await test.step('browse the logs in the snapshot', async () => {
    await page.getByRole('button', { name: 'Show logs' }).click();
    await expect(page.getByRole('row', { name: /open/ }).first()).toBeVisible();
  });

  await test.step('show the recorded transaction, requests and events, not the current ones', async () => {
    await ui.goTo('Transactions');
    await expect(ui.inspector).toContainText('The transaction was still open at');
    await ui.goTo('Requests');
    await page
      .getByRole('row', { name: /InitProducerId/ })
      .first()
      .click();
    await expect(ui.inspector).toContainText('transactionTimeoutMs', { ignoreCase: true });
    await expect(page.getByRole('region', { name: 'Timeline' })).toBeVisible();
  });
  fs.rmSync(folder, { recursive: true, force: true });
});

test('the transaction trace leads from an aborted record to the bytes of its ABORT marker', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.playDemo();
  await ui.goTo('Logs');
  await page
    .getByRole('grid', { name: 'Records of demo-orders-0' })
    .getByRole('row', { name: /aborted/ })
    .first()
    .click();
  await page.keyboard.press('x');
  const marker = page.getByRole('button', { name: /demo-orders-0: ABORT marker at offset 7/ });
  await marker.click();
  await expect(ui.inspector).toContainText('PrepareAbort');
  await expect(ui.inspector.getByRole('listbox', { name: /^Fields of / })).toContainText('baseOffset');

  await test.step('move from the marker to PrepareAbort with the keyboard', async () => {
    await page.keyboard.press('ArrowLeft');
    await expect(page.getByRole('button', { name: /PrepareAbort/, pressed: true })).toBeFocused();
  });
  await page.keyboard.press('Escape');
  await expect(ui.inspector).toContainText('demo-orders-0 @5..6');

  await test.step('switching area clears the trace selection', async () => {
    await page.keyboard.press('x');
    await marker.click();
    await ui.area('Snapshots').click();
    await expect(ui.inspector).toContainText('demo-orders-0 @5..6');
  });
});
