import { afterEach, beforeEach, expect, test } from 'vitest';
import { BrokerCluster } from '#core/broker/broker-cluster.ts';
import { type AnyEvent, EventBus } from '#core/events/event-bus.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { type ErrorName, errorCode, errorName } from '#core/protocol/errors.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { OffsetCommit } from '#core/protocol/messages/08-offset-commit.ts';
import { OffsetFetch } from '#core/protocol/messages/09-offset-fetch.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { JoinGroup } from '#core/protocol/messages/11-join-group.ts';
import { Heartbeat } from '#core/protocol/messages/12-heartbeat.ts';
import { LeaveGroup } from '#core/protocol/messages/13-leave-group.ts';
import { SyncGroup } from '#core/protocol/messages/14-sync-group.ts';
import { DescribeGroups } from '#core/protocol/messages/15-describe-groups.ts';
import { ListGroups } from '#core/protocol/messages/16-list-groups.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { AddPartitionsToTxn } from '#core/protocol/messages/24-add-partitions-to-txn.ts';
import { AddOffsetsToTxn } from '#core/protocol/messages/25-add-offsets-to-txn.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import { WriteTxnMarkers } from '#core/protocol/messages/27-write-txn-markers.ts';
import { TxnOffsetCommit } from '#core/protocol/messages/28-txn-offset-commit.ts';
import { DeleteGroups } from '#core/protocol/messages/42-delete-groups.ts';
import { ElectLeaders } from '#core/protocol/messages/43-elect-leaders.ts';
import { OffsetDelete } from '#core/protocol/messages/47-offset-delete.ts';
import { DescribeTransactions } from '#core/protocol/messages/65-describe-transactions.ts';
import { ListTransactions } from '#core/protocol/messages/66-list-transactions.ts';
import { ConsumerGroupHeartbeat } from '#core/protocol/messages/68-consumer-group-heartbeat.ts';
import { ConsumerGroupDescribe } from '#core/protocol/messages/69-consumer-group-describe.ts';
import type { ApiDefinition, EncodableRequest } from '#core/protocol/schema/api.ts';
import { buildProduceRequest, buildValueBatch, TestClient } from '../../../support/broker/broker-harness.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

const platform = createNodePlatform();
const POLL = { timeout: 20_000, interval: 5 };
const ORDERS = { topic: 'orders', partition: 0 };

let directory: string;
let cluster: BrokerCluster;
let events: AnyEvent[];
/** The node IDs of the transaction coordinator and of the other two brokers. */
let nodes: { coordinator: number; second: number; third: number };
let producer: { transactionalId: string; producerId: number; producerEpoch: number };

async function request<A extends ApiDefinition>(
  nodeId: number,
  api: A,
  version: number,
  body: EncodableRequest<A>,
) {
  const client = new TestClient(await platform.network.connect('127.0.0.1', cluster.node(nodeId).port));
  return client.request(api, version, body).finally(() => client.close());
}

async function findCoordinator(keyType: 0 | 1): Promise<number> {
  return (await request(1, FindCoordinator, 3, { key: 'any', keyType })).nodeId;
}

async function createOrders(...brokerIds: number[]): Promise<void> {
  const assignments = [{ partitionIndex: 0, brokerIds }];
  const topics = [{ name: 'orders', numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
  await request(1, CreateTopics, 7, { topics });
}

function addOrders() {
  return request(nodes.coordinator, AddPartitionsToTxn, 3, {
    v3AndBelowTransactionalId: 'tx',
    v3AndBelowProducerId: producer.producerId,
    v3AndBelowProducerEpoch: producer.producerEpoch,
    v3AndBelowTopics: [{ name: 'orders', partitions: [0] }],
  });
}

async function produce(nodeId: number, version: 11 | 12, baseSequence = 0): Promise<string> {
  const batch = buildValueBatch(['a'], { ...producer, baseSequence, isTransactional: true });
  const body = { ...buildProduceRequest('orders', batch, producer), timeoutMs: POLL.timeout };
  const { responses } = await request(nodeId, Produce, version, body);
  return errorName(responses[0]?.partitionResponses[0]?.errorCode ?? -1);
}

/** Holds the next request or response of an API. Resolves, once it is held, to the function that releases it. */
function holdNext(phase: 'onRequest' | 'onResponse', { key }: ApiDefinition): Promise<() => void> {
  return new Promise((onHeld) => {
    const removeHook = cluster.interceptor[phase](key, () => {
      removeHook();
      return new Promise((resolve) => onHeld(() => resolve({ kind: 'pass' })));
    });
  });
}

function getState(): string | undefined {
  const running = cluster.nodes.filter(({ state }) => state === 'running');
  return running.flatMap(({ broker }) => broker.transactions.transactions())[0]?.state;
}

function listMarkers() {
  return events.flatMap(({ type, data }) =>
    type === 'log.appended' && data.topic === 'orders' && data.marker !== ''
      ? [[data.marker, data.coordinatorEpoch]]
      : [],
  );
}

beforeEach(async () => {
  directory = createTestDirectory();
  events = [];
  const bus = new EventBus(platform.clock);
  bus.subscribe((event) => events.push(event));
  const config = {
    'offsets.topic.num.partitions': '1',
    'offsets.commit.timeout.ms': '30000',
    'transaction.state.log.num.partitions': '1',
    'group.initial.rebalance.delay.ms': '0',
    'auto.leader.rebalance.enable': 'false',
    'broker.session.timeout.ms': '60000',
  };
  cluster = await BrokerCluster.start({ platform, bus, config, directory, port: 0, brokerCount: 3 });
  const coordinator = await findCoordinator(1);
  nodes = { coordinator, second: (coordinator % 3) + 1, third: ((coordinator + 1) % 3) + 1 };
  const init = { transactionalId: 'tx', transactionTimeoutMs: 60_000 };
  const { producerId, producerEpoch } = await request(coordinator, InitProducerId, 4, init);
  producer = { transactionalId: 'tx', producerId, producerEpoch };
});

afterEach(async () => {
  await cluster.close('crash');
  removeRecursively(directory);
  expect(events.filter(({ type }) => type === 'broker.handlerFailed')).toEqual([]);
});

test('no coordinator API responds, and no marker is sent, while a follower lacks a record (INV-07, INV-23)', async () => {
  const { coordinator, second, third } = nodes;
  const group = await findCoordinator(0);
  await createOrders(coordinator);
  await addOrders();
  const addOffsets = () => request(coordinator, AddOffsetsToTxn, 3, { ...producer, groupId: 'g' });
  await addOffsets();
  const member = { groupId: 'g', memberId: '', generationId: -1 };
  const offset = { partitionIndex: 0, committedOffset: 1, committedMetadata: '' };
  const topics = [{ name: 'orders', partitions: [offset] }];
  const commitInTransaction = () => request(group, TxnOffsetCommit, 3, { ...producer, ...member, topics });
  // Later commits in this transaction need no verification, so they wait only for the group coordinator.
  await commitInTransaction();
  const protocols = [{ name: 'range', metadata: Buffer.alloc(0) }];
  const join = { groupId: 'j', memberId: '', sessionTimeoutMs: 60_000, protocolType: 'test', protocols };
  const requests = [
    () => request(group, OffsetCommit, 8, { ...member, topics }),
    commitInTransaction,
    () => request(group, OffsetFetch, 7, { groupId: 'g', topics: null }),
    () => request(group, OffsetFetch, 8, { groups: [{ groupId: 'g', topics: null }] }),
    () => request(group, JoinGroup, 4, join),
    () => request(group, SyncGroup, 3, { ...member, assignments: [] }),
    () => request(group, Heartbeat, 3, member),
    () => request(group, LeaveGroup, 2, member),
    () => request(group, ConsumerGroupHeartbeat, 1, { groupId: 'c', memberId: 'm', memberEpoch: 1 }),
    () => request(group, DescribeGroups, 5, { groups: ['g'], includeAuthorizedOperations: false }),
    () => request(group, ConsumerGroupDescribe, 0, { groupIds: ['c'], includeAuthorizedOperations: false }),
    () => request(group, ListGroups, 0, {}),
    () => request(group, OffsetDelete, 0, { groupId: 'g', topics: [] }),
    () => request(group, DeleteGroups, 0, { groupsNames: ['other'] }),
    () => request(coordinator, EndTxn, 4, { ...producer, committed: true }),
    () => request(coordinator, InitProducerId, 4, { transactionalId: 'other', transactionTimeoutMs: 60_000 }),
    addOrders,
    addOffsets,
    () => request(coordinator, DescribeTransactions, 0, { transactionalIds: ['tx'] }),
    () => request(coordinator, ListTransactions, 0, { stateFilters: [], producerIdFilters: [] }),
    () => produce(coordinator, 11),
  ];
  const follower = cluster.node(group === second ? third : second);
  await follower.pause();
  let arrivals = 0;
  const answered: string[] = [];
  cluster.interceptor.observeArrival(({ clientId }) => {
    if (clientId === 'test') arrivals++;
  });
  cluster.interceptor.observe(({ clientId, api }) => {
    if (clientId === 'test') answered.push(api.name);
  });
  const responses: Promise<unknown>[] = [];
  for (const send of requests) {
    responses.push(send());
    await expect.poll(() => arrivals, POLL).toBe(responses.length);
  }
  expect({ answered, state: getState(), markers: listMarkers() }).toEqual({
    answered: [],
    state: 'PrepareCommit',
    markers: [],
  });
  await follower.resume();
  await Promise.all(responses);
  await expect.poll(getState, POLL).toBe('CompleteCommit');
});

test('a new coordinator completes a commit whose marker the old one never delivered (INV-08)', async () => {
  await createOrders(nodes.second, nodes.third);
  expect(await produce(nodes.second, 12)).toBe('NONE');
  const held = holdNext('onRequest', WriteTxnMarkers);
  expect(await request(nodes.coordinator, EndTxn, 5, { ...producer, committed: true })).toMatchObject({
    errorCode: 0,
  });
  await held;
  await cluster.node(nodes.coordinator).kill();
  await expect.poll(getState, POLL).toBe('CompleteCommit');
  expect(listMarkers()).toEqual([['COMMIT', 1]]);
});

test('a write is rejected if its transaction ends while the verification response is in flight', async () => {
  await createOrders(nodes.second);
  await addOrders();
  const held = holdNext('onResponse', AddPartitionsToTxn);
  const result = produce(nodes.second, 11);
  const release = await held;
  await request(nodes.coordinator, EndTxn, 4, { ...producer, committed: false });
  await expect.poll(getState, POLL).toBe('CompleteAbort');
  release();
  expect(await result).toBe('INVALID_TXN_STATE');
});

test('a verification does not outlive the leader epoch in which it started', async () => {
  const { coordinator, second, third } = nodes;
  await createOrders(second, third);
  await addOrders();
  await cluster.node(second).stop();
  await cluster.node(second).start();
  await expect.poll(() => cluster.node(third).broker.metadata.partition(ORDERS)?.isr, POLL).toHaveLength(2);
  const held = holdNext('onResponse', AddPartitionsToTxn);
  const result = produce(third, 11);
  const release = await held;
  await request(coordinator, ElectLeaders, 2, {
    electionType: 0,
    topicPartitions: [{ topic: 'orders', partitions: [0] }],
  });
  release();
  expect(await result).toBe('NOT_LEADER_OR_FOLLOWER');
  expect(await produce(second, 11)).toBe('NONE');
  await cluster.node(second).stop();
  expect(await produce(third, 11, 1)).toBe('NONE');
});

test('a write is retriable if the coordinator disconnects or cannot verify it yet', async () => {
  await createOrders(nodes.second);
  for (const error of [null, 'COORDINATOR_LOAD_IN_PROGRESS', 'OPERATION_NOT_ATTEMPTED'] as const) {
    const removeHook = cluster.interceptor.onRequest(AddPartitionsToTxn.key, () => {
      if (error === null) return { kind: 'close' };
      const resultsByPartition = [{ partitionIndex: 0, partitionErrorCode: errorCode(error) }];
      const result = { transactionalId: 'tx', topicResults: [{ name: 'orders', resultsByPartition }] };
      return { kind: 'respond', response: { errorCode: 0, resultsByTransaction: [result] } };
    });
    expect(await produce(nodes.second, 12), error ?? 'disconnect').toBe('NOT_ENOUGH_REPLICAS');
    removeHook();
  }
  expect(await produce(nodes.second, 12)).toBe('NONE');
});

test('TxnOffsetCommit returns an error that its version retries if the coordinator disconnects (KAFKA-7296)', async () => {
  const group = await findCoordinator(0);
  expect(group).not.toBe(nodes.coordinator);
  await createOrders(group);
  cluster.interceptor.onRequest(AddPartitionsToTxn.key, () => ({ kind: 'close' }));
  const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }];
  const body = { ...producer, groupId: 'g', topics: [{ name: 'orders', partitions }] };
  for (const [version, error] of [
    [1, 'COORDINATOR_NOT_AVAILABLE'],
    [2, 'COORDINATOR_LOAD_IN_PROGRESS'],
  ] as const) {
    const { topics } = await request(group, TxnOffsetCommit, version, body);
    expect(topics[0]?.partitions[0]?.errorCode).toBe(errorCode(error));
  }
});

test("a held marker of an isolated producer does not delay another producer's commit", async () => {
  await createOrders(nodes.second);
  const isolatedId = producer.producerId;
  cluster.interceptor.isolateMarkers((producerId) => producerId === isolatedId);
  const held = holdNext('onRequest', WriteTxnMarkers);
  await produce(nodes.second, 12);
  await request(nodes.coordinator, EndTxn, 5, { ...producer, committed: false });
  const release = await held;
  const init = { transactionalId: 'other', transactionTimeoutMs: 60_000 };
  producer = { ...init, ...(await request(nodes.coordinator, InitProducerId, 4, init)) };
  await produce(nodes.second, 12);
  await request(nodes.coordinator, EndTxn, 5, { ...producer, committed: true });
  await expect.poll(listMarkers, POLL).toEqual([['COMMIT', 0]]);
  release();
  await expect.poll(getState, POLL).toBe('CompleteAbort');
});

test('Produce names the current leader only with NOT_LEADER_OR_FOLLOWER (KIP-951)', async () => {
  const { second, third } = nodes;
  await createOrders(second, third);
  const send = (nodeId: number) =>
    request(nodeId, Produce, 10, { ...buildProduceRequest('orders', buildValueBatch(['a'])), acks: 1 });
  const toResponse = (error: ErrorName, leaderId: number, leaderEpoch: number) => ({
    partitionResponses: [{ errorCode: errorCode(error), currentLeader: { leaderId, leaderEpoch } }],
  });
  expect(await send(third)).toMatchObject({
    responses: [toResponse('NOT_LEADER_OR_FOLLOWER', second, 0)],
    nodeEndpoints: [{ nodeId: second, port: cluster.node(second).port }],
  });
  expect(await send(second)).toMatchObject({ responses: [toResponse('NONE', -1, -1)], nodeEndpoints: [] });
});
