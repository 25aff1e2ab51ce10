import { test as base } from '@playwright/test';

/** Playwright's `test`, skipped on a machine without a browser. */
export const test = base.extend<{ requireBrowser: undefined }>({
  requireBrowser: [
    async ({ launchOptions }, use) => {
      base.skip(
        launchOptions.executablePath === undefined,
        'no browser: install Chrome or Edge, or run "npx playwright install chromium"',
      );
      await use(undefined);
    },
    { auto: true },
  ],
});
