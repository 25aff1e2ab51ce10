import { defineConfig } from '@playwright/test';
import { getLaunchOptions } from '../support/system/browser.ts';

/** Follows the user guide and draws the documents' pictures. Only the former is part of the test suite. */
export default defineConfig({
  testDir: '.',
  outputDir: '../../test-results/screens',
  timeout: 180_000,
  expect: { timeout: 30_000 },
  workers: 1,
  fullyParallel: false,
  use: {
    actionTimeout: 30_000,
    viewport: { width: 1366, height: 768 },
    launchOptions: getLaunchOptions(),
  },
});
