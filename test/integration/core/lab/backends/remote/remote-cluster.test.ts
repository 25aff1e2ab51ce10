import { expect, test, vi } from 'vitest';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { readBatchPage } from '#core/inspect/pages/read-page.ts';
import { diagnose } from '#core/lab/diagnosis/diagnose.ts';
import { toLogSource } from '#core/lab/recording/cluster-source.ts';
import { readBatchTransaction } from '#core/lab/views/batch-transaction.ts';
import { readTransactionRecords } from '#core/lab/views/transaction-records.ts';
import { COPY_CODES, FINDING_CODES } from '#core/lab-api/views/diagnosis-views.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { ApiVersions } from '#core/protocol/messages/18-api-versions.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { ReplayHarness } from '../../../../../support/broker/replay-harness.ts';
import { connectRemote } from '../../../../../support/lab/remote-cluster.ts';

const T0 = { topic: 't', partition: 0 };
const PAGE = { fromOffset: 0, direction: 'up', recordsMax: 100 } as const;

/** Writes a committed and an aborted transaction on each side of one that stays open at offset 4. */
async function startWithOpenTransaction() {
  const harness = await ReplayHarness.start({ topics: ['t'], partitions: 2 });
  const done = await harness.startTransactionalProducer('done');
  const open = await harness.startTransactionalProducer('open');
  const commitAndAbort = async () => {
    await harness.runTransaction(done, 't', ['kept']);
    await harness.runTransaction(done, 't', ['dropped'], 'abort');
  };
  await commitAndAbort();
  open.beginTransaction();
  await harness.send(open, 't', 'held');
  await commitAndAbort();
  const connection = await connectRemote(harness);
  return { harness, open, reader: await connection.remote.logs.openPartition(T0), ...connection };
}

test('finds the transaction of a marker without files', async () => {
  const { harness, remote, task } = await startWithOpenTransaction();
  const marker = { ...T0, baseOffset: 8, transactionalId: 'done' };
  expect(await harness.settle(readBatchTransaction(toLogSource(remote), marker, task))).toMatchObject({
    segments: [{ segment: -1, firstOffset: 7, recordCount: 1 }],
    completeness: 'complete',
    indexEntry: 'unavailable',
    coordinator: { records: { length: 3 } },
  });
});

test('reports offsets, transactions and record statuses, without segments or positions', async () => {
  const { harness, remote, reader, task } = await startWithOpenTransaction();
  expect(remote.logs.describePartition(T0)).toMatchObject({
    lastStableOffset: 4,
    highWatermark: 9,
    sizeBytes: harness.broker.logs.get(T0)?.sizeBytes,
    segments: [],
    openTransactions: [{ firstOffset: 4 }],
  });
  expect(remote.metadata.transaction('open')).toMatchObject({ state: 'Ongoing', partitions: [T0] });
  const records = await harness.settle(readTransactionRecords(remote, 'open', task));
  expect(records.map(({ value }) => value?.state)).toEqual(['Empty', 'Ongoing']);
  const page = await harness.settle(readBatchPage(reader, PAGE, task));
  const ended = ['committed', 'marker-commit', 'aborted', 'marker-abort'];
  expect(page.map(({ verdict }) => verdict)).toEqual([...ended, 'open', ...ended]);
  expect(page[0]).toMatchObject({ segment: -1, position: -1 });

  const data = page.filter(({ marker }) => marker === null);
  const outcomes = await harness.settle(reader.findOutcomes(data, task));
  expect(outcomes.map(({ verdict }) => verdict)).toEqual(data.map(({ verdict }) => verdict));
});

test('reports the members, pending offsets and lag of a group', async () => {
  const { harness, remote, open } = await startWithOpenTransaction();
  const consumer = harness.consumer({ 'group.id': 'g' });
  consumer.subscribe(['t']);
  await harness.pollUntilIdle(consumer, 4_000);
  await harness.settle(open.sendOffsetsToTransaction([{ ...T0, offset: 2 }], consumer.groupMetadata()));
  await harness.settle(remote.refresh());
  expect(remote.metadata.groups()).toMatchObject([
    {
      members: [{ assignment: [T0, {}] }],
      partitions: [{ committedOffset: null, pendingOffsets: [{ offset: 2 }] }, {}],
    },
  ]);
  await harness.settle(open.commitTransaction());
  await harness.advance(10);
  await harness.settle(remote.refresh());
  expect(remote.metadata.groups()[0]?.partitions[0]).toMatchObject({ pendingOffsets: [], lag: 8 });
});

test('polls an idle cluster with a fixed number of requests, and publishes only changes', async () => {
  const harness = await ReplayHarness.start({ topics: ['t', 'u'], partitions: 10 });
  const { remote, events } = await connectRemote(harness);
  harness.events.length = 0;
  await harness.settle(remote.refresh());
  expect(harness.events.filter(({ type }) => type === 'frame.exchanged')).toHaveLength(6);
  expect(events).toEqual([]);
  await harness.send(harness.producer(), 't', 'a');
  await harness.advance(6_000);
  expect(events).toEqual(['cluster.refreshed']);
});

test('keeps the last state while the broker is down, and completes a read when it returns', async () => {
  const { harness, remote, reader, task } = await startWithOpenTransaction();
  const page = readBatchPage(reader, PAGE, task);
  await harness.crash();
  expect(await harness.settle(page)).toHaveLength(9);

  await harness.advance(30_000);
  expect(remote.failure).toBeNull();
  await harness.stop();
  await harness.settle(remote.refresh());
  expect(remote.failure?.code).toBe('NETWORK_EXCEPTION');
  expect(remote.metadata.partition(T0)?.highWatermark).toBe(9);
  await expect(harness.settle(readBatchPage(reader, PAGE, task))).rejects.toThrow(
    /Cannot read t-0: Cannot connect/,
  );
  const controller = new AbortController();
  const cancelled = readBatchPage(
    reader,
    PAGE,
    new Task({ clock: harness.clock, signal: controller.signal }),
  );
  controller.abort();
  await expect(cancelled).rejects.toThrow(TaskCancelledError);
});

test('rejects reads at once during a long outage, until the cluster responds', async () => {
  const { harness, remote } = await startWithOpenTransaction();
  await harness.stop();
  await harness.advance(10_000);
  await expect(remote.logs.openPartition(T0)).resolves.toBeDefined();
  await harness.advance(25_000);
  await expect(remote.logs.openPartition(T0)).rejects.toThrow(/Cannot read t-0: Cannot connect/);
  await harness.restart();
  await harness.settle(remote.refresh());
  await expect(remote.logs.openPartition(T0)).resolves.toBeDefined();
});

test('rejects only the partitions without a leader at once, until they have one', async () => {
  const { harness, remote, events } = await startWithOpenTransaction();
  const source = toLogSource(remote);
  let isOffline = true;
  harness.broker.interceptor.onResponse(Metadata.key, (_, response) => {
    const topics = (response as ResponseData<typeof Metadata>).topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((each) =>
        isOffline && topic.name === 't' && each.partitionIndex === 0
          ? { ...each, leaderId: -1, leaderEpoch: each.leaderEpoch + 1 }
          : { ...each, leaderEpoch: each.leaderEpoch + 2 },
      ),
    }));
    return { kind: 'respond', response: { ...response, topics } };
  });
  await harness.settle(remote.refresh());
  await expect(source.openPartition(T0)).rejects.toThrow(/Cannot read t-0: .*LEADER_NOT_AVAILABLE/);
  await expect(source.openPartition({ topic: 't', partition: 1 })).resolves.toBeDefined();
  expect(remote.failure?.message).toBe('Partitions without a reachable leader (1): t-0');

  isOffline = false;
  events.length = 0;
  await harness.settle(remote.refresh());
  await expect(source.openPartition(T0)).resolves.toBeDefined();
  expect(events).toEqual(['cluster.refreshed']);
});

test('reports one unchanging failure and offline partitions while the cluster is down', async () => {
  const { harness, remote, events, task } = await startWithOpenTransaction();
  await harness.stop();
  await harness.advance(60_000);
  expect(events).toEqual(['cluster.refreshed']);
  expect(remote.failure?.message).toContain(`Cannot connect to any broker of ${harness.bootstrap}`);
  expect(await remote.logs.listPartitions(task)).toContainEqual(
    expect.objectContaining({ ...T0, highWatermark: 9, isOffline: true }),
  );
});

test('reports an overdue poll before its requests time out, and then polls at the usual rate', async () => {
  const { harness, remote, events } = await startWithOpenTransaction();
  let resume = (): void => undefined;
  const resumed = new Promise<void>((resolve) => (resume = resolve));
  harness.broker.interceptor.onResponse(Metadata.key, async (_, response) => {
    await resumed;
    return { kind: 'respond', response };
  });
  const refreshed = remote.refresh();
  await harness.advance(6_000);
  expect(remote.failure?.message).toContain('has not completed');
  expect(events).toEqual(['cluster.refreshed']);
  resume();
  await harness.settle(refreshed);
  expect(remote.failure).toBeNull();
  expect(events).toHaveLength(2);
  await harness.stop();
  await harness.advance(10_000);
  expect(remote.failure?.message).toContain('Cannot connect');
});

test('stops retrying a read once a poll finds its partition offline', async () => {
  const { harness, remote, task } = await startWithOpenTransaction();
  await harness.stop();
  const reader = await toLogSource(remote).openPartition(T0);
  let error: unknown;
  readBatchPage(reader, PAGE, task).catch((thrown) => (error = thrown));
  await harness.advance(10_000);
  expect(String(error)).toContain('Cannot read t-0');
});

test('rules out no problem on a cluster that is down', async () => {
  const { harness, remote } = await startWithOpenTransaction();
  await harness.stop();
  const { skipped } = await harness.settle(
    diagnose({ source: toLogSource(remote), cluster: remote, clock: harness.clock }),
  );
  expect(new Set([...skipped.flatMap(({ codes }) => codes), ...COPY_CODES])).toEqual(new Set(FINDING_CODES));
});

test('diagnoses a transaction that began after the last poll', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'], partitions: 1 });
  const producer = await harness.startTransactionalProducer('late');
  const { remote } = await connectRemote(harness);
  producer.beginTransaction();
  await harness.send(producer, 't', 'held');
  const { findings } = await harness.settle(
    diagnose({ source: toLogSource(remote), cluster: remote, clock: harness.clock }),
  );
  expect(findings.map(({ code }) => code)).toEqual(['lso-blocked']);
});

test('does not wait for a poll to diagnose a cluster that is known to be failing', async () => {
  const { harness, remote } = await startWithOpenTransaction();
  await harness.stop();
  await harness.settle(remote.refresh());
  const refresh = vi.spyOn(remote, 'refresh');
  await harness.settle(diagnose({ source: toLogSource(remote), cluster: remote, clock: harness.clock }));
  expect(refresh).not.toHaveBeenCalled();
});

test('changes the cluster only once it is writable', async () => {
  const { harness, remote, reader, task } = await startWithOpenTransaction();
  const { admin, metadata } = remote;
  const spec = { name: 'new', partitions: 2, overrides: {} };
  await expect(harness.settle(admin.createTopic(spec))).rejects.toMatchObject({ kind: 'readOnly' });
  remote.setWritable(true);
  await harness.settle(admin.createTopic(spec));
  expect(metadata.partitions('new')).toHaveLength(2);
  await harness.settle(admin.releaseTransactionalId('open'));
  expect(metadata.partition(T0)?.lastStableOffset).toBe(10);
  await harness.settle(admin.deleteTopics(['t', 'missing']));
  expect(metadata.topic('t')).toBeUndefined();
  await expect(harness.settle(readBatchPage(reader, PAGE, task))).rejects.toThrow('t-0 does not exist');
});

test('reads statuses and groups from a broker that lacks the newer APIs', async () => {
  const { harness, open } = await startWithOpenTransaction();
  const group = { groupId: 'g', generationId: -1, memberId: '', groupInstanceId: null };
  await harness.settle(open.sendOffsetsToTransaction([{ ...T0, offset: 2 }], group));
  harness.broker.interceptor.onResponse(ApiVersions.key, (_, response) => {
    const apiKeys = (response as ResponseData<typeof ApiVersions>).apiKeys
      .filter(({ apiKey }) => apiKey < 35)
      .map((api) => ({ ...api, maxVersion: Math.min(api.maxVersion, 4) }));
    return { kind: 'respond', response: { ...response, apiKeys } };
  });
  const { remote, task } = await connectRemote(harness);
  expect(remote.failure).toBeNull();
  expect(remote.metadata.partition(T0)).toMatchObject({ topicId: 't', sizeBytes: -1, lastStableOffset: 4 });
  expect(await toLogSource(remote).listTransactions(task)).toBeNull();
  expect(await toLogSource(remote).listGroups(task)).toMatchObject([{ groupId: 'g' }]);
  const page = await harness.settle(readBatchPage(await remote.logs.openPartition(T0), PAGE, task));
  expect(page[4]?.verdict).toBe('open');
});
