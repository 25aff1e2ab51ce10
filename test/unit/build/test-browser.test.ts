import fs from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { browserExecutable } from '../../support/system/browser.ts';
import { stubPlatform } from '../../support/system/stub-platform.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

it.each([
  ['win32', 'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe'],
  ['darwin', '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'],
] as const)('finds an installed browser on %s', async (platform, installed) => {
  stubPlatform(platform);
  vi.stubEnv('PROGRAMFILES(X86)', 'C:\\Program Files (x86)');
  vi.spyOn(fs, 'existsSync').mockImplementation((file) => file === installed);
  expect(await browserExecutable()).toBe(installed);
});
