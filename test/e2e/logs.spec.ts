import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { sendExternally } from '../support/lab/external-client.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test('the Logs area shows the records, markers and index entries written by the demo', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.playDemo();
  await ui.goTo('Logs');
  await ui.partition('demo-orders-0').click();
  const records = page.getByRole('grid', { name: 'Records of demo-orders-0' });
  const rows = records.getByRole('row');
  await expect(rows).toHaveCount(1 + 10);

  await test.step('inspect the fields of a COMMIT marker', async () => {
    await records
      .getByRole('row', { name: /COMMIT marker/ })
      .first()
      .click();
    await ui.showInLogs('Hex view');
    const field = page.getByRole('option', { name: /producerEpoch/ });
    await field.click();
    await expect(field).toContainText('51–52');
    await expect(page.getByText(/^The marker has producer epoch 4\./)).toBeVisible();
    // Only visible fields are rendered. The stationary pointer must not scroll the list.
    await field.press('End');
    await expect(page.getByRole('option', { selected: true, name: /^77/ })).toBeInViewport({ ratio: 1 });
    await page.getByRole('option', { name: /key\.type/ }).click();
    await expect(page.getByText(/^Type 1, COMMIT:/)).toBeVisible();
    await expect(ui.inspector).toContainText('COMMIT marker');
  });

  await test.step('inspect the aborted transaction in .txnindex', async () => {
    await page.getByRole('button', { name: '.txnindex' }).click();
    await page.getByRole('option', { name: /lastOffset/ }).click();
    await expect(page.getByText('The transaction’s ABORT marker is at offset 5.')).toBeVisible();
  });

  await test.step('filter for aborted records', async () => {
    await page.keyboard.press('Escape');
    await page.locator('h1').click();
    await page.keyboard.press('/');
    const filter = page.getByRole('searchbox', { name: 'filter' });
    await expect(filter).toBeFocused();
    await filter.fill('status:aborted');
    await expect(rows).toHaveCount(1 + 2);
    await expect(rows.nth(1)).toContainText('aborted');
    await filter.fill('status:nonsense');
    await expect(page.getByText(/is not a valid status filter\. Valid statuses/)).toBeVisible();
    await filter.press('Escape');
    await expect(rows).toHaveCount(1 + 10);
  });

  await test.step('select and sort with the keyboard', async () => {
    await rows.nth(1).click();
    await page.keyboard.press('ArrowDown');
    await expect(rows.nth(2)).toBeFocused();
    await expect(rows.nth(2)).toHaveAttribute('aria-selected', 'true');
    await page.keyboard.press('o');
    await expect(rows.nth(1)).toContainText('o-1');
  });
});

test('a record in a lane links to the record table and the hex view', async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await lab.call('topics.create', { topic: 'orders', partitions: 2 });
  const { bootstrap } = await lab.call('lab.describe', null);
  await sendExternally(Number(bootstrap.split(':')[1]), 'orders', 1);
  await ui.openSandbox();
  const lane = ui.lane('orders-1');
  const record = lane.getByRole('gridcell', { name: /orders-1, offset 0, non-transactional, key mine/ });
  await record.click();
  await page.keyboard.press('l');
  await expect(page.getByRole('grid', { name: 'Records of orders-1' })).toContainText('mine');
  await ui.openSandbox();
  await record.dblclick();
  const fields = page.getByRole('listbox', { name: /^Fields of / });
  await expect(page.getByRole('radio', { name: 'Records' })).toBeChecked();
  await expect(fields).toHaveCount(0);
  await ui.inspector.getByRole('button', { name: 'Open in hex view' }).click();
  await expect(fields).toContainText('baseOffset');
  await ui.openSandbox();
  await record.dblclick();
  await expect(page.getByRole('grid', { name: 'Records of orders-1' })).toBeVisible();
});

test.describe('a log snapshot with an open transaction', () => {
  test.use({ paths: [fileURLToPath(new URL('../fixtures/releases/0.9.0/snapshot.fence', import.meta.url))] });

  test('reports that the data ends only at its last position', async ({ page, lab }) => {
    const ui = new LabPage(page);
    const row = page.getByRole('row', { name: /open/ }).first();
    await page.goto(lab.url);
    await expect(ui.button('Continue in the sandbox')).toBeVisible();
    await ui.goTo('Logs');
    await row.click();
    await expect(ui.inspector).toContainText('when the recorded data ends');
    await ui.rewindTo(Number(await ui.slider.getAttribute('max')) - 3);
    await row.click();
    await expect(ui.inspector).toContainText('open for');
    await expect(ui.inspector).not.toContainText('when the recorded data ends');
  });
});
