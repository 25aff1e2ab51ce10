import { expect, type Locator } from '@playwright/test';
import { toHeadline } from '../support/headline.ts';
import { expectNoViolations } from './accessibility.ts';
import { INPUTS } from './inputs.ts';
import { test as base } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

/** The messages between the start of a second instance and its epoch, if it must abort a transaction. */
const TAKEOVER = [
  'InitProducerId',
  'WriteTxnMarkers ABORT',
  'WriteTxnMarkers response',
  'InitProducerId',
  'InitProducerId response',
];

const test = base.extend<{ ui: LabPage }>({
  ui: async ({ page, lab }, use) => {
    const ui = new LabPage(page);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await ui.open(lab.url);
    await ui.openSandbox();
    await use(ui);
    await expect(page.getByRole('alert').filter({ hasText: /\S/ })).toHaveCount(0);
  },
});

test.use({ viewport: { width: 1366, height: 768 } });

const findDeliver = (ui: LabPage, title: string): Locator =>
  ui.message(`${title},`).getByRole('button', { name: 'Deliver' });

for (const [input, press] of Object.entries(INPUTS)) {
  const colorScheme = input === 'mouse' ? 'light' : 'dark';

  test(`shows a dead producer's late write after 11 actions by ${input}`, {
    tag: input === 'mouse' ? '@long' : [],
  }, async ({ page, ui }) => {
    for (const name of ['Add producer', 'Send']) await press(ui.button(name));
    await expect(ui.status).toContainText('stored a new record');
    for (const control of [ui.stepSwitch, ui.button('Send')]) await press(control);
    await expect(ui.message('Produce x-2, A → payments-1')).toContainText('PID 0, epoch 0, sequence 0');
    for (const name of ['Kill', 'Second instance']) await press(ui.button(name));
    for (const title of TAKEOVER) await press(findDeliver(ui, title));
    await expect(ui.status).toContainText(toHeadline('overtook', { api: 'Produce', isDead: 'true' }));
    await expect(ui.client('A')).toContainText('died in send().get()');
    await expect(ui.button('Producer state: PID 0, epoch 1')).toBeVisible();

    await press(ui.button('Deliver next'));
    await expect(page.getByRole('region', { name: 'Transaction coordinator' })).toContainText(
      'request’s epoch 0 < current epoch 2',
    );
    await expect(ui.button('Deliver next')).toBeFocused();
    await page.emulateMedia({ colorScheme });
    await expectNoViolations(page, 'rejected');
  });

  test(`shows a dead producer's decided commit after 8 actions by ${input}`, async ({ page, ui }) => {
    for (const name of ['Add producer', 'Send', 'Send']) await press(ui.button(name));
    await expect(page.getByRole('gridcell', { name: /offset 0, open/ })).toHaveCount(2);
    for (const control of [ui.stepSwitch, ui.button('Commit'), ui.button('Deliver next')])
      await press(control);
    await expect(ui.client('A')).toContainText(/awaits 1\s+in commitTransaction/);
    for (const control of [
      ui.button('Kill'),
      ui.button('Second instance'),
      findDeliver(ui, 'InitProducerId'),
    ])
      await press(control);
    await expect(ui.message('InitProducerId')).toContainText('CONCURRENT_TRANSACTIONS');
    await expect(ui.message('WriteTxnMarkers COMMIT')).toBeInViewport({ ratio: 1 });
    await expect(ui.client('B')).toContainText('no epoch yet');
    await page.emulateMedia({ colorScheme });
    await expectNoViolations(page, 'decided');

    await press(page.getByRole('button', { name: 'Producer state' }).first());
    await expect(ui.inspector).toContainText('Ongoing → PrepareCommit');
    await expect(ui.inspector).not.toContainText(/abort/i);
    await page.keyboard.press('Escape');
    await press(page.getByRole('button', { name: 'PrepareCommit decided' }));
    await expect(ui.inspector).toContainText(/__transaction_state.+PrepareCommit/s);
  });
}

test('follows the selected producer, and delivers one message for each press', async ({ page, ui }) => {
  const bar = page.getByRole('group', { name: 'Step by step' });
  const a = await ui.addProducer();
  const b = await ui.addProducer();
  await ui.stepSwitch.click();
  await expect(bar).toContainText('Applies to order-service-1');
  for (const name of ['Kill', 'More', 'Remove']) await b.press(name);
  await expect(bar).toContainText('Applies to the next producer');
  await ui.selectClient('A');
  await expect(bar).toContainText('Applies to payment-service-1');
  await a.press('Send');
  await ui.button('Deliver next').dblclick({ delay: 100 });
  await expect(ui.message('ACK x-1')).toBeVisible();

  await ui.button('Present').click();
  const stage = page.getByRole('main', { name: 'Presenter view' });
  await stage.getByRole('button', { name: 'Back' }).click();
  await expect(ui.message('Produce x-1')).toBeVisible();
  await expect(ui.button('Deliver')).toHaveCount(0);
  await expect(ui.stepSwitch).toBeDisabled();
  await page.keyboard.press('PageDown');
  await expect(findDeliver(ui, 'ACK x-1')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(stage.getByRole('heading', { level: 1 })).toContainText('received the ACK');
});

test('attributes a waiting write to the instance before a restart', async ({ ui }) => {
  const a = await ui.addProducer();
  await ui.stepSwitch.click();
  await a.press('Send');
  await expect(ui.message('Produce x-1, A →')).toBeVisible();
  for (const name of ['Kill', 'Restart']) await a.button(name).click();
  await expect(ui.message('InitProducerId, A →')).toBeVisible();
  await expect(ui.message('Produce x-1, the earlier A →')).toBeVisible();
});

test('keeps stepping a processor while the user sends its input', async ({ page, ui }) => {
  const a = await ui.addProducer();
  for (const name of ['Other producers', 'Processor…', 'Start']) await ui.button(name).click();
  await expect(ui.client('B')).toContainText('owns');
  await ui.stepSwitch.click();
  await expect(page.getByRole('group', { name: 'Step by step' })).toContainText('Applies to enricher');
  await ui.selectClient('A');
  for (const name of ['Send', 'Commit']) await a.press(name);
  await findDeliver(ui, 'Produce x-1').click();
  await expect(ui.client('B')).toContainText('in send().get()');
});

test.describe('on three brokers', () => {
  test.use({ brokerCount: 3 });

  test('shows half a commit, which a new coordinator completes', async ({ page, ui, lab }) => {
    const cells = (status: string) => page.getByRole('gridcell', { name: `offset 0, ${status}` });
    for (const name of ['Add producer', 'Send', 'Send']) await ui.button(name).click();
    await expect(cells('open')).toHaveCount(2);
    // An ACK that still awaits replication would be the first stop.
    await expect.poll(() => lab.call('producers.list', {})).toMatchObject({ value: [{ pendingRecords: 0 }] });
    for (const control of [ui.stepSwitch, ui.button('Commit'), ui.button('Deliver next')])
      await control.click();
    const cluster = page.getByRole('region', { name: '3 brokers' });
    await expect(cluster.getByRole('article', { name: 'WriteTxnMarkers COMMIT' })).toHaveCount(2);
    await expect(ui.button('Roll segment')).toHaveCount(0);
    await findDeliver(ui, 'WriteTxnMarkers COMMIT').first().click();
    for (const status of ['committed', 'open']) await expect(cells(status)).toBeInViewport();
    await page.getByRole('button', { name: /^Kill broker/ }).click();
    await expect(ui.button('2 of 3 brokers running')).toBeVisible();
    await ui.stepSwitch.click();
    await expect(cells('committed')).toHaveCount(2);
    await cluster.getByRole('button', { name: /^Start broker/ }).click();
    await expect(ui.button('2 of 3 brokers running')).toBeHidden();
  });
});
