import { beforeEach, expect, it, vi } from 'vitest';
import { downloadElectron } from '../../../build/lib/download-electron.mjs';

const printed = vi.fn();
beforeEach(() => {
  // The cache is keyed by URL, so this also bypasses an Electron that was downloaded earlier.
  vi.stubEnv('npm_config_electron_mirror', 'https://mirror.invalid/');
  vi.spyOn(console, 'error').mockImplementation(printed.mockClear());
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
