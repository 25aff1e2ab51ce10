import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';

let directory: string;

const write = (name: string, content: string) => fs.writeFileSync(path.join(directory, name), content);
const listCacheFiles = () => fs.readdirSync(directory).filter((name) => name.endsWith('.cache'));
const getInodes = () => listCacheFiles().map((name) => fs.statSync(path.join(directory, name)).ino);

/** Runs the built launcher. Each run needs its own process, because V8 also caches scripts in memory. */
function launch(command = 'broker'): string {
  return execFileSync(process.execPath, [path.join(directory, 'cli.cjs'), ...command.split(' ')]).toString();
}

function launchInBackground(command: string): void {
  const child = spawn(process.execPath, [path.join(directory, 'cli.cjs'), ...command.split(' ')]);
  onTestFinished(() => void child.kill());
}

beforeEach(() => {
  directory = fs.mkdtempSync(path.join(tmpdir(), 'fencepost-code-cache-'));
  fs.copyFileSync(new URL('../../../../dist/cli.cjs', import.meta.url), path.join(directory, 'cli.cjs'));
  write('cli-main.cjs', `exports.name = 'one'; process.stdout.write(require('./cli-chunk.cjs').describe());`);
  write('cli-chunk.cjs', `exports.describe = () => require('./cli-main.cjs').name + ' 한글';`);
});
afterEach(() => fs.rmSync(directory, { recursive: true, force: true }));

test('writes a cache per chunk and command, and accepts it from the second run', () => {
  expect(launch()).toBe('one 한글');
  const inodes = getInodes();
  expect(inodes).toHaveLength(2);
  expect(launch()).toBe('one 한글');
  expect(getInodes()).toEqual(inodes);
  launch('inspect');
  expect(listCacheFiles()).toHaveLength(4);
});

test.each(['lab', 'broker --brokers 3', 'broker --brokers=3'])(
  'sets the V8 flags of "%s" before loading it, and keeps its cache and that of one broker valid',
  (command) => {
    // The tag is a hash of the V8 version and flags.
    write('cli-main.cjs', `process.stdout.write(String(require('node:v8').cachedDataVersionTag()));`);
    const launchBoth = () => [launch(command), launch('broker --brokers 1')];
    const [tag, defaultTag] = launchBoth();
    expect(tag).not.toBe(defaultTag);
    const inodes = getInodes();
    expect(inodes).toHaveLength(2);
    launchBoth();
    expect(getInodes()).toEqual(inodes);
  },
);

test('adds the functions that a long run calls first, however many runs came before it', async () => {
  const body = `process.stdin.resume(); ${'process.cwd();'.repeat(100)}`;
  write('cli-main.cjs', `function load() { ${body} } if (process.argv[3] === 'again') load();`);
  const getSize = () => fs.statSync(path.join(directory, listCacheFiles().join())).size;
  for (let run = 0; run < 3; run++) launch();
  const initialSize = getSize();
  launchInBackground('broker again');
  await expect.poll(getSize, { timeout: 10_000 }).toBeGreaterThan(initialSize + 500);
});

test('keeps a complete cache after a long run', () => {
  // The launcher's timer is registered first and has the same duration, so it fires before this one.
  write('cli-main.cjs', 'setTimeout(() => undefined, 1000);');
  launch();
  const inodes = getInodes();
  launch();
  expect(getInodes()).toEqual(inodes);
});

test('runs the new code after a chunk changes without changing its length', () => {
  launch();
  const file = path.join(directory, 'cli-main.cjs');
  fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace('one', 'two'));
  expect(launch()).toBe('two 한글');
});

test('writes the cache while a long command is still running', async () => {
  write('cli-main.cjs', 'process.stdin.resume();');
  launchInBackground('broker');
  await expect.poll(listCacheFiles, { timeout: 10_000 }).toHaveLength(1);
});

test('replaces a truncated cache', () => {
  launch();
  for (const name of listCacheFiles()) fs.truncateSync(path.join(directory, name), 40);
  expect(launch()).toBe('one 한글');
  for (const name of listCacheFiles())
    expect(fs.statSync(path.join(directory, name)).size).toBeGreaterThan(40);
});

test('runs if the cache can be neither read nor written', () => {
  launch();
  for (const name of listCacheFiles()) {
    fs.unlinkSync(path.join(directory, name));
    fs.mkdirSync(path.join(directory, name));
  }
  expect(launch()).toBe('one 한글');
});
