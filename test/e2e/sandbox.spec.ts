import { expect } from '@playwright/test';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

/** Returns the OS process ID shown on a card. */
async function parseOsPid(text: string | null): Promise<number> {
  return Number(/OS process (\d+)/.exec(text ?? '')?.[1]);
}

function isAlive(osPid: number): boolean {
  try {
    process.kill(osPid, 0);
    return true;
  } catch {
    return false;
  }
}

test.describe('the sandbox', () => {
  test('fences a producer that was paused while a second instance took over', { tag: '@long' }, async ({
    page,
    lab,
  }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    const first = await ui.addProducer({ name: 'billing', transactionalId: 'billing-1' });
    await first.press('Begin');
    await first.press('Send');
    const lane = ui.lane('payments-0');
    await expect(lane.getByRole('gridcell', { name: /offset \d+, open/ }).first()).toBeVisible();

    await first.press('Pause');
    await first.expectState('paused');
    const second = await ui.startSecondInstance(first);
    await expect(lane.getByRole('gridcell', { name: /offset \d+, aborted/ }).first()).toBeVisible();
    await second.press('Begin');
    await second.press('Send');
    await second.press('Commit');
    await expect(lane.getByRole('gridcell', { name: /offset \d+, committed/ }).first()).toBeVisible();

    await first.press('Resume');
    await first.expectState('running');
    await first.press('Commit');
    await first.expectState('fenced');
    await expect(first.region).toContainText('PRODUCER_FENCED');
    await second.expectState('running');
  });

  test('aborts the open transaction of a killed producer when the producer restarts', async ({
    page,
    lab,
  }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    const card = await ui.addProducer({ transactionalId: 'billing-1' });
    await card.press('Begin');
    await card.press('Send');
    const osPid = await parseOsPid(await card.region.textContent());
    expect(isAlive(osPid)).toBe(true);

    await card.press('Kill');
    await card.expectState('dead');
    await expect(card.region).toContainText('killed by SIGKILL');
    expect(isAlive(osPid)).toBe(false);
    const lane = ui.lane('payments-0');
    await expect(lane.getByRole('gridcell', { name: /offset \d+, open/ }).first()).toBeVisible();

    await expect(card.region.getByRole('timer')).toContainText('Times out in');
    await card.button('Restart').click();
    await expect(lane.getByRole('gridcell', { name: /ABORT marker/ }).first()).toBeVisible();
    await expect(lane.getByRole('gridcell', { name: /offset \d+, open/ })).toHaveCount(0);
    await expect(card.region).toContainText('PID 0 transactional.id=billing-1');
    await lane.getByRole('gridcell', { name: /ABORT marker/ }).click();
    await expect(ui.inspector).toContainText('fenced by a new instance');
  });

  test('times out the transaction of a removed producer, survives a reload and resets after confirmation', async ({
    page,
    lab,
  }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    await expect(page.getByText('No topics yet')).toBeVisible();
    const card = await ui.addProducer();
    for (const action of ['Begin', 'Send', 'Kill', 'Remove']) await card.press(action);
    await page.reload();
    await ui.button('Skip to the timeout').click();
    const marker = ui.lane('payments-0').getByRole('gridcell', { name: /ABORT marker/ });
    await marker.click();
    await expect(ui.inspector).toContainText('transaction timeout');

    await ui.area('Settings').click();
    await ui.button('Reset lab').click();
    await expect(page.getByRole('dialog')).toContainText('payments');
    await ui.button('Cancel').click();
    await ui.area('Lab').click();
    await expect(marker).toBeVisible();
    await ui.area('Settings').click();
    await ui.button('Reset lab').click();
    await ui.button('Delete and reset').click();
    await ui.openSandbox();
    await expect(page.getByText('No topics yet')).toBeVisible();
  });

  test('opens the palette with an empty query after it was dismissed', { tag: '@long' }, async ({
    page,
    lab,
  }) => {
    await new LabPage(page).open(lab.url);
    const query = page.getByRole('combobox');
    await page.keyboard.press('ControlOrMeta+k');
    await query.fill('reset lab');
    await expect(page.getByRole('option', { name: 'Reset lab' })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(query).toBeHidden();
    await page.keyboard.press('ControlOrMeta+k');
    await expect(query).toHaveValue('');
  });

  test('validates the settings before a producer is started', async ({ page, lab }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    await ui.button('Add producer').click();
    const form = page.getByRole('dialog');
    await expect(form).toContainText('The configuration is valid.');
    await form.getByLabel('more producer.properties').fill('acks=1');
    await expect(form).toContainText('without also enabling idempotence');
    await form.getByLabel('more producer.properties').fill('transaction.timeout.ms=900001');
    await expect(form).toContainText('Remove that line.');
    await form.getByLabel('more producer.properties').fill('compression.type=brotli');
    await expect(form).toContainText('Invalid value brotli');
    await expect(form.getByRole('button', { name: 'Start the producer' })).toBeDisabled();
  });
});
