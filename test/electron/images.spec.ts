import fs from 'node:fs';
import { expect } from '@playwright/test';
import { test } from './desktop-window.ts';

test('copies a diagram as PNG and saves it as SVG', { tag: '@long' }, async ({ desktop }) => {
  const window = await desktop.start();
  const { app, page, labPage } = window;
  const choose = async (item: string): Promise<void> => {
    await page.getByRole('button', { name: 'Copy or save as image' }).press('Enter');
    await page.getByRole('button', { name: item }).press('Enter');
  };
  await labPage.openSandbox();
  await labPage.addProducer();

  await choose('Copy as PNG');
  await expect(page.getByText('The image was copied.')).toBeVisible();
  expect(await app.evaluate(({ clipboard }) => clipboard.has('image/png'))).toBe(true);

  await window.stubSaveDialog(desktop.path('missing/lanes.svg'));
  await choose('Save as SVG');
  await expect(page.getByText(/^The image could not be saved/)).toBeVisible();

  const path = desktop.path('lanes.svg');
  await window.stubSaveDialog(path);
  await choose('Save as SVG');
  await expect
    .poll(() => fs.existsSync(path) && fs.readFileSync(path, 'utf8'))
    .toMatch(/@font-face.+<\/svg>/s);
  expect(await window.readDialogOptions()).toMatchObject({ filters: [{ extensions: ['svg'] }] });
});

test('draws a sent batch below its buffer in the Chromium version of the desktop', { tag: '@long' }, async ({
  desktop,
}) => {
  const { page, labPage } = await desktop.start();
  await labPage.openSandbox();
  await (await labPage.addProducer()).press('Send');
  await page.getByRole('tab', { name: 'Batches' }).click();
  const column = page.locator('[data-partition]').first();
  const [buffer, sent] = [
    await column.locator('.buffer').boundingBox(),
    await column.locator('.sent').boundingBox(),
  ];
  expect(sent).toMatchObject({ x: buffer?.x, width: buffer?.width });
  expect(sent?.y).toBeGreaterThan(buffer?.y ?? Infinity);
});
