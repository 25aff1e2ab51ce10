import fs from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { normalizeSeparators } from '#core/base/normalize-separators.ts';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { createRemoteExport } from '#core/lab/sources/capture/remote-export.ts';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import {
  createTemporaryDirectory,
  removeTemporaryDirectory,
} from '#core/platform/node/temporary-directory.ts';
import { DeleteRecords } from '#core/protocol/messages/21-delete-records.ts';
import { openArchive } from '#core/snapshot/archive/read-archive.ts';
import { writeArchive } from '#core/snapshot/archive/write-archive.ts';
import type { LogFetcher } from '#core/snapshot/fetch/log-fetcher.ts';
import { ReplayHarness } from '../../../../../support/broker/replay-harness.ts';
import { connectRemote, denyRead } from '../../../../../support/lab/remote-cluster.ts';

const { disk, clock } = createNodePlatform();
const SELECTION = { topics: [], transactionalIds: [], fromMs: null, toMs: null };

/** Writes a committed transaction at offsets 0 to 2, an aborted one at 3 and 4, and an open one at 5. */
async function start() {
  const harness = await ReplayHarness.start({ topics: ['t'], partitions: 2 });
  const producer = await harness.startTransactionalProducer('id');
  await harness.runTransaction(producer, 't', ['a', 'b']);
  await harness.runTransaction(producer, 't', ['c'], 'abort');
  producer.beginTransaction();
  await harness.send(producer, 't', 'd');
  const { remote, task } = await connectRemote(harness);
  const root = normalizeSeparators(createTemporaryDirectory('pack'));
  onTestFinished(() => removeTemporaryDirectory(root));
  const createSource = (overrides: Partial<LogFetcher> = {}) =>
    createRemoteExport({
      platform: { ...harness.platform, disk },
      cluster: remote,
      fetcher: { ...remote.fetcher, ...overrides },
      createTempDirectory: () => `${root}/download`,
    });
  const download = (overrides: Partial<LogFetcher> = {}, downloadTask = task) =>
    harness.settle(createSource(overrides).snapshot(() => true, downloadTask));
  const exportAndOpen = async () => {
    const snapshot = await download();
    const archive = {
      disk,
      clock,
      codecs: new NodeArchiveCodecs(),
      path: `${root}/a.fence`,
      task: new Task({ clock }),
    };
    await writeArchive(archive, {
      snapshot,
      selection: SELECTION,
      history: null,
      scenario: null,
      checks: [],
      writtenBy: '',
    });
    return openArchive(archive, `${root}/opened`);
  };
  return { harness, remote, root, createSource, download, exportAndOpen };
}

test('names the offline partitions before and after a failed export', async () => {
  const { harness, createSource, download } = await start();
  await harness.stop();
  await harness.advance(10_000);
  const { checks } = await harness.settle(createSource().estimate(({ topic }) => topic === 't'));
  expect(checks).toContainEqual({
    check: 'partitionsOffline',
    outcome: 'bad',
    params: { count: 2, first: 't-0' },
  });
  await expect(download()).rejects.toMatchObject({
    failure: { message: expect.stringContaining('t-0'), hint: expect.stringContaining('without its topic') },
  });
});

test('looks for the producers of a topic in its whole log, which it downloads once', async () => {
  const { harness, remote, createSource } = await start();
  const [log] = (await harness.settle(createSource().estimate(({ topic }) => topic === 't'))).partitions;
  const plain = harness.producer();
  const sends = Array.from({ length: 3_000 }, () => plain.send({ topic: 't', partition: 0, value: 'paid' }));
  await harness.settle(Promise.all(sends));
  await harness.startTransactionalProducer('id');
  await harness.settle(remote.refresh());
  const source = createSource();
  const task = new Task({ clock: harness.platform.clock });
  const readFirstOffset = async () => {
    const view = remote.logs.describePartition(requireNonNull(log, 'a partition'));
    for await (const { head } of source.scanLog(view, task)) return head.baseOffset;
    return undefined;
  };
  expect(await harness.settle(readFirstOffset())).toBe(0);
  await harness.settle(source.snapshot(() => true, task));
  await harness.stop();
  expect(await harness.settle(readFirstOffset())).toBe(0);
});

test('copies batches unchanged and rebuilds the transaction index', async () => {
  const { harness, root, exportAndOpen } = await start();
  // Exceeds both the first fetch and the size up to which files are compressed.
  for (const value of 'xy') await harness.send(harness.producer(), 't', value.repeat(600_000));
  const { statusCounts, corruptions, checks } = await exportAndOpen();
  expect(statusCounts.get('t-0')).toMatchObject({ committed: 2, aborted: 1, open: 1, plain: 2 });
  expect(corruptions).toEqual([]);
  expect(fs.statSync(`${root}/a.fence`).size).toBeGreaterThan(1_200_000);
  expect(fs.readdirSync(`${root}/download/t-0`).filter((name) => name.endsWith('.log'))).toEqual([]);
  expect(checks.map(({ check }) => check)).toEqual(['fetchedAtomically', 'openTransactions']);
  const { directory } = harness.broker.logs;
  await harness.stop();
  for (const kind of ['log', 'txnindex']) {
    const file = `t-0/${'0'.repeat(20)}.${kind}`;
    const exported = fs.readFileSync(`${root}/opened/logs/${file}`);
    expect(exported.equals(harness.disk.readFile(`${directory}/${file}`))).toBe(true);
  }
});

test.each([1, 6])(
  'starts at log start offset %i if records were deleted after the last poll',
  async (offset) => {
    const { harness, exportAndOpen } = await start();
    const topics = [{ name: 't', partitions: [{ partitionIndex: 0, offset }] }];
    await harness.settle((await harness.connect()).request(DeleteRecords, 2, { topics, timeoutMs: 1_000 }));
    const { manifest, corruptions } = await exportAndOpen();
    expect(manifest.partitions.find(({ topic }) => topic === 't')).toMatchObject({
      logStartOffset: offset,
      logEndOffset: 6,
    });
    expect(corruptions).toEqual([]);
  },
);

test.each([
  ['reads on until a prepared transaction is complete', 3, []],
  ['records a transaction that stays prepared', Infinity, [{ transactionalId: 'id', outcome: 'committed' }]],
])('%s', async (_, delayedLookups, decided) => {
  const { remote, download } = await start();
  let lookups = 0;
  const snapshot = await download({
    async listEndOffsets(partitions) {
      // The state log starts with Empty, Ongoing and PrepareCommit.
      const max = partitions[0]?.topic !== 't' && lookups++ < delayedLookups ? 3 : Infinity;
      return (await remote.fetcher.listEndOffsets(partitions)).map((offset) => Math.min(offset, max));
    },
  });
  expect(snapshot.decided).toMatchObject(decided);
});

test('omits a forbidden internal topic, and fails for a forbidden selected one', async () => {
  const { harness, download } = await start();
  denyRead(harness, '__transaction_state');
  const { checks, release } = await download();
  release();
  expect(checks.map(({ check }) => check)).toEqual(['fetched', 'openTransactions', 'topicUnreadable']);
  denyRead(harness, 't');
  await expect(download()).rejects.toThrow('not authorised to read topic t');
});

test('removes the downloaded files when cancelled', async () => {
  const { harness, root, download } = await start();
  const controller = new AbortController();
  const task = new Task({
    clock: harness.clock,
    signal: controller.signal,
    onProgress: ({ doneBytes }) => doneBytes > 0 && controller.abort(),
  });
  await expect(download({}, task)).rejects.toThrow(TaskCancelledError);
  expect(fs.readdirSync(root)).toEqual(['.fencepost-temporary']);
});
