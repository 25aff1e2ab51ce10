/** The system view leaves out no record, partition or topic without a sign. */
import { pathToFileURL } from 'node:url';
import { expect, type Locator } from '@playwright/test';
import kafkajs, { type Kafka } from 'kafkajs';
import { readReplayPage } from '../support/snapshot/replay-page.ts';
import { expectNoViolations } from './accessibility.ts';
import { expectToAddUp } from './adds-up.ts';
import { test as base, type LabFixture } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';
import { StepControl } from './pages/step-control.ts';

const viewport = { width: 1366, height: 768 };
/** The same window at 200 %. */
const ZOOMED = { width: 683, height: 384 };
const PRODUCER = { createPartitioner: kafkajs.Partitioners.DefaultPartitioner };
const topic = 'payments';

const test = base.extend<{ ui: LabPage; kafka: Kafka }>({
  ui: async ({ page, lab }, use) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    await use(ui);
  },
  kafka: async ({ lab }, use) => {
    const { bootstrap } = await lab.call('lab.describe', null);
    await use(
      new kafkajs.Kafka({
        brokers: [bootstrap],
        connectionTimeout: 30_000,
        logLevel: kafkajs.logLevel.NOTHING,
      }),
    );
  },
});

test.use({ viewport, contextOptions: { reducedMotion: 'reduce' } });

async function expectAtBothZooms(root: Locator, lab: LabFixture, at?: number): Promise<void> {
  for (const size of [ZOOMED, viewport]) {
    await root.page().setViewportSize(size);
    await expect(root.locator(size === ZOOMED ? '.system.stacked' : '.system')).toBeVisible();
    await expect(root.getByRole('grid').first()).toBeAttached();
    await expectToAddUp(root, lab, { at });
  }
}

/** Spreads numbered records over the partitions. Their timestamps decrease, so that their order differs from that of the offsets. */
async function produce(kafka: Kafka, partitions: number, from: number, until: number): Promise<void> {
  const producer = kafka.producer(PRODUCER);
  const nowMs = Date.now();
  const messages = Array.from({ length: until }, (_, n) => ({
    key: `k-${n + 1}`,
    value: 'v',
    partition: n % partitions,
    timestamp: String(nowMs - n),
  }));
  await producer.connect();
  await producer.send({ topic, messages: messages.slice(from) });
  await producer.disconnect();
}

for (const partitions of [1, 2, 5, 50])
  for (const hasConsumer of [false, true])
    test(`accounts for 0 to 5,000 records on ${partitions} partitions, ${hasConsumer ? 'with' : 'without'} a consumer`, async ({
      page,
      lab,
      ui,
      kafka,
    }) => {
      const main = page.getByRole('main');
      await lab.call('topics.create', { topic, partitions });
      if (hasConsumer) await ui.button('Add consumer').click();
      const card = hasConsumer ? ui.client('A') : main.getByRole('region', { name: 'read_committed' });
      let sent = 0;
      for (const count of [0, 1, 4, 5, 40, 5000]) {
        if (count > 0) await produce(kafka, partitions, sent, count);
        sent = count;
        await expect(card).toContainText(`${count.toLocaleString('en')} rec`);
        await expectAtBothZooms(main, lab);
        await expect(main.getByRole('grid')).toHaveCount(Math.min(4, partitions));
        if (count > 5) continue;
        await expect(card.getByRole('listitem')).toHaveCount(count);
        if (count === 5) await expect(ui.lane(`${topic}-${4 % partitions}`)).toBeAttached();
      }
      const lane = main.locator('.lane').first();
      await lane.getByRole('button', { name: 'earlier offsets' }).click();
      await expect(lane).toContainText('later offset');
      await expectToAddUp(main, lab);
      await lane.locator('[role="gridcell"][tabindex="0"]').press('Home');
      await expect(lane.locator(':focus')).toBeInViewport();
      await expectToAddUp(main, lab);
      if (partitions === 2) await expectNoViolations(page, 'omitted records');
      await card.getByRole('button', { name: 'earlier' }).click();
      await expect(page.getByRole('tab', { name: 'Logs', selected: true })).toBeVisible();
      await expect(ui.inspector).toContainText(/k-\d+/);
    });

for (const partitions of [2, 5])
  test(`accounts for a run on ${partitions} partitions that is stepped, presented, replayed and exported`, {
    tag: partitions === 2 ? '@long' : [],
  }, async ({ page, lab, ui, kafka }) => {
    const main = page.getByRole('main');
    await lab.call('topics.create', { topic, partitions });
    const process = await lab.user.startProducer();
    await lab.user.commitRoutinely(process, 1);
    await lab.user.killAndRestart(process);
    const uncommitted = main.getByRole('region', { name: 'read_uncommitted' });
    await expect(uncommitted).toContainText(/\bcommitted.+aborted/s);
    await expectToAddUp(main, lab);
    await expect(uncommitted).not.toContainText('earlier');

    await produce(kafka, partitions, 0, 1200);
    await expect(uncommitted).toContainText(/1,20\d records/);
    await lab.call('producers.setRecords', { process, count: 1 });
    await ui.selectClient('A');
    await ui.button('Send').click();
    await expect(main.getByRole('gridcell', { name: ', open,' })).toBeAttached();
    for (const control of [ui.stepSwitch, ui.button('Commit'), ui.button('Deliver next')])
      await control.click();
    await expect(ui.message('WriteTxnMarkers COMMIT')).toBeVisible();
    await expectAtBothZooms(main, lab);

    const dialog = new ExportDialog(page);
    const [html, fence] = [test.info().outputPath('run.html'), test.info().outputPath('run.fence')];
    await dialog.open();
    for (const [name, path] of Object.entries({ 'Web page': html, 'Log snapshot': fence })) {
      await dialog.root.getByRole('radio', { name }).click();
      await (await dialog.download()).saveAs(path);
    }
    await dialog.close();
    const { steps } = readReplayPage(html);

    const presenter = new PresenterPage(page);
    await presenter.open();
    await expectAtBothZooms(presenter.main, lab);
    await presenter.press('PageUp');
    await expectAtBothZooms(presenter.main, lab, steps.at(-2)?.seq);
    await page.keyboard.press('p');

    await page.locator('input[type="file"]').setInputFiles(fence);
    await new StepControl(page).show(-1);
    await expectAtBothZooms(main, lab);

    await page.goto(pathToFileURL(html).href);
    for (const [index, { seq }] of steps.entries()) {
      await expect(page.getByRole('navigation')).toContainText(`Step ${index + 1} of`);
      await expectToAddUp(main, lab, { at: seq });
      await page.keyboard.press('ArrowRight');
    }
    await expectAtBothZooms(main, lab);
    await expect(main.getByRole('grid')).toHaveCount(Math.min(4, partitions));
  });

test('counts the lanes that are scrolled out of view, and scrolls to them', { tag: '@long' }, async ({
  page,
  lab,
  ui,
  kafka,
}) => {
  await page.setViewportSize({ ...viewport, height: 620 });
  await lab.call('topics.create', { topic, partitions: 4 });
  await produce(kafka, 4, 0, 4);
  const last = ui.lane(`${topic}-3`).getByRole('gridcell', { name: 'k-4' });
  await expect(last).toBeAttached();
  await expect(last).not.toBeInViewport();
  const sign = page.getByRole('button', { name: /^\+ \d partitions? out of view/ });
  await expect(sign).toBeInViewport();
  await sign.click();
  await expect(last).toBeInViewport();
  await page.setViewportSize({ ...viewport, height: 1200 });
  await expect(sign).toBeHidden();
});

test('keeps the position of a lane whose topic moves in the list', async ({ page, lab, ui, kafka }) => {
  await lab.call('topics.create', { topic, partitions: 1 });
  await produce(kafka, 1, 0, 30);
  const last = ui.lane(`${topic}-0`).getByRole('gridcell', { name: 'k-30' });
  await expect(last).toBeInViewport();
  // Svelte reorders a list in this way, after the pending scroll event has been delivered.
  await last.evaluate(async (cell) => {
    await new Promise(requestAnimationFrame);
    const section = cell.closest('section');
    section?.nextSibling?.before(section);
  });
  await expect(last).toBeInViewport();
  await expectToAddUp(page.getByRole('main'), lab);
});

test('draws the end of a lane after each long transaction that was folded', async ({
  page,
  lab,
  ui,
  kafka,
}) => {
  const main = page.getByRole('main');
  await lab.call('topics.create', { topic, partitions: 1 });
  const producer = kafka.producer({ ...PRODUCER, transactionalId: 'shop' });
  await producer.connect();
  for (const total of [300, 600, 900]) {
    const transaction = await producer.transaction();
    await transaction.send({
      topic,
      messages: Array.from({ length: 300 }, () => ({ key: 'k', value: 'v' })),
    });
    await expect(main.getByRole('region', { name: 'read_uncommitted' })).toContainText(`${total} records`);
    await transaction.commit();
    await expect(main.getByRole('region', { name: 'read_committed' })).toContainText(`${total} records`);
    await expect(
      ui
        .lane(`${topic}-0`)
        .getByRole('gridcell', { name: /COMMIT/ })
        .last(),
    ).toBeInViewport();
    await expectToAddUp(main, lab);
  }
  await producer.disconnect();
});

test('shows both isolation levels again after a consumer has left', async ({ page, lab, ui, kafka }) => {
  await lab.call('topics.create', { topic, partitions: 1 });
  await expect(ui.lane(`${topic}-0`)).toBeAttached();
  const cards = page.getByRole('region', { name: /^read_(un)?committed$/ });
  const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 });
  await consumer.subscribe({ topic });
  await consumer.run({ eachMessage: async () => undefined });
  await expect(cards).toHaveCount(0);
  await consumer.disconnect();
  await expect(cards).toHaveCount(2);
});

test('opens the topic of the headline after a relaunch', async ({ lab, ui, kafka }) => {
  for (const name of ['balances', topic]) await lab.call('topics.create', { topic: name, partitions: 1 });
  const producer = kafka.producer({ ...PRODUCER, transactionalId: 'shop', transactionTimeout: 600_000 });
  await producer.connect();
  await (await producer.transaction()).send({ topic, messages: [{ value: 'v' }] });
  await producer.disconnect();
  await lab.quit();
  await lab.launch();
  await ui.open(lab.url);
  await expect(ui.status).toContainText(/last visit.*shop/s);
  await expect(ui.lane(`${topic}-0`)).toBeVisible();
});

test('the inspector counts the rejected writes that it does not list', async ({ page, ui, lab, kafka }) => {
  await lab.call('topics.create', { topic, partitions: 1 });
  await lab.call('faults.add', {
    match: { api: 'Produce' },
    action: { kind: 'error', error: 'INVALID_RECORD' },
    when: { kind: 'always' },
  });
  const producer = kafka.producer(PRODUCER);
  await producer.connect();
  for (let count = 0; count < 53; count++)
    await expect(producer.send({ topic, messages: [{ value: 'v' }] })).rejects.toThrow();
  await producer.disconnect();
  await page.getByRole('gridcell', { name: /rejected with/ }).click();
  await expect(ui.inspector.getByRole('button', { name: /payments-0 #/ })).toHaveCount(50);
  await expect(ui.inspector.locator('[data-omitted]')).toHaveText('+ 3 more');
});

test('the inspector counts a consumer’s earlier records', async ({ ui, lab, kafka }) => {
  await lab.call('topics.create', { topic, partitions: 1 });
  await produce(kafka, 1, 0, 300);
  await ui.button('Add consumer').click();
  await expect(ui.client('B')).toContainText('300');
  await ui.showOptions();
  await ui.button('Output and details').click();
  const table = ui.inspector.getByRole('table', { name: /300/ });
  await expect(table).toBeVisible();
  const shown = await table.locator('tbody tr').count();
  await expect(ui.inspector.locator('[data-omitted]')).toHaveText(`+ ${300 - shown} earlier`);
});
