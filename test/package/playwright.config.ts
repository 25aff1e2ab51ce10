import { defineConfig } from '@playwright/test';
import desktopConfig from '../electron/playwright.config.ts';
import { getLaunchOptions } from '../support/system/browser.ts';

export default defineConfig(desktopConfig, {
  outputDir: '../../test-results/package',
  // For the window of an installed `fencepost lab`.
  use: { launchOptions: getLaunchOptions() },
});
