import fs from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { Broker } from '#core/broker/broker.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { readClusterState } from '#core/log/directory/cluster-file.ts';
import { MetadataImage } from '#core/log/kraft/metadata-log.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { snapshotDirectory } from '#core/snapshot/source/snapshot-directory.ts';
import { ArchiveHarness } from '../../../../support/snapshot/archive-harness.ts';
import { copyRecursively, fixturePath, removeRecursively } from '../../../../support/system/files.ts';

const METADATA_LOG = '__cluster_metadata-0/00000000000000000000.log';
const SNAPSHOT = '__cluster_metadata-0/00000000000000000049-0000000001.checkpoint';
const machine = createNodePlatform();
/** Long after every default retention period of the fixtures has passed. */
const clock = {
  nowMs: () => Date.UTC(2040, 0),
  monotonicMs: () => machine.clock.monotonicMs(),
  schedule: (delayMs: number, task: () => void) => machine.clock.schedule(delayMs, task),
};
let archives: ArchiveHarness;
let directory: string;
let broker: Broker;

beforeEach(() => {
  archives = new ArchiveHarness();
  directory = archives.path('data');
});
afterEach(async () => {
  await broker?.stop();
  archives.close();
});

const copy = (name: string, to = '') =>
  copyRecursively(fixturePath(`kafka-directories/${name}`), `${directory}/${to}`);
const remove = (name: string) => removeRecursively(`${directory}/${name}`);
const edit = (name: string, change: (bytes: Buffer) => Buffer) =>
  fs.writeFileSync(`${directory}/${name}`, change(fs.readFileSync(`${directory}/${name}`)));
const getLog = (topic: string) => requireNonNull(broker.logs.get({ topic, partition: 0 }), topic);
const getLogStarts = () => new Set([...broker.logs.partitions()].map((log) => log.logStartOffset));

/** Starts or restarts the broker and applies retention. */
async function serve(config: { readonly [key: string]: string } = {}): Promise<void> {
  await broker?.stop();
  broker = await Broker.start({
    platform: { ...machine, clock },
    bus: new EventBus(clock),
    directory,
    port: 0,
    config,
  });
  for (const log of broker.logs.partitions()) log.applyRetention();
}

/** Exports the directory and continues with the extracted copy. */
async function switchToExport() {
  const { disk, codecs } = archives;
  const snapshot = await snapshotDirectory({
    disk,
    codecs,
    directory,
    partitionFilter: () => true,
    nowMs: 0,
    task: archives.createTask(),
  });
  await archives.write('logs.fence', { snapshot });
  directory = archives.path('out/logs');
  return archives.extract('logs.fence');
}

describe('a directory with KRaft metadata', () => {
  test.each([
    ['as Kafka left it', 'topic-settings', () => undefined],
    ['with Windows line endings', 'crlf', () => undefined],
    ['after a restart', 'topic-settings', serve],
    ['after an export', 'topic-settings', switchToExport],
    [
      'after a crash during a metadata write, and an export',
      'topic-settings',
      () => {
        remove('.kafka_cleanshutdown');
        edit(METADATA_LOG, (bytes) => bytes.subarray(0, -5));
        return switchToExport();
      },
    ],
  ])('keeps its records and settings %s', async (_, name, prepare) => {
    copy(name);
    await prepare();
    await serve();
    expect(getLogStarts()).toEqual(new Set([0]));
    expect(getLog('berths').config['cleanup.policy']).toEqual(['compact']);
    expect(broker.metadata.topic('logbook')?.overrides).toEqual({ 'retention.ms': '-1' });
    expect(broker.metadata.topic('__consumer_offsets')?.partitionCount).toBe(1);
    expect(broker.transactionVersion).toBe(name === 'crlf' ? 2 : 1);
    expect(readClusterState(archives.disk, directory)?.nextProducerId).toBe(1000);
    expect(broker.warnings).toEqual([expect.stringContaining('--set log.retention.ms')]);
  });

  test('replays the log after the latest snapshot', async () => {
    copy('metadata-snapshot');
    await serve();
    expect(broker.metadata.topic('altered')?.overrides).toEqual({ 'max.message.bytes': '5000' });
    expect(broker.metadata.topic('recreated')?.overrides).toEqual({ 'retention.ms': '-1' });
    expect(getLog('altered').config).toMatchObject({
      'retention.ms': 86_400_000,
      'retention.bytes': 123_456_789,
    });
    expect(readClusterState(archives.disk, directory)?.groupConfigs).toEqual([
      { groupId: 'g', configs: { 'consumer.session.timeout.ms': '50000' } },
    ]);
  });

  test('keeps local changes until Kafka appends more metadata', async () => {
    copy('metadata-snapshot');
    remove(METADATA_LOG);
    await serve();
    broker.controller.reconfigureTopics(new Map([['altered', { 'retention.ms': '7' }]]));
    await serve();
    expect(getLog('altered').config['retention.ms']).toBe(7);
    copy(`metadata-snapshot/${METADATA_LOG}`, METADATA_LOG);
    await serve();
    expect(getLog('altered').config['retention.ms']).toBe(86_400_000);
  });

  test.each(['stray', 'altered'])(
    'does not apply recorded retention to the unrelated partition %s-0',
    async (topic) => {
      copy('metadata-snapshot');
      copy('topic-settings/logbook-0', `${topic}-0`);
      await serve();
      await serve();
      expect(getLog(topic)).toMatchObject({ logStartOffset: 0, logEndOffset: 3 });
      expect(broker.warnings.join()).toContain(`unknown for ${topic}`);
    },
  );

  test('applies a metadata transaction only when it ends', () => {
    const image = new MetadataImage();
    for (const end of ['AbortTransactionRecord', 'EndTransactionRecord', undefined] as const) {
      image.replay({ type: 'BeginTransactionRecord', data: {} });
      image.replay({ type: 'FeatureLevelRecord', data: { name: String(end), featureLevel: 1 } });
      if (end !== undefined) image.replay({ type: end, data: {} });
    }
    expect([...image.featureLevels.keys()]).toEqual(['EndTransactionRecord']);
  });
});

describe('unknown settings', () => {
  test.each([
    ['missing', () => remove('__cluster_metadata-0')],
    ['corrupt', () => edit(METADATA_LOG, (bytes) => bytes.fill(7, bytes.length - 4))],
    ['truncated', () => edit(METADATA_LOG, (bytes) => bytes.subarray(0, -5))],
  ])('delete and compact nothing when the metadata is %s', async (_, corrupt) => {
    copy('topic-settings');
    corrupt();
    const config = { 'offsets.topic.num.partitions': '1', 'transaction.state.log.num.partitions': '1' };
    await serve(config);
    await serve(config);
    expect(getLogStarts()).toEqual(new Set([0]));
    expect(getLog('berths').config['cleanup.policy']).toEqual(['delete']);
    expect(getLog('__transaction_state').config['cleanup.policy']).toEqual(['compact']);
    expect(broker.transactionVersion).toBe(1);
    expect(broker.warnings.join()).toMatch(/unknown for .*berths/);
  });

  test('result from an empty metadata snapshot', async () => {
    copy('metadata-snapshot');
    edit(SNAPSHOT, () => Buffer.alloc(0));
    await serve();
    expect(getLog('altered').config['retention.ms']).toBe(-1);
    expect(broker.warnings[0]).toContain(SNAPSHOT);
  });

  test('expire transactional IDs only on request', async () => {
    const countTombstones = (): number => {
      const before = getLog('__transaction_state').logEndOffset;
      broker.transactions.removeExpiredTransactionalIds();
      return getLog('__transaction_state').logEndOffset - before;
    };
    copy('topic-settings');
    await serve();
    expect(countTombstones()).toBe(0);
    await serve({ 'transactional.id.expiration.ms': '1000' });
    expect(countTombstones()).toBe(1);
  });

  test('keep the records of a ZooKeeper-era directory until retention is set', async () => {
    copy('zookeeper');
    await serve();
    expect(getLogStarts()).toEqual(new Set([0]));
    await serve({ 'log.retention.hours': '1' });
    expect(getLog('logbook').logStartOffset).toBe(3);
  });

  test('keep the records and cluster ID of a ZooKeeper-era export', async () => {
    copy('zookeeper');
    const { clusterId, checks } = await switchToExport();
    await serve();
    expect(checks.filter(({ outcome }) => outcome === 'bad')).toEqual([]);
    expect(broker.clusterId).toBe(clusterId);
    expect(getLogStarts()).toEqual(new Set([0]));
    expect(fs.readFileSync(`${directory}/meta.properties`, 'utf8')).toMatch(/node\.id=\d+\nversion=1/);
  });

  test('affect a directory of this broker only where a partition was copied in', async () => {
    fs.mkdirSync(directory);
    for (const name of ['desktop.ini', 'Thumbs.db', '.DS_Store'])
      fs.writeFileSync(`${directory}/${name}`, '');
    await serve();
    broker.topicCreation.create({ name: 'orders', partitions: 1, overrides: {} });
    copy('topic-settings/logbook-0', 'logbook-0');
    await serve();
    expect(getLog('orders').config['retention.ms']).toBe(604_800_000);
    expect(getLog('logbook').logStartOffset).toBe(0);
    expect(broker.warnings).toEqual([expect.stringContaining('unknown for logbook,')]);
  });
});

test('infers the partition counts of internal topics from their keys if there is no metadata', async () => {
  copy('topic-settings');
  remove('__cluster_metadata-0');
  await serve();
  for (const topic of ['__consumer_offsets', '__transaction_state'])
    expect(broker.metadata.topic(topic)?.partitionCount).toBe(1);
});
