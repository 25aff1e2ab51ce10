/** The table of records with ordinary data: long keys, JSON values and timestamps. */
import fs from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import kafkajs from 'kafkajs';
import { getLaunchOptions } from '../support/system/browser.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

const FAMILIES: Record<string, string[]> = JSON.parse(
  fs.readFileSync(new URL('../fixtures/text-families.json', import.meta.url), 'utf8'),
);
const EIGHT_COLUMNS = ['offset', 'time', 'status', 'key', 'value', 'PID', 'epoch', 'seq'];
const START_MS = Date.parse('2024-03-05T09:08:07.006+09:00');
const DAY_MS = 86_400_000;

test.use({
  viewport: { width: 1366, height: 768 },
  timezoneId: 'Asia/Seoul',
  // A scrollbar takes width from the columns.
  launchOptions: { ...getLaunchOptions(), ignoreDefaultArgs: ['--hide-scrollbars'] },
});

/** Runs in the page. Returns the characters of each element that no ancestor clips. */
function readVisible(elements: Element[]): string[] {
  return elements.map((element) => {
    let visible = '';
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const clips: DOMRect[] = [];
      for (let box = node.parentElement; box; box = box.parentElement)
        if (getComputedStyle(box).overflowX !== 'visible') clips.push(...box.getClientRects());
      const range = document.createRange();
      for (const [at, character] of (node.textContent ?? '').split('').entries()) {
        range.setStart(node, at);
        range.setEnd(node, at + 1);
        const { left, right } = range.getBoundingClientRect();
        if (clips.every((clip) => left >= clip.left - 1 && right <= clip.right + 1)) visible += character;
      }
    }
    return visible.trim();
  });
}

const findTable = (page: Page) => page.getByRole('grid', { name: /^(Records|Batches) of / });
const readTitles = (table: Locator) => table.getByRole('columnheader').evaluateAll(readVisible);

async function readColumn(table: Locator, title: string): Promise<string[]> {
  const index = (await readTitles(table)).indexOf(title);
  return table.locator(`tr[aria-selected] > td:nth-child(${index + 1})`).evaluateAll(readVisible);
}

function createOrder(index: number) {
  return {
    key: `customer-account-of-the-shop-${1000 + index}-eu`,
    value: `{"eventType":"OrderCreated","orderId":"ORD-${88_000 + index}","amount":17900,"currency":"KRW"}`,
    timestamp: String(START_MS + index),
  };
}

/** Commits the messages to the only partition of a topic, in one batch. */
async function commit(ui: LabPage, topic: string, messages: kafkajs.Message[]) {
  const kafka = new kafkajs.Kafka({
    brokers: [await ui.readBootstrap()],
    logLevel: kafkajs.logLevel.NOTHING,
  });
  const producer = kafka.producer({ transactionalId: 'tx-orders-b6589fc6-ab0d-c82c-f120-99d1c2d40ab9-0' });
  await producer.connect();
  const transaction = await producer.transaction();
  await transaction.send({ topic, messages });
  await transaction.commit();
  await producer.disconnect();
}

async function openLog(ui: LabPage, page: Page, topic: string): Promise<Locator> {
  await ui.goTo('Logs');
  await ui.partition(`${topic}-0`).click();
  await expect(page.getByRole('grid', { name: `Records of ${topic}-0` })).toContainText('COMMIT marker');
  return findTable(page);
}

test('shows the time of each record, marker and batch, and jumps to it', async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await lab.call('topics.create', { topic: 'orders', partitions: 1 });
  const kafka = new kafkajs.Kafka({
    brokers: [await ui.readBootstrap()],
    logLevel: kafkajs.logLevel.NOTHING,
  });
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic: 'orders', messages: [0, 1, 2].map(createOrder) });
  await producer.send({ topic: 'orders', messages: [{ value: 'timeless', timestamp: '-1' }] });
  await producer.disconnect();
  await ui.goTo('Logs');
  await ui.partition('orders-0').click();
  const table = findTable(page);
  const jumpTo = async (time: string, offset: number) => {
    await page.getByRole('searchbox', { name: 'Jump to an offset or a time' }).fill(time);
    await page.keyboard.press('Enter');
    await expect(ui.inspector).toContainText(`Record at offset ${offset}`);
  };
  await expect
    .poll(() => readColumn(table, 'time'))
    .toEqual(['unknown', '09:08:07.008', '09:08:07.007', '09:08:07.006']);
  await table.getByRole('row', { name: 'timeless' }).click();
  await expect(ui.inspector).toContainText(/time\s*unknown/);
  await jumpTo('09:08:07.007', 1);
  await expect(ui.inspector).toContainText(/2024-03-05 09:08:07\.007.*codec/s);

  await test.step('rows of several days have dates', async () => {
    const startMs = Date.now();
    await commit(ui, 'orders', [{ ...createOrder(4), timestamp: String(START_MS + DAY_MS) }]);
    await expect(table).toContainText('COMMIT marker');
    const [markerTime = '', recordTime = ''] = await readColumn(table, 'time');
    expect(recordTime).toBe('2024-03-06 09:08:07.006');
    expect(Date.parse(`${markerTime}+09:00`)).toBeGreaterThan(startMs - 1000);
    expect(await readTitles(table)).toEqual(EIGHT_COLUMNS);
    await jumpTo(recordTime, 4);
    await table.getByRole('row', { name: 'COMMIT marker' }).click();
    await expect(ui.inspector).toContainText(markerTime);
    await ui.showInLogs('Batches');
    await expect
      .poll(() => readColumn(table, 'time'))
      .toEqual([markerTime, recordTime, 'unknown', '2024-03-05 09:08:07.008']);
  });
});

test('gives different keys and values different labels', { tag: '@long' }, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  for (const [index, [family, texts]] of Object.entries(FAMILIES).entries()) {
    const count = new Set(texts).size;
    const countLabels = (labels: string[]) => new Set(labels.slice(-texts.length)).size;
    const messages = texts.map((text) => ({ key: text, value: text }));
    await lab.call('topics.create', { topic: `list${index}`, partitions: 1 });
    await commit(ui, `list${index}`, messages);
    const table = await openLog(ui, page, `list${index}`);
    await table.getByRole('row', { name: /^0 / }).click();
    expect.soft((await readTitles(table)).slice(0, 8), family).toEqual(EIGHT_COLUMNS);
    for (const title of ['key', 'value'])
      expect.soft(countLabels(await readColumn(table, title)), `${title}s of ${family}`).toBe(count);
    const listed = ui.inspector.locator('.records .value');
    await listed.last().scrollIntoViewIfNeeded();
    await expect.poll(async () => countLabels(await listed.evaluateAll(readVisible)), family).toBe(count);
  }
});

test('gives the value the free width, and keeps its words while scrolling', async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  const orders = Array.from({ length: 900 }, (_, index) => createOrder(index));
  await lab.call('topics.create', { topic: 'orders', partitions: 1 });
  await commit(ui, 'orders', orders.slice(0, 1));
  const table = await openLog(ui, page, 'orders');
  await commit(ui, 'orders', orders.slice(1));
  await table.getByRole('row', { name: /^899 / }).click();
  const readValues = async () => (await readColumn(table, 'value')).filter((label) => label.includes('…'));
  await expect.poll(readValues).toContainEqual(expect.stringMatching(/88899/));
  const readShapes = async () => [...new Set((await readValues()).map((each) => each.replace(/\d/g, '0')))];
  const shapes = await readShapes();
  expect(shapes).toHaveLength(1);
  await page.keyboard.press('End');
  await expect.poll(readValues).toContainEqual(expect.stringMatching(/88000/));
  expect(await readShapes()).toEqual(shapes);

  await test.step('in half of a screen, also with a filter', async () => {
    await page.setViewportSize({ width: 683, height: 768 });
    for (const filter of ['', 'status:committed']) {
      await page.getByRole('searchbox', { name: 'filter' }).fill(filter);
      await expect.poll(async () => (await readTitles(table)).slice(0, 5)).toEqual(EIGHT_COLUMNS.slice(0, 5));
      await expect.poll(readValues).toContainEqual(expect.stringMatching(filter ? /88899/ : /88010/));
    }
  });

  await page.setViewportSize({ width: 2560, height: 1080 });
  await expect.poll(() => readColumn(table, 'value')).toContain(orders[899]?.value);
  expect(await readTitles(table)).toContain('transactional.id');
});

test('keeps the transactional ID of the built-in producer whole', async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await ui.openSandbox();
  const producer = await ui.addProducer();
  for (const name of ['Send', 'Send', 'Commit']) await producer.press(name);
  const table = await openLog(ui, page, 'payments');
  await table.getByRole('row', { name: /^0 / }).click();
  await expect(ui.inspector).toBeVisible();
  expect((await readTitles(table)).slice(0, 9)).toEqual([...EIGHT_COLUMNS, 'transactional.id']);
  expect(await readColumn(table, 'transactional.id')).toEqual(['payment-service-1', 'payment-service-1']);
});
