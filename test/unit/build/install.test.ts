import childProcess from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { downloadElectron } from '../../../build/lib/download-electron.mjs';
import { stubBuiltin } from '../../support/stub-builtin.ts';

const printed = vi.fn();
beforeEach(() => {
  vi.spyOn(console, 'error').mockImplementation(printed.mockClear());
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

async function startMirror(respond: RequestListener): Promise<void> {
  const server = createServer(respond).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  vi.stubEnv('npm_config_electron_mirror', `http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
}

it('reports why the download of Electron failed', async () => {
  await startMirror((_request, response) => response.writeHead(403).end());
  expect(await downloadElectron()).toMatch(/403.*ELECTRON_GET_USE_PROXY/);
  expect(printed).toHaveBeenCalledWith(expect.stringContaining('npm start -- --browser'));
});

it('prints download progress and verifies the checksum', async () => {
  await startMirror((_request, response) => response.end(Buffer.alloc(1e6)));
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
