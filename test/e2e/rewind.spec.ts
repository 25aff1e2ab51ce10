import { expect, type Page } from '@playwright/test';
import { expectNoViolations } from './accessibility.ts';
import { CallGate } from './call-gate.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

test.use({ viewport: { width: 1366, height: 768 } });

const findCells = (page: Page, name: RegExp) => page.getByRole('gridcell', { name });

/** Commits one record in the sandbox, then pauses the producer. */
async function commitAndPause(page: Page, url: string): Promise<LabPage> {
  const ui = new LabPage(page);
  await ui.open(url);
  await ui.openSandbox();
  const producer = await ui.addProducer();
  await producer.press('Send');
  await expect(findCells(page, /offset 0, open/)).toBeVisible();
  await producer.press('Commit');
  await expect(findCells(page, /offset 0, committed/)).toBeVisible();
  await producer.press('Pause');
  await producer.expectState('paused');
  await expect(ui.slider).toHaveAttribute('aria-valuetext', 'Live');
  return ui;
}

/** Presses the left arrow key on the slider until it describes a moment. */
async function stepBackTo(ui: LabPage, moment: RegExp): Promise<void> {
  for (let text = await ui.readPosition(); !moment.test(text); text = await ui.readPosition()) {
    await ui.slider.press('ArrowLeft');
    await expect(ui.slider).not.toHaveAttribute('aria-valuetext', text);
  }
}

test('shows one earlier instant in every area, and disables commands there', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = await commitAndPause(page, lab.url);
  await stepBackTo(ui, /The broker stored a new record from A/);
  await expect(ui.status).toContainText('stored a new record from A');
  await expect(findCells(page, /offset/)).toHaveCount(1);
  await expect(findCells(page, /offset 0, open/)).toBeVisible();
  await expect(ui.clients).toHaveAccessibleName('Producer A, in a transaction');
  await ui.showOptions();
  const enabled = ui.clients.getByRole('button', { disabled: false });
  await expect(enabled).toHaveText([/^Producer A/, 'More', 'Output and details']);
  await expect(ui.client('A')).toContainText('next x-2');
  for (const name of ['Add producer', 'Crash broker']) await expect(ui.button(name)).toBeDisabled();
  await expect(page.getByRole('radio', { name: 'TV1' })).toBeDisabled();
  await page.keyboard.press('n');
  await expectNoViolations(page, 'sandbox in the past');
  expect((await lab.call('producers.list', {})).value, 'N adds no producer').toHaveLength(1);

  await ui.goTo('Transactions');
  await expect(page.getByRole('row', { name: /payment-service.*Ongoing/ })).toHaveCount(2);
  await ui.goTo('Requests');
  await expect(page.getByRole('row', { name: /payment-service-A.*Produce v/ })).toBeVisible();
  await expect(page.getByRole('row', { name: /EndTxn/ })).toHaveCount(0);
  await ui.goTo('Logs');
  await ui.partition('payments-0').click();
  const rows = page.getByRole('grid', { name: /^Records of/ }).getByRole('row', { name: /^\d/ });
  await expect(rows).toHaveText([/open/]);

  await ui.button('Replay the history').click();
  await expect(rows).toHaveText([/COMMIT/, /committed/]);
  await expect(ui.slider).toHaveAttribute('aria-valuetext', 'Live');
  await ui.goTo('Sandbox');
  await expect(ui.button('Resume')).toBeEnabled();
});

test('changes no view until all have loaded, and skips positions that were passed', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const gate = await CallGate.install(page);
  const ui = await commitAndPause(page, lab.url);
  const start = Number(await ui.slider.getAttribute('min'));
  gate.hold('clients.external');
  const [first, ...later] = (await lab.call('story.moments', { sinceSeq: 0 })).value.map(
    ({ changedSeq }) => changedSeq,
  );
  for (const seq of [first, ...later, start]) await ui.slider.fill(String(seq));
  await expect(ui.button('Resume')).toBeDisabled();
  await expect(findCells(page, /offset 0, committed/)).toBeVisible();
  await expect(ui.slider).toHaveAttribute('aria-valuetext', 'Live');

  gate.release();
  await expect(ui.slider).toHaveAttribute('aria-valuetext', /Nothing has happened yet/);
  await expect(findCells(page, /offset/)).toHaveCount(0);
  // Before the rewind, the player asked for the frames since a `previous` position.
  const inputs = gate.sent.map((message) => JSON.parse(message).input).filter((input) => !input?.previous);
  const positions = new Set(inputs.map((input) => input?.at));
  expect([...positions]).toEqual([undefined, first, start]);
  await ui.button('Back to live').click();
  await expect(findCells(page, /offset 0, committed/)).toBeVisible();
  await expect(ui.slider).toBeFocused();
});
