/** Imitates the failures and the differences of other systems around child processes. */
import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { expect, type TestContext, test, vi } from 'vitest';
import { ApplicationHost } from '#core/host/application-host.ts';
import { createSearchHost } from '#core/host/search-process.ts';
import { Watchdog } from '#core/host/watchdog.ts';
import { stubBuiltin } from '../../../support/system/stub-builtin.ts';
import { stubPlatform } from '../../../support/system/stub-platform.ts';

async function launchIdleApplication({ onTestFinished }: TestContext) {
  const host = new ApplicationHost([process.execPath, '-e', 'process.stdin.resume()']);
  onTestFinished(() => host.close());
  return host.launch({
    placeholders: { bootstrap: '', tmp: '', trial: '1', port: '0' },
    directory: host.createDirectory().path,
    onLine: () => undefined,
  });
}

/** Other programs still run, because an application can exit at any time, and its host then calls `ps`. */
function failTaskkill(): void {
  const { spawnSync } = childProcess;
  stubBuiltin(childProcess, 'spawnSync').mockImplementation((...args: Parameters<typeof spawnSync>) =>
    args[0] === 'taskkill' ? { status: 1 } : spawnSync(...args),
  );
}

/** Starts a search whose process never exits. */
async function startStuckSearch(signal: AbortSignal) {
  const child = Object.assign(new EventEmitter(), { send: vi.fn(), kill: vi.fn() });
  const fork = stubBuiltin(childProcess, 'fork').mockReturnValue(child);
  const host = createSearchHost();
  const ended = host.run({ args: [], directory: '.', signal, onReport: vi.fn() });
  await vi.waitFor(() => expect(fork).toHaveBeenCalled());
  return { host, child, fork, ended };
}

test('kills an application on Windows if taskkill fails', async (context) => {
  const application = await launchIdleApplication(context);
  stubPlatform('win32');
  failTaskkill();
  application.signal('SIGKILL');
  await expect(application.exited).resolves.toBeDefined();
});

test('reports an application that cannot be killed', async (context) => {
  const application = await launchIdleApplication(context);
  failTaskkill();
  vi.spyOn(process, 'kill').mockImplementation(() => {
    throw new Error('EPERM');
  });
  vi.useFakeTimers();
  application.signal('SIGKILL');
  vi.runOnlyPendingTimers();
  await expect(application.exited).rejects.toThrow(`OS process ${application.osPid} is still running`);
});

test("runs a search on the examples' executable, not on Electron's macOS helper", async () => {
  const { host, fork } = await startStuckSearch(new AbortController().signal);
  expect(fork.mock.lastCall?.[2]).toMatchObject({ execPath: host.exampleCommand[0] });
});

test('ends a stopped search whose process cannot be killed', async () => {
  vi.useFakeTimers();
  const { child, ended } = await startStuckSearch(AbortSignal.abort());
  vi.runOnlyPendingTimers();
  await expect(ended).rejects.toThrow('without a result (SIGKILL)');
  expect(child.kill).toHaveBeenCalledWith('SIGKILL');
});

test('tries again to start a watchdog whose spawn throws', async () => {
  vi.useFakeTimers();
  const spawn = stubBuiltin(childProcess, 'spawn').mockImplementation(() => {
    throw new Error('spawn ENOMEM');
  });
  await new Watchdog().ensureStarted();
  vi.runOnlyPendingTimers();
  expect(spawn).toHaveBeenCalledTimes(2);
});
