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
import { createVerifyCalls } from '#core/lab/calls/verify-calls.ts';
import { DEFAULT_APPLICATION } from '#core/lab-api/verify-contract.ts';
import { NodeNetwork } from '#core/platform/node/node-network.ts';
import { createTemporaryDirectory } from '#core/platform/node/temporary-directory.ts';
import { getBroker } from '../../../support/lab/embedded-broker.ts';
import {
  copyRecursively,
  createTestDirectory,
  removeRecursively,
  toNativePath,
} from '../../../support/system/files.ts';
import { stubPlatform } from '../../../support/system/stub-platform.ts';
import { hasFeature, requireFeature } from '../../../support/system/system-features.ts';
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
  removeRecursively(home);
});

async function start(options: StartLabOptions = {}): Promise<RunningLab> {
  const running = await startUserLab({ port: 0, ...options });
  labs.push(running);
  return running;
}

const readMode = (file: string) => fs.statSync(file).mode & 0o777;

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

  it.for(['meta.properties', 'fencepost.json', 'recovery-point-offset-checkpoint'])(
    'is rejected without reading an oversized %s',
    async (name) => {
      await (await start()).stop();
      fs.truncateSync(path.join(getDefaultDataDirectory(), name), 2 ** 25 + 1);
      await expect(start({ data: getDefaultDataDirectory() })).rejects.toThrow('ETOOLARGE');
    },
  );

  it('becomes private, with its siblings, if an old release left it readable', async (context) => {
    requireFeature(context, 'permissions');
    await (await start()).stop();
    const folders = [getDefaultDataDirectory(), path.dirname(getDefaultDataDirectory())];
    for (const folder of folders) fs.chmodSync(folder, 0o755);
    await start();
    expect(folders.map(readMode)).toEqual([0o700, 0o700]);
  });

  it('is not used by a temporary lab', async () => {
    await (await startLab({ port: 0 })).stop();
    expect(fs.readdirSync(home)).toEqual([]);
  });
});

describe("Verify's saved commands", () => {
  const reset = { command: 'psql postgres://shop:secret@db/shop -c "truncate invoices"', directory: '/' };
  const form = { application: { ...DEFAULT_APPLICATION, reset: reset.command }, allowedReset: reset };

  /** Returns a data directory with settings as release 0.7.0 stored them. */
  async function createOldDirectory(): Promise<string> {
    const data = path.join(home, 'chosen');
    await (await start({ data })).stop();
    removeRecursively(`${data}/fencepost-lab.json`);
    for (const name of ['fencepost-lab.json', 'fencepost-lab.corrupt.json'])
      fs.writeFileSync(`${data}/${name}`, JSON.stringify({ verifyForm: form }), { mode: 0o644 });
    return data;
  }

  it('are private in a folder that the user shares', async (context) => {
    requireFeature(context, 'permissions');
    const data = await createOldDirectory();
    fs.chmodSync(data, 0o755);
    const { lab } = await start({ data });
    const paths = [data, `${data}/fencepost-lab.json`, `${data}/fencepost-lab.corrupt.json`];
    expect(paths.map(readMode)).toEqual([0o755, 0o600, 0o600]);
    await createVerifyCalls(lab)['verify.saveForm'](form);
    expect(paths.map(readMode)).toEqual([0o755, 0o600, 0o600]);
  });

  it('include no permission to reset, which lasts only until the user quits', async () => {
    const data = await createOldDirectory();
    for (let launch = 0; launch < 2; launch++) {
      const { lab, stop } = await start({ data });
      const calls = createVerifyCalls(lab);
      expect(await calls['verify.readForm'](null)).toEqual({ ...form, allowedReset: null });
      await calls['verify.saveForm'](form);
      expect(await calls['verify.readForm'](null)).toEqual(form);
      await stop();
    }
  });
});

describe("a data directory's profile", () => {
  /** Removes the profile, which releases up to 0.9.0 did not record. */
  function forgetProfile(data: string): void {
    const { profile: _, ...state } = JSON.parse(fs.readFileSync(`${data}/fencepost.json`, 'utf8'));
    fs.writeFileSync(`${data}/fencepost.json`, JSON.stringify(state));
  }

  it.each([
    ['2.x', '4.x', 'book', 1, true],
    ['3.x', '2.x', 'book', 3, true],
    ['4.x', '2.x', 'data', 1, true],
    ['2.x', '4.x', 'data-kafka-2.x', 1, false],
    ['4.x', '3.x', 'data', 1, false],
  ] as const)(
    'stays %s, not %s, in %s (brokers: %i, recorded: %s)',
    async (profile, other, name, brokerCount, isRecorded) => {
      const data = path.join(home, name);
      await (await start({ data, profile, brokerCount })).stop();
      if (!isRecorded) forgetProfile(data);
      await expect(start({ data, profile: other })).rejects.toThrow(`profile ${profile}`);
      const { lab } = await start({ data });
      const transactionVersion = profile === '4.x' ? 2 : 0;
      expect(await createLabCalls(lab)['lab.describe'](null)).toMatchObject({ profile, transactionVersion });
    },
  );

  it('is not fixed by opening an old directory without the option', async () => {
    const data = path.join(home, 'book');
    await (await start({ data, profile: '2.x' })).stop();
    forgetProfile(data);
    await (await start({ data })).stop();
    await (await start({ data, profile: '2.x' })).stop();
    expect((await start({ data, brokerCount: 3 })).lab.cluster.profile).toBe('2.x');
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
