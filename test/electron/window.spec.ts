import { expect } from '@playwright/test';
import { test } from './desktop-window.ts';

test('opens the desktop window and runs the fencing demo', async ({ desktop }) => {
  const { labPage } = await desktop.start();
  await labPage.playDemo();
  await expect(labPage.rejectedCell('demo-orders-0')).toBeVisible();
  await expect(labPage.inspector).toContainText('47 INVALID_PRODUCER_EPOCH');
});
