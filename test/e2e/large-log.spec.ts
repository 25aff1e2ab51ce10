import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, type Locator, type Page } from '@playwright/test';
import { writeLargeSegment } from '../support/large-segment.ts';
import { removeRecursively } from '../support/system/files.ts';
import { CallGate } from './call-gate.ts';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';

const SIZE = 16 * 1024 * 1024;

function locateRow(grid: Locator, offset: number): Locator {
  return grid.getByRole('row', { name: new RegExp(`^${offset} `) });
}

async function jump(page: Page, to: string): Promise<void> {
  const field = page.getByRole('searchbox', { name: 'Jump to an offset or a time' });
  await field.fill(to);
  await field.press('Enter');
}

/** Returns the offsets of the rendered rows, top to bottom. */
async function readRenderedOffsets(grid: Locator): Promise<readonly number[]> {
  const cells = await grid.locator('tbody tr td:first-child').allInnerTexts();
  return cells.map(Number);
}

test('scrolls and jumps through a log of 100,000 records', { tag: '@long' }, async ({ page, lab }) => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-large-'));
  const { nextOffset, firstTimestamp } = writeLargeSegment(folder, SIZE);
  const ui = new LabPage(page);
  const calls = await CallGate.install(page);
  await ui.open(lab.url);
  await ui.goTo('Logs');
  await page.getByRole('button', { name: 'Open a directory or file' }).click();
  const field = page.getByRole('textbox', { name: 'path on this machine' });
  await field.fill(folder);
  await field.press('Enter');
  const grid = page.getByRole('grid', { name: 'Records of big-0' });
  await expect(locateRow(grid, nextOffset - 1)).toBeVisible();

  await test.step('scroll with the mouse wheel', async () => {
    await grid.hover();
    await page.mouse.wheel(0, 280);
    await expect(locateRow(grid, nextOffset - 1)).toBeHidden();
    await expect(locateRow(grid, nextOffset - 12)).toBeVisible();
    for (let tick = 0; tick < 30; tick++) await page.mouse.wheel(0, 2_800);
    await expect(locateRow(grid, nextOffset - 1 - 3_010 - 2)).toBeVisible();
    await expect
      .poll(() => readRenderedOffsets(grid).then((seen) => seen.every((at, i) => at === (seen[0] ?? 0) - i)))
      .toBe(true);
  });

  await test.step('scroll to the middle with the scroll bar', async () => {
    await grid.evaluate((table) => {
      for (let box = table.parentElement; box !== null; box = box.parentElement) {
        if (box.scrollHeight > 2 * box.clientHeight) {
          box.scrollTop = (box.scrollHeight - box.clientHeight) / 2;
          return;
        }
      }
    });
    const middle = nextOffset / 2;
    await expect
      .poll(async () => Math.abs(((await readRenderedOffsets(grid))[0] ?? 0) - middle))
      .toBeLessThan(30);
  });

  await test.step('jump to an offset and to a timestamp', async () => {
    await jump(page, '70000');
    await expect(locateRow(grid, 70_000)).toBeVisible();
    await expect(locateRow(grid, 70_001)).toBeVisible();
    await expect(locateRow(grid, 69_999)).toBeVisible();
    await expect(locateRow(grid, 70_000)).toHaveAttribute('aria-selected', 'true');
    // The first batch at this timestamp starts at offset 1,300.
    await jump(page, `@${firstTimestamp + 1_300}`);
    await expect(locateRow(grid, 1_300)).toHaveAttribute('aria-selected', 'true');
  });

  await test.step('keep a row that is selected while a jump is still loading', async () => {
    calls.hold('logs.offsetForTime');
    await jump(page, `@${firstTimestamp + 1_300}`);
    await locateRow(grid, 1_299).click();
    await page.mouse.wheel(0, 2_800);
    await expect(locateRow(grid, 1_299)).toBeHidden();
    calls.release();
    await expect(locateRow(grid, 1_299)).toBeVisible();
    // A jump selects its row in the frame after it has drawn it.
    for (let frame = 0; frame < 3; frame++) await page.evaluate(() => new Promise(requestAnimationFrame));
    await expect(locateRow(grid, 1_299)).toHaveAttribute('aria-selected', 'true');
  });

  await test.step('move to both ends with the keyboard', async () => {
    await grid.locator('tr[tabindex="0"]').focus();
    await page.keyboard.press('End');
    await expect(locateRow(grid, 0)).toBeFocused();
    await page.keyboard.press('PageUp');
    await page.keyboard.press('PageUp');
    await expect(locateRow(grid, 0)).toBeHidden();
    await page.keyboard.press('Home');
    await expect(locateRow(grid, nextOffset - 1)).toBeFocused();
    await page.keyboard.press('ArrowDown');
    await expect(locateRow(grid, nextOffset - 2)).toBeFocused();
    await expect(locateRow(grid, nextOffset - 2)).toHaveAttribute('aria-selected', 'true');
  });

  await test.step('keep an off-screen selection without fetching it again', async () => {
    const sentBefore = calls.sent.length;
    await grid.hover();
    for (let tick = 0; tick < 5; tick++) await page.mouse.wheel(0, 28_000);
    await expect(locateRow(grid, nextOffset - 2)).toBeHidden();
    await expect(ui.inspector).toContainText(`..${nextOffset - 1}`);
    expect(calls.sent.slice(sentBefore).filter((call) => call.includes('"recordsMax":61}'))).toEqual([]);
    await page.keyboard.press('ArrowDown');
    await expect(locateRow(grid, nextOffset - 3)).toBeFocused();
  });

  await test.step('open an off-screen selection with Enter', async () => {
    await page.mouse.wheel(0, 28_000);
    await expect(grid).toBeFocused();
    await expect(grid.locator('tr[tabindex="0"]')).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('listbox', { name: /^Fields of / })).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(locateRow(grid, nextOffset - 3)).toHaveAttribute('aria-selected', 'true');
  });

  for (const key of ['Enter', 'ArrowDown']) {
    await test.step(`ignore ${key} if the focus moves before the row has loaded`, async () => {
      await locateRow(grid, nextOffset - 3).click();
      await page.mouse.wheel(0, 280_000);
      await expect(grid).toBeFocused();
      await expect(grid.locator('tr[tabindex="0"]')).toBeVisible();
      calls.hold('logs.batches');
      await page.keyboard.press(key);
      const jumpField = page.getByRole('searchbox', { name: 'Jump to an offset or a time' });
      await jumpField.focus();
      calls.release();
      await expect(locateRow(grid, nextOffset - 3)).toHaveAttribute('aria-selected', 'true');
      await expect(jumpField).toBeFocused();
    });
  }

  await test.step('list batches in ascending order', async () => {
    await page.getByRole('radio', { name: 'Batches' }).click();
    const batches = page.getByRole('grid', { name: 'Batches of big-0' });
    await page.keyboard.press('o');
    await jump(page, '0');
    await expect(batches.getByRole('row').nth(1)).toContainText('0..129');
    await expect(batches.getByRole('row').nth(2)).toContainText('130..259');
  });
  removeRecursively(folder);
});
