import { expect } from '@playwright/test';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test('the Transactions area shows the state of a transactional ID and its __transaction_state records', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.playDemo();
  await ui.goTo('Transactions');

  const id = page
    .getByRole('grid', { name: 'Transactional IDs' })
    .getByRole('row', { name: /demo-order-service/ });
  await expect(id).toContainText('CompleteCommit');
  await id.click();
  await expect(ui.inspector).toContainText('B fenced A');
  await expect(ui.inspector).toContainText('kafka-transactions.sh');

  const records = page.getByRole('grid', { name: /^__transaction_state-\d+$/ }).getByRole('row');
  await expect(records).toHaveCount(1 + 11);
  const newestFirst = [
    'CompleteCommit',
    'PrepareCommit',
    'Ongoing',
    'Empty',
    'CompleteAbort',
    'PrepareAbort',
    'Ongoing',
  ];
  for (const [i, state] of newestFirst.entries()) await expect(records.nth(i + 1)).toContainText(state);
  await expect(records.nth(2)).toContainText('demo-orders-0');

  await records.nth(1).dblclick();
  await expect(page.getByRole('heading', { level: 1, name: 'Logs' })).toBeVisible();
  await expect(page.getByRole('grid', { name: /^Records of __transaction_state-/ })).toBeVisible();
});

test('a transaction of the sandbox spans two partitions', async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  const producer = await ui.addProducer();
  for (const name of ['Send', 'Send', 'Commit']) await producer.press(name);
  for (const partition of ['payments-0', 'payments-1'])
    await expect(ui.lane(partition).getByRole('gridcell', { name: /COMMIT/ })).toBeVisible();
  await ui.goTo('Transactions');
  await expect(page.getByRole('row', { name: /PrepareCommit/ })).toContainText('payments-0, payments-1');
});
