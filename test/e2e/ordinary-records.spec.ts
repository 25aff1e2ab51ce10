/** Different keys, values and names have different labels, because two equal labels read as a duplicate. */
import fs from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, type Locator, type Page } from '@playwright/test';
import kafkajs, { type Message, type Producer, type ProducerConfig } from 'kafkajs';
import { test as base, type LabFixture } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';
import { StepControl } from './pages/step-control.ts';
import { readVisibleTexts } from './visible-text.ts';

const FAMILIES: { readonly [family: string]: readonly string[] } = JSON.parse(
  fs.readFileSync(new URL('../fixtures/text-families.json', import.meta.url), 'utf8'),
);
const USES: { readonly [use: string]: (text: string) => Message } = {
  'keyless values': (value) => ({ value }),
  'values of one key': (value) => ({ key: 'till', value }),
  keys: (key) => ({ key, value: 'paid' }),
};
/** The text that all records of a case share. A cell omits it if it lacks room. */
const SHARED_TEXT = /no key|till|paid|[=\s]/g;
const EQUAL_PREVIEWS = 'a difference beyond the preview';
const OFFSET_LABEL = /@\d+$/;
const TOPIC_NAME = /^[\w.-]+$/;
/** Short enough for a test to report all of its screens before its own limit. */
const LAYOUT_TIMEOUT_MS = 15_000;
/** The other cases run only in the full tier. */
const LONG_TIER_CASES = [`${EQUAL_PREVIEWS} as keyless values`, 'topic names as names'];

const test = base.extend<{
  ui: LabPage;
  connect: (clientId: string, config?: ProducerConfig) => Promise<Producer>;
}>({
  ui: async ({ page, lab }, use) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    await use(ui);
  },
  connect: async ({ lab }, use) => {
    const brokers = [(await lab.call('lab.describe', null)).bootstrap];
    const options = { brokers, connectionTimeout: 30_000, logLevel: kafkajs.logLevel.NOTHING };
    const producers: Producer[] = [];
    await use(async (clientId, config) => {
      const producer = new kafkajs.Kafka({ ...options, clientId }).producer(config);
      producers.push(producer);
      await producer.connect();
      return producer;
    });
    for (const producer of producers) await producer.disconnect();
  },
});

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } });

const toTier = (title: string) => ({ tag: LONG_TIER_CASES.includes(title) ? '@long' : [] });

/** Retries a check of the visible texts. A failure does not end the test, so that one run reports every screen. */
async function expectVisible(screen: string, elements: Locator, check: (texts: string[]) => void) {
  await expect
    .soft(async () => check(await readVisibleTexts(elements)), screen)
    .toPass({ timeout: LAYOUT_TIMEOUT_MS });
}

function expectDistinct(labels: readonly string[], countMin: number): void {
  expect(labels).toEqual([...new Set(labels)].filter((label) => /[\p{L}\p{N}]/u.test(label)));
  expect(labels.length).toBeGreaterThanOrEqual(countMin);
}

const toLabel = (text = '') => text.replace(SHARED_TEXT, '');

function expectNoDuplicate(texts: readonly string[]): void {
  expectDistinct(texts.map(toLabel), 3);
}

/** Checks the labels of different records that are followed by a duplicate of the last one. */
function expectOneDuplicate(texts: readonly string[]): void {
  expectNoDuplicate(texts.slice(0, -1));
  expect(toLabel(texts.at(-1)), 'the duplicate').toBe(toLabel(texts.at(-2)));
}

async function locateColumn(table: Locator, title: string): Promise<Locator> {
  await expect(table.getByRole('columnheader', { name: title, exact: true })).toBeVisible();
  const titles = await table.getByRole('columnheader').allInnerTexts();
  return table.locator(`tr[aria-rowindex] > td:nth-child(${titles.indexOf(title) + 1})`);
}

/** Closes the connection in place of the next ACK, so that the producer retries without waiting for its timeout. */
function loseNextAck(lab: LabFixture) {
  return lab.call('faults.add', {
    match: { api: 'Produce' },
    action: { kind: 'disconnect', phase: 'response' },
  });
}

async function openExportedPage(page: Page): Promise<void> {
  const dialog = new ExportDialog(page);
  const file = test.info().outputPath('run.html');
  await dialog.open();
  await dialog.root.getByRole('radio', { name: 'Web page' }).click();
  await (await dialog.download()).saveAs(file);
  await page.goto(pathToFileURL(file).href);
}

for (const [family, texts] of Object.entries(FAMILIES))
  for (const [use, toMessage] of Object.entries(USES)) {
    const title = `${family} as ${use}`;
    test(
      `shows which record is stored twice: ${title}`,
      toTier(title),
      async ({ page, lab, ui, connect }) => {
        await lab.call('topics.create', { topic: 'orders', partitions: 1 });
        const producer = await connect('order-service');
        const send = (text = '') => producer.send({ topic: 'orders', messages: [toMessage(text)] });
        const cells = ui.lane('orders-0').getByRole('gridcell', { name: /, offset \d+,/ });
        const chips = page.getByRole('region', { name: 'read_committed' }).locator('.record');
        const sequenceCells = page.locator('.logs .cell > b');
        for (const text of texts.slice(0, -1)) await send(text);
        await expect(chips).toHaveCount(texts.length - 1);

        const presenter = new PresenterPage(page);
        await presenter.open();
        await presenter.main.getByRole('button', { name: 'Controls', pressed: true }).click();
        await expectVisible('the slide’s lane', cells, expectNoDuplicate);
        await expectVisible('the slide’s consumer card', chips, expectNoDuplicate);
        await loseNextAck(lab);
        await send(texts.at(-1));
        await expectVisible('the slide of the retry', sequenceCells, expectOneDuplicate);
        await ui.button('Exit').click();

        await expect(ui.status).toContainText('duplicate');
        await expectVisible('System', cells, expectOneDuplicate);
        await expectVisible('the consumer card', chips, expectOneDuplicate);
        await page.getByRole('tab', { name: 'Sequence' }).click();
        await expectVisible('Sequence', sequenceCells, expectOneDuplicate);

        await ui.goTo('Logs');
        // Logs does not mark duplicates, so the offset of a duplicate is its own.
        await expectVisible(
          'the segment map',
          page.getByRole('button', { name: /batch at offset/ }),
          (labels) =>
            OFFSET_LABEL.test(toLabel(labels.at(-1)))
              ? expectNoDuplicate(labels)
              : expectOneDuplicate(labels),
        );
        const table = page.getByRole('grid', { name: 'Records of orders-0' });
        await expectVisible(
          'Records',
          await locateColumn(table, use === 'keys' ? 'key' : 'value'),
          (labels) => expectOneDuplicate(labels.toReversed()),
        );

        await openExportedPage(page);
        await expectVisible('the exported page’s lane', cells, expectNoDuplicate);
        await new StepControl(page).show(-1);
        await expectVisible('the exported page', sequenceCells, expectOneDuplicate);
      },
    );
  }

for (const [family, names] of Object.entries(FAMILIES)) {
  const title = `${family} as names`;
  test(`tells clients and topics apart: ${title}`, toTier(title), async ({ page, lab, ui, connect }) => {
    const topics = names.map((name, index) => (TOPIC_NAME.test(name) ? name : `topic-${index}`));
    const expectAllDistinct = (labels: readonly string[]) => expectDistinct(labels, names.length);
    for (const [index, topic] of topics.entries()) {
      await lab.call('topics.create', { topic, partitions: 1 });
      const producer = await connect(names[index] ?? '');
      await producer.send({ topic, messages: [{ value: 'paid' }] });
    }

    await ui.goTo('Logs');
    const tree = page.getByRole('toolbar', { name: 'Partitions' });
    await expectVisible('the tree', tree.getByRole('heading'), expectAllDistinct);
    const titles: string[][] = [];
    for (const topic of topics) {
      await ui.partition(`${topic}-0`).click();
      await page
        .getByRole('grid', { name: `Records of ${topic}-0` })
        .getByText('paid')
        .click();
      const headings = page.locator('h1 + p').or(ui.inspector.getByRole('heading', { level: 2 }));
      await expect(headings).toContainText([`${topic}-0`, `${topic}-0`]);
      await page.evaluate(
        () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
      );
      titles.push(await readVisibleTexts(headings));
    }
    expect.soft(new Set(titles.map(([logs]) => logs)).size, `the titles of Logs: ${titles}`).toBe(6);
    expect.soft(new Set(titles.map(([, inspector]) => inspector)).size, `the inspector: ${titles}`).toBe(6);

    await ui.goTo('Requests');
    await page.getByRole('main').getByRole('searchbox').fill('paid');
    const requests = page.getByRole('grid');
    await expect(requests.getByRole('row')).toHaveCount(names.length + 1);
    await requests.getByRole('row').last().click();
    await expectVisible('the topics of Requests', await locateColumn(requests, 'Topic'), expectAllDistinct);
    await expectVisible('the clients of Requests', await locateColumn(requests, 'Client'), (labels) =>
      expectAllDistinct(labels.map((label) => label.replace(/^[A-F]/, ''))),
    );

    const dialog = new ExportDialog(page);
    await dialog.open();
    await expectVisible('the export dialog', dialog.topics.locator('input + span'), expectAllDistinct);
    for (const checkbox of await dialog.topics.getByRole('checkbox').all()) await checkbox.uncheck();
    await expectVisible(
      'the topics that are not included',
      dialog.topics.locator('.unticked'),
      ([line = '']) =>
        expectDistinct(/^Not included: (.+), (.+) and 4 more$/.exec(line)?.slice(1) ?? [line], 2),
    );
  });
}

test('does not join the names of a topic’s programs in the export dialog', async ({ page, ui, connect }) => {
  for (const clientId of ['billing', 'order-service', 'shipping'])
    await (await connect(clientId)).send({ topic: 'orders', messages: [{ value: 'paid' }] });
  await expect(ui.status).toContainText('stored');
  const dialog = new ExportDialog(page);
  await dialog.open();
  await expectVisible('the programs', dialog.topics.locator('input + span + span'), (labels) =>
    expect(labels).toEqual([expect.stringMatching(/^external: billing, or[^…]*…?$/)]),
  );
});

test('tells a zombie from its successor in Requests', async ({ page, ui, connect }) => {
  const [transactionalId = ''] = FAMILIES['transactional IDs'] ?? [];
  for (const _ of ['zombie', 'successor']) {
    const producer = await connect(`producer-${transactionalId}`, { transactionalId });
    await (await producer.transaction()).send({ topic: 'orders', messages: [{ value: 'paid' }] });
  }
  await ui.goTo('Requests');
  await page.getByRole('main').getByRole('searchbox').fill('paid');
  await expectVisible('Requests', await locateColumn(page.getByRole('grid'), 'Client'), (labels) =>
    expect(labels).toEqual([
      expect.stringMatching(/^B\s*producer-/),
      expect.stringMatching(/^A\s*producer-/),
    ]),
  );
  await page.getByRole('main').getByRole('searchbox').clear();
  const unidentified = page.getByRole('row', { name: 'ApiVersions' }).last().locator('td:nth-child(2)');
  await expectVisible('a request before the client has a letter', unidentified, ([label]) =>
    expect(label).toMatch(/^(A\s*)?producer-[^…]*…[^…]*$/),
  );
});

test('shows the match of a search beside long names and keys', async ({ page, ui, connect }) => {
  const producer = await connect('order-service');
  const [value = ''] = FAMILIES['JSON, a type first'] ?? [];
  for (const [index, topic] of (FAMILIES['topic names'] ?? []).entries())
    await producer.send({
      topic,
      messages: [{ key: FAMILIES['transactional IDs']?.[index] ?? '', value, partition: 0 }],
    });
  await ui.goTo('Logs');
  await ui.button('Search').click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox').fill('ORD-88178');
  await page.keyboard.press('Enter');
  const table = dialog.getByRole('grid');
  for (const width of [1366, 683]) {
    await page.setViewportSize({ width, height: 768 });
    await expectVisible(`the matches at ${width} px`, table.locator('tbody'), ([text = '']) =>
      expect(text.match(/ORD-88178/g), text).toHaveLength(6),
    );
    for (const title of ['partition', 'key'])
      await expectVisible(title, await locateColumn(table, title), (labels) => expectDistinct(labels, 6));
  }
});

test('shows the result of a retry on an exported page with three partitions', async ({
  page,
  lab,
  ui,
  connect,
}) => {
  const topic = 'pizza-topic-p3';
  await lab.call('topics.create', { topic, partitions: 3 });
  const producer = await connect('order-service', { idempotent: true });
  for (const [index, value] of (FAMILIES['JSON with Hangul'] ?? []).entries()) {
    if (index === 5) await loseNextAck(lab);
    await producer.send({ topic, messages: [{ value, partition: index % 3 }] });
  }
  await expect(ui.status).toContainText(/retry|duplicate/);
  await openExportedPage(page);
  await new StepControl(page).show(-1);
  await expectVisible('the result', page.getByRole('figure').locator('.outcome b'), (texts) =>
    expect(texts).toEqual(['Stored once']),
  );
});
