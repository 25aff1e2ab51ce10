import { join } from 'pathe';
import { expect, onTestFinished, test, vi } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { type StartLabOptions, startLab } from '#core/host/start-lab.ts';
import { LabClient } from '#core/lab-api/client.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { claimDirectory } from '../../../support/lab/claim-directory.ts';
import { failSavingRuns } from '../../../support/lab/fail-saving-runs.ts';
import { createTransportPair } from '../../../support/lab/transport-pair.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

const RECORDS = [0, 1, 2].map((partition) => ({ partition, key: 'k', value: 'v' }));

function createFolder(): string {
  const folder = createTestDirectory();
  onTestFinished(() => removeRecursively(folder));
  return folder;
}

async function start(options: StartLabOptions) {
  const running = await startLab({ port: 0, ...options });
  onTestFinished(running.stop);
  const [windowEnd, labEnd] = createTransportPair();
  running.serveWindow(labEnd);
  return { running, client: new LabClient(windowEnd) };
}

test('each broker count keeps its topics, and the choice survives a restart', async () => {
  const data = join(createFolder(), 'data');
  const first = await start({ data });
  await first.client.call('topics.create', { topic: 'on-one', partitions: 1 });
  await first.client.call('lab.updateWindowSettings', { language: 'ko' });
  await first.client.call('lab.setBrokerCount', { brokerCount: 3 });
  await first.client.call('topics.create', { topic: 'on-three', partitions: 1 });
  await expect(startLab({ data, port: 0, brokerCount: 1 })).rejects.toThrow('is in use');
  await first.running.stop();

  const { running, client } = await start({ data });
  expect(await client.call('lab.describe', null)).toMatchObject({
    brokers: [{ nodeId: 1 }, { nodeId: 2 }, { nodeId: 3 }],
    windowSettings: { language: 'ko' },
  });
  expect(running.lab.topicNames()).toEqual(['on-three']);
  await client.call('lab.setBrokerCount', { brokerCount: 1 });
  expect(running.lab.topicNames()).toEqual(['on-one']);
});

test('does not switch without its saved run, unless the user agrees', async () => {
  const { running, client } = await start({ data: join(createFolder(), 'data') });
  const { lab } = running;
  await client.call('broker.crash', null);
  failSavingRuns(lab.platform.disk);
  await expect(client.call('lab.setBrokerCount', { brokerCount: 3 })).rejects.toMatchObject({
    failure: { code: 'NOT_SAVED', message: expect.stringContaining('the disk is full') },
  });
  expect(lab.isStopped).toBe(false);
  await client.call('lab.setBrokerCount', { brokerCount: 3, discardsRun: true });
  expect(await client.call('snapshots.listSavedRuns', null)).toMatchObject({
    runs: [],
    notices: [{ kind: 'notSaved' }],
  });
});

test.each([
  [false, []],
  [true, [[expect.stringMatching(/^the run could not be saved/)]]],
])('says at once whether a run is lost at quitting (disk full: %s)', async (isFull, lines) => {
  const { running, client } = await start({ data: join(createFolder(), 'data') });
  await client.call('broker.crash', null);
  if (isFull) failSavingRuns(running.lab.platform.disk);
  const print = vi.fn();
  await running.terminate(print);
  expect(print.mock.calls).toEqual(lines);
  expect(running.isRunSaved).toBe(!isFull);
});

test('sets no deadline for the save before a switch', async () => {
  const { running, client } = await start({ data: join(createFolder(), 'data') });
  await client.call('broker.crash', null);
  const save = vi.spyOn(requireNonNull(running.lab.savedRuns, 'the saved runs'), 'save');
  await client.call('lab.setBrokerCount', { brokerCount: 3 });
  expect(save.mock.calls).toEqual([[undefined, []]]);
  expect(await client.call('snapshots.listSavedRuns', null)).toMatchObject({ runs: [{}], notices: [] });
});

test('returns to one broker and reports the reason if a port is taken', async () => {
  const platform = createNodePlatform();
  const taken = await platform.network.listen(0, () => undefined);
  onTestFinished(() => taken.close());
  let listenCount = 0;
  const network: typeof platform.network = {
    connect: (...args) => platform.network.connect(...args),
    // The third listener is that of broker 2.
    listen: (port, ...rest) => platform.network.listen(++listenCount === 3 ? taken.port : port, ...rest),
  };
  const { client } = await start({ platform: { ...platform, network } });
  await client.call('lab.setBrokerCount', { brokerCount: 3 });
  expect(await client.call('lab.describe', null)).toMatchObject({
    brokers: [{ state: 'running' }],
    brokerFallback: {
      brokerCount: 3,
      reason: { text: expect.stringContaining(`Port ${taken.port} is in use`) },
    },
  });
});

test('keeps the running lab if a port that three brokers need is taken', async () => {
  const platform = createNodePlatform();
  const port = 19_092;
  const network: typeof platform.network = {
    connect: (...args) => platform.network.connect(...args),
    async listen(wanted, ...rest) {
      if (wanted !== port + 2) return platform.network.listen(0, ...rest);
      throw Object.assign(new Error('in use'), { code: 'EADDRINUSE', syscall: 'listen', port: wanted });
    },
  };
  const { running, client } = await start({ port, platform: { ...platform, network } });
  const { lab } = running;
  await expect(client.call('lab.setBrokerCount', { brokerCount: 3 })).rejects.toThrow(
    `Port ${port + 2} is in use`,
  );
  expect(running.lab).toBe(lab);
  expect(await client.call('lab.describe', null)).toMatchObject({ brokers: [{ state: 'running' }] });
});

test("a snapshot and an offset summary read each partition's leader, and the snapshot boots on one broker", async () => {
  const folder = createFolder();
  const data = join(folder, 'data');
  const { running, client } = await start({ data, brokerCount: 3 });
  await client.call('topics.create', { topic: 'orders', partitions: 3 });
  await running.lab.writeSeedRecords('orders', RECORDS);
  await client.call('broker.crash', { nodeId: 1 });
  await running.lab.writeSeedRecords('orders', RECORDS);
  const { value: summary } = await client.call('logs.summary', { topic: null, partition: 0 });
  expect(summary.partitions.map(({ logEndOffset }) => logEndOffset)).toEqual([2, 2, 2]);
  await vi.waitUntil(() => running.lab.frames.list().some(({ isIdle }) => isIdle), 30_000);

  const path = join(folder, 'orders.fence');
  const selection = { topics: [], transactionalIds: [], fromMs: null, toMs: null };
  await client.call('snapshots.export', { ...selection, path, scenario: null });
  const { archiveId, directory, checks } = await client.call('snapshots.open', { path, upload: null });
  expect(checks.filter(({ outcome }) => outcome !== 'good')).toEqual([]);
  // The snapshot stores the followers' empty fetches, but its timeline omits them like the live one.
  const { value: stored } = await client.call('timeline.read', { source: archiveId, sinceSeq: 0 });
  const { value: live } = await client.call('timeline.read', { sinceSeq: 0 });
  expect(live.map(({ seq }) => seq)).toEqual(expect.arrayContaining(stored.map(({ seq }) => seq)));
  await expect(start({ data: directory })).rejects.toThrow('did not create');
  claimDirectory(directory);
  const { lab } = (await start({ data: directory })).running;
  await lab.writeSeedRecords('orders', RECORDS);
  expect(lab.cluster.metadata.partitions('orders')).toMatchObject(
    RECORDS.map(() => ({ replicas: [1], highWatermark: 3 })),
  );
  await lab.stop();

  const { id } = await client.call('opened.open', { path: data });
  const { value: partitions } = await client.call('logs.partitions', { source: id });
  expect(partitions.filter(({ topic }) => topic === 'orders')).toMatchObject(
    RECORDS.map(() => ({ copy: { count: 3 } })),
  );
});
