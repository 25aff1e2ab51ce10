import { expect, type Page, type WebSocketRoute } from '@playwright/test';
import kafkajs from 'kafkajs';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

async function createClient(page: Page, clientId: string) {
  const bootstrap = await page
    .getByText(/^127\.0\.0\.1:\d+$/)
    .first()
    .textContent();
  return new kafkajs.Kafka({
    clientId,
    brokers: [String(bootstrap)],
    logLevel: kafkajs.logLevel.NOTHING,
  });
}

async function connectProducer(page: Page, clientId: string, transactionalId?: string) {
  const producer = (await createClient(page, clientId)).producer(
    transactionalId === undefined ? {} : { transactionalId },
  );
  await producer.connect();
  return producer;
}

const RECORD = { topic: 'pay', messages: [{ key: 'k', value: 'v', partition: 0 }] };

test('explains a blocked record and a fenced write of an external client', async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  const zombie = await connectProducer(page, 'pay-old', 'pay-1');
  const transaction = await zombie.transaction();
  await transaction.send(RECORD);
  const plain = await connectProducer(page, 'plain');
  await plain.send(RECORD);
  const consumer = page.getByRole('img', { name: 'pay-0, lab consumer read_committed' });
  await expect(consumer).toHaveAccessibleName(/received 0, waits at LSO 0$/);
  await ui.lane('pay-0').getByRole('gridcell', { name: 'offset 1,' }).click();
  await expect(ui.inspector).toContainText('a transaction (pay-1) still holds the LSO at 0');

  const successor = await connectProducer(page, 'pay-new', 'pay-1');
  await successor.transaction();
  await expect(ui.inspector).toContainText('consumers both receive this record');
  await expect(consumer).toHaveAccessibleName(/received 1$/);

  await expect(transaction.send(RECORD)).rejects.toMatchObject({ code: 47 });
  await ui.rejectedCell('pay-0').click();
  await expect(ui.inspector).toContainText(/pay-old.*pay-1.*\(failed\) producerEpoch=0, currentEpoch=1/s);
  await expect(ui.inspector).not.toContainText('CRC');
  await Promise.all([zombie, plain, successor].map((producer) => producer.disconnect()));
});

test("shows a record's own timestamp, or its batch's under LogAppendTime", async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  const admin = (await createClient(page, 'admin')).admin();
  const producer = await connectProducer(page, 'sensor');
  const messages = [2019, 2020, 2021].map((year) => ({
    value: 'v',
    timestamp: String(Date.UTC(year, 5, 15)),
  }));
  await ui.goTo('Logs');
  for (const topic of ['CreateTime', 'LogAppendTime']) {
    const configEntries = [{ name: 'message.timestamp.type', value: topic }];
    await admin.createTopics({ topics: [{ topic, numPartitions: 1, configEntries }] });
    await producer.send({ topic, messages });
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('dialog').getByRole('combobox').fill(`@${topic}-0:1`);
    await page.getByRole('option', { name: `${topic}-0, offset 1` }).click();
    const time = topic === 'CreateTime' ? /^2020-06/ : /^(?!2019|202[01])\d{4}-/;
    await expect(ui.inspector.getByText(/\d\d:\d\d\.\d\d/)).toHaveText([time]);
  }
  await Promise.all([admin.disconnect(), producer.disconnect()]);
});

test('shows a failed refresh with a retry button, and a lost connection', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  let isFailing = true;
  await page.routeWebSocket(/./, (socket) => {
    const server = socket.connectToServer();
    socket.onMessage((message) =>
      server.send(isFailing ? String(message).replace('"demo.describe"', '"log.unknown"') : message),
    );
  });
  await lab.call('demo.reset', null);
  const ui = new LabPage(page);
  await ui.open(lab.url);
  const alert = page.getByRole('alert').filter({ hasText: 'A refresh failed' });
  await expect(alert).toBeVisible();
  // Clicked through a handle: a late event may refresh the view first and remove the button.
  const retry = await alert.getByRole('button', { name: 'Retry' }).elementHandle();
  isFailing = false;
  await retry?.evaluate((button: HTMLElement) => button.click());
  await expect(page.getByRole('grid').first()).toBeVisible();
  await expect(alert).toBeHidden();

  lab.process.kill('SIGKILL');
  await expect(page.getByText('disconnected', { exact: true })).toBeVisible();
});

test('draws the remaining records of a scrolled lane after DeleteRecords', async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  const producer = await connectProducer(page, 'plain');
  await producer.send({
    topic: 'pay',
    messages: Array.from({ length: 1000 }, () => ({ value: 'v', partition: 0 })),
  });
  await producer.disconnect();
  await expect(ui.lane('pay-0').getByRole('gridcell', { name: 'offset 998,' })).toBeInViewport();
  const admin = (await createClient(page, 'admin')).admin();
  await admin.connect();
  await admin.fetchTopicOffsets('pay');
  await admin.deleteTopicRecords({ topic: 'pay', partitions: [{ partition: 0, offset: '997' }] });
  await admin.disconnect();
  await expect(ui.lane('pay-0').getByRole('gridcell')).toHaveCount(3);
});

test('creates a topic with Enter and opens topics with unusual names from the palette', async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  await ui.button('Add topic').click();
  await page.getByRole('dialog').getByRole('textbox').fill('Payments');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
  const producer = await connectProducer(page, 'plain');
  for (const topic of ['Payments', 'constructor']) {
    await producer.send({ ...RECORD, topic });
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('dialog').getByRole('combobox').fill(`@${topic}`);
    await page.getByRole('option', { name: `${topic}-0` }).click();
    await expect(page.getByRole('grid', { name: `Records of ${topic}-0` })).toBeVisible();
  }
  await producer.disconnect();
});

test('shows a new topic before its dialog closes, so that the next producer uses it', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  await ui.button('Add topic').click();
  await page.getByRole('dialog').getByRole('textbox').fill('payments');
  const textAtClose = page.waitForFunction(
    () => !document.querySelector('[role=dialog]') && document.querySelector('main')?.textContent,
  );
  await page.keyboard.press('Enter');
  expect(await (await textAtClose).jsonValue()).toContain('payments');
});

test('opens one connection after the socket closes during a reconnect', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const sockets: WebSocketRoute[] = [];
  await page.clock.install();
  await page.routeWebSocket(/./, (socket) => {
    if (sockets.push(socket) === 2) socket.onMessage(() => void socket.close());
    else socket.connectToServer();
  });
  await lab.call('demo.reset', null);
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await expect(page.getByRole('grid').first()).toBeVisible();
  await sockets[0]?.close();
  await expect.poll(() => sockets.length).toBeGreaterThan(2);
  await page.clock.fastForward(10_000);
  await expect(page.getByText('disconnected', { exact: true })).toBeHidden();
  expect(sockets).toHaveLength(3);
});
