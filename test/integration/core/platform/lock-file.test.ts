import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'pathe';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { acquireLock, findLockHolder } from '#core/platform/node/lock-file.ts';
import { readProcessStartTime, readProcessState } from '#core/platform/node/process-info.ts';
import { createTestDirectory } from '../../../support/system/files.ts';
import { stubBuiltin } from '../../../support/system/stub-builtin.ts';
import { stubPlatform } from '../../../support/system/stub-platform.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

let file: string;
beforeEach(() => {
  file = path.join(createTestDirectory(), '.lock');
});
afterEach(() => fs.promises.rm(path.dirname(file), { recursive: true }));

function leaveGuard(ageMs: number): void {
  const modified = new Date(Date.now() - ageMs);
  fs.writeFileSync(`${file}.guard`, '');
  fs.utimesSync(`${file}.guard`, modified, modified);
}

test('the lock is held while another process runs and free after it is killed', async () => {
  const script = `const { acquireLock } = await import('#core/platform/node/lock-file.ts');
    acquireLock(process.argv[1]); console.log('locked'); process.stdin.resume();`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', script, file]);
  await once(child.stdout, 'data');
  expect(() => acquireLock(file)).toThrow(expect.objectContaining({ code: 'ELOCKED', holder: child.pid }));
  child.kill('SIGKILL');
  await once(child, 'exit');
  acquireLock(file).release();
});

test("a process that reuses a crashed holder's ID does not hold the lock", () => {
  for (const osPid of [process.ppid, process.pid]) {
    fs.writeFileSync(file, `${osPid} ${process.platform === 'win32' ? '-' : '-1'}\n`);
    acquireLock(file).release();
  }
});

test('without /proc, the holder is identified by the start time from ps', (context) => {
  requireFeature(context, 'ps');
  stubPlatform('darwin');
  const startTime = readProcessStartTime(process.ppid);
  expect(startTime).toMatch(/^\w+_\d\d:\d\d:\d\d_\d{4}$/);
  fs.writeFileSync(file, `${process.ppid} ${startTime}\n`);
  expect(findLockHolder(file)).toBe(process.ppid);
  fs.writeFileSync(file, `${process.ppid} Thu_Jan_1_00:00:00_1970\n`);
  expect(findLockHolder(file)).toBeUndefined();
});

test('a killed process that has not been reaped does not hold the lock', async (context) => {
  requireFeature(context, 'procfs');
  // The shell is replaced by a program that never reaps its child.
  const parent = spawn('sh', ['-c', 'sleep 600 & echo $!; exec cat']);
  onTestFinished(() => void parent.kill('SIGKILL'));
  const osPid = Number(await once(parent.stdout, 'data'));
  parent.stdin.write('echoed once cat is running');
  await once(parent.stdout, 'data');
  fs.writeFileSync(file, `${osPid} ${readProcessStartTime(osPid)}\n`);
  expect(findLockHolder(file)).toBe(osPid);
  process.kill(osPid, 'SIGKILL');
  await expect.poll(() => readProcessState(osPid)).toBe('Z');
  acquireLock(file).release();
});

test.each([
  ['past', 3_600_000],
  ['future', -3_600_000],
])('a guard left by a crash and dated in the %s is removed', (_, ageMs) => {
  leaveGuard(ageMs);
  acquireLock(file).release();
  expect(fs.readdirSync(path.dirname(file))).toEqual([]);
});

test('a guard that cannot be removed causes an error that names it', () => {
  leaveGuard(3_600_000);
  stubBuiltin(fs, 'rmSync');
  expect(() => acquireLock(file)).toThrow('.lock.guard; delete that file');
});

test('the lock is taken if its holder releases it during the check', (context) => {
  requireFeature(context, 'procfs');
  fs.writeFileSync(file, '');
  const { readFileSync } = fs;
  stubBuiltin(fs, 'readFileSync').mockImplementation((name: string, encoding: 'utf8') => {
    if (name !== '/proc/locks') return readFileSync(name, encoding);
    fs.unlinkSync(file);
    return '1: POSIX ADVISORY WRITE 4711 08:01:0 0 EOF\n';
  });
  const lock = acquireLock(file);
  expect(readFileSync(file, 'utf8')).toMatch(new RegExp(`^${process.pid} `));
  lock.release();
});

test('a lock is released even if its file cannot be changed', () => {
  const lock = acquireLock(file);
  for (const name of ['unlinkSync', 'truncateSync'] as const)
    stubBuiltin(fs, name).mockImplementation(() => {
      throw Object.assign(new Error('permission denied'), { code: 'EACCES', syscall: name });
    });
  lock.release();
  expect(findLockHolder(file)).toBeUndefined();
});

test('a lock file that cannot be deleted is emptied on release', () => {
  const lock = acquireLock(file);
  stubBuiltin(fs, 'rmSync').mockImplementation(() => {
    throw Object.assign(new Error('permission denied'), { code: 'EACCES' });
  });
  lock.release();
  expect(fs.readFileSync(file, 'utf8')).toBe('');
});
