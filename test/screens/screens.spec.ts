import { fileURLToPath } from 'node:url';
import { expect, type Page } from '@playwright/test';
import { test } from '../e2e/lab-fixture.ts';
import { LabPage } from '../e2e/pages/lab-page.ts';

/** Time for the record and marker animations to finish. */
const ANIMATION_MS = 1100;

async function takeScreenshot(page: Page, name: string): Promise<void> {
  // Move the pointer away so that no tooltip is shown.
  await page.mouse.move(720, 60);
  await page.waitForTimeout(ANIMATION_MS);
  await page.screenshot({ path: fileURLToPath(new URL(`../../docs/screens/${name}.png`, import.meta.url)) });
}

test.use({ colorScheme: 'dark' });

test('draws the screenshots for the README', async ({ page, lab }) => {
  const labPage = new LabPage(page);
  await labPage.open(lab.url);
  await labPage.playDemo();
  await takeScreenshot(page, 'fencing');
  await page
    .getByRole('gridcell', { name: /demo-orders-0.*COMMIT/ })
    .last()
    .dblclick();
  await expect(page.getByRole('row', { name: /COMMIT/ }).first()).toBeVisible();
  await takeScreenshot(page, 'logs');
});
