import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import chromium from '@sparticuz/chromium';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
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

it('unpacks the Chromium from npm again after an interruption', async ({ skip }) => {
  skip(process.platform !== 'linux' || process.arch !== 'x64', 'the Chromium from npm is for Linux x64');
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-browser-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  vi.stubEnv('TMPDIR', folder);
  for (const name of ['AWS_EXECUTION_ENV', 'FC_FONTATIONS']) vi.stubEnv(name, undefined);
  // Like the package, it accepts any file that exists.
  const unpack = (contents: string) => async () => {
    const file = path.join(os.tmpdir(), 'chromium');
    if (!fs.existsSync(file)) fs.writeFileSync(file, contents);
    if (contents === 'truncated') throw new Error('interrupted');
    return file;
  };
  vi.spyOn(chromium, 'executablePath')
    .mockImplementationOnce(unpack('truncated'))
    .mockImplementationOnce(unpack('complete'));
  await expect(browserExecutable()).rejects.toThrow('interrupted');
  expect(fs.readFileSync(String(await browserExecutable()), 'utf8')).toBe('complete');
});
