import { execSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, test } from '@playwright/test';
import { SEARCH_TIMEOUT_MS } from '../e2e/pages/verify-page.ts';
import { ROOT } from '../support/system/files.ts';

test('the npm tarball installs into an empty folder, without Electron, and runs a search', async () => {
  test.setTimeout(SEARCH_TIMEOUT_MS);
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost 사용자-'));
  const run = (command: string, cwd = folder) =>
    execSync(command, { cwd, encoding: 'utf8', stdio: 'pipe', timeout: SEARCH_TIMEOUT_MS }).trim();
  try {
    const tarball = run('npm run -s package -- cli', ROOT).split('\n').at(-1);
    run(`npm install --prefix . --no-audit --no-fund "${tarball}"`);
    expect(fs.readdirSync(path.join(folder, 'node_modules'))).not.toContain('electron');
    const example = 'node node_modules/fencepost/dist/example.cjs correct';
    const options = '--input orders --output invoices --shard 1/20 --budget 20 --out results --json';
    expect(JSON.parse(run(`npx --no -- fencepost verify ${options} -- ${example}`))).toMatchObject({
      result: 'passed',
    });
    expect(fs.readdirSync(path.join(folder, 'results'))).toContain('report.html');
  } finally {
    await fs.promises.rm(folder, { recursive: true, force: true, maxRetries: 10 });
  }
});
