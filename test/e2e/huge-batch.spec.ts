import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, type Locator, type Page } from '@playwright/test';
import { CODEC } from '#core/protocol/compression/compression.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { buildTestBatch } from '../support/log-harness.ts';
import { removeRecursively } from '../support/system/files.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

const HUGE_BATCH_RECORDS = 50_000;
const SMALL_BATCH_RECORDS = 5;
const SMALL_BATCHES = 10;
/** Base offset of the huge batch, which has the same number of small batches before and after it. */
const HUGE_BASE_OFFSET = SMALL_BATCH_RECORDS * SMALL_BATCHES;
const LOG_END_OFFSET = HUGE_BATCH_RECORDS + 2 * HUGE_BASE_OFFSET;

function writeLog(parent: string): void {
  fs.mkdirSync(path.join(parent, 'huge-0'));
  const counts = [
    ...Array<number>(SMALL_BATCHES).fill(SMALL_BATCH_RECORDS),
    HUGE_BATCH_RECORDS,
    ...Array<number>(SMALL_BATCHES).fill(SMALL_BATCH_RECORDS),
  ];
  let next = 0;
  const batches = counts.map((count) => {
    const batch = new RecordBatch(
      buildTestBatch({ count, codec: count === HUGE_BATCH_RECORDS ? CODEC.gzip : CODEC.none }),
    );
    batch.baseOffset = next;
    next += count;
    return batch.batchBytes;
  });
  fs.writeFileSync(path.join(parent, 'huge-0', '00000000000000000000.log'), Buffer.concat(batches));
}

function locateRow(grid: Locator, offset: number): Locator {
  return grid.getByRole('row', { name: new RegExp(`^${offset} `) });
}

async function jump(page: Page, to: string): Promise<void> {
  const field = page.getByRole('searchbox', { name: 'Jump to an offset or a time' });
  await field.fill(to);
  await field.press('Enter');
}

/** Asserts that the rendered rows have consecutive descending offsets, starting near `offset`. */
async function expectRowsNear(grid: Locator, offset: number): Promise<void> {
  const isRendered = async (): Promise<boolean> => {
    const offsets = (await grid.locator('tbody tr td:first-child').allInnerTexts()).map(Number);
    const [first = -1] = offsets;
    return offsets.length > 2 && Math.abs(first - offset) < 60 && offsets.every((at, i) => at === first - i);
  };
  await expect.poll(isRendered).toBe(true);
}

test('loads the records of a 50,000-record batch on demand while scrolling', { tag: '@long' }, async ({
  page,
  lab,
}) => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-huge-'));
  writeLog(folder);
  const ui = new LabPage(page);
  let maxResponseLength = 0;
  page.on('websocket', (socket) =>
    socket.on('framereceived', ({ payload }) => {
      if (payload.includes('"slice":')) maxResponseLength = Math.max(maxResponseLength, payload.length);
    }),
  );
  await ui.open(lab.url);
  await ui.goTo('Logs');
  await page.getByRole('button', { name: 'Open a directory or file' }).click();
  const field = page.getByRole('textbox', { name: 'path on this machine' });
  await field.fill(folder);
  await field.press('Enter');
  const grid = page.getByRole('grid', { name: 'Records of huge-0' });
  await expect(locateRow(grid, LOG_END_OFFSET - 1)).toBeVisible();

  await test.step('jump to an offset in the middle of the batch and inspect it', async () => {
    await jump(page, '25000');
    await expect(locateRow(grid, 25_000)).toHaveAttribute('aria-selected', 'true');
    await expect(locateRow(grid, 25_000)).toContainText(`key-${25_000 - HUGE_BASE_OFFSET}`);
    await expect(locateRow(grid, 25_001)).toBeVisible();
    await expect(locateRow(grid, 24_999)).toBeVisible();
    const listed = ui.inspector.getByRole('listitem');
    await expect(listed.filter({ hasText: /^25000/ })).toBeVisible();
    await expect(listed).toHaveCount(60);
    await expect(ui.inspector).toContainText(
      `${HUGE_BASE_OFFSET}..${HUGE_BASE_OFFSET + HUGE_BATCH_RECORDS - 1}`,
    );
    await expect(ui.inspector).toContainText(`key-${25_000 - HUGE_BASE_OFFSET}`);
  });

  await test.step('scroll in both directions with the mouse wheel', async () => {
    await grid.hover();
    for (let tick = 0; tick < 20; tick++) await page.mouse.wheel(0, 2_800);
    await expectRowsNear(grid, 25_000 - 2_000);
    for (let tick = 0; tick < 40; tick++) await page.mouse.wheel(0, -2_800);
    await expectRowsNear(grid, 25_000 + 2_000);
    // The inspector still shows the selected record.
    await expect(ui.inspector.getByRole('listitem').filter({ hasText: /^25000/ })).toBeVisible();
  });

  await test.step('move to both ends of the log with the keyboard', async () => {
    await grid.locator('tr[tabindex="0"]').focus();
    await page.keyboard.press('End');
    await expect(locateRow(grid, 0)).toBeFocused();
    await grid.hover();
    await page.mouse.wheel(0, -2_800);
    await expectRowsNear(grid, 2 * HUGE_BASE_OFFSET);
    await page.keyboard.press('Home');
    await expect(locateRow(grid, LOG_END_OFFSET - 1)).toBeFocused();
    await page.mouse.wheel(0, 2_800);
    await expectRowsNear(grid, LOG_END_OFFSET - 2 * HUGE_BASE_OFFSET);
  });

  await test.step('select a distant record in the same batch', async () => {
    await jump(page, '40123');
    const row = locateRow(grid, 40_123);
    await row.click();
    await expect(ui.inspector.getByRole('listitem').filter({ hasText: /^40123/ })).toBeVisible();
    await expect(ui.inspector).toContainText(`key-${40_123 - HUGE_BASE_OFFSET}`);
  });
  await test.step('filter for records near the end of the batch', async () => {
    await page.getByRole('searchbox', { name: 'filter' }).fill('key:key-4999*');
    const newest = HUGE_BASE_OFFSET + HUGE_BATCH_RECORDS - 1;
    await expect(locateRow(grid, newest)).toContainText('key-49999');
    await expect(locateRow(grid, newest - 1)).toContainText('key-49998');
    await locateRow(grid, newest - 1).click();
    const listed = ui.inspector.getByRole('listitem').filter({ hasText: `${newest - 1}` });
    await expect(listed).toBeVisible();
  });
  expect(maxResponseLength).toBeGreaterThan(0);
  expect(maxResponseLength).toBeLessThan(200_000);
  removeRecursively(folder);
});
