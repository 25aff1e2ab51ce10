import { expect } from '@playwright/test';
import { startLab } from '#core/host/start-lab.ts';
import { LabClient } from '#core/lab-api/client.ts';
import { sendRecords } from '../support/lab/send-records.ts';
import { createTransportPair } from '../support/lab/transport-pair.ts';
import { readEntries } from '../support/snapshot/edit-archive.ts';
import { expectNoViolations } from './accessibility.ts';
import { test as base } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage, ProcessCard } from './pages/lab-page.ts';

/** Starts the lab with a snapshot that has two producers of one name, and the open transaction of the first. */
const test = base.extend({
  paths: async ({ brokerCount: _ }, use, testInfo) => {
    const path = testInfo.outputPath('exercise.fence');
    const running = await startLab({ port: 0 });
    const [windowEnd, labEnd] = createTransportPair();
    running.serveWindow(labEnd);
    const client = new LabClient(windowEnd);
    const settings = {
      name: 'till',
      topic: 'orders',
      transactionalId: 'till-1',
      recordsPerTransaction: 1,
      transactionsPerSecond: 0,
      transactionTimeoutMs: 600_000,
      config: {},
    };
    const { id: processId } = await client.call('producers.start', settings);
    await client.call('producers.start', { ...settings, transactionalId: 'till-2' });
    await expect(() => client.call('producers.begin', { process: processId })).toPass();
    await sendRecords(client.call.bind(client), { process: processId, count: 3 });
    await client.call('producers.flush', { process: processId });
    const selection = { topics: [], transactionalIds: [], fromMs: null, toMs: null };
    const notes = [{ topic: 'orders', partition: 0, offset: 0, text: 'The LSO stops here' }];
    const story = { title: 'Blocked LSO', description: 'Why does the consumer wait?', notes };
    await client.call('snapshots.export', { ...selection, path, scenario: null, story });
    await running.stop();
    await use([path]);
  },
});

test('continues from a snapshot in the sandbox and returns to the lab', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  const dialog = page.getByRole('dialog');
  const banner = page.getByRole('region', { name: 'Temporary copy of exercise.fence' });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(lab.url);
  await ui.button('Continue in the sandbox').click();
  await expect(dialog).toContainText(/orders.+till \(2 instances\).+Your own lab keeps its topics/s);
  await expectNoViolations(page, 'confirmation');
  await ui.button('Continue on a copy').click();

  await expect(ui.client('A')).toContainText('stopped');
  await expect(page.getByRole('timer')).toContainText('times out in');
  await banner.getByRole('button', { name: 'Description' }).click();
  await expect(dialog).toContainText('Why does the consumer wait?');
  await page.keyboard.press('Escape');
  const exporting = new ExportDialog(page);
  await exporting.openExpanded();
  await expect(exporting.root.getByLabel(/^orders-0, offset 0/)).toHaveValue('The LSO stops here');
  const handIn = await readEntries(await (await exporting.download()).path());
  expect(String(handIn.get('story.json'))).toContain('The LSO stops here');
  await exporting.close();
  await ui.selectClient('A');
  await new ProcessCard(page, 'A').press('Restart');
  await expect(page.getByRole('gridcell', { name: /ABORT/ }).first()).toBeVisible();

  await test.step('Reset lab does not list the saved runs, which it keeps', async () => {
    await ui.goTo('Settings');
    await ui.button('Reset lab').click();
    await expect(dialog).toContainText('The timeline');
    await expect(dialog).not.toContainText('runs that were saved');
    await ui.button('Cancel').click();
  });

  await Promise.all([
    page.waitForEvent('load'),
    banner.getByRole('button', { name: 'Return to my lab' }).click(),
  ]);
  await ui.goTo('Sandbox');
  await expect(ui.button('Add producer')).toBeVisible();
  await expect(ui.clients).toHaveCount(0);
  await expect(banner).toBeHidden();
});
