import { defineConfig } from '@playwright/test';

export default defineConfig({
  testDir: '.',
  outputDir: '../../test-results/electron',
  // These limits only end a test that hangs. Speed is measured in test/bench.
  timeout: 240_000,
  expect: { timeout: 30_000 },
  workers: 1,
});
