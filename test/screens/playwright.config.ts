import { defineConfig } from '@playwright/test';
import { browserExecutable } from '../support/system/browser.ts';

const executablePath = await browserExecutable();

/** Regenerates the screenshots in docs/screens. Not part of the test suite. */
export default defineConfig({
  testDir: '.',
  outputDir: '../../test-results/screens',
  timeout: 180_000,
  workers: 1,
  fullyParallel: false,
  use: {
    viewport: { width: 1440, height: 900 },
    launchOptions: { args: ['--no-sandbox'], ...(executablePath === undefined ? {} : { executablePath }) },
  },
});
