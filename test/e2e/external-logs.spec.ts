import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, type Page } from '@playwright/test';
import { copyRecursively, removeRecursively } from '../support/system/files.ts';
import { test } from './lab-fixture.ts';
import { ExportDialog } from './pages/export-dialog.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';

const FIXTURES = fileURLToPath(new URL('../fixtures', import.meta.url));
const CORRUPT_PARTITION = path.join(FIXTURES, 'corrupt/cut-last-batch/data/cut-last-batch-0');
const LOG_DIRECTORY = path.join(FIXTURES, 'log-dirs/txn-basic/data');

/** Simulates a file drop in a browser, which provides the file name but no path. */
async function dropFile(page: Page, name: string): Promise<void> {
  const data = await page.evaluateHandle((fileName) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File(['x'], fileName));
    return transfer;
  }, name);
  const hint = page.getByText('Drop a file or folder to open it read-only. Files are not modified.');
  await page.dispatchEvent('main', 'dragenter', { dataTransfer: data });
  await page.dispatchEvent('main', 'dragenter', { dataTransfer: data });
  await expect(hint).toBeVisible();
  // The first element may have been removed, so only the drag's exit from the window is reported.
  await page.dispatchEvent('main', 'dragleave', { dataTransfer: data });
  await expect(hint).toBeHidden();
  // A drag can also end without any drag event.
  await page.dispatchEvent('main', 'dragenter', { dataTransfer: data });
  await expect(hint).toBeVisible();
  await page.dispatchEvent('main', 'pointermove');
  await expect(hint).toBeHidden();
  await page.dispatchEvent('main', 'dragenter', { dataTransfer: data });
  await page.dispatchEvent('main', 'drop', { dataTransfer: data });
}

async function openPath(page: Page, file: string): Promise<void> {
  const field = page.getByRole('textbox', { name: 'path on this machine' });
  if (!(await field.isVisible())) {
    await new LabPage(page).goTo('Logs');
    await page.getByRole('button', { name: 'Open a directory or file' }).click();
  }
  await field.fill(file);
  await field.press('Enter');
}

test('opens and inspects a corrupt .log file without modifying it (INV-16)', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-opened-'));
  const directory = path.join(folder, 'invoices-0');
  copyRecursively(CORRUPT_PARTITION, directory);
  const file = path.join(directory, '00000000000000000027.log');
  const before = fs.readFileSync(file);
  const ui = new LabPage(page);
  await ui.open(lab.url);

  await test.step('prompt for the path of the dropped file', async () => {
    await dropFile(page, '00000000000000000027.log');
    await expect(
      page.getByText(/The browser does not provide the path of the file or folder 00000000000000000027\.log/),
    ).toBeVisible();
    await openPath(page, path.join(folder, 'invoices.txt'));
    await expect(page.getByText(/does not exist\. Specify/)).toBeVisible();
    await openPath(page, file);
  });

  await test.step('show where parsing stopped and how a broker would recover', async () => {
    const banner = page.getByRole('alert').filter({ hasText: 'Parsing stopped at byte 175' });
    await expect(banner).toContainText('The last valid byte is 174.');
    await expect(banner).toContainText('After a crash, Kafka truncates the log at the corruption');
    await page.getByRole('button', { name: 'Search for the next batch' }).click();
    await expect(banner).toContainText('No valid batch follows');
  });

  await test.step('navigate from record to field to byte with the keyboard', async () => {
    const row = page
      .getByRole('grid', { name: /^Records of / })
      .getByRole('row')
      .nth(1);
    await row.click();
    await page.keyboard.press('ArrowDown');
    await expect(row).toHaveAttribute('aria-selected', 'true');
    const fields = page.getByRole('listbox', { name: /^Fields of / });
    await page.keyboard.press('Enter');
    await expect(fields).toBeFocused();
    await page.keyboard.press('Home');
    await expect(page.getByRole('option', { selected: true })).toContainText('baseOffset');
    await page.keyboard.press('ArrowDown');
    await expect(page.getByRole('option', { selected: true })).toContainText('batchLength');
    const bytes = page.getByRole('slider', { name: /^Bytes of / });
    await page.keyboard.press('Enter');
    await expect(bytes).toBeFocused();
    await page.keyboard.press('ArrowRight');
    await expect(bytes).toHaveAttribute('aria-valuetext', /^byte \d+, [0-9a-f]{2}, batchLength$/);
    await page.keyboard.press('Escape');
    await expect(fields).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(row).toBeFocused();
  });

  await test.step('show the corrupt bytes', async () => {
    await page.getByRole('button', { name: 'Show the bytes' }).click();
    await expect(ui.hexView).toContainText(/bytes 175\.\.\d+ of …027\.log/);
  });

  expect(fs.readFileSync(file).equals(before)).toBe(true);
  removeRecursively(folder);
});

test('warns that the export of a whole directory can name deleted topics', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  await new LabPage(page).open(lab.url);
  await openPath(page, LOG_DIRECTORY);
  await expect(page.getByRole('grid', { name: /^Records of/ })).toBeVisible();
  const dialog = new ExportDialog(page);
  await dialog.open();
  await expect(dialog.root).toContainText('contain the names of deleted topics');
  await dialog.topics.getByRole('checkbox').first().uncheck();
  await expect(dialog.root).not.toContainText('contain the names of deleted topics');
});

test('opens an Apache Kafka log directory and shows its offset summary and the transaction of a record', {
  tag: '@long',
}, async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await openPath(page, LOG_DIRECTORY);
  await expect(new SourceMenu(page).selected('data')).toBeVisible();
  await ui.partition('orders-0').click();

  await test.step('compute the offset summary', async () => {
    await page.getByRole('radio', { name: 'Offset summary' }).click();
    await page.getByRole('button', { name: 'Scan all offsets' }).click();
    await expect(page.getByText('24 offsets from 0 to 23')).toBeVisible();
    await expect(
      page.getByText('No transaction is open. The LSO equals the log end offset, 24.'),
    ).toBeVisible();
    await expect(page.getByRole('grid', { name: 'Offset gaps' }).getByRole('row')).toHaveCount(1 + 8);
    await expect(page.getByRole('grid', { name: 'Producers' })).toContainText('no sequence yet');
  });

  await test.step('jump to an offset', async () => {
    await page.getByRole('searchbox', { name: 'Jump to an offset or a time' }).fill('5');
    await page.keyboard.press('Enter');
    await expect(ui.inspector).toContainText('orders-0 @');
  });

  await test.step("open a record's transaction with one click", async () => {
    await page
      .getByRole('row', { name: /aborted/ })
      .first()
      .click();
    await ui.expectTransactionOneClickAway();
  });
});

test.describe('paths on the command line', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-given-'));
  const directories = ['one', 'two'].map((name) => path.join(folder, name, 'data'));
  for (const directory of directories) {
    copyRecursively(path.join(FIXTURES, 'intact'), directory, (source) => !source.endsWith('.md'));
  }
  test.use({ paths: directories });
  test.afterAll(() => removeRecursively(folder));

  test('opens them at startup and detects corruption in the middle of a log automatically', async ({
    page,
    lab,
  }) => {
    const [first = ''] = directories;
    await page.goto(lab.url);
    const tree = page.getByRole('region', { name: 'Partitions' });
    await expect(page.getByRole('heading', { name: 'Logs' })).toBeVisible();
    await expect(new SourceMenu(page).selected('one/data')).toBeVisible();
    await new SourceMenu(page).expectOpened(['one/data', 'two/data']);
    await expect(page.getByRole('alert')).toHaveCount(0);

    const log = path.join(first, 'orders-0', '00000000000000000009.log');
    const bytes = fs.readFileSync(log);
    bytes.writeUInt8(bytes.readUInt8(423) ^ 0x10, 423);
    fs.writeFileSync(log, bytes);
    removeRecursively(path.join(first, 'orders-0', '00000000000000000018.txnindex'));
    const banner = page.getByRole('alert').filter({ hasText: 'Parsing stopped at byte 343' });
    await expect(banner).toContainText('00000000000000000009.log');
    await expect(tree.getByRole('button', { name: 'orders-0, corrupt' })).toBeVisible();
    await expect(page.getByText('.txnindex missing')).toBeVisible();
    await banner.getByRole('button', { name: '1 more corrupt region' }).click();
    await expect(page.getByRole('alert')).toContainText(
      'delivers aborted records to read_committed consumers',
    );
  });
});

test('finds an Avro record by text from the filter field and shows it decoded', async ({ page, lab }) => {
  await new LabPage(page).open(lab.url);
  await openPath(page, path.join(FIXTURES, 'kafka-directories/framed-values'));
  await expect(page.getByText('crossings').first()).toBeVisible();
  await page.locator('[data-filter] input').fill('heron');
  await page.keyboard.press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Search records' });
  await expect(dialog).toContainText('1 record contains “heron”.');
  await dialog.getByRole('textbox').fill('ferry ');
  await dialog.getByRole('textbox').press('Enter');
  await expect(dialog).toContainText(/records? contains? “ferry”/);
  await dialog.getByText('value: {"ferry":"Heron","cars":120}').dblclick();
  await expect(page.locator('pre', { hasText: '"cars": 120' })).toBeVisible();
});

test('the filter searches the internal topic on screen, and does not keep it for the next search', async ({
  page,
  lab,
}) => {
  await new LabPage(page).open(lab.url);
  await openPath(page, LOG_DIRECTORY);
  await page.getByRole('button', { name: '__transaction_state', exact: true }).click();
  const dialog = page.getByRole('dialog', { name: 'Search records' });
  for (const [partition, expected] of [
    [/^__transaction_state-/, /\d+ records contain/],
    [/^orders-0/, /All user topics/],
  ] as const) {
    await page.getByRole('button', { name: partition }).first().click();
    await page.locator('[data-filter] input').fill('tx-open');
    await page.keyboard.press('Enter');
    await expect(dialog).toContainText(expected);
    await page.keyboard.press('Escape');
  }
});

test('opens a path that was pasted with quotes', async ({ page, lab }) => {
  await new LabPage(page).open(lab.url);
  await openPath(page, `"${LOG_DIRECTORY}"`);
  await expect(new SourceMenu(page).selected('data')).toBeVisible();
});

test('shows the dialog for a dropped file above a dialog that is already open', async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await dropFile(page, 'notes.json');
  // A trial click fails if another element covers the field.
  await page.getByRole('textbox', { name: 'path on this machine' }).click({ trial: true });
});
