import type { LaunchOptions } from 'playwright';
import { findBrowser } from '../../../build/lib/test-browser.mjs';

/** Returns Playwright's launch options for UI tests. On a machine without a browser, there is no `executablePath`. */
export function getLaunchOptions(): LaunchOptions {
  const executablePath = findBrowser();
  return {
    // An emulated GPU would cost a fifth of the tests' processor time.
    args: ['--disable-gpu', '--disable-software-rasterizer'],
    // On Linux, Chromium adds this variable after starting its threads, and one of them can crash in `getenv` at that moment.
    env: { ...process.env, FC_FONTATIONS: '1' },
    ...(executablePath !== undefined && { executablePath }),
  };
}
