import { expect, type Page } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { INPUTS } from './inputs.ts';
import { test } from './lab-fixture.ts';
import { readConnectors } from './model/read-page.ts';
import { LabPage, ProcessCard } from './pages/lab-page.ts';
import { PresenterPage } from './pages/presenter-page.ts';

test.use({ viewport: { width: 1366, height: 768 } });

async function openSandbox(page: Page, url: string) {
  const ui = new LabPage(page);
  await ui.open(url);
  await ui.openSandbox();
  const cell = (name: RegExp) => ui.lane('payments-0').getByRole('gridcell', { name });
  return { ui, cell, a: new ProcessCard(page, 'A'), b: new ProcessCard(page, 'B') };
}

/** Returns a function that lists the messages which have started to travel since this call. */
async function watchMessages(page: Page): Promise<() => Promise<string[]>> {
  const seen = await page.evaluateHandle(() => {
    const texts: string[] = [];
    addEventListener('animationstart', ({ target }) => {
      if (target instanceof Element && target.matches('.travelling')) texts.push(target.textContent.trim());
    });
    return texts;
  });
  return () => seen.jsonValue();
}

for (const [input, press] of Object.entries(INPUTS)) {
  test(`shows a kill's ABORT marker after four actions by ${input}`, async ({ page, lab }) => {
    const isStill = input === 'keyboard';
    await page.emulateMedia({ reducedMotion: isStill ? 'reduce' : 'no-preference' });
    const { ui, cell, a } = await openSandbox(page, lab.url);
    const listTravelled = await watchMessages(page);
    const expectStill = () => expect.poll(() => page.evaluate(() => document.getAnimations().length)).toBe(0);
    await press(ui.button('Add producer'));
    await press(a.button('Send'));
    await expect(cell(/offset 0, open/)).toBeVisible();
    await expect(page.getByRole('timer')).toHaveText(/times out in (10:00|9:\d\d)/);
    await press(a.button('Kill'));
    await a.expectState('killed');
    await press(a.button('Restart'));
    await expect(cell(/ABORT marker/)).toBeInViewport();
    await expect(ui.status).toContainText('then to 2 for the new instance');
    if (isStill) expect(await listTravelled()).toEqual([]);
    await expectStill();
    await expect(ui.status).toContainText('fenced its old epoch');
    await expect(page.getByRole('region', { name: 'The earlier A, killed' })).toContainText(
      'epoch 0 fenced: older than 2',
    );
    await press(ui.button('See a late write rejected'));
    await expect(page.getByText('Deliver a late write', { exact: true })).toBeVisible();
  });

  test(`shows a zombie's rejected write after six actions by ${input}`, {
    tag: input === 'mouse' ? '@long' : [],
  }, async ({ page, lab }) => {
    const { ui, cell, a, b } = await openSandbox(page, lab.url);
    await lab.call('lab.setTransactionVersion', { transactionVersion: input === 'mouse' ? 2 : 1 });
    await press(ui.button('Add producer'));
    await press(a.button('Send'));
    await expect(cell(/offset 0, open/)).toBeVisible();
    await press(a.button('Pause'));
    await press(a.button('Second instance'));
    await expect(b.region).toContainText('epoch 2 current');
    await press(a.button('Resume'));
    await press(a.button('Send'));
    // Under TV1, the write to a new partition already fails at AddPartitionsToTxn, which is fatal.
    await expect(
      input === 'mouse'
        ? ui.rejectedCell('payments-1')
        : a.region.getByText(/AddPartitionsToTxn.+PRODUCER_FENCED/),
    ).toBeInViewport();
    await a.expectState(input === 'mouse' ? 'zombie' : 'fenced');
    await expect(a.region.locator(':focus:enabled')).toHaveCount(1);
    await expect(a.region).toContainText('epoch 0 older than 2');
    await expect(page.getByRole('region', { name: 'Transaction coordinator' })).toContainText('epoch 2');
    await expect(ui.status).toContainText('because B has replaced A');
    await page.emulateMedia({ colorScheme: input === 'mouse' ? 'light' : 'dark', reducedMotion: 'reduce' });
    await expectNoViolations(page, 'zombie');
  });
}

test.describe('in a used lab', () => {
  test.use({ isUsed: true });

  test('keeps a pressed button in place, and follows a processor and a group', async ({ page, lab }) => {
    const { ui, a, b } = await openSandbox(page, lab.url);
    await ui.selectClient('A');
    await expect(ui.client('A')).toContainText(/zombie.+older than/s);
    await expect(ui.status).toContainText('Producer B committed its transaction');
    const lastMarker = ui.lane('payments-1').getByRole('gridcell').last();
    const lastName = await lastMarker.getAttribute('aria-label');
    for (const width of [683, 1366]) {
      await page.setViewportSize({ width, height: 768 });
      await expect(page.locator('.system.stacked')).toHaveCount(width < 1000 ? 1 : 0);
    }
    await expect(page.getByRole('gridcell', { name: lastName ?? '' })).toBeInViewport();
    await page.getByRole('radio', { name: '한국어' }).click();
    await expect(page.getByText('A, 에포크 0', { exact: true })).toBeVisible();
    await page.getByRole('radio', { name: 'EN', exact: true }).click();

    const before = await b.button('Send').boundingBox();
    await b.press('Send');
    await b.expectState('in a transaction');
    await b.press('More');
    expect(await b.button('Send').boundingBox()).toEqual(before);
    await b.press('Commit');
    await ui.status.hover();
    await expect(a.button('Commit')).toHaveCount(0);

    for (const id of ['D', 'E']) {
      await ui.button('Add consumer').click();
      await expect(new ProcessCard(page, id).region).toContainText(/owns (\d|payments)/);
    }
    await expect(page.getByRole('region', { name: 'Group coordinator' })).toContainText('members D, E');

    await ui.button('Other producers').click();
    await ui.button('Processor…').click();
    await ui.button('Start').click();
    await new ProcessCard(page, 'F').expectState('in a transaction');
    await expect(
      page.getByRole('region', { name: 'Topic payments-out' }).getByRole('gridcell').last(),
    ).toBeInViewport();
    await ui.button('Add producer').click();
    await new ProcessCard(page, 'G').press('Send');
    await expect(page.getByRole('list', { name: 'Connections' })).toContainText(/Producer G → payments-\d/);
  });
});

test('selects a one-line card that grows when it is pressed', async ({ page, lab }) => {
  for (let count = 0; count < 7; count++) await lab.user.startProducer();
  const { ui } = await openSandbox(page, lab.url);
  await page.getByRole('button', { name: 'Add consumer', exact: true }).click();
  await expect(ui.selectedClient).toContainText('Consumer H');
  await ui.client('B').getByRole('button').first().click();
  await ui.client('A').getByText('epoch 0').click();
  await expect(ui.selectedClient).toContainText('Producer A');
});

test('draws only the arrows of the latest action', async ({ page, lab }) => {
  const { ui, a } = await openSandbox(page, lab.url);
  const listArrows = async () =>
    (await readConnectors(page)).connectors.map(({ from, to }) =>
      `${from} → ${to}`.replace(/:payment-service\S*/, ''),
    );
  await ui.addProducer();
  for (const partition of [0, 1]) {
    await a.press('Send');
    await expect.poll(listArrows).toEqual([`Producer A → partition:payments-${partition}`]);
  }
  await a.press('Commit');
  await expect.poll(listArrows).toHaveLength(3);
  await a.press('Second instance');
  await expect.poll(listArrows).toEqual(['Producer B → transaction']);
});

test('draws an ABORT arrow only for the restart that caused it', async ({ page, lab }) => {
  const { ui, cell, a } = await openSandbox(page, lab.url);
  const countArrows = async () => (await readConnectors(page)).connectors.length;
  await ui.addProducer();
  await a.press('Send');
  await expect(cell(/offset 0, open/)).toBeVisible();
  for (const [epoch, arrowCount] of [
    [2, 2],
    [3, 1],
  ]) {
    for (const name of ['Kill', 'Restart']) await a.press(name);
    await expect(a.region).toContainText(`epoch ${epoch} current`);
    await expect.poll(countArrows).toBe(arrowCount);
  }
});

test('offers the recipe of a late write only while no message waits', async ({ page, lab }) => {
  const { ui, cell, a } = await openSandbox(page, lab.url);
  const link = ui.button('See a late write rejected');
  await ui.addProducer();
  await a.press('Send');
  await expect(cell(/offset 0, open/)).toBeVisible();
  for (const name of ['Kill', 'Restart']) await a.press(name);
  await expect(link).toBeVisible();
  await ui.stepSwitch.click();
  await a.button('Send').click();
  await expect(ui.message('Produce')).toBeVisible();
  await expect(page.getByRole('region', { name: 'The earlier A, killed' })).toBeVisible();
  await expect(link).toBeHidden();
});

test('hides the arrow of an earlier fetch while a stepped request waits', async ({ page, lab }) => {
  const { ui, a } = await openSandbox(page, lab.url);
  const listTargets = async () => (await readConnectors(page)).connectors.map(({ to }) => to);
  await ui.addProducer();
  await ui.button('Add consumer').click();
  await expect(ui.client('B')).toContainText('owns 2 partitions');
  await ui.selectClient('A');
  for (const name of ['Send', 'Commit']) await a.press(name);
  await expect.poll(listTargets).toContain('Consumer B');
  await a.press('Send');
  await ui.stepSwitch.click();
  await a.button('Commit').click();
  await expect(ui.message('EndTxn')).toBeVisible();
  await expect.poll(listTargets).not.toContain('Consumer B');
});

test('keeps the fenced epoch on a slide without Controls', async ({ page, lab }) => {
  const { ui, cell, a } = await openSandbox(page, lab.url);
  const presenter = new PresenterPage(page);
  await ui.addProducer();
  await a.press('Send');
  await expect(cell(/offset 0, open/)).toBeVisible();
  for (const name of ['Kill', 'Restart']) await a.press(name);
  await expect(ui.status).toContainText('fenced its old epoch');
  await presenter.open();
  await ui.button('Controls').click();
  await expect(presenter.main.getByRole('button', { name: 'Kill' })).toBeHidden();
  await expect(presenter.main).toContainText('epoch 0 fenced: older than 2');
  await presenter.expectLegible();
});

test('keeps a selected record under the pointer', { tag: '@long' }, async ({ page, lab }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const { ui, cell, a, b } = await openSandbox(page, lab.url);
  await ui.addProducer();
  await a.press('Send');
  await expect(cell(/offset 0, open/)).toBeVisible();
  await a.press('Second instance');
  await expect(b.region).toContainText('epoch 2 current');
  await a.press('Send');
  await expect(ui.status).toContainText('because B has replaced A');
  await expect(ui.rejectedCell('payments-1')).toBeVisible();
  const marker = cell(/ABORT marker/);
  const before = await marker.boundingBox();
  await marker.click();
  await expect(ui.inspector).toContainText('ABORT');
  expect(await marker.boundingBox()).toEqual(before);
});

test('folds a card only while its column has no room', async ({ page, lab }) => {
  const { ui, a, b } = await openSandbox(page, lab.url);
  await ui.addProducer();
  await ui.addProducer();
  await expect(a.button('Commit')).toBeVisible();
  for (const count of [0, 1]) {
    await b.press('More');
    await page.mouse.move(0, 0);
    await expect(a.button('Commit')).toHaveCount(count);
  }
  await ui.button('Add consumer').click();
  await expect(ui.selectedClient).toContainText('Consumer C');
  for (const card of [a, b]) await expect(card.button('Commit')).toBeVisible();
});

test('names the record that a producer sends next', async ({ page, lab }) => {
  const { ui, cell, a } = await openSandbox(page, lab.url);
  await ui.addProducer();
  await expect(a.nextRecord).toHaveText('next x-1');
  await a.press('Send');
  await expect(cell(/x-1/)).toBeVisible();
  await expect(a.nextRecord).toHaveText('next x-2');
  // The new instance repeats the aborted record.
  for (const name of ['Kill', 'Restart']) await a.press(name);
  await expect(a.nextRecord).toHaveText('next x-1');
  await a.editRecord('Key', 'order-{n}');
  await expect(a.nextRecord).toHaveText('next order-1');
});
