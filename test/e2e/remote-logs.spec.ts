import { expect } from '@playwright/test';
import kafkajs from 'kafkajs';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';

test('browses and exports the logs of a remote cluster', { tag: '@long' }, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.playDemo();
  await new SourceMenu(page).connectToLabBroker();

  await ui.goTo('Logs');
  const aborted = page.getByRole('row', { name: /aborted/ }).first();
  await aborted.click();
  await expect(page.getByRole('row', { name: /^\d+ [\d:. -]{12,} ABORT marker/ })).toBeVisible();
  await ui.showInLogs('Hex view');
  await expect(ui.hexView).toContainText('orders-0');
  await expect(ui.hexView.locator('header')).toContainText(/batch at offset \d+/);
  await expect(ui.hexView).not.toContainText('.log');
  await expect(page.getByRole('radio', { name: 'Offset summary' })).toBeDisabled();
  await expect(ui.inspector).not.toContainText('.log');
  await expectNoViolations(page, 'remote logs');

  await ui.expectTransactionOneClickAway();

  const dialog = new ExportDialog(page);
  await dialog.openExpanded();
  await dialog.download();
  await expect(page.getByText(/no transaction ended while/)).toBeVisible();
});

test('follows what another application does on a remote cluster', async ({ page, lab }) => {
  await lab.call('demo.reset', null);
  const ui = new LabPage(page);
  await ui.open(lab.url);
  const kafka = new kafkajs.Kafka({
    brokers: [await new SourceMenu(page).connectToLabBroker()],
    logLevel: kafkajs.logLevel.NOTHING,
  });
  const [admin, producer] = [kafka.admin(), kafka.producer({ transactionalId: 'checkout' })];
  const topic = 'com.example.checkout.inventory-reservations.dead-letters';
  await Promise.all([admin.connect(), producer.connect()]);
  const dialog = new ExportDialog(page);
  await dialog.open();
  await expect(dialog.root).toContainText(/\d of \d topic/);
  await admin.createTopics({ topics: [{ topic, numPartitions: 1 }] });
  await (await producer.transaction()).send({ topic, messages: [{ key: 'stuck', value: '' }] });

  await test.step('the export contents include a new topic', async () => {
    await expect.soft(dialog.topics).toContainText(topic);
    await dialog.close();
  });

  await test.step('times are dates, not durations since the window connected', async () => {
    await ui.goTo('Transactions');
    await expect.soft(ui.inspector).toContainText(/start time\s*\d{4}-/);
    await expect.soft(page.getByRole('row', { name: /\d{4}-\d\d-.* checkout Ongoing/ })).toBeVisible();
  });

  await test.step('the records of a deleted topic leave the screen', async () => {
    await ui.goTo('Logs');
    await ui.partition(`${topic}-0`).click();
    await expect(ui.inspector).toContainText('stuck');
    await ui.showInLogs('Hex view');
    await admin.deleteTopics({ topics: [topic] });
    await expect.soft(page.getByText(`${topic}-0 was not found`)).toBeVisible();
    await expect.soft(ui.inspector.getByText('stuck')).toHaveCount(0);
    await admin.createTopics({ topics: [{ topic, numPartitions: 1 }] });
    await expect(page.getByText('This log is empty')).toBeVisible();
    await ui.showInLogs('Hex view');
    await expect(page.getByText('Select a batch to see its bytes.')).toBeVisible();
  });
  await Promise.all([admin.disconnect(), producer.disconnect()]);
});

test('updates the export contents when a topic is replaced by one with as many partitions', async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  const kafka = new kafkajs.Kafka({
    brokers: [await ui.readBootstrap()],
    logLevel: kafkajs.logLevel.NOTHING,
  });
  const [admin, producer] = [kafka.admin(), kafka.producer()];
  await Promise.all([admin.connect(), producer.connect()]);
  await admin.createTopics({ topics: [{ topic: 'before', numPartitions: 1 }] });
  await producer.send({ topic: 'before', messages: [{ value: Buffer.alloc(512 * 1024) }] });
  await new SourceMenu(page).connectToLabBroker();
  const dialog = new ExportDialog(page);
  await dialog.open();
  await expect(dialog.topics).toContainText(/51\d(\.\d+)? KiB/);

  await admin.deleteTopics({ topics: ['before'] });
  await admin.createTopics({ topics: [{ topic: 'after', numPartitions: 1 }] });

  await expect(dialog.topics).not.toContainText(/51\d(\.\d+)? KiB/);
  await Promise.all([admin.disconnect(), producer.disconnect()]);
});

test('filters many topics by keyboard in the partition tree and the export picker', async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  const brokers = [await ui.readBootstrap()];
  const admin = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING }).admin();
  await admin.connect();
  await admin.createTopics({
    topics: Array.from({ length: 30 }, (_, i) => ({ topic: `Events.${i}`, numPartitions: 1 })),
  });
  await admin.disconnect();
  await new SourceMenu(page).connectToLabBroker();
  const filter = page.getByRole('searchbox', { name: 'Find by name' });
  const tree = page.getByRole('toolbar', { name: 'Partitions' });

  await ui.goTo('Logs');
  await filter.fill('events.27');
  await expect(tree.getByRole('button')).toHaveCount(1);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.locator('h1 + p')).toHaveText('Events.27-0');
  await filter.fill('missing');
  await expect(page.getByText('No name matches.')).toBeVisible();
  await expectNoViolations(page, 'empty partition tree');
  await page.keyboard.press('Escape');
  await expect(tree.locator('[aria-current="true"]')).toBeInViewport();
  await expect(filter).toBeInViewport();

  await ui.goTo('Groups');
  const dialog = new ExportDialog(page);
  await dialog.open();
  await dialog.expectTicked(['Events.27']);
  for (const name of ['Select all', 'Select none']) await ui.button(name).click();
  await expect(dialog.saveButton).toBeDisabled();
  await dialog.topics.getByRole('searchbox').fill('s.28');
  await expect(page.getByRole('checkbox')).toHaveCount(1);
  for (const key of ['Tab', 'Tab', 'Space']) await page.keyboard.press(key);
  await dialog.topics.getByRole('searchbox').clear();
  await dialog.expectTicked(['Events.28']);
  await dialog.close();
  await dialog.open();
  await dialog.expectTicked(['Events.28']);
  await dialog.close();
  // Selecting a cluster reloads the page.
  await page.reload();
  await dialog.open();
  await expect(dialog.root).toContainText('Tick at least one topic');
});
