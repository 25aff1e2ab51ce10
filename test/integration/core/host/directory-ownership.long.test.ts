import fs from 'node:fs';
import path from 'pathe';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { RunningLab } from '#core/host/running-lab.ts';
import { type StartLabOptions, startLab } from '#core/host/start-lab.ts';
import { readClusterState } from '#core/log/directory/cluster-file.ts';
import { ForeignDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { FailingDisk } from '../../../support/fakes/failing-disk.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  listRecursively,
  removeRecursively,
} from '../../../support/system/files.ts';

const FIXTURES = fixturePath('kafka-directories');

let root: string;
let data: string;
const labs: RunningLab[] = [];

beforeEach(() => {
  root = createTestDirectory();
  data = path.join(root, 'data');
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

/** Starts a lab with one record in the topic `orders`. */
async function startWithOrders(options: StartLabOptions = {}): Promise<RunningLab> {
  const running = await start(options);
  await running.lab.createTopic('orders', 1);
  await running.lab.writeSeedRecords('orders', [{ partition: 0, key: 'k', value: 'v' }]);
  return running;
}

const copyFixture = (name: string, target: string) => copyRecursively(path.join(FIXTURES, name), target);

/** Returns the size and modification time of every file and folder under the root. */
function listRoot() {
  return listRecursively(root).map((name) => {
    const { size, mtimeMs } = fs.statSync(path.join(root, name));
    return { name, size, mtimeMs };
  });
}

async function expectRejection(options: StartLabOptions = {}): Promise<void> {
  const before = listRoot();
  await expect(start(options)).rejects.toBeInstanceOf(ForeignDirectoryError);
  expect(listRoot()).toEqual(before);
}

function addUserFile(folder: string): string {
  const file = path.join(data, folder, 'slides.pdf');
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, 'slides');
  return file;
}

/** Sets the flag that marks imported logs. The first versions did not write it, and later ones then stored it as true. */
function setUnknownDefaults(hasUnknownDefaults: true | undefined): void {
  const file = path.join(data, 'fencepost.json');
  fs.writeFileSync(
    file,
    JSON.stringify({ ...JSON.parse(fs.readFileSync(file, 'utf8')), hasUnknownDefaults }),
  );
}

describe('the lab rejects, without writing,', () => {
  it.each([
    ['topic-settings', 1],
    ['topic-settings', 3],
    ['zookeeper', 1],
  ] as const)('the Kafka directory %s for %i brokers', async (name, brokerCount) => {
    copyFixture(name, data);
    await expectRejection({ brokerCount });
  });

  it('a directory that Kafka has only formatted', async () => {
    copyFixture('topic-settings/meta.properties', path.join(data, 'meta.properties'));
    await expectRejection();
  });

  it("a Kafka directory with a lab's metadata file", async () => {
    await (await start()).stop();
    copyFixture('topic-settings', data);
    await expectRejection();
  });

  it.each(['berths-0', 'orders-0', 'orders-1'])(
    "its own directory with Kafka's partition %s",
    async (name) => {
      await (await startWithOrders()).stop();
      copyFixture('topic-settings/berths-0', path.join(data, name));
      await expectRejection();
    },
  );

  it('an extracted log snapshot', async () => {
    await (await startWithOrders()).stop();
    setUnknownDefaults(true);
    removeRecursively(path.join(data, 'fencepost-lab.json'));
    await expectRejection();
  });

  it("the directory of one of its three brokers with Kafka's partition", async () => {
    await (await start({ brokerCount: 3 })).stop();
    copyFixture('topic-settings/berths-0', path.join(data, 'broker-2/berths-0'));
    await expectRejection();
  });

  it('a Kafka directory that has the name of its directory for three brokers', async () => {
    await (await start()).stop();
    copyFixture('topic-settings', `${data}-3-brokers`);
    await expectRejection({ brokerCount: 3 });
  });
});

describe('in its own directory, the lab', () => {
  it.each([undefined, true] as const)('starts if an early version created it (flag: %s)', async (flag) => {
    await (await startWithOrders()).stop();
    setUnknownDefaults(flag);
    fs.writeFileSync(path.join(data, 'fencepost-lab.json'), '{}');
    expect((await start()).lab.topicNames()).toEqual(['orders']);
  });

  it('starts after a crash that followed a topic deletion', async () => {
    const { lab, stop } = await startWithOrders();
    await lab.createTopic('deleted', 2);
    await lab.cluster.admin.deleteTopics(['deleted']);
    await lab.cluster.control?.stop('crash');
    await stop();
    expect((await start()).lab.topicNames()).toEqual(['orders']);
  });

  it('starts after a topic deletion that a stopped broker missed', async () => {
    const { lab, stop } = await startWithOrders({ brokerCount: 3 });
    await lab.cluster.control?.stop('crash', 3);
    await lab.cluster.admin.deleteTopics(['orders']);
    await stop();
    expect(fs.readdirSync(path.join(data, 'broker-3'))).toContain('orders-0');
    await (await start()).stop();
    expect(fs.readdirSync(path.join(data, 'broker-3'))).not.toContain('orders-0');
    expect(readClusterState(new NodeDisk(), data)?.deletedTopicIds).toEqual([]);
  });

  it.each([
    [1, 'berths-0'],
    [3, 'broker-1/berths-0'],
  ] as const)('does not restart %i brokers on a copied partition %s', async (brokerCount, name) => {
    const { lab } = await start({ brokerCount });
    await lab.cluster.control?.stop('clean', 1);
    copyFixture('topic-settings/berths-0', path.join(data, name));
    const before = fs.readdirSync(path.join(data, name));
    await expect(lab.cluster.control?.start(1)).rejects.toThrow('holds the partition berths-0');
    await expect(lab.reset({ includeProgress: false })).rejects.toThrow('holds the partition berths-0');
    expect(fs.readdirSync(path.join(data, name))).toEqual(before);
    removeRecursively(path.join(data, name));
    await lab.cluster.control?.start(1);
  });

  it("neither loads nor deletes the user's folders, whatever their names", async () => {
    await (await startWithOrders()).stop();
    const deleted = `old-0.${'a'.repeat(32)}-delete`;
    const files = ['lecture-1', 'backup-2024', 'orders-0', 'orders-7', deleted].map(addUserFile);

    const { lab, stop } = await start();
    expect(lab.cluster.metadata.topics()).toMatchObject([{ name: 'orders', partitionCount: 1 }]);
    await lab.createTopic('lecture', 2);
    await lab.reset({ includeProgress: true });
    await stop();

    expect((await start()).lab.topicNames()).toEqual([]);
    for (const file of files) expect(fs.readdirSync(path.dirname(file))).toEqual(['slides.pdf']);
  });

  it.each(['reset', 'quit'])('frees the space of a deleted topic on %s', async (action) => {
    const { lab, stop } = await startWithOrders();
    if (action === 'reset') await lab.reset({ includeProgress: false });
    else await lab.cluster.admin.deleteTopics(['orders']).then(stop);
    expect(fs.readdirSync(data).filter((name) => name.startsWith('orders'))).toEqual([]);
  });

  it.each(['running', 'stopped'])('resets on a disk that filled up while it was %s', async (state) => {
    const disk = new FailingDisk(new NodeDisk());
    const platform = { ...createNodePlatform(), disk };
    let running = await startWithOrders({ platform });
    if (state === 'stopped') await running.stop();
    // The disk stays full until the reserve is first released.
    const reserve = path.join(data, '.fencepost-reserve');
    expect(fs.statSync(reserve).size).toBeGreaterThan(0);
    let isFull = true;
    disk.fails = (operation) => {
      isFull &&= fs.existsSync(reserve);
      return isFull && (operation === 'write' || operation === 'replace') ? 'ENOSPC' : undefined;
    };

    if (state === 'stopped') running = await start({ platform });
    await running.lab.reset({ includeProgress: false });

    expect(running.lab.topicNames()).not.toContain('orders');
    expect(fs.statSync(reserve).size).toBeGreaterThan(0);
  });
});
