import { expect } from '@playwright/test';
import { PresenterPage } from '../e2e/pages/presenter-page.ts';
import { repositoryPath } from '../support/system/files.ts';
import { test } from './desktop-window.ts';

test('opens the desktop window, and runs and presents the fencing demo', { tag: '@quick' }, async ({
  desktop,
}) => {
  const { app, labPage, page } = await desktop.start();
  await labPage.playDemo();
  await expect(labPage.rejectedCell('demo-orders-0')).toBeVisible();
  await expect(labPage.inspector).toContainText('47 INVALID_PRODUCER_EPOCH');

  const presenter = new PresenterPage(page);
  const window = await app.browserWindow(page);
  const isFullScreen = () => window.evaluate((shown) => shown.isFullScreen());
  await presenter.expectToHoldScreen(() => page.keyboard.press('Escape'), isFullScreen);
  await presenter.expectToHoldScreen(
    () => window.evaluate((shown) => shown.setFullScreen(false)),
    isFullScreen,
  );
});

test('presents again while the window is still leaving full screen', async ({ desktop }) => {
  const { app, page } = await desktop.start({
    before: ['-r', repositoryPath('test/electron/slow-full-screen.cjs')],
  });
  const presenter = new PresenterPage(page);
  const window = await app.browserWindow(page);
  const endTransitions = () =>
    window.evaluate((shown) => shown.emit('test-end-transitions') && shown.isFullScreen());
  await presenter.open();
  await expect.poll(endTransitions).toBe(true);
  await page.keyboard.press('Escape');
  await expect(presenter.main).toBeHidden();
  await presenter.open();
  await expect.poll(endTransitions).toBe(true);
  await expect(presenter.main).toBeVisible();

  await page.keyboard.press('Escape');
  await expect.poll(endTransitions).toBe(false);
});
