import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect } from '@playwright/test';
import { readEntries } from '../support/snapshot/edit-archive.ts';
import { removeRecursively } from '../support/system/files.ts';
import { expectNoViolations } from './accessibility.ts';
import { test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';

test('exports a log snapshot of the demo and reopens it', async ({ page, lab }) => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-pack-'));
  const file = path.join(folder, 'zombie.fence');
  const ui = new LabPage(page);
  const dialog = new ExportDialog(page);
  await lab.user.runExternalApp();
  await ui.open(lab.url);
  await ui.step('Start producer A').click();
  await expect(ui.step('Pause A')).toBeEnabled();

  await test.step('export while a transaction is open', async () => {
    await dialog.openExpanded();
    await expect(dialog.root).toContainText(/transactions? (is|are) open at export time/);
    await expect(dialog.root).toContainText(/1 of 2 topics, \d+ steps/);
    await dialog.expectTicked(['demo-orders']);
    await expect(dialog.root).toContainText(/Names in the file.*Transactional IDs\s*demo-order-service/s);
    await expect(dialog.root.locator('details')).not.toContainText('PRIVATE');
    await dialog.root.getByLabel('Title').fill('Who fenced A?');
    const download = await dialog.download();
    expect(download.suggestedFilename()).toBe('who-fenced-a.fence');
    await download.saveAs(file);
    expect([...(await readEntries(file))].join()).not.toContain('PRIVATE');
    await expect(page.getByText(/The checksums of \d+ files match/)).toBeVisible();
  });

  await test.step('show the checks of a changed selection instead of the saved file', async () => {
    await page.getByRole('switch', { name: /^Requests/ }).click();
    await expect(page.getByText('Checks before export')).toBeVisible();
  });

  await test.step('continue the demo after the export', async () => {
    await dialog.close();
    await ui.step('Pause A').click();
    await ui.step('Start producer B').click();
    await expect(ui.step('Let B write and commit')).toBeEnabled();
  });

  await test.step('open the snapshot', async () => {
    await page.locator('input[type="file"]').setInputFiles(file);
    await expect(new SourceMenu(page).selected('zombie.fence')).toBeVisible();
    await ui.button('Snapshot details').click();
    await expect(ui.inspector).toContainText('a running lab');
    await expect(ui.inspector).toContainText('README.md');
  });

  await test.step('browse the logs in the snapshot', async () => {
    await ui.goTo('Logs');
    await expect(page.getByRole('row', { name: /open/ }).first()).toBeVisible();
  });

  await test.step('show the recorded transaction, requests and events, not the current ones', async () => {
    await ui.goTo('Transactions');
    await expect(ui.inspector).toContainText('The transaction was still open at');
    await ui.goTo('Requests');
    await page
      .getByRole('row', { name: /InitProducerId/ })
      .first()
      .click();
    await expect(ui.inspector).toContainText('transactionTimeoutMs', { ignoreCase: true });
    await expect(page.getByRole('region', { name: 'Timeline' })).toBeVisible();
  });
  removeRecursively(folder);
});

test(
  'keeps notes until they are exported, and redacts the records around them',
  { tag: '@long' },
  async ({ page, lab }, testInfo) => {
    const file = testInfo.outputPath('notes.fence');
    const ui = new LabPage(page);
    const dialog = new ExportDialog(page);
    const notes = dialog.root.getByRole('region', { name: 'Notes' });
    const expectNotes = (texts: readonly string[]) =>
      expect
        .poll(() =>
          notes
            .getByRole('textbox')
            .evaluateAll((all) => all.map((each) => (each as HTMLTextAreaElement).value)),
        )
        .toEqual(texts);
    await ui.open(lab.url);
    await ui.step('Start producer A').click();
    await expect(ui.step('Pause A')).toBeEnabled();

    await test.step('pin notes to a position and a record, and reload without the browser’s storage', async () => {
      await ui.addNote('Add a note at this position', 'A is mid-transaction');
      await ui.goTo('Logs');
      await page.getByRole('row', { name: /open/ }).first().click();
      await ui.addNote('Add note', 'Not committed');
      await expect(ui.inspector).toContainText('Not committed');
      // Each launch in a browser has a new origin.
      await page.evaluate(() => localStorage.removeItem('fencepost.window'));
      await page.reload();
      await dialog.openExpanded();
      await expectNotes(['A is mid-transaction', 'Not committed']);
    });

    await test.step('edit, delete and restore a note in the dialog', async () => {
      await notes.getByLabel(/^demo-orders-0, offset/).fill('Still open');
      await notes.getByRole('button', { name: 'Delete note' }).first().click();
      await expectNotes(['Still open']);
      await notes.getByRole('button', { name: 'Undo' }).click();
      await expectNotes(['A is mid-transaction', 'Still open']);
    });

    await test.step('export with redaction', async () => {
      await dialog.root.getByRole('switch', { name: 'Redact keys' }).click();
      await expect(dialog.root).toContainText('still contains topic names, client IDs');
      await expect(dialog.root.getByRole('switch', { name: 'Requests' })).toBeHidden();
      await expectNoViolations(page, 'export dialog');
      await (await dialog.download()).saveAs(file);
      const text = Buffer.concat([...(await readEntries(file)).values()]).toString();
      expect(text).toContain('Still open');
      expect(text).not.toMatch(/"o-\d/);
      await dialog.close();
    });

    await test.step("the opened file has its own notes, and the lab's are not offered for deletion", async () => {
      await page.getByRole('row', { name: /o-2/ }).first().click();
      await ui.addNote('Add note', 'Written later');
      await page.locator('input[type="file"]').setInputFiles(file);
      await expect(page.getByRole('banner')).toContainText('redacted');
      await dialog.openExpanded();
      await expectNotes(['A is mid-transaction', 'Still open']);
      await expect(notes).not.toContainText('Written later');
      expect(await lab.call('snapshots.listLeftovers', null)).toEqual([]);
      expect(JSON.stringify(await lab.call('snapshots.listDrafts', null))).toContain('Written later');
    });
  },
);

test('does not pin the notes of one run of the demo to the next', { tag: '@long' }, async ({ page, lab }) => {
  const ui = new LabPage(page);
  const dialog = new ExportDialog(page);
  const notes = dialog.root.getByRole('region', { name: 'Notes' });
  await ui.open(lab.url);
  await ui.openSandbox();
  await ui.addProducer();
  await ui.addNote('Add a note at this position', 'About the sandbox');
  await ui.goTo('Demo');
  await ui.step('Start producer A').click();
  await expect(ui.step('Pause A')).toBeEnabled();
  await ui.addNote('Add a note at this position', 'About the first run');
  await ui.lane('demo-orders-0').getByRole('gridcell', { name: /open/ }).first().click();
  await ui.addNote('Add note', 'About its record');
  await dialog.openExpanded();
  await dialog.root.getByLabel('Title').fill('First run');
  await dialog.close();
  await ui.button('Start over').click();
  await expect(ui.step('Start producer A')).toBeEnabled();
  await ui.openSandbox();
  await dialog.openExpanded();
  await expect(notes.getByText(/^1 note is about a step or a record that is not in this file/)).toBeVisible();
  await expect(notes.getByRole('textbox')).toHaveValue('About the sandbox');
  await notes.getByText(/^1 note is about/).click();
  await expect(notes.getByRole('textbox').last()).toHaveValue('About the first run');
  await expect(notes).not.toContainText('About its record');
  const [firstRun] = (await lab.call('snapshots.listSavedRuns', null)).runs;
  expect(String((await readEntries(firstRun?.path ?? '')).get('story.json'))).toContain('About its record');
  await expect(dialog.root.getByLabel('Title')).toHaveValue('');
  await dialog.close();
  await ui.goTo('Demo');
  await ui.step('Start producer A').click();
  await expect(ui.step('Pause A')).toBeEnabled();
  await dialog.openExpanded();
  await expect(dialog.root.getByLabel('Title')).toHaveValue('');
  await expect(notes.getByRole('textbox')).toHaveCount(0);
});

test(
  'keeps a note with its record, and the title with its run, when the lab restarts',
  { tag: '@long' },
  async ({ page, lab }, testInfo) => {
    const file = testInfo.outputPath('exercise.fence');
    const ui = new LabPage(page);
    const dialog = new ExportDialog(page);
    const notes = dialog.root.getByRole('region', { name: 'Notes' });
    const selectRecord = () =>
      ui
        .lane('orders-0')
        .getByRole('gridcell', { name: /offset 0/ })
        .click();
    const readTime = async () => /\d\d:\d\d\.\d\d/.exec((await ui.inspector.textContent()) ?? '')?.[0];
    const sendRecord = async () => {
      const producer = await ui.addProducer({ guarantee: 'Idempotent', topic: 'orders' });
      for (const name of ['Send', 'Flush']) await producer.press(name);
    };
    await ui.open(lab.url);
    await ui.openSandbox();
    await sendRecord();
    await selectRecord();
    await ui.addNote('Add note', 'Prepared in the evening');
    await dialog.openExpanded();
    await dialog.root.getByLabel('Title').fill('Exercise 1');
    await dialog.close();

    await test.step('neither pin the note in another cluster, nor offer it for deletion there', async () => {
      await ui.button('1 broker').click();
      await ui.button('Restart').click();
      await expect(ui.button('3 of 3 brokers running')).toBeVisible();
      await ui.openSandbox();
      await sendRecord();
      await dialog.openExpanded();
      await expect(notes).toContainText('There are no notes yet');
      expect(await lab.call('snapshots.listLeftovers', null)).toEqual([]);
      await expect(notes.getByRole('textbox')).toHaveCount(0);
      await dialog.close();
    });

    await test.step('export it after returning to the first cluster', async () => {
      await ui.button('3 of 3 brokers running').click();
      await ui.button('Restart').click();
      await expect(ui.button('1 broker')).toBeVisible();
      await ui.openSandbox();
      await selectRecord();
      await expect(ui.inspector).toContainText('Prepared in the evening');
      await sendRecord();
      await dialog.openExpanded();
      await expect(dialog.root.getByLabel('Title')).toHaveValue('');
      expect((await lab.call('snapshots.listSavedRuns', null)).runs.map(({ name }) => name.title)).toEqual([
        '',
        'Exercise 1',
      ]);
      await dialog.root.getByLabel('Title').fill('Exercise 1');
      await (await dialog.download()).saveAs(file);
      expect(String((await readEntries(file)).get('story.json'))).toContain('Prepared in the evening');
      await dialog.close();
    });

    await test.step('show the same time for a record in the lab and in the file', async () => {
      const selectLatest = async () => {
        await ui
          .lane('orders-0')
          .getByRole('gridcell', { name: /offset 1/ })
          .click();
        await expect.poll(readTime).toBeDefined();
        return readTime();
      };
      const time = await selectLatest();
      await page.locator('input[type="file"]').setInputFiles(file);
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('Exercise 1');
      expect(await selectLatest()).toBe(time);
    });
  },
);
