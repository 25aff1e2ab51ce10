/** Runs the build scripts in a temporary project, in which the installers and the bundler are stubs. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ROOT } from '../../tidy/tracked-files.ts';

let project: string;
const read = (file: string) => fs.readFileSync(path.join(ROOT, file), 'utf8');

function write(file: string, text: string): void {
  fs.mkdirSync(path.dirname(path.join(project, file)), { recursive: true });
  fs.writeFileSync(path.join(project, file), text, { mode: 0o755 });
}

/** Returns the output of `code`, in which `it` is a module of build/. */
function run(module: string, code = ''): string {
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['--input-type=module', '-e', `import * as it from './build/${module}.mjs'; ${code}`],
    { cwd: project, encoding: 'utf8' },
  );
  return stdout + stderr;
}

function stubNpm(status: number): void {
  for (const name of ['npm', 'npm.cmd']) write(name, `exit ${status}\n`);
}

beforeEach(() => {
  project = fs.mkdtempSync(path.join(os.tmpdir(), 'fencepost-first-run-'));
  vi.stubEnv('PATH', project);
  vi.stubEnv('ELECTRON_OVERRIDE_DIST_PATH', undefined);
  fs.cpSync(path.join(ROOT, 'build'), path.join(project, 'build'), { recursive: true });
  write('package-lock.json', '1');
  write('node_modules/electron/package.json', '{}');
  stubNpm(0);
});
afterEach(() => {
  vi.unstubAllEnvs();
  fs.rmSync(project, { recursive: true, force: true });
});

it('unpacks Electron again, into an empty folder, after an interruption', () => {
  for (const name of ['electron', 'electron.exe', 'Electron.app/Contents/MacOS/Electron'])
    write(`node_modules/electron/dist/${name}`, 'truncated');
  write('build/lib/download-electron.mjs', 'export const downloadElectron = () => console.log("unpack");');
  write('node_modules/electron/path.txt', 'electron');
  expect(run('lib/electron', 'await it.findElectron()')).toBe('');
  fs.rmSync(path.join(project, 'node_modules/electron/path.txt'));
  expect(run('lib/electron', 'await it.findElectron()')).toBe('unpack\n');
  expect(fs.readdirSync(path.join(project, 'node_modules/electron'))).toEqual(['package.json']);
});

it('installs again after an unfinished npm ci, even for the earlier lock file', () => {
  const install = () => run('lib/install', 'it.installIfNeeded()');
  expect([install(), install()]).toEqual([expect.stringContaining('Installing'), '']);
  stubNpm(1);
  write('package-lock.json', '2');
  install();
  write('package-lock.json', '1');
  expect(install()).toContain('Installing');
});

it('builds again after an interrupted build of unchanged sources', () => {
  write('build/vite.renderer.config.mjs', 'process.exit(130);');
  write('dist/cli.cjs', '');
  const printState = 'console.log(String(it.isBuildStale()))';
  expect(run('lib/stale', `it.markBuilt(); ${printState}`)).toBe('false\n');
  expect(run('build')).toContain('Building');
  expect(run('lib/stale', printState)).toBe('true\n');
});

it("has a Windows installer that lets Chromium's sandbox read the application", () => {
  const script = run('electron-builder', 'console.log(it.createPackageConfig({}).nsis.include)');
  expect(read(script.trim())).toMatch(/customInstall.*"\$INSTDIR" \/grant "\*S-1-15-2-2:/s);
});

it.each(['README.md', 'README.ko.md'])('%s names the requirements of each system', (file) => {
  for (const term of ['npm.cmd start', 'Ubuntu 24.04', 'npx playwright install chromium'])
    expect(read(file)).toContain(term);
});
