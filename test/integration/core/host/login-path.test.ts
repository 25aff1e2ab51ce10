import fs from 'node:fs';
import { userInfo } from 'node:os';
import { scheduler } from 'node:timers/promises';
import { expect, type TestContext, test, vi } from 'vitest';
import { mergePaths, readLoginPath } from '#core/host/login-path.ts';
import { isProcessAlive } from '#core/platform/node/process-info.ts';
import { createDirectory } from '../../../support/verify/run-search.ts';

/** Returns a new home directory whose login shell runs a script. */
function stubProfile(context: TestContext, script: string): string {
  context.skip(!/\/(ba|z)sh$/.test(userInfo().shell ?? ''), 'needs bash or zsh as the login shell');
  const home = createDirectory(context);
  for (const name of ['.bash_profile', '.zlogin']) fs.writeFileSync(`${home}/${name}`, script);
  for (const name of ['HOME', 'ZDOTDIR']) vi.stubEnv(name, home);
  return home;
}

test('reads the PATH that a profile sets, whatever it prints', async (context) => {
  stubProfile(context, 'echo Welcome; PATH="/my tools:$PATH"');
  expect(await readLoginPath()).toMatch(/^\/my tools:/);
});

test('gives up on a profile that hangs, and kills its processes', async (context) => {
  const home = stubProfile(context, 'sleep 600 & echo $$ $! > ~/pids; wait');
  const listPids = () => fs.readFileSync(`${home}/pids`, 'utf8').split(' ').map(Number);
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  const path = readLoginPath();
  // `expect.poll` would advance the fake timers.
  while (!fs.statSync(`${home}/pids`, { throwIfNoEntry: false })?.size) await scheduler.wait(20);
  vi.runOnlyPendingTimers();
  expect(await path).toBe('');
  await expect.poll(() => listPids().filter((pid) => isProcessAlive(pid)), { timeout: 20_000 }).toEqual([]);
});

test.for([
  ['/usr/bin:/bin', '/brew:/usr/bin:/bin', '/brew:/usr/bin:/bin'],
  ['/venv:/usr/bin', '/brew:/usr/bin', '/venv:/brew:/usr/bin'],
  ['/usr/bin:/bin', '', '/usr/bin:/bin'],
] as const)('merges the inherited PATH "%s" with "%s"', ([inherited, login, merged]) => {
  expect(mergePaths(inherited, login)).toBe(merged);
});
