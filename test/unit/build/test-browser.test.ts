import childProcess from 'node:child_process';
import fs from 'node:fs';
import { normalize } from 'pathe';
import { chromium } from 'playwright';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { findBrowser, installBrowserIfNeeded } from '../../../build/lib/test-browser.mjs';
import { getLaunchOptions } from '../../support/system/browser.ts';
import { repositoryPath } from '../../support/system/files.ts';
import { stubBuiltin } from '../../support/system/stub-builtin.ts';
import { stubPlatform } from '../../support/system/stub-platform.ts';

it.each([
  ['win32', 'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe'],
  ['darwin', '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'],
] as const)('finds an installed browser on %s', (platform, installed) => {
  stubPlatform(platform);
  vi.stubEnv('PROGRAMFILES(X86)', 'C:\\Program Files (x86)');
  vi.spyOn(fs, 'existsSync').mockImplementation((file) => file === installed);
  expect(getLaunchOptions().executablePath).toBe(installed);
});

describe('on Linux', () => {
  const SYSTEM = repositoryPath('bin/chromium');
  const WRAPPER = repositoryPath('bin/chromium-browser');
  const DOWNLOADED = normalize(chromium.executablePath());
  const MACHINE = {
    files: {} as Record<string, string>,
    system: 'debian',
    uid: 0,
    canDownload: true,
    hasLibraries: true,
  };

  /** Imitates a machine and its installers. Returns the installers that were run, and what was printed. */
  function setUp(changes: Partial<typeof MACHINE>) {
    const machine = { ...MACHINE, ...changes };
    const files = new Map(Object.entries({ ...machine.files, '/etc/os-release': `ID=${machine.system}\n` }));
    const installers: string[] = [];
    const { readFileSync } = fs;
    const { getuid } = process;
    onTestFinished(() => void Object.assign(process, { getuid }));
    process.getuid = () => machine.uid;
    stubPlatform('linux');
    vi.stubEnv('PATH', repositoryPath('bin'));
    vi.spyOn(fs, 'existsSync').mockImplementation((file) => files.has(normalize(String(file))));
    vi.spyOn(fs, 'readFileSync').mockImplementation(
      (file, options) => files.get(normalize(String(file))) ?? readFileSync(file, options),
    );
    const run = (program: string, args: readonly string[]): boolean => {
      if (normalize(program) === DOWNLOADED) return machine.hasLibraries;
      if (!args.includes('install')) return true;
      const isApt = program === 'apt-get';
      installers.push(isApt ? 'apt' : 'playwright');
      if (!isApt && !machine.canDownload) return false;
      files.set(isApt ? SYSTEM : DOWNLOADED, '');
      return true;
    };
    stubBuiltin(childProcess, 'spawnSync').mockImplementation((program: string, args: string[] = []) => ({
      status: run(program, args) ? 0 : 1,
      stderr: 'Error: no route\n  at connect',
    }));
    const log = vi.spyOn(console, 'error').mockReturnValue();
    installBrowserIfNeeded();
    return { installers, output: log.mock.calls.join('\n') };
  }

  it.each([
    ['uses an installed browser', { files: { [SYSTEM]: '', [DOWNLOADED]: '' } }, [], SYSTEM],
    ['uses an earlier download', { files: { [DOWNLOADED]: '' } }, [], DOWNLOADED],
    ['downloads a missing browser', {}, ['playwright'], DOWNLOADED],
    ['ignores a snap', { files: { [WRAPPER]: 'exec /snap/bin/chromium' } }, ['playwright'], DOWNLOADED],
    ['uses apt if the download fails', { canDownload: false }, ['playwright', 'apt'], SYSTEM],
    ['uses apt if the download does not start', { hasLibraries: false }, ['playwright', 'apt'], SYSTEM],
    ['uses apt only as root', { canDownload: false, uid: 1000 }, ['playwright'], undefined],
    ['uses apt only on Debian', { canDownload: false, system: 'ubuntu' }, ['playwright'], undefined],
  ])('%s', (_, machine, installers, browser) => {
    expect(setUp(machine).installers).toEqual(installers);
    const found = findBrowser();
    expect(found && normalize(found)).toBe(browser);
  });

  it('gives the cause of a failed download, and announces the change to the system', () => {
    expect(setUp({ canDownload: false }).output).toMatch(/failed\. no route\n.*apt-get install chromium/);
  });
});
