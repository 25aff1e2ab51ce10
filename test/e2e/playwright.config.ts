import { defineConfig } from '@playwright/test';
import { getLaunchOptions } from '../support/system/browser.ts';
import { WORKER_COUNT } from '../support/system/workers.ts';

export default defineConfig({
  testDir: '.',
  outputDir: '../../test-results/e2e',
  // These limits only end a test that hangs. Speed is measured in test/bench.
  timeout: 240_000,
  expect: { timeout: 30_000 },
  workers: WORKER_COUNT,
  fullyParallel: true,
  use: {
    actionTimeout: 30_000,
    viewport: { width: 1440, height: 900 },
    launchOptions: getLaunchOptions(),
    screenshot: 'only-on-failure',
  },
});
