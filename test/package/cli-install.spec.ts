/** Installs the command line as users do, outside the checkout. The Git URL installs the last commit. */
import { execSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { ROOT } from '../support/system/files.ts';

const GIT_URL = `git+${pathToFileURL(ROOT)}`;
/** An installation from Git downloads the build tools and builds Fencepost. */
const TIMEOUT_MS = 600_000;
let folder: string;

const run = (command: string, cwd = folder) =>
  execSync(command, { cwd, encoding: 'utf8', stdio: 'pipe', timeout: TIMEOUT_MS }).trim();

/** Runs commands that need the child processes, the viewer and every native addon. */
function expectToWork(fencepost: string): void {
  expect(run(`${fencepost} demo --kill --out demo.html`)).toContain('ABORT');
  fs.writeFileSync(path.join(folder, 'records.txt'), '{"order":1}\n{"order":2}\n');
  const table = run(`${fencepost} compare --records records.txt --vary compression.type=lz4,snappy,zstd`);
  for (const codec of ['lz4', 'snappy', 'zstd']) expect(table).toContain(codec);
}

test.beforeEach(() => {
  test.setTimeout(TIMEOUT_MS);
  folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost 사용자-'));
});

test.afterEach(() => fs.promises.rm(folder, { recursive: true, force: true, maxRetries: 10 }));

test('the npm tarball installs into an empty folder, without Electron, and runs a search', () => {
  const tarball = run('npm run -s package -- cli', ROOT).split('\n').at(-1);
  run(`npm install --prefix . --no-audit --no-fund "${tarball}"`);
  expect(fs.readdirSync(path.join(folder, 'node_modules'))).not.toContain('electron');
  expectToWork('npx --no -- fencepost');
  const example = 'node node_modules/fencepost/dist/example.cjs correct';
  const options = '--input orders --output invoices --shard 1/20 --budget 20 --out results --json';
  expect(JSON.parse(run(`npx --no -- fencepost verify ${options} -- ${example}`))).toMatchObject({
    result: 'passed',
  });
  expect(fs.readdirSync(path.join(folder, 'results'))).toContain('report.html');
});

test.describe('a Git URL', () => {
  test.skip(!fs.existsSync(path.join(ROOT, '.git')), 'This folder is not a Git repository.');

  test('installs as a dependency', () => {
    fs.writeFileSync(path.join(folder, 'package.json'), '{}');
    run(`npm install --allow-git=root --no-audit "${GIT_URL}"`);
    expectToWork('npx --no -- fencepost');
  });

  test('installs globally', () => {
    run(`npm install --global --prefix "${folder}" --allow-git=root --no-audit "${GIT_URL}"`);
    expectToWork(`"${path.join(folder, process.platform === 'win32' ? '' : 'bin', 'fencepost')}"`);
  });
});
