import { expect, type Page } from '@playwright/test';
import { createLaggingGroup } from '../support/lab/lagging-group.ts';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test.use({ viewport: { width: 1366, height: 768 } });
test.beforeEach(({ page, lab }) => new LabPage(page).open(lab.url));

async function runClient(page: Page) {
  const bootstrap = await page.getByRole('banner').getByText(/:\d+$/).textContent();
  return createLaggingGroup(bootstrap ?? '');
}

test('Groups shows members and the composition of the lag, and links to the log', { tag: '@long' }, async ({
  page,
}) => {
  const ui = new LabPage(page);
  await ui.goTo('Groups');
  await expect(page.getByText('No consumer groups yet')).toBeVisible();
  const consumer = (await runClient(page)).consumer({ groupId: 'billing', maxWaitTimeInMs: 100 });
  try {
    await consumer.subscribe({ topic: 'payments' });
    await consumer.run({ autoCommit: false, eachMessage: async () => {} });
    await expect(page.getByRole('table', { name: 'Members' })).toContainText(/pay-app.*payments-0/);
    await expect(page.getByRole('table', { name: 'Offsets of billing' })).toContainText(
      /3\s+\(pay-tx\).*2 records.*2 markers.*1 aborted.*1 in open transactions/,
    );
    await expectNoViolations(page, 'Groups');
  } finally {
    await consumer.disconnect();
  }
  await ui.button('Open offset 1 of payments-0 in Logs').click();
  await expect(ui.inspector).toContainText('paid-2');
});

test('Requests filters, follows and decodes requests', { tag: '@long' }, async ({ page }) => {
  const ui = new LabPage(page);
  const rows = (hasText: string) => page.getByRole('main').getByRole('row').filter({ hasText });
  await ui.goTo('Requests');
  const kafka = await runClient(page);
  await expect(rows('TxnOffsetCommit').first()).toBeVisible();
  await page.getByRole('searchbox').fill('declined');
  await expect(rows('pay-app')).toHaveCount(1);
  await rows('Produce').click();
  await expect(ui.inspector).toContainText('key=card value=declined');
  await ui.button('Clear filters').click();
  await expect(rows('TxnOffsetCommit').first()).toBeVisible();
  await expectNoViolations(page, 'Requests');
  await page.getByRole('button', { name: 'Topic All' }).click();
  await page.getByRole('checkbox', { name: 'payments' }).focus();
  await page.keyboard.press('Escape');
  await ui.inspector.getByRole('radio', { name: 'Response' }).click();
  await expect(ui.inspector).toContainText('baseOffset: 4');
  await ui.inspector.getByRole('radio', { name: 'Hex view' }).click();
  await expect(ui.inspector).toContainText('correlationId');

  await ui.button('Pause list').click();
  const consumer = kafka.consumer({ groupId: 'audit', maxWaitTimeInMs: 100, heartbeatInterval: 100 });
  try {
    await consumer.subscribe({ topic: 'payments' });
    await consumer.run({ eachMessage: async () => {} });
    await expect(rows('SyncGroup')).toHaveCount(0);
    await ui.button('Follow new requests').click();
    await expect(rows('SyncGroup')).toBeVisible();
    await page.getByRole('switch', { name: 'Show heartbeats' }).check();
    await expect(rows('Heartbeat').first()).toBeVisible();
    await page.getByRole('switch', { name: 'Show heartbeats' }).uncheck();
    await expect(rows('Heartbeat')).toHaveCount(0);
  } finally {
    await consumer.disconnect();
  }
});

test('Requests marks a lost ACK and shows the response that the client missed', async ({ page }) => {
  const ui = new LabPage(page);
  await ui.openSandbox();
  await ui.button('Things to try').click();
  await page.getByRole('button', { name: 'Cause a duplicate' }).click();
  for (const name of ['Lose next ACK', 'Send']) await ui.button(name).click();
  await ui.goTo('Requests');
  await page.getByRole('row', { name: 'No response Fault: response lost' }).click();
  await ui.inspector.getByRole('radio', { name: 'Response' }).click();
  await expect(ui.inspector).toContainText(/the client never received it.*baseOffset: 0/s);
});

test('Escape closes a dialog or a definition and keeps the selection', { tag: '@long' }, async ({ page }) => {
  const ui = new LabPage(page);
  await runClient(page);
  await ui.goTo('Transactions');
  await expect(ui.inspector).toContainText('pay-tx');
  for (const [role, open] of [
    ['dialog', () => page.keyboard.press('?')],
    ['tooltip', () => page.locator('main [data-term="pid"]').first().focus()],
    ['tooltip', () => page.locator('main [data-term="epoch"]').first().hover()],
  ] as const) {
    await open();
    await expect(page.getByRole(role)).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole(role)).toBeHidden();
    await expect(ui.inspector).toContainText('pay-tx');
  }
  await page.keyboard.press('Escape');
  await expect(ui.inspector).toBeHidden();
});

test('Settings applies changes at once, and the navigation rail always fits', async ({ page }) => {
  const main = page.getByRole('main');
  await page.keyboard.press('ControlOrMeta+,');
  await main.getByRole('radio', { name: 'Dark' }).click();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  for (const name of ['EN', '한국어']) {
    await main.getByRole('radio', { name, exact: true }).click();
    const overflowing = await page
      .locator('nav[data-region], nav[data-region] button')
      .evaluateAll((elements) =>
        elements
          .filter((each) => each.scrollHeight > each.clientHeight || each.scrollWidth > each.clientWidth)
          .map((each) => each.textContent),
      );
    expect(overflowing).toEqual([]);
  }
  await expectNoViolations(page, 'Settings');
});
