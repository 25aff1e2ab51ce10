import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, type Locator, type Page } from '@playwright/test';
import { CallGate } from './call-gate.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

const FIXTURES = fileURLToPath(new URL('../fixtures', import.meta.url));
const LOG_DIRS = path.join(FIXTURES, 'log-dirs');

async function openPath(page: Page, file: string): Promise<void> {
  await new LabPage(page).goTo('Logs');
  await page.getByRole('button', { name: 'Open a directory or file' }).click();
  const field = page.getByRole('textbox', { name: 'path on this machine' });
  await field.fill(file);
  await field.press('Enter');
}

async function openPartition(page: Page, name: string): Promise<Locator> {
  await new LabPage(page).partition(name).click();
  const grid = page.getByRole('grid', { name: `Records of ${name}` });
  await expect(grid).toBeVisible();
  return grid;
}

function locateRow(grid: Locator, offset: number): Locator {
  return grid.getByRole('row', { name: new RegExp(`^${offset} `) });
}

const locateFields = (page: Page) => page.getByRole('listbox', { name: /^Fields of / });
const locateBytes = (page: Page) => page.getByRole('slider', { name: /^Bytes of / });
const locateSelectedField = (page: Page) => locateFields(page).getByRole('option', { selected: true });

/** Asserts that an element has focus and a visible outline. */
async function expectVisibleFocus(target: Locator): Promise<void> {
  await expect(target).toBeFocused();
  expect(await target.evaluate((element) => getComputedStyle(element).outlineStyle)).not.toBe('none');
}

/** Navigates by keyboard from a record's row to a byte in its decompressed batch, then back to the row. */
async function navigateToByteAndBack(
  page: Page,
  { grid, offset, codec, element }: { grid: Locator; offset: number; codec: string; element: string },
): Promise<void> {
  const row = locateRow(grid, offset);
  const unpacked = page.getByRole('button', { name: 'Decompressed' });
  const within = new RegExp(element.replaceAll(/[[\].]/g, '\\$&'));
  const jump = page.getByRole('searchbox', { name: 'Jump to an offset or a time' });
  await jump.fill(String(offset));
  await jump.press('Enter');
  await expect(row).toHaveAttribute('aria-selected', 'true');
  await row.focus();
  await expect(new LabPage(page).inspector).toContainText(`Record at offset ${offset}`);
  await page.keyboard.press('Enter');
  await expectVisibleFocus(locateFields(page));
  await page.keyboard.press('End');
  await expect(locateSelectedField(page)).toHaveAccessibleName(new RegExp(codec));

  // Enter the compressed block at the selected record.
  await page.keyboard.press('Enter');
  await expectVisibleFocus(locateFields(page));
  await expect(unpacked).toHaveAttribute('aria-pressed', 'true');
  await expect(locateSelectedField(page)).toHaveAccessibleName(within);
  await page.keyboard.press('ArrowLeft');
  await expect(locateSelectedField(page)).not.toHaveAccessibleName(within);
  await page.keyboard.press('ArrowRight');
  await expect(locateSelectedField(page)).toHaveAccessibleName(within);

  // Move to a single byte.
  for (const key of ['Home', 'PageDown', 'PageUp', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await expectVisibleFocus(locateBytes(page));
  const before = await locateBytes(page).getAttribute('aria-valuenow');
  await page.keyboard.press('ArrowRight');
  await expect(locateBytes(page)).not.toHaveAttribute('aria-valuenow', before ?? '');
  await expect(locateBytes(page)).toHaveAttribute('aria-valuetext', /^byte \d+, [0-9a-f]{2}, \w+\[0\]\./);
  await page.keyboard.press('End');
  await page.keyboard.press('Home');
  await expect(locateBytes(page)).toHaveAttribute('aria-valuenow', '0');

  // Go back one level at a time.
  await page.keyboard.press('Escape');
  await expectVisibleFocus(locateFields(page));
  await expect(unpacked).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('Escape');
  await expectVisibleFocus(locateFields(page));
  await expect(unpacked).toHaveAttribute('aria-pressed', 'false');
  await expect(locateSelectedField(page)).toHaveAccessibleName(new RegExp(codec));
  await page.keyboard.press('Escape');
  await expect(row).toBeFocused();
}

test('navigates by keyboard into a compressed batch and back, for every codec', async ({ page, lab }) => {
  await new LabPage(page).open(lab.url);
  await openPath(page, path.join(LOG_DIRS, 'plain/data'));
  const grid = await openPartition(page, 'plain-1');
  for (const [codec, offset] of [
    ['gzip', 7],
    ['snappy', 12],
    ['lz4', 17],
    ['zstd', 22],
  ] as const)
    await test.step(codec, () =>
      navigateToByteAndBack(page, { grid, offset, codec, element: 'records[2].' }),
    );
});

test('navigates into legacy wrapper messages and shows their absolute offsets', async ({ page, lab }) => {
  await new LabPage(page).open(lab.url);
  await openPath(page, path.join(LOG_DIRS, 'old-formats/data'));
  for (const [partition, codec, offset] of [
    ['magic0-0', 'lz4', 10],
    ['magic1-0', 'snappy', 7],
  ] as const) {
    const grid = await openPartition(page, partition);
    await test.step(`${partition}, ${codec}`, () =>
      navigateToByteAndBack(page, { grid, offset, codec, element: 'messages[1].' }));
  }
  await page.keyboard.press('Enter');
  await expectVisibleFocus(locateFields(page));
  for (const key of ['End', 'Enter', 'ArrowDown', 'ArrowUp']) await page.keyboard.press(key);
  const explanation = page.getByText(/its relative offset 1 plus/);
  await expect(explanation).toContainText('has offset 7: its relative offset 1 plus 6');
});

test('decodes, summarises and filters records of the internal topics', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await openPath(page, path.join(LOG_DIRS, 'txn-basic/data'));

  await test.step('transaction state records', async () => {
    await expect(page.getByRole('button', { name: '__transaction_state-15' })).toHaveCount(0);
    await ui.button('__transaction_state').click();
    const grid = await openPartition(page, '__transaction_state-15');
    await expect(locateRow(grid, 2)).toContainText('Ongoing, PID 6, epoch 0, 2 partitions');
    await locateRow(grid, 2).click();
    await expect(ui.inspector).toContainText(
      'transactional.id tx-open → Ongoing, PID 6, epoch 0, 2 partitions',
    );
    await expect(ui.inspector).toContainText('"transactionTimeoutMs": 900000');
  });

  await test.step('offset commit records and their fields', async () => {
    await ui.button('__consumer_offsets').click();
    const grid = await openPartition(page, '__consumer_offsets-42');
    await expect(locateRow(grid, 1)).toContainText('group g1, orders-0');
    await expect(locateRow(grid, 1)).toContainText('offset 5');
    await locateRow(grid, 1).click();
    await page.keyboard.press('Enter');
    await locateFields(page)
      .getByRole('option', { name: /value\.offset / })
      .click();
    await expect(page.getByText(/^The committed offset: the group resumes consuming at 5/)).toBeVisible();
    await ui.showInLogs('Records');
    const filter = page.getByRole('searchbox', { name: 'filter' });
    await filter.fill('key:orders-0');
    await expect(grid.getByRole('row')).toHaveCount(1 + 3);
    await filter.fill('key:nobody');
    await expect(page.getByText('No record matches')).toBeVisible();
  });
});

test('shows record headers with text, binary, empty and null values', async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await openPath(page, path.join(LOG_DIRS, 'plain/data'));
  const grid = await openPartition(page, 'plain-0');
  await locateRow(grid, 4).click();
  const contents = ui.inspector;
  await expect(contents).toContainText('Record at offset 4');
  await expect(contents).toContainText('five headers');
  await expect(contents).toContainText('second, same name');
  await expect(contents).toContainText('header nothing');
  await expect(contents).toContainText('null');
  await expect(contents).toContainText('empty (0 bytes)');
  await expect(contents).toContainText('00 01 ff');
});

test('the hex view copies one field or all fields with shortcuts and confirms the copy', async ({
  page,
  lab,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await openPath(page, path.join(FIXTURES, 'corrupt/cut-last-batch/data/cut-last-batch-0'));
  const grid = page.getByRole('grid', { name: /^Records of / });
  await grid.getByRole('row').nth(1).click();
  await page.keyboard.press('Enter');
  await expectVisibleFocus(locateFields(page));
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowDown');
  await expect(locateSelectedField(page)).toHaveAccessibleName(/batchLength/);
  const clipboard = () => page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press('c');
  await expect(page.getByRole('status').filter({ hasText: 'Copied' })).toBeVisible();
  expect(await clipboard()).toMatch(/^batchLength = \d+$/);
  await page.keyboard.press('h');
  await expect.poll(clipboard).toMatch(/^([0-9a-f]{2} ){3}[0-9a-f]{2}$/);
  await page.keyboard.press('j');
  await expect.poll(clipboard).toContain('"name": "batchLength"');
  await page.keyboard.press('Shift+T');
  await expect.poll(clipboard).toMatch(/baseOffset:int64 = \d+.*\n.*batchLength:int32/);
  await page.keyboard.press('Enter');
  await expectVisibleFocus(locateBytes(page));
  await page.keyboard.press('ControlOrMeta+c');
  await expect.poll(clipboard).toMatch(/^batchLength = \d+$/);
});

test('Enter on a row that is still loading focuses its fields once they load', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const calls = await CallGate.install(page);
  calls.hold('logs.batchBytes');
  await new LabPage(page).open(lab.url);
  await openPath(page, path.join(LOG_DIRS, 'plain/data'));
  const grid = page.getByRole('grid', { name: /^Records of / });
  await grid.getByRole('row').nth(1).click();
  await page.keyboard.press('Enter');
  await expect.poll(() => calls.heldCount).toBeGreaterThan(0);
  await expect(locateFields(page)).toHaveCount(0);
  calls.release();
  await expectVisibleFocus(locateFields(page));
});

test('the field list keeps focus when the clicked field scrolls out of view', async ({ page, lab }) => {
  const ui = new LabPage(page);
  await ui.open(lab.url);
  await openPath(page, path.join(LOG_DIRS, 'plain/data'));
  const grid = await openPartition(page, 'plain-2');
  await locateRow(grid, 3).click();
  await ui.showInLogs('Hex view');
  await locateFields(page)
    .getByRole('option', { name: /batchLength/ })
    .click();
  await expect(locateFields(page)).toBeFocused();
  await page.keyboard.press('End');
  await page.keyboard.press('Home');
  await expect(locateSelectedField(page)).toHaveAccessibleName(/baseOffset/);
});

test('G opens "Go to byte" from the fields or the bytes, and Escape focuses the bytes', async ({
  page,
  lab,
}) => {
  await new LabPage(page).open(lab.url);
  await openPath(page, path.join(LOG_DIRS, 'plain/data'));
  await openPartition(page, 'plain-1');
  await new LabPage(page).showInLogs('Hex view');
  const position = page.getByRole('textbox', { name: 'Go to byte' });
  for (const target of [locateFields(page), locateBytes(page)]) {
    await target.focus();
    await page.keyboard.press('g');
    await expect(position).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(position).toHaveCount(0);
    await expect(locateBytes(page)).toBeFocused();
  }
});

test('an offset gap shows its cause after the background check, and Enter opens it in the offset summary', async ({
  page,
  lab,
}) => {
  await new LabPage(page).open(lab.url);
  await openPath(page, path.join(LOG_DIRS, 'compacted/data'));
  const grid = await openPartition(page, 'compact-0');
  const gap = grid.getByRole('row', { name: /offset gap/ }).first();
  await expect(gap).toContainText('compacted');
  await gap.click();
  await page.keyboard.press('Enter');
  const gaps = page.getByRole('grid', { name: 'Offset gaps' });
  await expect(gaps.locator('[aria-selected="true"]')).toHaveCount(1);
  await expect(page.getByRole('radio', { name: 'Offset summary' })).toBeFocused();
});

test('selects a row that moves before the mouse button is released', async ({ page, lab }) => {
  await new LabPage(page).open(lab.url);
  await openPath(page, path.join(LOG_DIRS, 'compacted/data'));
  const grid = await openPartition(page, 'compact-0');
  const gap = grid.getByRole('row', { name: /^52\.\.99 / });
  await expect(gap).toContainText('compacted');
  const scrollToTop = () => grid.evaluate((table) => table.closest('.box')?.scrollTo({ top: 0 }));
  const pressAndScrollAway = async (row: Locator, scroll = scrollToTop): Promise<void> => {
    await row.scrollIntoViewIfNeeded();
    await expect(row).toBeInViewport({ ratio: 0.5 });
    await row.hover();
    await page.mouse.down();
    await scroll();
    await expect(row).not.toBeInViewport();
    await page.mouse.up();
  };

  await pressAndScrollAway(gap);
  await page.keyboard.press('Enter');
  const gaps = page.getByRole('grid', { name: 'Offset gaps' });
  await expect(gaps.getByRole('row', { selected: true })).toContainText('52..99');

  await page.getByRole('radio', { name: 'Records' }).click();
  await pressAndScrollAway(locateRow(grid, 51));
  await expect(locateRow(grid, 51)).toHaveAttribute('aria-selected', 'true');

  // Scrolling with the wheel or dragging off the row still cancels the click.
  await pressAndScrollAway(locateRow(grid, 100), () => page.mouse.wheel(0, -10_000));
  const newest = grid.getByRole('row', { selected: false }).filter({ hasText: /^\d/ }).first();
  await newest.hover();
  await page.mouse.down();
  await page.mouse.move(1, 1);
  await page.mouse.up();
  await expect(locateRow(grid, 51)).toHaveAttribute('aria-selected', 'true');
});
