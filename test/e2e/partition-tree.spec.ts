import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { test } from './lab-fixture.ts';
import { LabPage } from './pages/lab-page.ts';
import { SourceMenu } from './pages/source-menu.ts';

const DATA = fileURLToPath(new URL('../fixtures/log-dirs/txn-basic/data', import.meta.url));

test.use({ paths: [path.resolve(DATA)], viewport: { width: 1280, height: 800 } });

test('the partition tree shows the current log source, supports the keyboard and returns to the lab on close', {
  tag: '@long',
}, async ({ page, lab }) => {
  await lab.call('demo.reset', null);
  await page.goto(lab.url);
  const ui = new LabPage(page);
  const tree = page.getByRole('toolbar', { name: 'Partitions' });
  const tabStops = tree.locator('button[tabindex="0"]');
  const current = tree.locator('[aria-current="true"]');

  await test.step('show the opened partition with its source name and scroll to it', async () => {
    await expect(page.locator('h1 + p')).toHaveText('orders-0');
    await expect(new SourceMenu(page).selected('data')).toBeVisible();
    await expect(tree.getByRole('heading').first()).not.toContainText('__');
    await expect(current).toHaveCount(1);
    await expect(current).toBeInViewport({ ratio: 1 });
    await expect(ui.inspector).toContainText('orders-0 @');
  });

  await test.step('use a single tab stop and navigate with the arrow keys, Home and End', async () => {
    await expect(tabStops).toHaveCount(1);
    await expect(tabStops).toHaveAttribute('aria-current', 'true');
    await current.focus();
    await page.keyboard.press('Home');
    await expect(tree.getByRole('button').first()).toBeFocused();
    await expect(tabStops).toHaveCount(1);
    await page.keyboard.press('ArrowDown');
    await expect(tree.getByRole('button').nth(1)).toBeFocused();
    await page.keyboard.press('End');
    await expect(tree.getByRole('button').last()).toBeFocused();
    await page.keyboard.press('Shift+Tab');
    await expect(tabStops).toHaveAttribute('aria-current', 'true');
  });

  await test.step('closing the directory selects a lab partition', async () => {
    await new SourceMenu(page).choose('Close data');
    await expect(tree.getByRole('heading', { name: 'demo-orders', exact: true })).toBeVisible();
    await expect(page.getByText('No partition yet')).toHaveCount(0);
    await expect(page.locator('h1 + p')).toHaveText(/^\S+-\d+$/);
    await expect(current).toHaveCount(1);
    await expect(new SourceMenu(page).selected('This lab')).toBeFocused();
  });
});
