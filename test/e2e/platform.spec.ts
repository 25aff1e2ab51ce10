import { expect } from '@playwright/test';
import { StateStore } from '#core/lab/state-store.ts';
import { WINDOW_SETTINGS } from '#core/lab-api/window-settings.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { test } from './lab-fixture.ts';

test('language and theme are restored at another origin, as after a restart on a new port', async ({
  page,
  lab,
}) => {
  await page.goto(lab.url);
  await expect(page.getByRole('radio', { name: 'TV2' })).toBeVisible();
  await page.getByRole('button', { name: 'Settings' }).click();
  await page.getByRole('radio', { name: 'Dark' }).click();
  await page.getByRole('main').getByRole('radio', { name: '한국어' }).click();
  const readStored = () =>
    new StateStore(new NodeDisk(), lab.dataDirectory).read('windowSettings', WINDOW_SETTINGS);
  await expect.poll(readStored).toEqual({ theme: 'dark', language: 'ko' });
  await page.goto(lab.url.replace('127.0.0.1', 'localhost'));
  await expect(page.locator('html')).toHaveAttribute('lang', 'ko');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
});

test('shortcuts work with Korean input on a Mac and leave text fields alone', async ({ page, lab }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }));
  await page.goto(lab.url);
  await expect(page.getByRole('radio', { name: 'TV2' })).toBeVisible();
  await expect(page.getByRole('banner')).toContainText('⌘ K');
  await page.dispatchEvent('body', 'keydown', { key: 'ㅏ', code: 'KeyK', metaKey: true });
  const isLeftToField = await page
    .getByRole('dialog')
    .getByRole('combobox')
    .evaluate((field) =>
      field.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'ArrowLeft', altKey: true, bubbles: true, cancelable: true }),
      ),
    );
  expect(isLeftToField).toBe(true);
});
