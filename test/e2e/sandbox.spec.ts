import { expect } from '@playwright/test';
import { CHALLENGES } from '#core/challenge/catalogue.ts';
import { toHeadline } from '../support/headline.ts';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

/** Returns the OS process ID shown in the inspector. */
async function parseOsPid(text: string | null): Promise<number> {
  return Number(/OS process\D*(\d+)/.exec(text ?? '')?.[1]);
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
  test('fences a producer that was paused while a second instance took over', async ({ page, lab }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    const first = await ui.addProducer({ name: 'billing', transactionalId: 'billing-1' });
    await ui.pressOption('Begin');
    await expect(ui.client('A')).toContainText('The coordinator has none open');
    await first.press('Send');
    const lane = ui.lane('payments-0');
    await expect(lane.getByRole('gridcell', { name: /offset \d+, open/ }).first()).toBeVisible();

    await first.press('Pause');
    await first.expectState('paused');
    const second = await ui.startSecondInstance(first);
    await expect(lane.getByRole('gridcell', { name: /offset \d+, aborted/ }).first()).toBeVisible();
    await second.press('Send');
    await second.press('Commit');
    await expect(lane.getByRole('gridcell', { name: /offset \d+, committed/ }).first()).toBeVisible();

    await ui.selectClient(first.id);
    await first.press('Resume');
    await first.expectState('zombie');
    await first.press('Commit');
    await first.expectState('fenced');
    await ui.pressOption('Output and details');
    await expect(ui.inspector).toContainText('PRODUCER_FENCED');
    await ui.selectClient(second.id);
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
    await card.press('Send');
    await expect(ui.status).toContainText('stored a new record');
    await ui.pressOption('Output and details');
    const osPid = await parseOsPid(await ui.inspector.textContent());
    expect(isAlive(osPid)).toBe(true);

    await card.press('Kill');
    await card.expectState('killed');
    await expect(ui.inspector).toContainText('killed by SIGKILL');
    expect(isAlive(osPid)).toBe(false);
    const lane = ui.lane('payments-0');
    await expect(lane.getByRole('gridcell', { name: /offset \d+, open/ }).first()).toBeVisible();

    const coordinator = page.getByRole('region', { name: 'Transaction coordinator, billing-1' });
    await expect(coordinator.getByRole('timer')).toBeVisible();
    await card.button('Restart').click();
    await expect(lane.getByRole('gridcell', { name: /ABORT marker/ }).first()).toBeVisible();
    await expect(lane.getByRole('gridcell', { name: /offset \d+, open/ })).toHaveCount(0);
    await expect(card.region).toContainText(/epoch 2\s+current/);
    await expect(coordinator).toContainText(/PID 0\s+current epoch 2/);
    await lane.getByRole('gridcell', { name: /ABORT marker/ }).click();
    await expect(ui.inspector).toContainText('A fenced its previous instance');
  });

  test('times out the transaction of a removed producer, survives a reload and resets after confirmation', {
    tag: '@long',
  }, async ({ page, lab }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    await expect(page.getByRole('list', { name: 'Things to try' })).toBeVisible();
    const card = await ui.addProducer();
    await ui.showOptions();
    for (const action of ['Send', 'Flush', 'Kill']) await card.press(action);
    await ui.pressOption('Remove');
    await page.reload();
    await ui.button('Skip to the timeout').click();
    const marker = ui.lane('payments-0').getByRole('gridcell', { name: /ABORT marker/ });
    await marker.click();
    await expect(ui.inspector).toContainText('transaction timeout');

    await ui.goTo('Settings');
    await ui.button('Reset lab').click();
    await expect(page.getByRole('dialog')).toContainText(/payments.+runs that were saved/s);
    await ui.button('Cancel').click();
    await ui.goTo('Sandbox');
    await expect(marker).toBeVisible();
    await ui.goTo('Settings');
    await ui.button('Reset lab').click();
    await ui.button('Delete and reset').click();
    await ui.openSandbox();
    await expect(page.getByRole('list', { name: 'Things to try' })).toBeVisible();
  });

  test('opens the palette with an empty query after it was dismissed', async ({ page, lab }) => {
    await new LabPage(page).open(lab.url);
    const query = page.getByRole('combobox');
    await page.keyboard.press('ControlOrMeta+k');
    await query.fill('reset lab');
    await expect(page.getByRole('option', { name: 'Reset lab', exact: true })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(query).toBeHidden();
    await page.keyboard.press('ControlOrMeta+k');
    await expect(query).toHaveValue('');
  });

  test('selects a challenge in the palette by its exact title', async ({ page, lab }) => {
    await new LabPage(page).open(lab.url);
    await page.keyboard.press('ControlOrMeta+k');
    for (const { text } of CHALLENGES) {
      await page.getByRole('combobox').fill(text.en.title);
      await expect(page.getByRole('option', { selected: true })).toContainText(`Challenge: ${text.en.title}`);
    }
  });

  test('kills an auto-mode producer in a transaction, and stops all auto modes', async ({ page, lab }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    const card = await ui.addProducer();
    await ui.pressOption('Auto-send');
    await card.press('Kill during the next transaction');
    await expect(ui.status).toContainText('Its transaction is still open');
    await card.press('Restart');
    await expect(ui.status).toContainText(toHeadline('restarted', { abortEpoch: 1 }));
    await ui.button('Stop all auto-sending').click();
    await expect(card.button('Begin')).toBeEnabled();
  });

  test('grows a topic and deletes it after confirmation', async ({ page, lab }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    await ui.addProducer();
    await ui.button('Add topic').click();
    const name = page.getByRole('dialog').getByLabel('name');
    await name.fill('payments');
    await ui.button('Create topic').click();
    await expect(name).toHaveAccessibleDescription(/already exists/);
    await ui.button('Cancel').click();
    await ui.button('Edit topic').click();
    await expect(page.getByLabel('retention.bytes')).toHaveValue('16777216');
    await page.getByRole('dialog').getByLabel('partitions').fill('6');
    await page.getByText('Segment and cleanup settings').click();
    await page.getByLabel('segment.bytes').fill('100');
    await ui.button('Save').click();
    await expect(page.getByRole('dialog').getByRole('alert')).toContainText('at least 1048576');
    await page.getByLabel('segment.bytes').fill('1048576');
    await ui.button('Save').click();
    await page.getByRole('button', { name: 'payments-5' }).click();
    await expect(ui.lane('payments-5')).toBeAttached();
    await ui.button('Edit topic').click();
    await ui.button('Delete topic…').click();
    await expect(page.getByRole('dialog')).toContainText('also removed: A');
    await ui.button('Delete permanently').click();
    await expect(page.getByRole('list', { name: 'Things to try' })).toBeVisible();
    await expect(ui.clients).toHaveCount(0);
  });

  test('validates the settings before a producer is started', { tag: '@long' }, async ({ page, lab }) => {
    const ui = new LabPage(page);
    await ui.open(lab.url);
    await ui.openSandbox();
    const form = await ui.openClientDialog('producer');
    await expect(form).toContainText('The configuration is valid.');
    await expectNoViolations(page, 'producer dialog');
    await form.getByLabel('additional producer.properties').fill('lingr.ms=5');
    await expect(form).toContainText('Did you mean linger.ms?');
    await expect(form).not.toContainText('The configuration is valid.');
    await form.getByLabel('additional producer.properties').clear();
    await form.getByRole('radio', { name: 'Idempotent' }).click();
    await form.getByRole('radio', { name: '1', exact: true }).click();
    await expect(form).toContainText('Idempotence requires acks=all');
    await form.getByRole('radio', { name: 'unset' }).click();
    await expect(form).toContainText('Idempotence will be disabled');
    await expect(form.getByRole('radio', { name: 'At least once' })).toBeChecked();
    await form.getByLabel('additional producer.properties').fill('enable.idempotence=true\nacks=all');
    await expect(form.getByRole('radio', { name: 'true' })).toBeChecked();
    await form.getByRole('radio', { name: 'false' }).click();
    await form.getByLabel('additional producer.properties').fill('transaction.timeout.ms=900001');
    await expect(form).toContainText('Remove the line that sets it.');
    await form.getByLabel('additional producer.properties').fill('retries=many');
    await expect(form).toContainText('Invalid value many');
    await expect(form.getByRole('button', { name: 'Start the producer' })).toBeDisabled();
  });
});
