import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import fs from 'node:fs';
import { PassThrough } from 'node:stream';
import { beforeEach, expect, it, type Mock, vi } from 'vitest';
import { launch } from '../../../build/lib/launch.mjs';
import { stubBuiltin } from '../../support/system/stub-builtin.ts';
import { stubPlatform } from '../../support/system/stub-platform.ts';

class FakeChild extends EventEmitter {
  readonly stderr = new PassThrough();
  readonly kill = vi.fn();
  readonly connected = true;
  readonly disconnect = vi.fn();
  args: readonly string[] = [];
  env: NodeJS.ProcessEnv | undefined;

  exit(code: number | null, output = ''): void {
    this.stderr.end(output);
    this.emit('exit', code, code === null ? 'SIGTRAP' : null);
  }
}

const signals = new EventEmitter();
let spawn: Mock;
const log = vi.fn();

beforeEach(() => {
  spawn = stubBuiltin(childProcess, 'spawn');
  log.mockClear();
  vi.stubEnv('DISPLAY', ':0');
  vi.stubEnv('ELECTRON_OVERRIDE_DIST_PATH', '/electron');
  vi.stubEnv('npm_lifecycle_event', undefined);
  vi.spyOn(console, 'log').mockImplementation(log);
  vi.spyOn(console, 'error').mockReturnValue();
  vi.spyOn(process, 'on').mockImplementation(signals.removeAllListeners().on.bind(signals) as never);
});

function nextChild(): Promise<FakeChild> {
  return new Promise((resolve) => {
    spawn.mockImplementationOnce((_command, args, { env }) => {
      const child = Object.assign(new FakeChild(), { args, env });
      resolve(child);
      return child;
    });
  });
}

async function start(...args: readonly string[]) {
  // Makes the Electron executable appear to be installed.
  vi.spyOn(fs, 'existsSync').mockReturnValueOnce(true);
  const spawned = nextChild();
  return { status: launch(args), child: await spawned };
}

it.each<[string, (child: FakeChild) => void]>([
  [
    'SIGTRAP during start-up (No usable sandbox!)',
    (child) => child.exit(null, '[1:FATAL:a.cc] No usable sandbox!\n[2:ERROR:b.cc] Broken pipe\n'),
  ],
  [
    'No desktop window: the preload script failed. Open',
    (child) =>
      child.exit(
        1,
        `${child.env?.['FENCEPOST_STARTED_TOKEN']}the preload script failed\n[1:ERROR:a.cc] GPU\n`,
      ),
  ],
  ['status 127', (child) => child.exit(127)],
  ['spawn EACCES', (child) => child.emit('error', new Error('spawn EACCES'))],
])('falls back to the browser with the same options after %s', async (reason, fail) => {
  const { status, child } = await start('--data', 'my-lab');
  const spawned = nextChild();
  fail(child);
  const lab = await spawned;
  expect(log).toHaveBeenLastCalledWith(expect.stringContaining(reason));
  expect(lab.args.slice(1)).toEqual(['lab', '--data', 'my-lab']);
  lab.exit(0);
  expect(await status).toBe(0);
});

it.each([
  ['linux', '/lab', '[1:FATAL:a.cc] No usable sandbox!', /^(?!.*Move).*chmod 4755 '.+chrome-sandbox'$/s],
  ['linux', '/my lab', '[1:FATAL:a.cc] No usable sandbox!', /^(?!.*chmod).*Move .* without spaces/s],
  ['linux', '/my lab', 'failed to execvp:\n/my\n[1:ERROR:a.cc] write: Broken pipe (32)', /Move /],
  ['linux', '/my lab', 'libgtk-3.so.0 is missing', /^$/],
  ['win32', '/my lab', '', /^$/],
  ['darwin', '/my lab', '', /^$/],
] as const)('chooses the remedy on %s in %s after %j', async (platform, folder, output, remedy) => {
  vi.stubEnv('ELECTRON_OVERRIDE_DIST_PATH', folder);
  const { child } = await start();
  stubPlatform(platform);
  const spawned = nextChild();
  child.exit(null, output);
  await spawned;
  expect(log.mock.calls.slice(0, -1).join()).toMatch(remedy);
});

it('does not fall back once the window has connected', async () => {
  const { status, child } = await start();
  child.exit(3, `${child.env?.['FENCEPOST_STARTED_TOKEN']}\n`);
  expect(await status).toBe(3);
});

it('passes no listener as an argument of its own, which Electron rejects on Windows', async () => {
  const { child } = await start('--listeners', 'AB://:1', '--advertised-listeners', 'AB://b:1', 'a.fence');
  expect(child.args.slice(-3)).toEqual(['--listeners=AB://:1', '--advertised-listeners=AB://b:1', 'a.fence']);
});

it('skips Electron with --browser', async () => {
  const { child } = await start('--browser', '--port', '0');
  expect(child.args.slice(1)).toEqual(['lab', '--port', '0']);
});

it('does not pass ELECTRON_RUN_AS_NODE on to Electron', async () => {
  vi.stubEnv('ELECTRON_RUN_AS_NODE', '1');
  const { child } = await start();
  expect(child.env).toHaveProperty('ELECTRON_RUN_AS_NODE', undefined);
});

it.each(['win32', 'darwin'] as const)(
  'on %s, Ctrl-C closes the channel once and waits for the child',
  async (platform) => {
    const { status, child } = await start();
    stubPlatform(platform);
    signals.emit('SIGINT');
    signals.emit('SIGINT');
    expect(child.disconnect).toHaveBeenCalledOnce();
    expect(child.kill).not.toHaveBeenCalled();
    child.exit(130);
    expect(await status).toBe(130);
  },
);

it('kills an application that does not stop', async () => {
  const { child } = await start();
  vi.useFakeTimers();
  signals.emit('SIGINT');
  vi.runAllTimers();
  expect(child.kill).toHaveBeenCalledWith('SIGKILL');
});
