import fs from 'node:fs';
import path from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { Broker } from '#core/broker/broker.ts';
import { BrokerCluster, type BrokerClusterOptions } from '#core/broker/broker-cluster.ts';
import { runControlCommand } from '#core/cli/broker-control.ts';
import { type AnyEvent, EventBus } from '#core/events/event-bus.ts';
import { formatStartFailure } from '#core/host/start-failure.ts';
import { inspect } from '#core/inspect/inspect.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { errorName } from '#core/protocol/errors.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { DeleteRecords } from '#core/protocol/messages/21-delete-records.ts';
import { IncrementalAlterConfigs } from '#core/protocol/messages/44-incremental-alter-configs.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import type { ApiDefinition, EncodableRequest } from '#core/protocol/schema/api.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { SimNetwork } from '#core/sim/sim-network.ts';
import { buildProduceRequest, TestClient } from '../../../support/broker/broker-harness.ts';
import { FailingDisk } from '../../../support/fakes/failing-disk.ts';
import { advanceUntilSettled } from '../../../support/fakes/simulated-time.ts';
import { createTestDirectory, listRecursively, removeRecursively } from '../../../support/system/files.ts';

const ORDERS = { topic: 'orders', partition: 0 };
const CONFIG = { 'replica.lag.time.max.ms': '4000', 'broker.session.timeout.ms': '7000' };

let options: BrokerClusterOptions;
let clock: SimClock;
let disk: FailingDisk;
let cluster: BrokerCluster;
let events: AnyEvent[];

beforeEach(async () => {
  clock = new SimClock();
  disk = new FailingDisk(new NodeDisk());
  events = [];
  const bus = new EventBus(clock);
  bus.subscribe((event) => events.push(event));
  const platform = {
    clock,
    disk,
    network: new SimNetwork(clock),
    random: new SeededRandom(1),
  };
  const directory = createTestDirectory({ prefersMemory: true });
  options = { platform, bus, config: CONFIG, directory, port: 9092, brokerCount: 3 };
  cluster = await settle(BrokerCluster.start(options));
  createOrders();
});

afterEach(async () => {
  await settle(cluster.close());
  removeRecursively(options.directory);
  expect(events.filter(({ type }) => type === 'broker.handlerFailed')).toEqual([]);
});

function settle<T>(promise: Promise<T>): Promise<T> {
  return advanceUntilSettled(clock, promise, 100);
}

/** Advances simulated time until `read` returns the expected value. */
async function advanceUntil(read: () => unknown, expected: unknown): Promise<void> {
  for (let step = 0; step < 600 && JSON.stringify(read()) !== JSON.stringify(expected); step++)
    await settle(sleep(clock, 50));
  expect(read()).toEqual(expected);
}

function createTopic(name: string, replicas: readonly number[], overrides = {}): void {
  cluster.node(1).broker.topicCreation.create({ name, partitions: 1, overrides, assignments: [replicas] });
}

function createOrders(): void {
  createTopic('orders', [1, 2, 3], { 'min.insync.replicas': '2' });
}

async function restart(mode: 'clean' | 'crash', change: Partial<BrokerClusterOptions> = {}): Promise<void> {
  await settle(cluster.close(mode));
  cluster = await settle(BrokerCluster.start({ ...options, ...change }));
}

async function request<A extends ApiDefinition>(
  nodeId: number,
  api: A,
  version: number,
  body: EncodableRequest<A>,
) {
  const client = new TestClient(await options.platform.network.connect('', cluster.node(nodeId).port));
  return settle(client.request(api, version, body));
}

async function produce(nodeId: number, value: string, acks = -1): Promise<string> {
  const record = { timestamp: clock.nowMs(), key: Buffer.from('key'), value: Buffer.from(value) };
  const batch = buildBatch({ records: [record] });
  const { responses } = await request(nodeId, Produce, 9, buildProduceRequest('orders', batch, { acks }));
  return errorName(responses[0]?.partitionResponses[0]?.errorCode ?? -1);
}

function getLog(nodeId: number) {
  return cluster.node(nodeId).broker.partitions.log(ORDERS) ?? expect.unreachable();
}

function readValues(nodeId: number): string {
  const log = getLog(nodeId);
  return [...log.batchesFrom(log.logStartOffset)]
    .flatMap((batch) => [...readRecords(batch)].map(({ value }) => value))
    .join('');
}

function getState() {
  const topic = cluster.controller.image.state.topics.find(({ name }) => name === 'orders');
  return topic?.partitions?.[0] ?? expect.unreachable();
}

async function awaitReplicas(values: string): Promise<void> {
  await advanceUntil(
    () => [getState().isr.length, ...[1, 2, 3].map(readValues)],
    [3, values, values, values],
  );
}

async function control(...commands: string[]): Promise<void> {
  for (const command of commands) expect(await settle(runControlCommand(cluster, command))).toBe('ok');
}

describe('replication', () => {
  test('acks=all waits for a paused follower until it leaves the ISR, and fails below the minimum', async () => {
    expect(await produce(1, 'a')).toBe('NONE');
    await control('pause 3');
    expect([await produce(1, 'b'), getLog(1).highWatermark]).toEqual(['REQUEST_TIMED_OUT', 1]);
    await advanceUntil(() => [getState().isr, getLog(1).highWatermark], [[1, 2], 2]);
    await control('stop 2');
    expect([await produce(1, 'x'), await produce(1, 'c', 1)]).toEqual(['NOT_ENOUGH_REPLICAS', 'NONE']);
    expect(getLog(1).highWatermark).toBe(2);
    await control('resume 3', 'start 2');
    await awaitReplicas('abc');
  });

  test('records the check that rejected a write to a follower or below the minimum ISR', async () => {
    await produce(2, 'a');
    await control('stop 2', 'stop 3');
    await produce(1, 'b');
    expect(
      events.flatMap(({ type, data }) => (type === 'produce.rejected' ? data.checks.slice(-1) : [])),
    ).toEqual([
      { check: 'leader', outcome: 'failed', inputs: { leader: 1 } },
      { check: 'minIsr', outcome: 'failed', inputs: { isrSize: 1, 'min.insync.replicas': 2 } },
    ]);
  });

  test('the preferred replica leads again after leader.imbalance.check.interval.seconds', async () => {
    await control('stop 1', 'start 1');
    await awaitReplicas('');
    expect(getState().leader).toBe(2);
    await advanceUntilSettled(clock, sleep(clock, 300_000), 1000);
    expect(getState().leader).toBe(1);
  });

  test('Metadata lists a killed broker until its session expires, and omits a stopped one at once', async () => {
    const listBrokers = async () =>
      (await request(2, Metadata, 12, { topics: [] })).brokers.map(({ nodeId }) => nodeId);
    await control('kill 1', 'stop 3');
    expect([getState().leader, await listBrokers()]).toEqual([2, [1, 2]]);
    await advanceUntilSettled(clock, sleep(clock, 7000), 1000);
    expect(await listBrokers()).toEqual([2]);
    expect(events.filter(({ type, data }) => type === 'broker.fencingChanged' && data.isFenced)).toHaveLength(
      2,
    );
  });

  test('a killed leader truncates the records that it acknowledged with acks=1', async () => {
    await produce(1, 'a');
    await control('pause 2', 'pause 3');
    expect(await produce(1, 'x', 1)).toBe('NONE');
    await control('kill 1', 'resume 2', 'resume 3');
    expect(await produce(2, 'b')).toBe('NONE');
    await control('start 1');
    await awaitReplicas('ab');
    expect(events.filter(({ type }) => type === 'log.truncated')).toMatchObject([
      { nodeId: 1, data: { previousEndOffset: 2, logEndOffset: 1 } },
    ]);
  });

  test('a leader that is isolated from the controller cannot acknowledge acks=all after it is replaced', async () => {
    await produce(1, 'a');
    cluster.node(1).setIsolated(true);
    await advanceUntil(() => getState().leader, 2);
    expect([await produce(1, 'x'), await produce(2, 'b')]).toEqual(['REQUEST_TIMED_OUT', 'NONE']);
    await settle(sleep(clock, 10_000));
    expect(getLog(1).highWatermark).toBe(1);
    cluster.node(1).setIsolated(false);
    await awaitReplicas('ab');
  });

  test('DeleteRecords reaches the live followers before its response, and a follower that was down when it returns', async () => {
    await control('stop 3');
    for (const value of 'abc') await produce(1, value);
    const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, offset: 2 }] }];
    const response = await request(1, DeleteRecords, 2, { topics, timeoutMs: 5000 });
    expect(response.topics[0]?.partitions).toMatchObject([{ errorCode: 0, lowWatermark: 2 }]);
    expect(getLog(2).logStartOffset).toBe(2);
    // Without the checkpoint, the follower's folder would have the records again after a kill.
    const checkpoint = path.join(options.directory, 'broker-2/log-start-offset-checkpoint');
    expect(fs.readFileSync(checkpoint, 'utf8')).toContain('orders 0 2');
    await control('start 3');
    await awaitReplicas('c');
  });

  test.each(['kill', 'pause'])(
    'a broker drops a topic that was deleted and recreated after "%s"',
    async (command) => {
      await produce(1, 'x');
      await control(`${command} 3`);
      cluster.controller.deleteTopics(['orders']);
      createOrders();
      await produce(1, 'a', 1);
      await control(command === 'kill' ? 'start 3' : 'resume 3');
      await awaitReplicas('a');
    },
  );

  test('Kafka 2.8 replicates without topic IDs and broker epochs', async () => {
    await restart('clean', { profile: '2.x' });
    await control('kill 1', 'start 1');
    await produce(2, 'a');
    await awaitReplicas('a');
  });

  test('Kafka 2.8 keeps a topic in the fetch session that was recreated while the follower was paused', async () => {
    await restart('clean', { profile: '2.x' });
    createTopic('other', [1, 3]);
    await settle(sleep(clock, 1000));
    await control('pause 3');
    // The leader completes the follower's long poll before the deletion.
    await settle(sleep(clock, 1000));
    cluster.controller.deleteTopics(['orders']);
    createOrders();
    await control('resume 3');
    expect(await produce(1, 'a')).toBe('NONE');
  });

  test.each([
    ['compact', { 'min.cleanable.dirty.ratio': '0.01' }, 'bc'],
    ['delete', { 'retention.bytes': '1' }, 'c'],
  ])(
    'a follower that was down catches up with a log after cleanup.policy=%s',
    async (policy, configs, values) => {
      const overrides = { ...configs, 'cleanup.policy': policy, 'segment.ms': '1' };
      cluster.controller.reconfigureTopics(new Map([['orders', overrides]]));
      await control('kill 3');
      for (const value of 'abc') {
        await produce(1, value);
        await settle(sleep(clock, 10));
      }
      for (const nodeId of [1, 2]) getLog(nodeId).applyRetention();
      await advanceUntil(() => readValues(1), values);
      await control('start 3');
      await awaitReplicas(values);
    },
  );

  test.each(['truncate', 'sync'])(
    'after an unclean election, the previous leader repeats a truncation whose "%s" failed',
    async (failing) => {
      await produce(1, 'a');
      await control('stop 3', 'stop 2', 'start 2');
      await produce(1, 'x');
      await control('pause 1', 'kill 2', 'start 3');
      await advanceUntil(() => getState().leader, -1);
      cluster.controller.electLeaders('unclean');
      await produce(3, 'b', 1);
      let failures = 0;
      disk.fails = (operation, file) =>
        operation === failing && /broker-1.orders-0/.test(file) && getLog(1).isTruncating && failures++ === 0
          ? 'EIO'
          : undefined;
      await control('resume 1', 'start 2');
      await awaitReplicas('ab');
      await advanceUntil(() => failures > 0 && !getLog(1).isTruncating, true);
    },
  );
});

describe('the coordinators', () => {
  test('resend a marker as soon as its paused leader is fenced', async () => {
    createTopic(TRANSACTION_STATE, [2]);
    const { transactions } = cluster.node(2).broker;
    const transactionalId = 'payments';
    const init = { transactionalId, timeoutMs: 60_000, producerId: -1, producerEpoch: -1 };
    const producer = { transactionalId, ...transactions.initProducerId(init) };
    transactions.addPartitions({ ...producer, partitions: [ORDERS], clientTransactionVersion: 2 });
    await control('pause 1');
    transactions.endTransaction({ ...producer, commit: true, transactionVersion: 2 });
    await advanceUntil(() => getState().leader, 2);
    await settle(sleep(clock, 2000));
    expect(getLog(2).highWatermark).toBe(1);
  });

  test('delete the offsets of a topic that was deleted and recreated while they were down', async () => {
    createTopic(CONSUMER_OFFSETS, [3]);
    createTopic('other', [1]);
    const group = { groupId: 'billing', generationId: -1, memberId: '', groupInstanceId: null };
    const offset = { partition: 0, offset: 1, leaderEpoch: -1, metadata: '' };
    const offsets = ['orders', 'other'].map((topic) => ({ ...offset, topic }));
    cluster
      .node(3)
      .broker.groups.commitOffsets({ ...group, supportsMemberEpochs: false, retentionMs: -1, offsets });
    await control('kill 3');
    cluster.controller.deleteTopics(['orders']);
    createOrders();
    await control('start 3');
    expect(cluster.node(3).broker.groups.describeOffsets('billing')?.committed).toMatchObject([
      { topic: 'other' },
    ]);
  });
});

describe('the cluster', () => {
  test.each(['clean', 'crash'] as const)(
    'keeps its leaders and their records after a %s shutdown',
    async (mode) => {
      await control('stop 1', 'start 1');
      await produce(2, 'a');
      await control('pause 1', 'pause 3');
      await produce(2, 'b', 1);
      await restart(mode);
      expect(getState().leader).toBe(2);
      await awaitReplicas('ab');
    },
  );

  test.each([
    ['crash', ['stop 1'], ['stop 2']],
    ['crash', ['kill 1'], ['kill 3', 'kill 2']],
    ['clean', ['kill 1'], ['kill 2']],
  ] as const)(
    'keeps an acks=all record after a %s shutdown with %j before and %j after it',
    async (mode, before, after) => {
      await control(...before);
      expect(await produce(2, 'a')).toBe('NONE');
      await control(...after);
      await restart(mode);
      await awaitReplicas('a');
    },
  );

  test.each([
    ['crash', 'broker-1', '4.x'],
    ['crash', 'broker-3', '3.x'],
    ['clean', 'broker-1/orders-0', '4.x'],
  ] as const)(
    'after a %s shutdown, restores a removed %s from the other replicas (%s)',
    async (mode, removed, profile) => {
      await produce(1, 'a');
      await settle(cluster.close(mode));
      removeRecursively(path.join(options.directory, removed));
      await restart(mode, { profile });
      await awaitReplicas('a');
    },
  );

  test('stores per-broker configs separately and applies cluster-wide ones everywhere', async () => {
    const resources = [
      ['2', '200'],
      ['', '100'],
    ].map(([resourceName = '', value = '']) => ({
      resourceType: 4,
      resourceName,
      configs: [{ name: 'log.retention.bytes', configOperation: 0, value }],
    }));
    await request(2, IncrementalAlterConfigs, 1, { resources, validateOnly: false });
    await control('kill 2', 'start 2');
    expect([1, 2, 3].map((nodeId) => getLog(nodeId).config['retention.bytes'])).toEqual([100, 200, 100]);
  });

  test('has a directory that the inspector reads as one cluster', async () => {
    expect((await inspect(disk, options.directory).next()).value).toMatchObject({ copy: { count: 3 } });
  });

  test('rejects a directory with another broker count and leaves it unchanged', async () => {
    await settle(cluster.close());
    const single = path.join(options.directory, 'single');
    await settle((await settle(Broker.start({ ...options, directory: single }))).stop());
    const listFiles = () =>
      listRecursively(options.directory).map((name) => [
        name,
        fs.statSync(path.join(options.directory, name)).mtimeMs,
      ]);
    const before = listFiles();
    for (const change of [
      { brokerCount: 1 },
      { directory: single },
      { brokerCount: 1, directory: cluster.node(2).directory },
    ]) {
      const error = await settle(BrokerCluster.start({ ...options, ...change }).catch((thrown) => thrown));
      expect(error).toMatchObject({ problem: 'brokerCount' });
      expect(formatStartFailure(error, { language: 'ko' })).toContain('열 수 없습니다');
    }
    expect(listFiles()).toEqual(before);
  });

  test.each([
    ['resume 1', 'error broker 1 is running; resume requires it to be paused'],
    ['kill 4', 'error expected kill|stop|start|pause|resume and a broker ID (1|2|3)'],
    ['constructor 1', 'error expected kill|stop|start|pause|resume and a broker ID (1|2|3)'],
  ])('rejects the control command "%s"', async (command, result) => {
    expect(await runControlCommand(cluster, command)).toBe(result);
  });
});
