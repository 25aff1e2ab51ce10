/** Runs the build scripts in a temporary project, in which the installers and the bundler are stubs. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import path from 'pathe';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { isProcessAlive } from '#core/platform/node/process-info.ts';
import { copyRecursively, createTestDirectory, ROOT, removeRecursively } from '../../support/system/files.ts';
import { requireFeature } from '../../support/system/system-features.ts';

let project: string;
const read = (file: string) => fs.readFileSync(path.join(ROOT, file), 'utf8');

function write(file: string, text: string): void {
  fs.mkdirSync(path.dirname(path.join(project, file)), { recursive: true });
  fs.writeFileSync(path.join(project, file), text, { mode: 0o755 });
}

/** Returns Node's arguments to run `code`, in which `it` is a module of build/. */
function toArguments(module: string, code: string): string[] {
  return ['--input-type=module', '-e', `import * as it from './build/${module}.mjs'; ${code}`];
}

/** Returns the output of that code. */
function run(module: string, code = ''): string {
  const { stdout, stderr } = spawnSync(process.execPath, toArguments(module, code), {
    cwd: project,
    encoding: 'utf8',
  });
  return stdout + stderr;
}

const install = () => run('lib/install', 'await it.installIfNeeded()');

function writeLock(toolVersion: string, projectVersion = '1'): void {
  const native = { version: toolVersion, optional: true, cpu: [process.arch] };
  const packages = {
    '': { version: projectVersion },
    'node_modules/tool': { version: toolVersion, dev: true },
    'node_modules/tool-here': { ...native, os: [process.platform] },
    'node_modules/tool-elsewhere': { ...native, os: ['other'] },
  };
  write('package-lock.json', JSON.stringify({ packages }));
}

/** Creates an npm that unpacks the packages, runs `code`, and then completes the installation. */
function stubNpm(code = ''): void {
  write('npm', `#!/bin/sh\nexec "$STUB_NODE" stub-npm.cjs "$@"\n`);
  write('npm.cmd', '@"%STUB_NODE%" stub-npm.cjs %*\r\n');
  write(
    'stub-npm.cjs',
    `const fs = require('fs');
    const omitsDev = process.env.NODE_ENV === 'production' && !process.argv.includes('--include=dev');
    for (const [folder, entry] of Object.entries(require('./package-lock.json').packages)) {
      if (folder === '' || entry.os?.includes('other') || (entry.dev && omitsDev)) continue;
      fs.mkdirSync(folder, { recursive: true });
      fs.writeFileSync(folder + '/package.json', JSON.stringify(entry));
    }
    ${code};
    fs.writeFileSync('node_modules/.package-lock.json', '');`,
  );
}

const runOwnNpm = () => spawnSync(process.execPath, ['stub-npm.cjs'], { cwd: project });

beforeEach(() => {
  project = createTestDirectory();
  vi.stubEnv('PATH', project);
  vi.stubEnv('STUB_NODE', process.execPath);
  vi.stubEnv('ELECTRON_OVERRIDE_DIST_PATH', undefined);
  copyRecursively(path.join(ROOT, 'build'), path.join(project, 'build'));
  write('package.json', read('package.json'));
  writeLock('1');
  write('node_modules/electron/package.json', '{}');
  stubNpm();
});
afterEach(() => {
  removeRecursively(project);
});

it('unpacks Electron again, into an empty folder, after an interruption', () => {
  for (const name of ['electron', 'electron.exe', 'Electron.app/Contents/MacOS/Electron'])
    write(`node_modules/electron/dist/${name}`, 'truncated');
  write('build/lib/download-electron.mjs', 'export const downloadElectron = () => console.log("unpack");');
  write('node_modules/electron/path.txt', 'electron');
  expect(run('lib/electron', 'await it.findElectron()')).toBe('');
  removeRecursively(path.join(project, 'node_modules/electron/path.txt'));
  expect(run('lib/electron', 'await it.findElectron()')).toBe('unpack\n');
  expect(fs.readdirSync(path.join(project, 'node_modules/electron'))).toEqual(['package.json']);
});

/** Returns the output of `npm run build`, which `npm start` also runs, on a Node that reports `version`. */
function buildOnNode(version: string): string {
  write('node_modules/vite/index.js', 'process.exit(0);');
  const report = `Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  return run('lib/install', `${report}; await import('./build/build.mjs')`);
}

it.each(['18.20.8', '24.11.0', '25.9.0'])('installs nothing on Node %s', (version) => {
  expect(buildOnNode(version)).toMatch(/^Fencepost needs Node\.js 26 or newer.+ Install .+\n$/);
});

it.each(['26.0.0', '27.1.0'])('installs on Node %s', (version) => {
  expect(buildOnNode(version)).toContain('Installing');
});

it.each(['npm_config_allow_scripts', 'NPM_CONFIG_ALLOW_SCRIPTS'])('installs if %s is set', (name) => {
  vi.stubEnv(name, 'esbuild');
  vi.stubEnv('npm_config_registry', 'https://registry.example');
  stubNpm('console.error(Object.keys(process.env).join())');
  const output = install();
  expect(output).not.toMatch(/allow_scripts/i);
  expect(output).toMatch(/npm_config_registry/i);
});

it('gives the size of the download, and no warning such as DEP0190', () => {
  expect(install()).toMatch(/^Installing .+ MB to download.+\n$/);
});

it('installs only when the dependencies have changed', () => {
  runOwnNpm();
  expect(install()).toBe('');
  writeLock('1', 'the next release');
  expect(install()).toBe('');
  writeLock('2');
  expect([install(), install()]).toEqual([expect.stringContaining('Installing'), '']);
});

it('installs again in a folder that was copied from another system', () => {
  runOwnNpm();
  fs.renameSync(`${project}/node_modules/tool-here`, `${project}/node_modules/tool-elsewhere`);
  expect(install()).toContain('Installing');
});

it('installs the development dependencies with NODE_ENV=production', () => {
  vi.stubEnv('NODE_ENV', 'production');
  runOwnNpm();
  expect([install(), install()]).toEqual([expect.stringContaining('Installing'), '']);
});

it.each(['1', '2'])(
  'installs again after an unfinished npm ci, for version %s of the lock file',
  (version) => {
    runOwnNpm();
    stubNpm('process.exit(1)');
    writeLock('2');
    install();
    writeLock(version);
    expect(install()).toContain('Installing');
  },
);

it.each([
  ['ENOSPC', 'The disk is full'],
  ['ENOTEMPTY', 'A file is in use'],
  ['ENOTFOUND', 'Check the network'],
  ['EUSAGE', 'Correct the error above'],
])("shows npm's error %s with what to do", (code, remedy) => {
  stubNpm(`console.error('npm error code ${code}'); process.exit(1)`);
  expect(install()).toMatch(new RegExp(`code ${code}.+${remedy}`, 's'));
});

it.for(['SIGINT', 'SIGKILL'] as const)('ends npm after %s to the launcher', async (signal, context) => {
  requireFeature(context, 'signals');
  stubNpm(
    "process.on('SIGINT', () => {}); fs.writeFileSync('pid', String(process.pid)); return setInterval(() => {}, 1000)",
  );
  const child = spawn(process.execPath, ['build/start.mjs'], {
    cwd: project,
  });
  const readPid = () => Number(fs.readFileSync(`${project}/pid`, 'utf8'));
  await expect.poll(readPid).toBeGreaterThan(0);
  child.kill(signal);
  // After Ctrl-C, npm must have ended before the prompt returns.
  if (signal === 'SIGINT') expect(await once(child, 'exit')).toEqual([130, null]);
  else await once(child, 'close');
  expect(isProcessAlive(readPid())).toBe(false);
});

it.each([
  ['native-tools', 'await it.requireVite()'],
  ['download-electron', 'console.log(await it.downloadElectron())'],
])('reports why native code is blocked in %s, without advice to delete the lock file', (module, code) => {
  const block = 'process.dlopen = () => { throw new Error("A policy has blocked this file."); };';
  const { output } = spawnSync(process.execPath, toArguments(`lib/${module}`, block + code), { cwd: ROOT });
  expect(output.join('')).toMatch(/^.+could not be loaded \(A policy has blocked this file\.\)/m);
  expect(output.join('')).not.toContain('package-lock');
});

it.each([
  ['build', '@rolldown/binding-'],
  ['build', 'lightningcss-'],
  ['dev', '@rolldown/binding-'],
  ['test', '@rolldown/binding-'],
])('%s.mjs prints only a remedy if the native package %s* is missing', (script, prefix) => {
  runOwnNpm();
  // The real loaders run, because each reports a missing package in its own way.
  for (const name of ['vite', 'lightningcss']) {
    const entry = pathToFileURL(createRequire(import.meta.url).resolve(name));
    write(`node_modules/${name}/index.js`, `import '${entry}';`);
    write(`node_modules/${name}/package.json`, '{ "type": "module", "main": "index.js" }');
  }
  write(
    'hide.cjs',
    `const Module = require('module');
    const resolve = Module._resolveFilename;
    Module._resolveFilename = (name, ...rest) => resolve(name.startsWith('${prefix}') ? 'absent' : name, ...rest);`,
  );
  const { status, stderr } = spawnSync(
    process.execPath,
    ['-r', path.join(project, 'hide.cjs'), `build/${script}.mjs`],
    {
      cwd: project,
      encoding: 'utf8',
    },
  );
  expect(stderr).toMatch(/^Fencepost cannot be built.+ delete the node_modules folder.+\n$/);
  expect(status).toBe(1);
});

it('builds again after an interrupted build of unchanged sources', () => {
  write('node_modules/vite/index.js', 'process.exit(130);');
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

it.each(['docs/guide.md', 'docs/guide.ko.md'])('%s names the requirements of each system', (file) => {
  for (const term of [
    'npm.cmd start',
    'Ubuntu 24.04',
    'Visual C++',
    'Smart App Control',
    'npx playwright install chromium',
  ])
    expect(read(file)).toContain(term);
});
