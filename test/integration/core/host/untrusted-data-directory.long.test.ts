/** A data directory can come from someone else, in an archive that keeps links. Starting on it must change nothing outside it. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'pathe';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { Broker } from '#core/broker/broker.ts';
import { EventBus } from '#core/events/event-bus.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import { formatStartFailure } from '#core/host/start-failure.ts';
import { type StartLabOptions, startLab } from '#core/host/start-lab.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { runCli } from '../../../support/system/cli.ts';
import {
  copyRecursively,
  createTestDirectory,
  listRecursively,
  removeRecursively,
} from '../../../support/system/files.ts';
import { requireFeature } from '../../../support/system/system-features.ts';

const SEGMENT = '00000000000000000000';
const ESSAY = 'A file of the user, outside the data directory.';
/** The entries that a cleanly stopped lab does not leave behind. */
const TRANSIENT_FILES = [
  '.lock',
  '.lock.guard',
  '.fencepost-probe',
  'fencepost.json.tmp',
  'fencepost-lab.json.tmp',
  'fencepost-launch.json.tmp',
  'fencepost-run-2.fence.tmp',
  'fencepost-run.unsaved',
  'recovery-point-offset-checkpoint.tmp',
  'orders-0/leader-epoch-checkpoint.tmp',
  'orders-0/00000000000000000099.log',
  ...['txnindex', 'log.cleaned', 'log.swap', 'log.deleted'].map((suffix) => `orders-0/${SEGMENT}.${suffix}`),
];
const TRANSIENT_FOLDERS = ['created-later-0', `orders-0.${'a'.repeat(32)}-delete`];

let used: string;
let root: string;
let data: string;
let outside: string;
const labs: RunningLab[] = [];

beforeAll(async () => {
  used = createTestDirectory();
  for (const brokerCount of [1, 3] as const) {
    const { lab, stop } = await startLab({ port: 0, data: path.join(used, 'data'), brokerCount });
    await lab.createTopic('orders', 1);
    await lab.writeSeedRecords('orders', [{ partition: 0, key: 'k', value: 'v' }]);
    await lab.savedRuns?.saveBeforeReset();
    await stop();
  }
});
afterAll(() => removeRecursively(used));

beforeEach(() => {
  root = createTestDirectory();
  data = path.join(root, 'data');
  outside = path.join(root, 'outside');
  copyRecursively(used, root);
  fs.mkdirSync(outside);
  fs.writeFileSync(path.join(outside, 'essay'), ESSAY);
});
afterEach(async () => {
  for (const running of labs.splice(0)) await running.stop();
  removeRecursively(root);
});

async function start(options: StartLabOptions = {}): Promise<RunningLab> {
  const running = await startLab({ port: 0, data, ...options });
  labs.push(running);
  return running;
}

/** Returns the files or the folders that the lab writes for both broker counts, relative to `root`. */
function listEntries(kind: 'file' | 'folder'): readonly string[] {
  const stored = listRecursively(used).filter(
    (name) => name !== 'data' && fs.statSync(path.join(used, name)).isFile() === (kind === 'file'),
  );
  const transient = ['data', 'data-3-brokers/broker-2'].flatMap((parent) =>
    (kind === 'file' ? TRANSIENT_FILES : TRANSIENT_FOLDERS).map((name) => `${parent}/${name}`),
  );
  return [...stored, ...transient];
}

function expectOutsideUnchanged(): void {
  expect(listRecursively(outside)).toEqual(['essay']);
  expect(fs.readFileSync(path.join(outside, 'essay'), 'utf8')).toBe(ESSAY);
}

/** Starts the lab, and returns the message that the user sees if that fails. */
function readStartFailure(options?: StartLabOptions): Promise<string> {
  return start(options).then(
    ({ stop }) => stop().then(() => 'started'),
    (error: unknown) => formatStartFailure(error, {}).replaceAll('\\', '/'),
  );
}

/** Replaces each entry in turn with the one that `create` makes, and expects the lab to reject it. */
async function expectEachRejected(
  kind: 'file' | 'folder',
  reason: string,
  create: (path: string) => void,
): Promise<void> {
  const original = path.join(root, 'original');
  for (const name of listEntries(kind)) {
    const entry = path.join(root, name);
    const exists = fs.existsSync(entry);
    if (exists) fs.renameSync(entry, original);
    create(entry);
    const failure = await readStartFailure({ brokerCount: name.startsWith('data/') ? 1 : 3 });
    expectOutsideUnchanged();
    expect(failure).toContain(`${entry} ${reason}`);
    expect(failure).toContain('use another directory');
    removeRecursively(entry);
    if (exists) fs.renameSync(original, entry);
  }
  expect((await start()).lab.topicNames()).toEqual(['orders']);
}

function editClusterFile(edit: (state: { topics: object[] }) => object): void {
  const file = path.join(data, 'fencepost.json');
  fs.writeFileSync(file, JSON.stringify(edit(JSON.parse(fs.readFileSync(file, 'utf8')))));
}

describe('the lab rejects a data directory in which', () => {
  it.for(['essay', 'missing'])('any file is a symbolic link (target: %s)', async (target, context) => {
    requireFeature(context, 'symlinks');
    await expectEachRejected('file', 'is a symbolic link', (entry) =>
      fs.symlinkSync(path.join(outside, target), entry),
    );
  });

  it.for(['.', 'missing'])('any folder is a link or a junction (target: %s)', async (target, context) => {
    requireFeature(context, 'directoryLinks');
    await expectEachRejected('folder', 'is a symbolic link', (entry) =>
      fs.symlinkSync(path.join(outside, target), entry, 'junction'),
    );
  });

  it('any file is a hard link', async () => {
    await expectEachRejected('file', 'is a hard link', (entry) =>
      fs.linkSync(path.join(outside, 'essay'), entry),
    );
  });

  it('any file is a named pipe', async (context) => {
    requireFeature(context, 'specialFiles');
    await expectEachRejected('file', 'is a pipe', (entry) => execFileSync('mkfifo', [entry]));
  });

  it.each(['../outside/planted', 'orders-0/../../outside/planted', '..\\outside\\planted', 'a\0b'])(
    'a stored topic has the name %j',
    async (name) => {
      const topic = { name, id: 'AAAAAAAAAAAAAAAAAAAABQ', leaderEpochs: [0], configs: {} };
      editClusterFile((state) => ({ ...state, topics: [...state.topics, topic] }));
      expect(await readStartFailure()).toMatch(/fencepost\.json lists the topic .* use another directory/);
      expectOutsideUnchanged();
    },
  );
});

describe('the lab', () => {
  it('does not restart a broker after a link was added', async () => {
    const { lab } = await start();
    await lab.cluster.control?.stop('crash', 1);
    const link = path.join(data, 'fencepost.json.tmp');
    fs.linkSync(path.join(outside, 'essay'), link);
    await expect(lab.cluster.control?.start(1)).rejects.toThrow('fencepost.json.tmp is a hard link');
    removeRecursively(link);
    await lab.cluster.control?.start(1);
    expectOutsideUnchanged();
  });

  it.for(['1-broker', '3-brokers'])(
    'rejects a link as the %s directory beside a new one',
    async (suffix, context) => {
      requireFeature(context, 'directoryLinks');
      const directory = path.join(root, 'new');
      fs.symlinkSync(outside, `${directory}-${suffix}`, 'junction');
      expect(await readStartFailure({ data: directory })).toContain(`new-${suffix} is a symbolic link`);
    },
  );

  it('uses a data directory that is reached through a link, with either broker count', async (context) => {
    requireFeature(context, 'directoryLinks');
    const link = path.join(root, 'link');
    fs.symlinkSync(data, link, 'junction');
    fs.symlinkSync(`${data}-3-brokers`, `${link}-3-brokers`, 'junction');
    fs.symlinkSync(root, path.join(root, 'parent'), 'junction');
    for (const directory of [link, path.join(root, 'parent/data')])
      for (const brokerCount of [1, 3] as const) {
        const { lab, stop } = await start({ data: directory, brokerCount });
        expect([lab.brokerCount, lab.topicNames()]).toEqual([brokerCount, ['orders']]);
        await stop();
      }
  });

  it("ignores links in the user's own folders", async () => {
    fs.mkdirSync(path.join(data, 'notes'));
    fs.linkSync(path.join(outside, 'essay'), path.join(data, 'notes/essay'));
    expect((await start()).lab.topicNames()).toEqual(['orders']);
  });

  it('does not blame a link for a folder that is not a log directory', async () => {
    fs.linkSync(path.join(outside, 'essay'), path.join(outside, 'copy'));
    expect(await readStartFailure({ data: outside })).toContain('is not a Kafka log directory');
  });

  it('does not listen on the addresses in stored broker configs', async () => {
    const configs = { listeners: 'PLAINTEXT://0.0.0.0:0' };
    editClusterFile((state) => ({ ...state, brokerConfigs: configs, brokerDefaultConfigs: configs }));
    expect((await start()).lab.cluster.control?.exposedAddresses()).toEqual([]);
  });

  it.for([1, 3] as const)('creates a private directory for %i brokers', async (brokerCount, context) => {
    requireFeature(context, 'permissions');
    const { lab } = await start({ data: path.join(root, 'new/data'), brokerCount });
    expect(fs.statSync(lab.directory).mode & 0o777).toBe(0o700);
  });
});

describe('fencepost broker', () => {
  it.each([
    ['1', 'data', `orders-0/${SEGMENT}.log`],
    ['3', 'data-3-brokers', `broker-3/orders-0/${SEGMENT}.index`],
  ])('rejects a link with --brokers %s', async (count, name, file) => {
    const directory = path.join(root, name);
    removeRecursively(path.join(directory, file));
    fs.linkSync(path.join(outside, 'essay'), path.join(directory, file));
    const { status, err } = await runCli('broker', '--data', directory, '--brokers', count, '--port', '0');
    expect([status, err]).toEqual([1, expect.stringContaining(`${file} is a hard link`)]);
    expectOutsideUnchanged();
  });

  it('starts twice on partition folders whose names Kafka does not allow', async (context) => {
    requireFeature(context, 'specialFiles');
    for (const name of ['주문-0', '..\\copy-0']) {
      fs.mkdirSync(`${data}/${name}`);
      fs.writeFileSync(`${data}/${name}/${SEGMENT}.log`, '');
    }
    const platform = createNodePlatform();
    for (let i = 0; i < 2; i++) {
      const bus = new EventBus(platform.clock);
      await (await Broker.start({ platform, bus, directory: data, port: 0, config: {} })).stop();
    }
  });
});
