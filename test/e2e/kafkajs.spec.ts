import { expect } from '@playwright/test';
import kafkajs from 'kafkajs';
import { defineExternalClientTests } from './external-client-tests.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test.describe('kafkajs', () => {
  test('keeps the shown topic when an admin client creates another', { tag: '@long' }, async ({
    page,
    lab,
  }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    const admin = new kafkajs.Kafka({
      brokers: [await ui.readBootstrap()],
      connectionTimeout: 30_000,
    }).admin();
    await admin.createTopics({ topics: [{ topic: 'orders' }] });
    await expect(ui.lane('orders-0')).toBeAttached();
    await admin.createTopics({ topics: [{ topic: 'audit' }] });
    await admin.disconnect();
    await expect(page.getByRole('region', { name: 'Topic audit' })).toBeVisible();
    await expect(ui.lane('orders-0')).toBeAttached();
  });

  test('keeps the details of a consumer inside its card', async ({ page, lab }) => {
    await page.setViewportSize({ width: 1366, height: 768 });
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    await lab.call('topics.create', { topic: 'news', partitions: 1 });
    const consumer = new kafkajs.Kafka({
      brokers: [await ui.readBootstrap()],
      connectionTimeout: 30_000,
      logLevel: kafkajs.logLevel.NOTHING,
    }).consumer({ groupId: 'readers', maxWaitTimeInMs: 100 });
    await consumer.subscribe({ topic: 'news' });
    await consumer.run({ eachMessage: async () => undefined });
    await ui.selectClient('A');
    await ui.showOptions();
    const details = ui.client('A').locator('dl');
    await expect(details).toContainText('not reported by the client');
    expect(await details.evaluate((list) => list.scrollWidth - list.clientWidth)).toBe(0);
    await consumer.disconnect();
  });

  test('folds an admin client that has left, apart from a lab process with its client.id', async ({
    page,
    lab,
  }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    const brokers = [await ui.readBootstrap()];
    const admin = new kafkajs.Kafka({ clientId: 'shop-A', brokers, connectionTimeout: 30_000 }).admin();
    await admin.listTopics();
    await admin.disconnect();
    await ui.addProducer({ name: 'shop' });
    await expect(ui.clients).toHaveText([/Producer A/]);
    await page
      .getByRole('region', { name: 'Broker' })
      .getByText('1 other client has disconnected')
      .press('Enter');
    await expect(ui.clients).toHaveText([/Producer A/, /shop-A/]);
  });

  test('turns from a selected lab producer to a program that commits and ends', async ({ page, lab }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    for (const name of ['shop', 'refund']) await ui.addProducer({ name });
    await ui.selectClient('A');
    await ui.client('A').getByRole('button', { name: 'Kill', exact: true }).click();
    await expect(ui.status).toContainText('killed');
    const kafka = new kafkajs.Kafka({
      brokers: [await ui.readBootstrap()],
      connectionTimeout: 30_000,
      logLevel: kafkajs.logLevel.NOTHING,
    });
    const producer = kafka.producer({ transactionalId: 'till' });
    await producer.connect();
    const transaction = await producer.transaction();
    await transaction.send({ topic: 'sales', messages: [{ key: 'own', value: 'paid', partition: 0 }] });
    await transaction.commit();
    await producer.disconnect();
    // The commit waits until the kill has been read, and no event follows it.
    await expect(ui.status).toContainText(/C committed its transaction|completed C’s commit/);
    await expect(ui.selectedClient).toContainText(/Producer C.*left/s);
    await expect(ui.lane('sales-0').getByRole('gridcell', { name: 'committed, key own' })).toBeVisible();
  });

  for (const isSelected of [false, true])
    test(`steps a new program unless an idle one's card was selected: ${isSelected}`, async ({
      page,
      lab,
    }) => {
      const ui = new LabPage(page);
      await ui.open(lab.url);
      await ui.openSandbox();
      const options = {
        brokers: [await ui.readBootstrap()],
        connectionTimeout: 30_000,
        logLevel: kafkajs.logLevel.NOTHING,
      };
      const send = async (clientId: string) => {
        const producer = new kafkajs.Kafka({ ...options, clientId }).producer();
        await producer.connect();
        await producer.send({ topic: 'sales', messages: [{ value: 'paid' }] });
        return producer;
      };
      const idle = await send('idle');
      await expect(ui.selectedClient).toContainText('Producer A');
      if (isSelected) await ui.client('A').getByRole('button', { name: 'Producer A' }).click();
      const toggle = page.getByRole('switch', { name: 'Step by step' }).last();
      await toggle.click();
      await expect(ui.status).toContainText('is on for A');
      const sent = send('own');
      if (!isSelected) {
        await expect(ui.status).toContainText('B sent a write');
        await toggle.click();
      }
      for (const producer of [await sent, idle]) await producer.disconnect();
    });

  test('shows the requests of a heavy load as a gap, and all of its records', { tag: '@long' }, async ({
    page,
    lab,
  }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    const brokers = [await ui.readBootstrap()];
    const producer = new kafkajs.Kafka({
      clientId: 'load',
      brokers,
      logLevel: kafkajs.logLevel.NOTHING,
    }).producer();
    await producer.connect();
    const send = (key: string) =>
      producer.send({ topic: 'bulk', messages: [{ key, value: 'x'.repeat(900_000), partition: 0 }] });
    await send('first');
    await ui.selectClient('A');
    await Promise.all(Array.from({ length: 40 }, () => send('next')));
    await send('last');
    await producer.disconnect();
    await expect(ui.lane('bulk-0').getByRole('gridcell', { name: 'key last' })).toHaveAccessibleName(
      /offset 41,/,
    );
    const gap = /\d+ requests from load were not recorded/;
    await page.getByRole('tab', { name: 'Sequence' }).click();
    await expect(page.getByRole('main')).toContainText(gap);
    await ui.goTo('Requests');
    await expect(page.getByRole('note')).toContainText(gap);
  });

  // kafkajs sends ApiVersions v2, which has no software name.
  defineExternalClientTests(
    'not reported by the client',
    async ({ bootstrap, clientId, requestTimeoutMs }) => {
      const producer = new kafkajs.Kafka({
        clientId,
        brokers: [bootstrap],
        requestTimeout: requestTimeoutMs,
        logLevel: kafkajs.logLevel.NOTHING,
      }).producer({ transactionalId: 'pay-1', transactionTimeout: 600_000 });
      await producer.connect();
      const transaction = await producer.transaction();
      return {
        async send(key) {
          const [metadata] = await transaction.send({
            topic: 'pay',
            messages: [{ key, value: 'paid', partition: 0 }],
          });
          return Number(metadata?.baseOffset);
        },
        commit: () => transaction.commit(),
        close: () => producer.disconnect(),
      };
    },
  );
});
