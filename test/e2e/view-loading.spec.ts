/** Views load only while they are shown. The reference for what a screen must then show is a reload of the page. */

import { expect, type Locator, type Page } from '@playwright/test';
import { requireNonNull } from '#core/base/assert.ts';
import { LESSON_IDS } from '#core/lab-api/course-outline.ts';
import { USED_TOPIC } from '../support/lab/lab-user.ts';
import { sendRecords } from '../support/lab/send-records.ts';
import { CallGate } from './call-gate.ts';
import { test as base, type LabFixture } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

const REWINDABLE_AREAS = ['Sandbox', 'Transactions', 'Groups', 'Requests', 'Logs'];
const AREAS = ['Course', 'Demo', 'Verify', 'Doctor', ...REWINDABLE_AREAS];

const test = base.extend<{ gate: CallGate; producer: string; ui: LabPage }>({
  gate: async ({ page }, use) => use(await CallGate.install(page)),
  producer: async ({ lab }, use) => {
    await lab.call('topics.create', { topic: USED_TOPIC, partitions: 1 });
    const processId = await lab.user.startProducer();
    await lab.user.commitRoutinely(processId, 1);
    await use(processId);
  },
  ui: async ({ page, lab, gate: _gate, producer: _producer }, use) => {
    const ui = new LabPage(page);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await ui.open(lab.url);
    await use(ui);
  },
});

/** Waits until the page has received every event so far. The banner of a fault rule is on every screen. */
async function catchUp(page: Page, lab: LabFixture): Promise<void> {
  await lab.call('faults.add', {
    match: { api: 'Produce', clientId: 'absent' },
    action: { kind: 'loseRequest' },
  });
  await expect(page.getByRole('main')).toContainText('absent');
}

/** Goes to an offset through the palette, and returns its cell in Logs. */
async function goToOffset(page: Page, offset: number): Promise<Locator> {
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox').fill(`@payments-0:${offset}`);
  await page.getByRole('option', { name: /^payments-0/ }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  return page
    .getByRole('main')
    .getByRole('gridcell', { name: String(offset), exact: true })
    .first();
}

function setVisibility(page: Page, value: DocumentVisibilityState): Promise<unknown> {
  return page.evaluate((state) => {
    Object.defineProperty(document, 'visibilityState', { value: state, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, value);
}

/** Returns each way into the lab's data, by name. Each opens it, and returns the element that shows it. */
function listEntrances(ui: LabPage, areas: readonly string[]): [string, () => Promise<Locator>][] {
  const { page } = ui;
  const [main, dialog] = [page.getByRole('main'), page.getByRole('dialog')];
  const search = (query: string) => async () => {
    await page.keyboard.press('ControlOrMeta+k');
    await dialog.getByRole('combobox').fill(query);
    return dialog;
  };
  const openExport = async () => {
    await page.getByRole('banner').getByRole('button', { name: 'Export' }).click();
    await dialog.getByText('More options').click();
    return dialog;
  };
  return [
    ['palette', search('service')],
    ['offsets', search('@')],
    ['export', openExport],
    ...areas.map((area): [string, () => Promise<Locator>] => [
      area,
      async () => {
        await ui.goTo(area);
        // Only the older page remembers a selection.
        if (area === 'Sandbox') await ui.selectClient('A');
        // Logs selects a batch only when it opens a partition, and the inspector takes the room of two columns.
        if (area === 'Logs') await main.getByRole('row', { name: 'COMMIT marker' }).first().click();
        return main;
      },
    ]),
  ];
}

/** Returns an element's text once it has loaded, without the ages, which differ between two readings. */
async function readText(element: Locator): Promise<string> {
  // Two screens that are still loading would compare as equal.
  const busy = element.locator('[aria-busy="true"], [role="progressbar"]:not([aria-valuenow])');
  await expect(element.getByRole('status', { name: 'Loading' }).or(busy)).toHaveCount(0);
  return (await element.innerText()).replace(/\d+:\d\d(:[\d.]+)?|[\d.]+ (ms|s|min)\b/g, '…');
}

for (const situation of ['live', 'rewound', 'disconnected', 'hidden'] as const)
  test(`shows the same as a new page after the lab changed elsewhere: ${situation}`, async ({
    page,
    context,
    lab,
    gate,
    producer,
    ui,
  }) => {
    for (const [, enter] of listEntrances(ui, AREAS)) {
      await readText(await enter());
      await page.keyboard.press('Escape');
    }
    await ui.goTo('Requests');
    if (situation === 'disconnected') await gate.disconnect();
    if (situation === 'hidden') await setVisibility(page, 'hidden');
    await lab.user.runExternalApp();
    await lab.user.playDemo('kill');
    await lab.call('lessons.updateProgress', {
      lesson: requireNonNull(LESSON_IDS[0], 'a lesson'),
      isFinished: true,
    });
    const successor = await lab.user.fence(producer);
    const { seq } = await lab.call('lab.describe', null);
    await lab.user.commitRoutinely(successor, 3);
    gate.reconnect();
    await setVisibility(page, 'visible');
    await catchUp(page, lab);

    const fresh = new LabPage(await context.newPage());
    await fresh.page.emulateMedia({ reducedMotion: 'reduce' });
    await fresh.page.goto(lab.url);
    if (situation === 'rewound') for (const each of [ui, fresh]) await each.rewindTo(seq);
    // The other areas return to the present.
    const areas = situation === 'rewound' ? [...REWINDABLE_AREAS, ...AREAS] : AREAS;
    await fresh.goTo('Requests');
    const references = listEntrances(fresh, areas);
    for (const [index, [name, enter]] of listEntrances(ui, areas).entries()) {
      const [shown, reference] = await Promise.all([enter(), requireNonNull(references[index], name)[1]()]);
      await expect(async () => expect(await readText(shown), name).toBe(await readText(reference))).toPass({
        timeout: 30_000,
      });
      for (const each of [ui, fresh]) await each.page.keyboard.press('Escape');
    }
  });

test('loads nothing for screens that were left, and then shows them as loading rather than outdated', {
  tag: '@long',
}, async ({ page, lab, gate, producer, ui }) => {
  const main = page.getByRole('main');
  await lab.user.runExternalApp();
  for (const area of [...AREAS, 'Course']) await ui.goTo(area).then(() => readText(main));
  gate.sent.length = 0;
  await lab.user.commitRoutinely(producer, 20);
  await catchUp(page, lab);
  expect(new Set(gate.calls)).toEqual(new Set(['faults.list']));

  gate.hold('');
  for (const area of REWINDABLE_AREAS) {
    await ui.goTo(area);
    await expect(main.getByRole('status', { name: 'Loading' }).first(), area).toBeVisible();
    await expect(main, area).not.toContainText(/payment|PRIVATE/);
  }
});

test('loads nothing in a hidden window, and keeps what the user has typed', async ({
  page,
  lab,
  gate,
  producer,
  ui,
}) => {
  await ui.openSandbox();
  const field = (await ui.openClientDialog('consumer')).getByRole('textbox').first();
  await field.fill('unfinished');
  await setVisibility(page, 'hidden');
  await lab.user.commitRoutinely(producer, 1);
  gate.sent.length = 0;
  await lab.user.fence(producer);
  expect(gate.calls).toEqual([]);
  await setVisibility(page, 'visible');
  await expect(page.getByText('B has replaced A').first()).toBeVisible();
  await expect(field).toHaveValue('unfinished');
});

test('gives commands and shortcuts the present of screens that are not shown', async ({ page, lab, ui }) => {
  await ui.openSandbox();
  await ui.goTo('Course');
  await lab.user.startProducer('order-service');
  await catchUp(page, lab);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox').fill('Add producer');
  await page.keyboard.press('Enter');
  await expect(ui.client('C')).toBeVisible();
  const { value: producers } = await lab.call('producers.list', {});
  expect(new Set(producers.map(({ settings }) => settings.transactionalId)).size).toBe(3);

  await ui.goTo('Course');
  await page.reload();
  await readText(page.getByRole('main').filter({ hasText: 'absent' }));
  await page.keyboard.press('l');
  await expect(page.getByRole('main').getByRole('grid')).toContainText('dave');
});

test('keeps a chosen card open when the headline about an earlier program arrives late', {
  tag: '@long',
}, async ({ lab, gate, ui }) => {
  await lab.user.startProducer('order-service');
  await ui.openSandbox();
  await expect(ui.client('B')).toBeVisible();
  gate.hold('story.headline');
  await lab.user.runExternalApp();
  await expect(ui.client('C')).toBeVisible();
  const title = ui.client('A').getByRole('button').first();
  await title.click();
  gate.release();
  await expect(ui.status).toContainText('Processor C');
  await expect(title).toHaveAttribute('aria-pressed', 'true');
});

test('neither shows nor edits an initial value in place of one that failed to load', {
  tag: '@long',
}, async ({ page, gate, ui }) => {
  await ui.goTo('Course');
  await expect(page.getByText('lessons finished')).toBeVisible();
  await ui.goTo('Verify');
  await gate.disconnect();
  await ui.goTo('Course');
  await expect.soft(page.getByRole('main')).toContainText('Unknown');
  await page.getByRole('banner').getByRole('button', { name: 'Export' }).click();
  const title = page.getByRole('dialog').getByRole('textbox', { name: 'Title' });
  await expect(page.getByRole('dialog')).toContainText('Unknown');
  await expect.soft(title).toBeHidden();
  gate.reconnect();
  await expect(title).toBeVisible();
});

test('scrolls to an offset whose partition or log end loads after it', async ({
  page,
  lab,
  gate,
  producer,
  ui,
}) => {
  const append = async () => {
    await sendRecords(lab.call.bind(lab), { process: producer, count: 150 });
    await lab.call('producers.commit', { process: producer });
  };
  await append();
  gate.hold('logs.batches');
  const row = await goToOffset(page, 20);
  // This discards the partitions that the palette had loaded.
  await lab.user.commitRoutinely(producer, 1);
  await catchUp(page, lab);
  gate.release();
  await expect.soft(row).toBeInViewport();

  gate.hold('logs.partitions');
  await append();
  const newRow = await goToOffset(page, 200);
  await expect(ui.inspector).toContainText('200');
  gate.release();
  await expect(newRow).toBeInViewport();
});

test('suggests no transactional ID while those in use cannot be loaded', async ({ page, gate, ui }) => {
  await ui.openSandbox();
  await expect(ui.client('A')).toBeVisible();
  gate.hold('lab.ownership');
  const dialog = await ui.openClientDialog('producer');
  await gate.disconnect();
  await expect(page.getByRole('status').getByRole('button', { name: 'Close' })).toBeVisible();
  await expect(dialog).toBeHidden();
});

test('keeps the position of Logs through a rewind elsewhere, and counts no rows before they load', async ({
  page,
  lab,
  gate,
  producer,
  ui,
}) => {
  await sendRecords(lab.call.bind(lab), { process: producer, count: 150 });
  await lab.call('producers.commit', { process: producer });
  await lab.user.commitRoutinely(producer, 3);
  const row = await goToOffset(page, 20);
  await expect(row).toBeInViewport();
  await page.keyboard.press('Escape');
  await expect(ui.inspector).toBeHidden();
  await ui.goTo('Transactions');
  await ui.rewindTo(Number(await ui.slider.getAttribute('max')) - 10);
  await ui.goTo('Logs');
  await expect(page.getByText(/\d+ records, \d+ markers/)).toBeVisible();
  await expect.soft(row).toBeInViewport();

  gate.hold('logs.batches');
  await page.getByRole('searchbox', { name: 'filter' }).fill('status:committed');
  await expect(page.getByText(/records, \d+ markers/)).toBeHidden();
});
