import path from 'node:path';
import { expect } from '@playwright/test';
import { createLaggingGroup } from '../support/lab/lagging-group.ts';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';

test.describe('an opened directory', () => {
  test.use({ paths: [path.resolve('test/fixtures/log-dirs/txn-basic')] });

  test('explains a pasted exception and links to the evidence', async ({ page, lab }) => {
    const ui = new LabPage(page);
    await page.goto(lab.url);
    await expect(ui.partition('orders-2')).toBeVisible();
    await ui.goTo('Doctor');
    await expect(page.getByText('Kafka does not store rejected requests')).toBeVisible();
    await page.getByRole('tab', { name: 'Error' }).click();
    const input = page.getByRole('textbox', { name: /^Exception/ });
    await input.fill('java.lang.NullPointerException');
    await expect(page.getByText('Error not recognised')).toBeVisible();
    await input.fill('[Producer transactionalId=tx-timeout] ProducerFencedException');
    await expect(page.getByRole('article').getByRole('heading')).toHaveText([
      /Found\s*Transaction timeout/,
      /Possible\s*The end of a transaction/,
      /Ruled out\s*Another instance/,
    ]);
    await expectNoViolations(page, 'Doctor');
    await page.getByRole('button', { name: /^PrepareAbort/ }).click();
    await expect(ui.inspector).toContainText('tx-timeout');

    await ui.goTo('Doctor');
    await input.fill('org.apache.kafka.common.errors.RecordDeserializationException: at offset 4');
    await expect(page.getByText('Doctor has no explanation for it')).toBeVisible();
    await ui.button('The record that always fails').click();
    await expect(page.getByRole('heading', { level: 1 })).toContainText('the listener throws');
  });

  test('marks the blocked partition, names its transaction and links to the record', async ({
    page,
    lab,
  }) => {
    const ui = new LabPage(page);
    // The table needs room for the transactional ID beside these values.
    await page.setViewportSize({ width: 1600, height: 900 });
    await page.goto(lab.url);
    await expect(ui.partition('orders-2')).toHaveAccessibleDescription(/^Blocked LSO LEO \d+$/);
    await expect(page.getByRole('row', { name: /^23 [\d:.]+ ABORT marker/ })).toContainText('tx-b');
    await ui.partition('orders-2').click();
    await expect(page.getByRole('note', { name: 'Blocked LSO' })).toContainText('tx-open (PID 6, epoch 0)');
    await expectNoViolations(page, 'Logs');

    await ui.button('Show diagnosis').click();
    await expect(ui.inspector).toBeHidden();
    await expect(page.getByRole('article', { name: /^Fenced producer|^Abort followed by/ })).toHaveCount(2);
    await expect(ui.button('Abort…')).toHaveCount(0);
    await expectNoViolations(page, 'Doctor');
    await ui.button('First record: orders-2 @4').click();
    await expect(ui.inspector).toContainText('tx-open');
    await expect(page.getByRole('row', { selected: true })).toBeInViewport();

    await test.step('a narrow panel shortens its subtitle, not its choice of views', async () => {
      await page.setViewportSize({ width: 1366, height: 768 });
      const views = page.getByRole('radiogroup', { name: 'View', exact: true });
      const overflow = await views.evaluate((element) => {
        const text = document.createRange();
        text.selectNodeContents(element);
        return text.getBoundingClientRect().width - element.getBoundingClientRect().width;
      });
      expect(overflow).toBeLessThanOrEqual(0);
    });
  });
});

test.describe('two findings of one kind', () => {
  test.use({ paths: [path.resolve('test/fixtures/log-dirs/txn-tv1/data')] });

  test('share a row, and show their commands on request', async ({ page, lab }) => {
    const ui = new LabPage(page);
    await page.goto(lab.url);
    await expect(ui.partition('orders-2')).toBeVisible();
    await ui.goTo('Doctor');
    const findings = page.getByRole('article');
    await expect(findings).toHaveCount(2);
    await page.getByText('Fenced producer 2 findings').click();
    await expect(findings).toHaveCount(4);
    const command = findings.nth(1).locator('details code');
    await expect(command).toBeHidden();
    await findings.nth(1).getByText('Kafka command').click();
    await expect(command).toBeVisible();

    await findings.nth(1).getByRole('button', { name: /@\d/ }).first().click();
    await expect(findings).toHaveCount(0);
    await ui.goTo('Doctor');
    await expect(findings, 'the group is still open').toHaveCount(4);
  });
});

test('aborts an open transaction after a preview and confirmation', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  await lab.call('demo.reset', null);
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.goTo('Doctor');
  await expect(page.getByText('No problems found')).toBeVisible();
  await ui.button('Verify all files').click();
  await expect(ui.button('Verify all files')).toBeHidden();
  await expect(page.getByText('No problems found')).toBeVisible();

  await createLaggingGroup(String(await page.getByRole('banner').getByText(/:\d+$/).textContent()));
  await ui.button('Check again').click();
  const blocked = page.getByRole('article', { name: 'Blocked LSO' });
  await blocked.getByRole('button', { name: 'Abort…' }).click();
  await expect(page.getByRole('dialog')).toContainText(
    'The coordinator aborts the open transaction of the transactional ID pay-tx',
  );
  await expectNoViolations(page, 'Abort');
  await ui.button('Abort transaction').click();
  await expect(page.getByText('The transaction was aborted.')).toBeVisible();
  await expect(page.getByRole('article', { name: 'Fenced producer' })).toBeVisible();
  await expect(blocked).toBeHidden();
});

test.describe('a single partition', () => {
  test.use({ paths: [path.resolve('test/fixtures/log-dirs/txn-basic/data/orders-0')] });

  test('resumes after a lost connection, reports incomplete checks and follows the source', {
    tag: '@long',
  }, async ({ page, lab }) => {
    const ui = new LabPage(page);
    let dropsDiagnosis = false;
    await page.routeWebSocket(/./, (socket) => {
      const server = socket.connectToServer();
      socket.onMessage((message) => {
        if (!dropsDiagnosis || !message.includes('doctor.diagnose')) return server.send(message);
        dropsDiagnosis = false;
        void socket.close();
      });
    });
    await page.goto(lab.url);
    await expect(new SourceMenu(page).selected('orders-0')).toBeVisible();
    await ui.goTo('Doctor');
    const partial = page.getByText('some checks are incomplete');
    await expect(partial).toBeVisible();

    dropsDiagnosis = true;
    const reconnected = page.waitForEvent('websocket');
    await ui.button('Check again').click();
    await reconnected;
    await expect(partial).toBeVisible();

    await new SourceMenu(page).choose(/^This lab/);
    await expect(page.getByText('No problems found')).toBeVisible();
  });
});
