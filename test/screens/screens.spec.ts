import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../e2e/lab-fixture.ts';
import { DEMO_BUTTONS, LabPage } from '../e2e/pages/lab-page.ts';

const DIRECTORY = fileURLToPath(new URL('../../docs/screens', import.meta.url));
const FIXTURES = fileURLToPath(new URL('../fixtures', import.meta.url));
/** Patterns that match the labels in both languages. */
const SUMMARY_TAB = /^(Offset summary|오프셋 요약)$/;
const SUMMARY_BUTTON = /^(Scan all offsets|전체 오프셋 스캔)$/;
const ABORTED = /aborted|중단됨/;
/** Time for the record and marker animations to finish. */
const ANIMATION_MS = 1100;

interface Appearance {
  readonly language: 'en' | 'ko';
  readonly theme: 'dark' | 'light';
}

const APPEARANCES: readonly Appearance[] = [
  { language: 'en', theme: 'dark' },
  { language: 'en', theme: 'light' },
  { language: 'ko', theme: 'dark' },
  { language: 'ko', theme: 'light' },
];
const [DEFAULT_APPEARANCE] = APPEARANCES as [Appearance];

/** Stores the language and theme, then reloads the page to apply them. */
async function setAppearance(page: Page, appearance: Appearance): Promise<void> {
  await page.evaluate((saved) => localStorage.setItem('fencepost.window', JSON.stringify(saved)), appearance);
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('data-theme', appearance.theme);
}

async function takeScreenshot(page: Page, name: string, { language, theme }: Appearance): Promise<void> {
  await page.mouse.move(720, 60);
  await page.waitForTimeout(ANIMATION_MS);
  await page.screenshot({ path: path.join(DIRECTORY, `${name}-${language}-${theme}.png`) });
}

/** Opens an area by its number key, which works in any language. */
async function goTo(page: Page, areaNumber: 1 | 2 | 3 | 7): Promise<void> {
  await page.keyboard.press(String(areaNumber));
}

async function openPath(page: Page, file: string): Promise<void> {
  await page
    .getByRole('button', { name: /^(Open a directory or file|디렉터리나 파일 열기)$/ })
    .first()
    .click();
  await page.getByRole('dialog').getByRole('textbox').fill(file);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
}

for (const version of [2, 1] as const) {
  test(`the demo under transaction.version ${version}`, async ({ page, lab }) => {
    const labPage = new LabPage(page);
    await labPage.open(lab.url);
    await setAppearance(page, DEFAULT_APPEARANCE);
    await labPage.chooseTransactionVersion(version);
    await expect(labPage.step(DEMO_BUTTONS[0])).toBeEnabled();
    await takeScreenshot(page, `theatre-step-0-tv${version}`, DEFAULT_APPEARANCE);
    await labPage.playDemo(async (step) => {
      const name = step > 6 ? `theatre-refused-tv${version}` : `theatre-step-${step}-tv${version}`;
      await takeScreenshot(page, name, DEFAULT_APPEARANCE);
    });
    for (const appearance of APPEARANCES.slice(1)) {
      await setAppearance(page, appearance);
      await page.locator('[data-primary]').click();
      await takeScreenshot(page, `theatre-refused-tv${version}`, appearance);
    }
  });
}

test('the logs and the transactions after the demo', async ({ page, lab }) => {
  const labPage = new LabPage(page);
  await labPage.open(lab.url);
  await labPage.playDemo();
  for (const appearance of APPEARANCES) {
    await setAppearance(page, appearance);
    await expect(page.locator('[data-primary]')).toBeEnabled();
    await page
      .getByRole('gridcell', { name: /demo-orders-0.*(COMMIT)/ })
      .last()
      .dblclick();
    await expect(page.getByRole('row', { name: /COMMIT/ }).first()).toBeVisible();
    await takeScreenshot(page, 'logs-marker', appearance);
    await goTo(page, 3);
    await page
      .getByRole('row', { name: /demo-order-service/ })
      .first()
      .click();
    await takeScreenshot(page, 'transactions', appearance);
  }
});

test('corruption, offset summary, transaction trace and snapshots', async ({ page, lab }) => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-screens-'));
  const corrupt = path.join(folder, 'invoices-0');
  fs.cpSync(path.join(FIXTURES, 'damaged/cut-last-batch/data/cut-last-batch-0'), corrupt, {
    recursive: true,
  });
  const intact = path.join(folder, 'orders-0');
  fs.cpSync(path.join(FIXTURES, 'log-dirs/txn-basic/data/orders-0'), intact, { recursive: true });
  const labPage = new LabPage(page);
  await labPage.open(lab.url);
  await labPage.playDemo();
  for (const appearance of APPEARANCES) {
    await setAppearance(page, appearance);
    await goTo(page, 2);
    await openPath(page, intact);
    await page.getByRole('radio').filter({ hasText: SUMMARY_TAB }).click();
    await page.getByRole('button', { name: SUMMARY_BUTTON }).click();
    await expect(page.getByRole('grid').first()).toBeVisible();
    await takeScreenshot(page, 'logs-census', appearance);
    await openPath(page, corrupt);
    await page.getByRole('alert').getByRole('button').first().click();
    await takeScreenshot(page, 'logs-damaged', appearance);
    await page.getByRole('button', { name: 'demo-orders-0', exact: true }).first().click();
    await page.getByRole('row', { name: ABORTED }).first().click();
    await page.keyboard.press('x');
    const marker = page.getByRole('button', { name: /demo-orders-0.*ABORT/ }).first();
    await marker.click();
    await takeScreenshot(page, 'xray', appearance);
    await goTo(page, 7);
    await takeScreenshot(page, 'evidence', appearance);
  }
  fs.rmSync(folder, { recursive: true, force: true });
});

test('the sandbox', async ({ page, lab }) => {
  const labPage = new LabPage(page);
  await labPage.open(lab.url);
  await setAppearance(page, DEFAULT_APPEARANCE);
  await labPage.openSandbox();
  const first = await labPage.addProducer({ name: 'order-service' });
  const second = await labPage.addProducer({ name: 'billing', transactionalId: 'billing-1' });
  await first.press('Begin');
  await first.press('Send');
  await first.press('Commit');
  await second.press('Begin');
  await second.press('Send');
  await first.press('Begin');
  await first.press('Send');
  await second.press('Pause');
  await labPage.startSecondInstance(second);
  for (const appearance of APPEARANCES) {
    await setAppearance(page, appearance);
    await page.locator('.quiet button').nth(1).click();
    await takeScreenshot(page, 'free-lab', appearance);
  }
});
