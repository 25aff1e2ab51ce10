import { expect, test, vi } from 'vitest';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { serveWindow } from '#core/lab/serve-window.ts';
import { LabClient } from '#core/lab-api/client.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { PASS } from '#core/protocol/interceptor.ts';
import { ApiVersions } from '#core/protocol/messages/18-api-versions.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { ListTransactions } from '#core/protocol/messages/66-list-transactions.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { getBroker } from '../../../../../support/lab/embedded-broker.ts';
import { sendExternally } from '../../../../../support/lab/external-client.ts';
import { startRemoteLab } from '../../../../../support/lab/remote-lab.ts';
import { createProducerSettings } from '../../../../../support/lab/running-lab.ts';
import { createTransportPair } from '../../../../../support/lab/transport-pair.ts';

const CONSUMER = {
  topic: 'theirs',
  isolation: 'read_uncommitted',
  commitMode: 'auto',
  output: null,
} as const;

const expectFailure = (call: unknown, code: string) =>
  expect(call).rejects.toMatchObject({ failure: { code } });

test('routes calls and events to the selected cluster, and shares the settings', async () => {
  const { server, local } = await startRemoteLab();
  const [windowEnd, labEnd] = createTransportPair();
  serveWindow(() => local.lab, labEnd);
  const client = new LabClient(windowEnd);
  const { seq: sinceSeq, value } = await client.call('transactions.list', {});
  expect(value).toMatchObject([{ transactionalId: 'theirs-1' }]);
  const types: string[] = [];
  client.subscribe({ sinceSeq, onBatch: ({ events }) => void types.push(...events.map(({ type }) => type)) });
  await client.call('lab.updateWindowSettings', { language: 'ko' });

  await client.call('remote.select', { isSelected: false });

  await vi.waitUntil(() => types.includes('remote.changed'), 30_000);
  expect(await client.call('lab.describe', null)).toMatchObject({
    bootstrap: local.lab.cluster.bootstrap,
    windowSettings: { language: 'ko' },
    remote: { bootstrap: server.lab.cluster.bootstrap, isSelected: false, isWritable: false },
  });
  await client.call('remote.disconnect', null);
  await expectFailure(client.call('remote.select', { isSelected: true }), 'NOT_CONNECTED');
});

test('rejects commands until writing is enabled', async () => {
  const { calls } = await startRemoteLab();
  await expectFailure(calls['producers.start'](createProducerSettings()), 'READ_ONLY');
  await expectFailure(calls['consumers.start']({ ...CONSUMER, groupId: 'mine' }), 'READ_ONLY');
  await expectFailure(calls['topics.create']({ topic: 'mine', partitions: 1 }), 'READ_ONLY');
  await expectFailure(calls['demo.act']({ kind: 'start', producer: 'A' }), 'READ_ONLY');
  await expectFailure(calls['lab.reset']({ includeProgress: false }), 'READ_ONLY');
  await expectFailure(calls['lab.startAfresh']({ confirmed: [] }), 'READ_ONLY');
});

test('lets records name no foreign topic, even if the producer may write to its own', async () => {
  const { calls, local, server } = await startRemoteLab();
  await local.lab.remote.setWritable(true);
  const { id } = await calls['producers.start']({
    ...createProducerSettings({ topic: 'mine' }),
    acceptsWarnings: true,
  });
  const setTopic = (topic: string) =>
    calls['producers.setRecords']({
      process: id,
      records: { template: { key: null, value: 'v', headers: [], topic } },
    });
  await expectFailure(setTopic('theirs'), 'NOT_OWNED');
  await setTopic('audit');
  expect(server.lab.cluster.metadata.topic('audit')).toBeDefined();
});

test('rejects the demo at once on a cluster that cannot list transactions, like Kafka 2.8', async () => {
  const { server, local } = await startRemoteLab();
  getBroker(server.lab).interceptor.onResponse(ApiVersions.key, (_, response) => {
    const { apiKeys } = response as ResponseData<typeof ApiVersions>;
    return {
      kind: 'respond',
      response: { ...response, apiKeys: apiKeys.filter(({ apiKey }) => apiKey < 65) },
    };
  });
  await local.lab.remote.disconnect();
  const lab = await local.lab.remote.connect({ bootstrap: server.lab.cluster.bootstrap });
  await lab.remote.setWritable(true);
  await expect(createLabHandlers(lab)['demo.act']({ kind: 'start', producer: 'A' })).rejects.toThrow(
    'needs Kafka 3.0',
  );
});

test('starts afresh only after a confirmation, because the run is not saved', async () => {
  const { server, lab, calls } = await startRemoteLab();
  await lab.remote.setWritable(true);
  await calls['topics.create']({ topic: 'mine', partitions: 1 });
  await calls['consumers.start']({ ...CONSUMER, groupId: 'mine' });
  const confirmed = await calls['lab.startAfresh']({ confirmed: [] });
  expect(confirmed).toMatchObject([{ kind: 'topic', name: 'mine' }, { kind: 'temporaryRun' }]);
  expect(server.lab.topicNames()).toEqual(['mine', 'theirs']);
  expect(await calls['lab.startAfresh']({ confirmed })).toEqual([]);
  expect(server.lab.topicNames()).toEqual(['theirs']);
  expect(server.lab.cluster.metadata.transaction('theirs-1')?.state).toBe('Ongoing');
});

test('reads, changes and deletes only the topics that it created', async () => {
  const { server, lab, calls } = await startRemoteLab();
  await lab.remote.setWritable(true);
  for (const topic of ['mine', 'recreated']) await calls['topics.create']({ topic, partitions: 1 });
  await server.calls['topics.delete']({ topic: 'recreated' });
  await server.lab.createTopic('recreated', 1);

  for (const topic of ['recreated', 'theirs']) {
    await expectFailure(calls['topics.delete']({ topic }), 'NOT_OWNED');
    await expectFailure(calls['topics.grow']({ topic, partitions: 5 }), 'NOT_OWNED');
  }
  expect((await calls['lanes.list']({ topics: [], recordsMax: 10 })).value).toMatchObject([
    { topic: 'mine' },
  ]);
  await calls['lab.reset']({ includeProgress: false });
  await lab.remote.disconnect();

  expect(server.lab.topicNames()).toEqual(['recreated', 'theirs']);
  expect(server.lab.cluster.metadata.transaction('theirs-1')?.state).toBe('Ongoing');
});

test('fences a foreign ID only after the warning is accepted, and never joins a foreign group', async () => {
  const { server, lab, calls } = await startRemoteLab();
  await lab.remote.setWritable(true);
  await server.calls['consumers.start']({ ...CONSUMER, groupId: 'billing' });
  await vi.waitUntil(() => server.lab.cluster.metadata.groups().length > 0, 30_000);
  const settings = createProducerSettings({ transactionalId: 'theirs-1' });

  await expectFailure(calls['consumers.start']({ ...CONSUMER, groupId: 'billing' }), 'NOT_OWNED');
  await expectFailure(calls['producers.start'](settings), 'NOT_OWNED');
  await expectFailure(calls['producers.start'](createProducerSettings({ topic: 'theirs' })), 'NOT_OWNED');
  expect(server.lab.topicNames()).toEqual(['theirs']);

  await calls['producers.start']({ ...settings, acceptsWarnings: true });
  await vi.waitUntil(() => server.lab.cluster.metadata.transaction('theirs-1')?.state === 'Empty', 30_000);
  expect((await calls['producers.validate'](settings)).warnings).toHaveLength(1);
});

test('aborts its transactions on disconnecting, and still owns its topics after a restart', async () => {
  const { server, local, lab, calls } = await startRemoteLab();
  const { metadata, bootstrap } = server.lab.cluster;
  await lab.remote.setWritable(true);
  const { id } = await calls['producers.start'](createProducerSettings());
  await server.beginAndSend(lab.processes.get(id));

  const reconnected = await (await local.restart()).lab.remote.connect({ bootstrap });

  expect(metadata.transaction('service-1')?.state).not.toBe('Ongoing');
  expect(reconnected.topicNames()).toEqual(['orders']);
  expect(reconnected.remote.view()?.isWritable).toBe(false);
});

test('starts no cleanup on a cluster that is down, and deletes the remaining demo topic later', async () => {
  const { server, lab, calls } = await startRemoteLab();
  const { bootstrap } = server.lab.cluster;
  await lab.remote.setWritable(true);
  const { topic } = (await lab.demo.reset()).values;
  await calls['topics.create']({ topic: 'mine', partitions: 1 });
  await server.lab.cluster.control?.stop('crash');
  await lab.cluster.refresh?.();
  const leave = vi.spyOn(lab.workspaces, 'leave');

  await lab.remote.disconnect();

  expect(leave).not.toHaveBeenCalled();
  expect(lab.remote.leftovers).toEqual({ bootstrap, demoTopics: [topic], transactionalIds: [] });

  await server.lab.cluster.control?.start();
  await lab.remote.connect({ bootstrap });
  await lab.remote.setWritable(true);
  await lab.remote.disconnect();
  expect(lab.remote.leftovers).toBeNull();
  expect(server.lab.topicNames()).toEqual(['mine', 'theirs']);
});

test('keeps and reports a demo topic that another client wrote to', async () => {
  const { server, lab } = await startRemoteLab();
  const { bootstrap } = server.lab.cluster;
  await lab.remote.setWritable(true);
  const { topic } = (await lab.demo.reset()).values;
  await sendExternally(getBroker(server.lab).port, topic);

  await lab.remote.setWritable(false);
  expect(lab.remote.keptTopic).toEqual({ bootstrap, topic });
  expect(lab.remote.leftovers).toBeNull();

  await lab.remote.setWritable(true);
  await lab.demo.reset();
  await lab.reset({ includeProgress: false });
  await lab.remote.disconnect();
  expect(server.lab.topicNames()).toEqual([topic, 'theirs']);
});

test('deletes a demo topic whose creation was not acknowledged', async () => {
  const { server, lab } = await startRemoteLab();
  await lab.remote.setWritable(true);
  const name = `${lab.workspaces.namePrefix}orders`;
  const removeHook = getBroker(server.lab).interceptor.onRequest(CreateTopics.key, async () => {
    removeHook();
    await server.lab.createTopic(name, 1);
    return {
      kind: 'respond',
      response: { topics: [{ name, errorCode: errorCode('UNKNOWN_SERVER_ERROR') }] },
    };
  });
  await expect(
    lab.workspaces.createClaimedTopic('demo', { name, partitions: 1, overrides: {} }),
  ).rejects.toThrow();
  expect(server.lab.topicNames()).toContain(name);

  await lab.remote.disconnect();

  expect(server.lab.topicNames()).toEqual(['theirs']);
});

test('reports what remains when the cleanup is cancelled', async () => {
  const { lab, calls } = await startRemoteLab();
  await lab.remote.setWritable(true);
  const { topic } = (await lab.demo.reset()).values;

  await calls['remote.disconnect'](null, { signal: AbortSignal.abort() });

  expect(lab.remote.view()).toBeNull();
  expect(lab.remote.leftovers?.demoTopics).toEqual([topic]);
});

test.for([
  ['polls the cluster', ListTransactions],
  ['retries fencing', InitProducerId],
] as const)('a cleanup that is skipped while it %s does not resume with writing', async ([, api]) => {
  const { server, lab, calls } = await startRemoteLab();
  await lab.remote.setWritable(true);
  const { id } = await calls['producers.start'](createProducerSettings());
  await server.beginAndSend(lab.processes.get(id));
  const leave = vi.spyOn(lab.workspaces, 'leave');
  const skip = new AbortController();
  const removeHook = getBroker(server.lab).interceptor.onRequest(api.key, async () => {
    if (leave.mock.calls.length === 0) return PASS;
    removeHook();
    skip.abort();
    await lab.remote.setWritable(true);
    const response = { errorCode: errorCode('CONCURRENT_TRANSACTIONS'), producerEpoch: -1 };
    return api === InitProducerId ? { kind: 'respond', response } : PASS;
  });

  await lab.remote.setWritable(false, skip.signal);
  await Promise.allSettled(leave.mock.results.map(({ value }) => value));

  expect(server.lab.cluster.metadata.transaction('service-1')?.state).toBe('Ongoing');
});

test('does not reuse the label of a sandbox producer whose records remain', async () => {
  const { lab, calls } = await startRemoteLab();
  const labels: string[] = [];
  for (let round = 0; round < 2; round++) {
    await lab.remote.setWritable(true);
    labels.push(lab.processes.get((await calls['producers.start'](createProducerSettings())).id).label);
    await lab.remote.setWritable(false);
  }
  expect(labels).toEqual(['A', 'B']);
});

test('lets a consumer read a foreign topic, but not an internal one', async () => {
  const { lab, calls } = await startRemoteLab();
  await lab.remote.setWritable(true);
  const consumer = { ...CONSUMER, groupId: 'mine' };
  await calls['consumers.start'](consumer);
  await expectFailure(calls['consumers.start']({ ...consumer, topic: '__transaction_state' }), 'BAD_INPUT');
});

test('does not fence an application that adopted an ID from an earlier connection', async () => {
  const { server, lab } = await startRemoteLab();
  const { metadata, bootstrap } = server.lab.cluster;
  const prefixed = `${lab.workspaces.namePrefix}1`;
  for (const transactionalId of ['adopted', prefixed])
    lab.workspaces.admit('sandbox', { topic: 'mine', transactionalId });
  await lab.remote.disconnect();
  await server.openTransaction('sandbox', 'theirs', 'adopted');

  const { workspaces } = await lab.remote.connect({ bootstrap });
  await lab.remote.setWritable(true);
  await lab.remote.disconnect();

  expect(metadata.transaction('adopted')?.state).toBe('Ongoing');
  expect(workspaces.isForeign('transactionalId', prefixed)).toBe(false);
});

test.each([1, 2] as const)(
  'does not fence an application that adopted an ID during the connection (transaction version %i)',
  async (version) => {
    const { server, lab, calls } = await startRemoteLab(version);
    const { metadata } = server.lab.cluster;
    await lab.remote.setWritable(true);
    for (const transactionalId of ['adopted', 'kept']) {
      const { id } = await calls['producers.start'](createProducerSettings({ transactionalId }));
      const process = lab.processes.get(id);
      await server.beginAndSend(process);
      await process.command({ kind: 'commit' });
      await server.beginAndSend(process);
    }
    await server.openTransaction('sandbox', 'theirs', 'adopted');

    await lab.remote.disconnect();

    expect(metadata.transaction('adopted')?.state).toBe('Ongoing');
    expect(metadata.transaction('kept')?.state).not.toBe('Ongoing');
  },
);
