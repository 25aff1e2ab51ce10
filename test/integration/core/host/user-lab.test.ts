import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'pathe';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { RunningLab } from '#core/host/running-lab.ts';
import {
  getChosenDataDirectory,
  getDefaultDataDirectory,
  type StartLabOptions,
  startLab,
  startUserLab,
} from '#core/host/start-lab.ts';
import { createLabCalls } from '#core/lab/calls/lab-calls.ts';
import { NodeNetwork } from '#core/platform/node/node-network.ts';
import { removeRecursively } from '#core/platform/node/remove.ts';
import { createTemporaryDirectory } from '#core/platform/node/temporary-directory.ts';
import { getBroker } from '../../../support/lab/embedded-broker.ts';
import { copyRecursively, createTestDirectory, toNativePath } from '../../../support/system/files.ts';
import { stubPlatform } from '../../../support/system/stub-platform.ts';
import { hasFeature } from '../../../support/system/system-features.ts';
import { createUserEnvironment } from '../../../support/system/user-environment.ts';

let home: string;
const labs: RunningLab[] = [];

beforeEach(() => {
  home = createTestDirectory();
  const environment = { ...createUserEnvironment(home), TMPDIR: home, TEMP: home };
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
});
afterEach(async () => {
  for (const running of labs.splice(0)) await running.stop();
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  removeRecursively(home);
});

async function start(options: StartLabOptions = {}): Promise<RunningLab> {
  const running = await startUserLab({ port: 0, ...options });
  labs.push(running);
  return running;
}

describe('the per-user data directory', () => {
  it.each([
    ['win32', 'AppData/Local/Fencepost/data'],
    ['darwin', 'Library/Application Support/Fencepost/data'],
    ['linux', '.local/share/fencepost/data'],
  ] as const)('on %s is ~/%s', (platform, relative) => {
    stubPlatform(platform);
    expect(getDefaultDataDirectory()).toBe(toNativePath(`${home}/${relative}`));
  });

  it('is overridden by FENCEPOST_DATA, which is overridden by --data', () => {
    expect(getChosenDataDirectory(undefined)).toBeUndefined();
    vi.stubEnv('FENCEPOST_DATA', 'variable');
    expect(getChosenDataDirectory(undefined)).toBe('variable');
    expect(getChosenDataDirectory('option')).toBe('option');
  });

  it('keeps topics, the transaction version and window settings across a restart', async () => {
    const first = await start();
    getBroker(first.lab).topicCreation.create({ name: 'kept', partitions: 1, overrides: {} });
    const calls = createLabCalls(first.lab);
    await calls['lab.setTransactionVersion']({ transactionVersion: 1 });
    await calls['lab.updateWindowSettings']({ language: 'ko' });
    await calls['lab.updateWindowSettings']({ theme: 'dark' });
    await first.stop();
    const { lab } = await start();
    expect(lab.topicNames()).toContain('kept');
    expect(await createLabCalls(lab)['lab.describe'](null)).toMatchObject({
      dataDirectory: getDefaultDataDirectory(),
      dataFallback: null,
      transactionVersion: 1,
      windowSettings: { language: 'ko', theme: 'dark' },
    });
  });

  it('is replaced by a temporary one while locked, unless the user chose it explicitly', async () => {
    const { directory } = (await start()).lab;
    const second = await start();
    expect(second.lab.dataFallback).toMatchObject({ directory, reason: 'locked' });
    await second.stop();
    expect(fs.existsSync(second.lab.directory)).toBe(false);
    await expect(start({ data: directory })).rejects.toThrow('in use');
  });

  it.each(['meta.properties', 'fencepost.json', 'recovery-point-offset-checkpoint'])(
    'is preserved, and the lab still starts, if %s is corrupt',
    async (name) => {
      await (await start()).stop();
      const file = path.join(getDefaultDataDirectory(), name);
      fs.writeFileSync(file, 'version=corrupt');
      const { lab } = await start();
      expect(lab.dataFallback).toMatchObject({
        reason: 'unusable',
        detail: { text: expect.stringContaining(name) },
      });
      expect(fs.readFileSync(file, 'utf8')).toBe('version=corrupt');
    },
  );

  it('is not used by a temporary lab', async () => {
    await (await startLab({ port: 0 })).stop();
    expect(fs.readdirSync(home)).toEqual([]);
  });
});

it('removes only the temporary directories that an exited process left unused', async () => {
  const exited = spawnSync(process.execPath, ['--version']).pid;
  const live = createTemporaryDirectory('lab');
  const stale = live.replace(`pid${process.pid}`, `pid${exited}`);
  const reopened = stale.replace('-lab-pid', '-broker-pid');
  const unrelated = `${stale}-copy`;
  const lookalike = stale.replace('-lab-pid', '-my-pid');
  const links = hasFeature('directoryLinks') ? [stale.replace('-lab-pid', '-pack-pid')] : [];
  for (const directory of [stale, unrelated, reopened]) copyRecursively(live, directory);
  for (const directory of [stale, unrelated, lookalike])
    fs.mkdirSync(path.join(directory, '주문-0'), { recursive: true });
  for (const link of links) fs.symlinkSync(unrelated, link, 'junction');
  await start({ data: reopened });
  const kept = [live, reopened, lookalike, ...links, path.join(unrelated, '주문-0')];
  expect([stale, ...kept].filter(fs.existsSync)).toEqual(kept);
});

/** Lets only one host accept a connection to port 9092, whatever else runs on this machine. */
function stubDefaultPort(servedHost?: string): void {
  const { connect } = NodeNetwork.prototype;
  vi.spyOn(NodeNetwork.prototype, 'connect').mockImplementation(async function (
    this: NodeNetwork,
    host,
    port,
    ...rest
  ) {
    if (port !== 9092) return connect.call(this, host, port, ...rest);
    if (host !== servedHost) throw new Error('refused');
    return { destroy: () => undefined } as never;
  });
}

it.each(['127.0.0.1', '::1'])(
  'avoids the default port if %s serves it, even if listening would succeed',
  async (host) => {
    stubDefaultPort(host);
    const { lab } = await start({ port: undefined });
    expect(lab.portFallback?.params).toMatchObject({ port: '9092' });
  },
);

it.each(['EACCES', 'EADDRINUSE'])(
  'falls back from the default port, but not a chosen one, on %s',
  async (code) => {
    stubDefaultPort();
    const error = Object.assign(new Error(code), { code, syscall: 'listen' });
    const listen = vi
      .spyOn(NodeNetwork.prototype, 'listen')
      .mockRejectedValueOnce(error)
      .mockRejectedValueOnce(error);
    await expect(start({ port: 9092 })).rejects.toBe(error);
    const { lab } = await start({ port: undefined });
    expect(listen.mock.calls.map(([port]) => port)).toEqual([9092, 9092, 0]);
    expect(lab.dataFallback).toBeNull();
  },
);

it.each([
  [1, 9092],
  [3, 9092],
  [3, 9094],
] as const)('reports the address of %i brokers if port %i is taken', async (brokerCount, taken) => {
  stubDefaultPort();
  const { listen } = NodeNetwork.prototype;
  vi.spyOn(NodeNetwork.prototype, 'listen').mockImplementation(async function (
    this: NodeNetwork,
    port,
    ...rest
  ) {
    if (port === taken)
      throw Object.assign(new Error('taken'), { code: 'EADDRINUSE', syscall: 'listen', port });
    return port >= 9092 && port < taken
      ? { port, close: async () => undefined }
      : listen.call(this, port, ...rest);
  });
  const { lab } = await start({ port: undefined, brokerCount });
  expect(lab.brokerCount).toBe(brokerCount);
  expect(lab.portFallback?.params).toEqual({ port: String(taken), bootstrap: lab.cluster.bootstrap });
});
