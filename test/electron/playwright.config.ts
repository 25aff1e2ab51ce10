import { defineConfig } from '@playwright/test';

export default defineConfig({
  testDir: '.',
  outputDir: '../../test-results/electron',
  // These limits only end a test that hangs. Speed is measured in test/bench.
  timeout: 240_000,
  expect: { timeout: 30_000 },
  // The windows share the screen, the keyboard focus and port 9092.
  workers: 1,
});
