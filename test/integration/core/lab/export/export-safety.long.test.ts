import { linkSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'pathe';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import { requireSnapshots } from '#core/lab/calls/snapshot-calls.ts';
import type { LabClient } from '#core/lab-api/client.ts';
import { SNAPSHOT_ARCHIVE_PARTS, type SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { AlterConfigs } from '#core/protocol/messages/33-alter-configs.ts';
import { SaslAuthenticate } from '#core/protocol/messages/36-sasl-authenticate.ts';
import { IncrementalAlterConfigs } from '#core/protocol/messages/44-incremental-alter-configs.ts';
import { randomUuid } from '#core/protocol/uuid.ts';
import { TestClient } from '../../../../support/broker/broker-harness.ts';
import {
  createProducerSettings,
  startLabWithClient,
  waitForProcess,
} from '../../../../support/lab/running-lab.ts';
import { sendRecords } from '../../../../support/lab/send-records.ts';
import { type Entries, getLines, readEntries } from '../../../../support/snapshot/edit-archive.ts';
import { runCli } from '../../../../support/system/cli.ts';
import { createTestDirectory, fixturePath, removeRecursively } from '../../../../support/system/files.ts';
import { requireFeature } from '../../../../support/system/system-features.ts';

const EVERYTHING = { topics: [], transactionalIds: [], fromMs: null, toMs: null };
const TOPICS = ['orders', 'other'];
const PASSWORD = 'MARK-password';
const SCENARIO = { id: 'a-run', definition: {}, verdicts: [{ observed: 'MARK-scenario' }] };
/** Every non-empty combination of parts. */
const COMBINATIONS = Array.from({ length: 2 ** SNAPSHOT_ARCHIVE_PARTS.length - 1 }, (_, index) =>
  SNAPSHOT_ARCHIVE_PARTS.filter((_part, bit) => (index + 1) & (1 << bit)),
);

const folder = createTestDirectory();
const original = join(folder, 'original.fence');
let running: RunningLab;
let client: LabClient;
let archiveId: string;

function listMarkers(topic: string): readonly string[] {
  return ['key', 'value', 'name', 'header'].map((field) => `MARK-${topic}-${field}`);
}

function createRecord(topic: string) {
  const [key = '', value = '', name = '', header = ''] = listMarkers(topic);
  return { key, value, headers: [{ key: name, value: header }] };
}

/** Writes a record with a lab producer, which reports previews of its records in events. */
async function writeWithLabProducer(topic: string): Promise<void> {
  const settings = createProducerSettings({ name: topic, topic, transactionalId: null });
  const { id: processId } = await client.call('producers.start', settings);
  await waitForProcess(client, processId, ({ state }) => state === 'running');
  await sendRecords(client.call.bind(client), {
    process: processId,
    count: 1,
    template: createRecord(topic),
  });
  await client.call('producers.flush', { process: processId });
  const isPreview = ({ type, data }: AnyEvent) =>
    type === 'producer.recordAppended' && data.value === createRecord(topic).value;
  await vi.waitUntil(() => running.lab.journal.since(0).some(isPreview), { timeout: 60_000 });
}

/** Writes to both topics in one Produce request. */
async function writeMixedRequest(): Promise<void> {
  const producer = new KafkaProducer({
    platform: createNodePlatform(),
    config: { 'bootstrap.servers': `127.0.0.1:${running.lab.cluster.port}`, 'linger.ms': '60000' },
  });
  for (const topic of TOPICS) await producer.partitionsFor(topic);
  const sent = TOPICS.map((topic) => producer.send({ topic, partition: 0, ...createRecord(topic) }));
  await Promise.all([...sent, producer.flush()]).finally(() => producer.close());
}

/** Writes to a topic ID that the broker does not know, as a producer does after its topic was deleted. */
async function writeToDeletedTopic(): Promise<void> {
  const { network, random } = createNodePlatform();
  const external = new TestClient(await network.connect('127.0.0.1', running.lab.cluster.port));
  const partitionData = [{ index: 0, records: Buffer.from('MARK-deleted') }];
  await external.request(Produce, 13, {
    transactionalId: null,
    acks: 1,
    timeoutMs: 1000,
    topicData: [{ topicId: randomUuid(random), partitionData }],
  });
  external.close();
}

/** Sets passwords in each way that a request can, of which the broker accepts only the first two. */
async function setPasswords(): Promise<void> {
  const external = new TestClient(
    await createNodePlatform().network.connect('127.0.0.1', running.lab.cluster.port),
  );
  const value = PASSWORD;
  const broker = { resourceType: 4, resourceName: '1' };
  const name = 'listener.name.plaintext.ssl.keystore.password';
  const clusterWide = [
    { name: 'plugin.pin', value },
    { name: 'log.retention.ms', value: '86400000000' },
  ];
  await external.request(AlterConfigs, 2, {
    resources: [{ ...broker, resourceName: '', configs: clusterWide }],
    validateOnly: false,
  });
  await external.request(IncrementalAlterConfigs, 1, {
    resources: [{ ...broker, configs: [{ name, configOperation: 0, value }] }],
    validateOnly: false,
  });
  await external.request(CreateTopics, 7, {
    topics: [
      {
        name: 'rejected',
        numPartitions: 1,
        replicationFactor: 1,
        assignments: [],
        configs: [{ name, value }],
      },
    ],
    timeoutMs: 1000,
    validateOnly: false,
  });
  await external.request(SaslAuthenticate, 2, { authBytes: Buffer.from(`\0user\0${value}`) });
  external.close();
}

function exportTo(
  path: string,
  selection: Partial<SnapshotSelection> & { readonly source?: string; readonly redact?: boolean },
) {
  return client.call('snapshots.export', { ...EVERYTHING, ...selection, path, scenario: SCENARIO });
}

beforeAll(async () => {
  ({ running, client } = await startLabWithClient());
  for (const topic of TOPICS) {
    await client.call('topics.create', { topic, partitions: 1 });
    await writeWithLabProducer(topic);
  }
  await writeMixedRequest();
  await writeToDeletedTopic();
  await setPasswords();
  await exportTo(original, {});
  ({ archiveId } = await client.call('snapshots.open', { path: original, upload: null }));
});
afterAll(async () => {
  await running.stop();
  removeRecursively(folder);
});

describe.each([
  ['the lab', [], false],
  ['one topic of the lab', ['orders'], false],
  ['a snapshot', [], true],
  ['one topic of a snapshot', ['orders'], true],
])('an export of %s', (_, topics, isFromArchive) => {
  it.each(COMBINATIONS.map((parts) => [parts]))(
    'contains only the selected data with the parts %j',
    async (parts) => {
      const path = join(folder, 'selected.fence');
      await exportTo(path, { topics, parts, ...(isFromArchive && { source: archiveId }) });
      const text = Buffer.concat([...(await readEntries(path)).values()]).toString('latin1');
      const hasRecords = parts.includes('logs') || parts.includes('frames');
      const expected = [
        ...(hasRecords ? (topics.length > 0 ? topics : TOPICS).flatMap(listMarkers) : []),
        ...(parts.includes('scenario') ? ['MARK-scenario'] : []),
        ...(parts.includes('frames') && topics.length === 0 ? ['MARK-deleted'] : []),
      ];
      expect(
        [...TOPICS.flatMap(listMarkers), 'MARK-scenario', 'MARK-deleted', PASSWORD].filter((marker) =>
          text.includes(marker),
        ),
      ).toEqual(expected);
    },
  );
});

it('keeps the configs that are not passwords, and reports the requests that it omits', async () => {
  expect(readFileSync(join(running.lab.directory, 'fencepost.json'), 'utf8').split(PASSWORD)).toHaveLength(3);
  const { brokerConfigs, brokerDefaultConfigs } = JSON.parse(
    String((await readEntries(original)).get('logs/fencepost.json')),
  );
  expect({ ...brokerConfigs, ...brokerDefaultConfigs }).toEqual({ 'log.retention.ms': '86400000000' });
  const { checks } = await client.call('snapshots.plan', EVERYTHING);
  expect(checks).toContainEqual({ check: 'sensitiveRequestsOmitted', outcome: 'note', params: { count: 4 } });
});

it('does not save Kafka’s metadata log, which stores passwords', async () => {
  const directory = fixturePath('kafka-directories/crlf');
  const { id: source } = await client.call('opened.open', { path: directory });
  const part = {
    source,
    topic: '__cluster_metadata',
    partition: 0,
    part: { kind: 'partition' },
    path: null,
  } as const;
  await expect(client.call('snapshots.save', part)).rejects.toThrow('is never exported');
  const { err } = await runCli(
    'export',
    directory,
    '--partition',
    '__cluster_metadata-0',
    '--format',
    'json',
    '--out',
    join(folder, 'metadata.json'),
  );
  expect(err).toContain('is never exported');
});

it('reports the notes that a selection omits', async () => {
  const notes = [
    ...TOPICS.map((topic) => ({ text: topic, topic, partition: 0, offset: 0 })),
    { text: 'start', seq: 1 },
  ];
  const { checks } = await client.call('snapshots.export', {
    ...EVERYTHING,
    topics: ['orders'],
    parts: ['logs'],
    path: join(folder, 'notes.fence'),
    scenario: null,
    story: { title: '', description: '', notes },
  });
  expect(checks).toContainEqual({ check: 'notesOmitted', outcome: 'note', params: { count: 2 } });
});

describe('a redacted export', () => {
  const path = join(folder, 'redacted.fence');

  async function expectOnlyHeaderKeys(source: string | undefined): Promise<Entries> {
    await exportTo(path, { redact: true, ...(source && { source }) });
    const entries = await readEntries(path);
    const text = Buffer.concat([...entries.values()]).toString('latin1');
    expect(new Set(text.match(/MARK-[a-z]+(-(key|value|name|header))?/g))).toEqual(
      new Set(TOPICS.map((topic) => `MARK-${topic}-name`)),
    );
    return entries;
  }

  it('of the lab has the same tokens in its logs and its timeline, and no checksum of the originals', async () => {
    const entries = await expectOnlyHeaderKeys(undefined);
    const listBatches = (from: Entries) =>
      getLines(from, 'timeline.ndjson')
        .map((line): AnyEvent => JSON.parse(line))
        .flatMap(({ type, data }) => (type === 'frame.received' ? data.batches : []));
    const [before, after] = [listBatches(await readEntries(original)), listBatches(entries)];
    expect(after).toHaveLength(before.length);
    expect(after.filter(({ crc }, i) => crc === before[i]?.crc)).toEqual([]);
    const [record] = after.find(({ topic }) => topic === 'orders')?.records ?? [];
    expect(record).toEqual({
      key: expect.stringMatching(/^#\w{16}$/),
      value: expect.stringMatching(/^#\w{16}$/),
    });
    expect(String(entries.get('logs/orders-0/00000000000000000000.log'))).toContain(record?.key);
  });

  it('of a snapshot keeps its timeline', async () => {
    const entries = await expectOnlyHeaderKeys(archiveId);
    const listEnvelopes = (from: Entries) =>
      getLines(from, 'timeline.ndjson').map((line) => ({ ...JSON.parse(line), data: null, packets: null }));
    expect(listEnvelopes(entries)).toEqual(listEnvelopes(await readEntries(original)));
  });

  it('of a remote cluster has no contents', async () => {
    const local = await startLabWithClient();
    onTestFinished(() => local.running.stop());
    const remote = await local.running.lab.remote.connect({ bootstrap: running.lab.cluster.bootstrap });
    await requireSnapshots(remote).export(EVERYTHING, { path, scenario: null, redact: true });
    const text = Buffer.concat([...(await readEntries(path)).values()]).toString('latin1');
    expect(text).toContain('MARK-orders-name');
    expect(text).not.toMatch(/MARK-\w+-(key|value|header)/);
  });
});

describe('an export onto an open snapshot', () => {
  async function expectRejected(path: string, source?: string): Promise<void> {
    const before = readFileSync(original);
    await expect(exportTo(path, { parts: ['timeline'], ...(source && { source }) })).rejects.toMatchObject({
      failure: { code: 'UNSAFE_OUTPUT_PATH', message: expect.stringContaining('which is open read-only') },
    });
    expect(readFileSync(original)).toEqual(before);
  }

  it('is rejected, whichever source is exported', async () => {
    await expectRejected(original, archiveId);
    await expectRejected(original);
  });

  it('is rejected through a link to its directory', async (context) => {
    requireFeature(context, 'directoryLinks');
    const link = join(folder, 'link');
    symlinkSync(folder, link, 'junction');
    onTestFinished(() => removeRecursively(link));
    await expectRejected(join(link, 'original.fence'), archiveId);
  });

  it('is rejected through a hard link', async () => {
    linkSync(original, join(folder, 'copy.fence'));
    await expectRejected(join(folder, 'copy.fence'), archiveId);
  });
});
