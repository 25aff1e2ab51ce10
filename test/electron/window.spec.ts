import { expect } from '@playwright/test';
import { PresenterPage } from '../e2e/pages/presenter-page.ts';
import { test } from './desktop-window.ts';

test('opens the desktop window, and runs and presents the fencing demo', async ({ desktop }) => {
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
