import { expect, type Page } from '@playwright/test';
import { toHeadline } from '../support/headline.ts';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

/** From an empty sandbox, brings a processor into an open transaction with one output. Every action is in `actions`. */
async function startProcessing(page: Page, url: string) {
  const ui = new LabPage(page);
  await ui.open(url);
  await ui.openSandbox();
  const actions: string[] = [];
  /** Presses buttons of the window or of the selected card. */
  const press = async (...names: string[]) => {
    for (const name of names)
      await ui.button(name).and(page.locator(':not([data-node^="client:"]:not(.selected) *)')).click();
    actions.push(...names);
  };
  const outputs = (status: string) =>
    page.getByRole('gridcell', { name: new RegExp(`^payments-out-\\d, offset \\d+, ${status},`) });
  await press('Other producers', 'Idempotent', 'Send', 'Other producers', 'Processor…', 'Start');
  await expect(ui.button('Commit')).toBeEnabled();
  await expect(outputs('open')).toHaveCount(1);
  return { ui, actions, press, outputs };
}

test('a killed processor delivers each output once, in at most 10 actions', async ({ page, lab }) => {
  const { ui, actions, press, outputs } = await startProcessing(page, lab.url);
  await press('Kill', 'Restart', 'Commit');
  await expect(ui.status).toContainText(toHeadline('processed', { readCount: 2 }));
  await press('Add consumer');
  expect(actions.length).toBeLessThanOrEqual(10);
  await expect(outputs('aborted')).toHaveCount(1);
  await expect(outputs('committed')).toHaveCount(1);
  await expect(
    page.getByRole('img', { name: 'Consumer C, read_committed, committed offset 4, lag 0' }),
  ).toBeAttached();
  await ui.pressOption('Output and details');
  await expect(page.getByRole('table', { name: 'Received 1 record,' })).toContainText('done ');
  await expectNoViolations(page, 'consumer');
});

test('a paused processor blocks a consumer until a second instance fences it', async ({ page, lab }) => {
  const { ui, press, outputs } = await startProcessing(page, lab.url);
  await press('Pause', 'Add consumer');
  await expect(page.getByRole('img', { name: 'committed offset 0, lag 1, waits at LSO 0' })).toBeAttached();
  await ui.selectClient('B');
  await press('Second instance');
  await ui.selectClient('D');
  await press('Commit');
  await expect(outputs('committed')).toHaveCount(1);
  await ui.selectClient('B');
  await press('Resume');
  await expect(ui.client('B')).toHaveAccessibleName('Processor B, fenced');
  await expect(ui.status).toContainText('because D has replaced B');
  await ui.selectClient('C');
  await expect(ui.client('C')).toContainText('· 1 received');
});
