import fs from 'node:fs';
import path from 'pathe';
import { afterEach, describe, expect, test } from 'vitest';
import { Broker } from '#core/broker/broker.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { LogDirectoryError } from '#core/log/directory/log-directory-error.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { ApiVersions } from '#core/protocol/messages/18-api-versions.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import {
  BrokerHarness,
  buildValueBatch,
  createTopic,
  produceTo,
} from '../../../support/broker/broker-harness.ts';
import { removeRecursively } from '../../../support/system/files.ts';

let harness: BrokerHarness;
afterEach(() => harness.end());

const newProducer = { transactionalId: null, transactionTimeoutMs: 60_000 };
const software = { clientSoftwareName: 'test', clientSoftwareVersion: '1' };

/** Starts another broker on the same data directory. */
function startAgain(options: { readonly port?: number; readonly config?: { [key: string]: string } } = {}) {
  const platform = createNodePlatform();
  return Broker.start({
    platform,
    bus: new EventBus(platform.clock),
    config: options.config ?? {},
    directory: path.join(harness.directory, 'data'),
    port: options.port ?? 0,
  });
}

describe('broker restart', () => {
  test('preserves topic IDs, partitions, configs and records', async () => {
    harness = await BrokerHarness.start();
    const client = await harness.connect();
    const topicId = await createTopic(client, 'orders', {
      partitions: 2,
      configs: { 'retention.ms': '77' },
    });
    await produceTo(client, 'orders', buildValueBatch(['a', 'b']), 1);
    await harness.restart();
    const topic = harness.broker.metadata.topic('orders');
    expect(topic).toMatchObject({ id: topicId, partitionCount: 2, overrides: { 'retention.ms': '77' } });
    expect(harness.broker.partitions.log({ topic: 'orders', partition: 1 })?.logEndOffset).toBe(2);
  });

  test('increments the leader epoch', async () => {
    harness = await BrokerHarness.start();
    await createTopic(await harness.connect(), 'orders');
    const epochs: (number | undefined)[] = [];
    for (let i = 0; i < 3; i++) {
      const { topics } = await (await harness.connect()).request(Metadata, 12, {
        topics: [{ name: 'orders' }],
        includeTopicAuthorizedOperations: false,
      });
      epochs.push(topics[0]?.partitions[0]?.leaderEpoch);
      await harness.restart();
    }
    expect(epochs).toEqual([0, 1, 2]);
  });

  test('never reuses a producer ID (INV-05)', async () => {
    harness = await BrokerHarness.start();
    const ids: number[] = [];
    for (let i = 0; i < 3; i++) {
      const client = await harness.connect();
      ids.push((await client.request(InitProducerId, 5, newProducer)).producerId);
      ids.push((await client.request(InitProducerId, 5, newProducer)).producerId);
      await harness.restart();
    }
    expect(ids).toEqual([0, 1, 1000, 1001, 2000, 2001]);
  });

  test('restores transactional IDs before serving requests', async () => {
    harness = await BrokerHarness.start();
    const init = { ...newProducer, transactionalId: 'orders-tx' };
    const client = await harness.connect();
    await client.request(FindCoordinator, 1, { key: 'orders-tx', keyType: 1 });
    const first = await client.request(InitProducerId, 5, init);
    await harness.restart();
    const second = await (await harness.connect()).request(InitProducerId, 5, init);
    expect([first.producerEpoch, second.producerEpoch]).toEqual([0, 1]);
    expect(second.producerId).toBe(first.producerId);
  });

  test('adopts existing topics and their IDs when fencepost.json is missing', async () => {
    harness = await BrokerHarness.start();
    const client = await harness.connect();
    const topicId = await createTopic(client, 'theirs', { partitions: 3 });
    await produceTo(
      client,
      'theirs',
      buildValueBatch(['x'], { producerId: 4711, producerEpoch: 0, baseSequence: 0 }),
    );
    await harness.stop();
    removeRecursively(path.join(harness.directory, 'data', 'fencepost.json'));
    await harness.boot();
    expect(harness.broker.metadata.topic('theirs')).toMatchObject({ id: topicId, partitionCount: 3 });
    const fresh = await (await harness.connect()).request(InitProducerId, 5, newProducer);
    expect(fresh.producerId).toBe(4712);
  });

  test('completes a topic deletion that a crash interrupted', async () => {
    harness = await BrokerHarness.start();
    const topicId = await createTopic(await harness.connect(), 'doomed');
    await harness.stop();
    const file = path.join(harness.directory, 'data', 'fencepost.json');
    const state = JSON.parse(fs.readFileSync(file, 'utf8'));
    fs.writeFileSync(file, JSON.stringify({ ...state, topics: [], deletedTopicIds: [topicId] }));
    await harness.boot();
    expect(harness.broker.metadata.topics()).toEqual([]);
    expect(JSON.parse(fs.readFileSync(file, 'utf8')).deletedTopicIds).toEqual([]);
  });
});

describe('transaction.version', () => {
  test('can change at runtime, which increments the finalized features epoch', async () => {
    harness = await BrokerHarness.start({ transactionVersion: 1 });
    const before = await (await harness.connect()).request(ApiVersions, 3, software);
    harness.broker.transactionVersion = 2;
    expect(harness.listEvents('broker.featuresChanged')).toEqual([{ transactionVersion: 2 }]);
    const after = await (await harness.connect()).request(ApiVersions, 3, software);
    const getLevel = (response: typeof before) =>
      response.finalizedFeatures.find(({ name }) => name === 'transaction.version')?.maxVersionLevel;
    expect([getLevel(before), getLevel(after)]).toEqual([1, 2]);
    expect(after.finalizedFeaturesEpoch).toBeGreaterThan(before.finalizedFeaturesEpoch);
  });

  test('survives a restart unless a start option overrides it', async () => {
    harness = await BrokerHarness.start();
    harness.broker.transactionVersion = 0;
    await harness.restart();
    expect(harness.broker.transactionVersion).toBe(0);
    await harness.stop();
    await harness.boot(1);
    expect(harness.broker.transactionVersion).toBe(1);
  });

  test('is omitted from the finalized features at level 0', async () => {
    harness = await BrokerHarness.start({ transactionVersion: 0 });
    const { finalizedFeatures } = await (await harness.connect()).request(ApiVersions, 3, software);
    const names = finalizedFeatures.map(({ name }) => name);
    expect(names).toContain('group.version');
    expect(names).not.toContain('transaction.version');
  });
});

describe('broker startup failure', () => {
  test('creates no directory if the port is in use', async () => {
    harness = await BrokerHarness.start();
    const { port } = harness.broker;
    const directory = path.join(harness.directory, 'other');
    const platform = createNodePlatform();
    const options = { platform, bus: new EventBus(platform.clock), config: {}, directory, port };
    await expect(Broker.start(options)).rejects.toMatchObject({ code: 'EADDRINUSE' });
    expect(fs.existsSync(directory)).toBe(false);
  });

  test('does not affect the broker that holds the directory lock', async () => {
    harness = await BrokerHarness.start();
    await expect(startAgain()).rejects.toThrow(LogDirectoryError);
    expect((await (await harness.connect()).request(ApiVersions, 0, {})).errorCode).toBe(0);
  });

  test('does not write to a directory that is not a log directory', async () => {
    harness = await BrokerHarness.start();
    await harness.stop();
    const directory = path.join(harness.directory, 'data');
    removeRecursively(directory);
    fs.mkdirSync(directory);
    fs.writeFileSync(path.join(directory, 'thesis.txt'), 'precious');
    await expect(startAgain()).rejects.toMatchObject({ problem: 'notALogDirectory' });
    expect(fs.readdirSync(directory)).toEqual(['thesis.txt']);
  });

  test('reports a corrupt fencepost.json and leaves it unchanged', async () => {
    harness = await BrokerHarness.start();
    await harness.stop();
    const file = path.join(harness.directory, 'data', 'fencepost.json');
    fs.writeFileSync(file, '{"version":1,');
    await expect(startAgain()).rejects.toMatchObject({ problem: 'unreadable' });
    expect(fs.readFileSync(file, 'utf8')).toBe('{"version":1,');
  });

  test("reports an invalid config with Kafka's message", async () => {
    harness = await BrokerHarness.start();
    await harness.stop();
    const started = startAgain({ config: { 'num.partitions': 'many' } });
    await expect(started).rejects.toThrow(ConfigException);
    await expect(started).rejects.toThrow(
      'Invalid value many for configuration num.partitions: Not a number of type INT',
    );
  });
});

describe('closing connections', () => {
  test('stop() closes connections, emits an event and is idempotent', async () => {
    harness = await BrokerHarness.start();
    const client = await harness.connect();
    await client.request(ApiVersions, 0, {});
    const { broker } = harness;
    await Promise.all([broker.stop(), broker.stop()]);
    expect(await client.next()).toBe('closed');
    expect(harness.listEvents('broker.started')).toMatchObject([{ nodeId: 1, transactionVersion: 2 }]);
    expect(harness.listEvents('broker.stopped')).toEqual([{ clean: true }]);
  });

  test('idle connections are closed after connections.max.idle.ms', async () => {
    const clock = new SimClock();
    harness = await BrokerHarness.start({ clock, config: { 'connections.max.idle.ms': '1' } });
    const client = await harness.connect();
    await client.request(ApiVersions, 0, {});
    expect(harness.broker.connectionCount).toBe(1);
    await clock.advance(15_000);
    expect(await client.next()).toBe('closed');
  });
});
