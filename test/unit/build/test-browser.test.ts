import fs from 'node:fs';
import chromium from '@sparticuz/chromium';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { removeRecursively } from '#core/platform/node/remove.ts';
import { getLaunchOptions, unpackChromium } from '../../support/system/browser.ts';
import { createTestDirectory } from '../../support/system/files.ts';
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
  expect((await getLaunchOptions()).executablePath).toBe(installed);
});

it('unpacks the Chromium from npm again after an interruption', async () => {
  const parent = createTestDirectory();
  onTestFinished(() => removeRecursively(parent));
  const folder = `${parent}/browser`;
  // Like the package, it accepts any file that exists.
  const unpack = (contents: string) => async () => {
    const file = `${process.env['TMPDIR']}/chromium`;
    fs.mkdirSync(`${process.env['TMPDIR']}/fonts`);
    if (!fs.existsSync(file)) fs.writeFileSync(file, contents);
    if (contents === 'truncated') throw new Error('interrupted');
    return file;
  };
  vi.spyOn(chromium, 'executablePath')
    .mockImplementationOnce(unpack('truncated'))
    .mockImplementationOnce(unpack('complete'));
  await expect(unpackChromium(folder)).rejects.toThrow('interrupted');
  await unpackChromium(folder);
  expect(fs.readFileSync(`${folder}/chromium`, 'utf8')).toBe('complete');
  expect(fs.readdirSync(parent)).toEqual(['browser']);
});
