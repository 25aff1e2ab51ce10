import childProcess from 'node:child_process';
import fs from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { downloadElectron } from '../../../build/lib/download-electron.mjs';
import { stubBuiltin } from '../../support/system/stub-builtin.ts';

const printed = vi.fn();
beforeEach(() => {
  // The cache is keyed by URL, so this also bypasses an Electron that was downloaded earlier.
  vi.stubEnv('npm_config_electron_mirror', 'https://mirror.invalid/');
  vi.spyOn(console, 'error').mockImplementation(printed.mockClear());
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

it('reports why the download of Electron failed', async () => {
  vi.spyOn(globalThis, 'fetch').mockRejectedValue(
    new TypeError('fetch failed', { cause: new Error('getaddrinfo ENOTFOUND') }),
  );
  expect(await downloadElectron()).toMatch(/ENOTFOUND.*ELECTRON_GET_USE_PROXY/);
  expect(printed).toHaveBeenCalledWith(expect.stringContaining('npm start -- --browser'));
});

it('prints download progress and verifies the checksum', async () => {
  vi.spyOn(globalThis, 'fetch').mockResolvedValue(new Response(Buffer.alloc(1e6)));
  expect(await downloadElectron()).toContain('checksum');
  expect(printed).toHaveBeenCalledWith('  100% (1 MB)');
});

it('runs npm as one shell command, which avoids the DEP0190 warning', async () => {
  const { installIfNeeded } = await vi.importActual<{ installIfNeeded(): void }>(
    '../../../build/lib/install.mjs',
  );
  vi.spyOn(fs, 'existsSync').mockReturnValue(false);
  vi.spyOn(fs, 'writeFileSync').mockReturnValue();
  const spawnSync = stubBuiltin(childProcess, 'spawnSync').mockReturnValue({ status: 0 });
  installIfNeeded();
  expect(spawnSync).toHaveBeenCalledWith(
    expect.stringMatching(/^npm ci /),
    expect.objectContaining({ shell: true }),
  );
});
