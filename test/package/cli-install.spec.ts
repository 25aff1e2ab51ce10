/** Installs the command line as users do, outside the checkout. The Git URL installs the last commit. */
import { execSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, type Page } from '@playwright/test';
import { test } from '../e2e/browser-fixture.ts';
import { LabFixture } from '../e2e/lab-fixture.ts';
import { fixturePath, ROOT, removeRecursively } from '../support/system/files.ts';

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
  const again = run(`${fencepost} rerun "${fixturePath('releases/0.10.0/snapshot.fence')}" --json`);
  expect(JSON.parse(again)).toMatchObject({ verdict: 'same' });
  const kills = run(`${fencepost} what-if "${fixturePath('releases/0.10.0/snapshot.fence')}" --kill A`);
  expect(kills).toContain('the transaction is all or nothing');
}

/** Sends a record in the window that the package in `modules` serves. */
async function expectLabToWork(page: Page, modules: string): Promise<void> {
  const lab = new LabFixture([], path.resolve(folder, modules, 'fencepost'));
  try {
    await lab.launch();
    await page.goto(lab.url);
    await page.locator('nav').getByText('Sandbox').click();
    await page.getByRole('button', { name: 'Add producer', exact: true }).first().click();
    await page.getByRole('button', { name: /^Send/ }).first().click();
    await expect(page.getByRole('main')).toContainText('stored a new record');
  } finally {
    await lab.quit();
    removeRecursively(lab.dataDirectory);
  }
}

test.beforeEach(() => {
  test.setTimeout(TIMEOUT_MS);
  folder = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost 사용자-'));
});

test.afterEach(() => fs.promises.rm(folder, { recursive: true, force: true, maxRetries: 10 }));

test('the npm tarball installs into an empty folder, without Electron, and runs a search', async ({
  page,
}) => {
  const tarball = run('npm run -s package -- cli', ROOT).split('\n').at(-1);
  run(`npm install --prefix . --no-audit --no-fund "${tarball}"`);
  expect(fs.readdirSync(path.join(folder, 'node_modules'))).not.toContain('electron');
  expectToWork('npx --no -- fencepost');
  await expectLabToWork(page, 'node_modules');
  const example = 'node node_modules/fencepost/dist/example.cjs correct';
  const options = '--input orders --output invoices --shard 1/20 --budget 20 --out results --json';
  expect(JSON.parse(run(`npx --no -- fencepost verify ${options} -- ${example}`))).toMatchObject({
    result: 'passed',
  });
  expect(fs.readdirSync(path.join(folder, 'results'))).toContain('report.html');
});

test.describe('a Git URL', () => {
  test.skip(!fs.existsSync(path.join(ROOT, '.git')), 'This folder is not a Git repository.');

  test('installs as a dependency', async ({ page }) => {
    fs.writeFileSync(path.join(folder, 'package.json'), '{}');
    run('npm config set allow-git=root --location=project');
    run(`npm install --no-audit "${GIT_URL}"`);
    expectToWork('npx --no -- fencepost');
    await expectLabToWork(page, 'node_modules');
  });

  test('installs globally', async ({ page }) => {
    run(`npm install --global --prefix "${folder}" --allow-git=root --no-audit "${GIT_URL}"`);
    expectToWork(`"${path.join(folder, process.platform === 'win32' ? '' : 'bin', 'fencepost')}"`);
    await expectLabToWork(page, run(`npm root --global --prefix "${folder}"`));
  });
});
