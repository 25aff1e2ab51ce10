import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { DeleteTopics } from '#core/protocol/messages/20-delete-topics.ts';
import { AlterConfigs } from '#core/protocol/messages/33-alter-configs.ts';
import { DescribeLogDirs } from '#core/protocol/messages/35-describe-log-dirs.ts';
import { CreatePartitions } from '#core/protocol/messages/37-create-partitions.ts';
import { DescribeTopicPartitions } from '#core/protocol/messages/75-describe-topic-partitions.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import type { TestClient } from '../../../../support/broker/broker-harness.ts';
import {
  BrokerHarness,
  buildValueBatch,
  createTopic,
  produceTo,
} from '../../../../support/broker/broker-harness.ts';

let harness: BrokerHarness;
let client: TestClient;
beforeEach(async () => {
  harness = await BrokerHarness.start({ config: { 'num.partitions': '3' } });
  client = await harness.connect();
});
afterEach(() => harness.end());

function newTopic(name: string, init: { readonly numPartitions?: number; readonly brokers?: number[] } = {}) {
  const { numPartitions = 1, brokers } = init;
  return {
    name,
    numPartitions: brokers === undefined ? numPartitions : -1,
    replicationFactor: brokers === undefined ? 1 : -1,
    assignments: brokers === undefined ? [] : [{ partitionIndex: 0, brokerIds: brokers }],
    configs: [],
  };
}

async function create(topics: ReturnType<typeof newTopic>[], validateOnly = false) {
  const response = await client.request(CreateTopics, 7, { topics, validateOnly });
  return response.topics;
}

async function listTopicNames(): Promise<(string | null)[]> {
  const all = { topics: null, includeTopicAuthorizedOperations: false };
  const { topics } = await client.request(Metadata, 12, all);
  return topics.map(({ name }) => name).sort();
}

describe('CreateTopics', () => {
  test('returns the topic ID, partition count, replication factor and configs', async () => {
    const [topic] = await create([newTopic('t', { numPartitions: -1 })]);
    expect(topic).toMatchObject({ errorCode: 0, errorMessage: null, numPartitions: 3, replicationFactor: 1 });
    expect(topic?.configs).toHaveLength(33);
    expect(harness.broker.metadata.topicById(topic?.topicId ?? '')?.name).toBe('t');
    expect(harness.listEvents('topic.created')).toMatchObject([{ topic: 't', partitions: 3 }]);
  });

  test('creates nothing with validateOnly', async () => {
    expect(await create([newTopic('t')], true)).toMatchObject([{ errorCode: 0, numPartitions: 1 }]);
    expect(await listTopicNames()).toEqual([]);
  });

  test('rejects an existing name, and one that differs only in dots and underscores', async () => {
    await create([newTopic('a.b')]);
    expect(await create([newTopic('a.b'), newTopic('a_b')])).toMatchObject([
      { errorCode: 36, errorMessage: "Topic 'a.b' already exists." },
      { errorCode: 17, errorMessage: "Topic 'a_b' collides with existing topic: a.b" },
    ]);
  });

  test('accepts a manual assignment that lists this broker exactly once', async () => {
    expect(await create([newTopic('t', { brokers: [1] })])).toMatchObject([
      { errorCode: 0, numPartitions: 1 },
    ]);
    expect(await create([newTopic('u', { brokers: [] })])).toMatchObject([{ errorCode: 39 }]);
    expect(await create([newTopic('u', { brokers: [1, 1] })])).toMatchObject([{ errorCode: 39 }]);
  });

  test('rejects the whole request if it creates too many partitions', async () => {
    const topics = [newTopic('small'), newTopic('huge', { numPartitions: 20_000 })];
    const tooMany = 'Excessively large number of partitions per request.';
    expect(await create(topics)).toMatchObject([
      { name: 'small', errorCode: 44, errorMessage: tooMany },
      { name: 'huge', errorCode: 44, errorMessage: tooMany },
    ]);
    // The topic's own metadata record takes the request over the record limit.
    expect(await create([newTopic('huge', { numPartitions: 10_000 })])).toMatchObject([
      { errorCode: 44, errorMessage: 'Unable to perform excessively large batch operation.' },
    ]);
    expect(await create([newTopic('huge', { numPartitions: 9_999 })], true)).toMatchObject([
      { errorCode: 0 },
    ]);
  });
});

describe('a topic with many partitions', () => {
  test('is created without blocking other requests and is complete before the response', async () => {
    const other = await harness.connect();
    client.send(CreateTopics, 7, { topics: [newTopic('large', { numPartitions: 300 })] });
    const pending = client.receive(CreateTopics, 7);
    let isCreated = false;
    void pending.then(() => {
      isCreated = true;
    });
    let concurrentResponses = 0;
    const metadataRequest = { topics: [{ name: 'large' }], includeTopicAuthorizedOperations: false };
    const errors = new Set<number>();
    while (!isCreated) {
      const { topics } = await other.request(Metadata, 12, metadataRequest);
      for (const { errorCode } of topics[0]?.partitions ?? []) errors.add(errorCode);
      concurrentResponses++;
    }
    expect((await pending).topics[0]).toMatchObject({ errorCode: 0, numPartitions: 300 });
    expect(concurrentResponses).toBeGreaterThan(1);
    // NONE for created partitions, LEADER_NOT_AVAILABLE for pending ones.
    expect(errors).toEqual(new Set([0, 5]));
    expect((await produceTo(client, 'large', buildValueBatch(['x']), 299)).errorCode).toBe(0);
  });

  test('is deleted without blocking other requests and frees its name before the response', async () => {
    const other = await harness.connect();
    await create([newTopic('large', { numPartitions: 300 })]);
    const id = harness.broker.metadata.topic('large')?.id;
    const topics = [{ name: 'large', topicId: ZERO_UUID }];
    client.send(DeleteTopics, 6, { topics, timeoutMs: 1000 });
    const pending = client.receive(DeleteTopics, 6);
    let isDeleted = false;
    void pending.then(() => {
      isDeleted = true;
    });
    let concurrentResponses = 0;
    while (!isDeleted) {
      await other.request(Metadata, 12, { topics: [], includeTopicAuthorizedOperations: false });
      concurrentResponses++;
    }
    expect((await pending).responses[0]?.errorCode).toBe(0);
    expect(concurrentResponses).toBeGreaterThan(1);
    expect([...harness.broker.logs.partitions()]).toEqual([]);
    const [again] = await create([newTopic('large')]);
    expect(again?.errorCode).toBe(0);
    expect(again?.topicId).not.toBe(id);
  });

  test('is recreated only after its deletion has finished', async () => {
    await create([newTopic('large', { numPartitions: 300 })]);
    const other = await harness.connect();
    client.send(DeleteTopics, 6, { topics: [{ name: 'large', topicId: ZERO_UUID }], timeoutMs: 1000 });
    other.send(CreateTopics, 7, { topics: [newTopic('large', { numPartitions: 2 })] });
    expect((await client.receive(DeleteTopics, 6)).responses[0]?.errorCode).toBe(0);
    expect((await other.receive(CreateTopics, 7)).topics[0]).toMatchObject({
      errorCode: 0,
      numPartitions: 2,
    });
    expect([...harness.broker.logs.partitions()]).toHaveLength(2);
  });

  test('applies a config change made during its creation to every partition', async () => {
    const other = await harness.connect();
    client.send(CreateTopics, 7, { topics: [newTopic('large', { numPartitions: 300 })] });
    const configs = [{ name: 'retention.ms', value: '-1' }];
    const resources = [{ resourceType: 2, resourceName: 'large', configs }];
    await other.request(AlterConfigs, 2, { resources, validateOnly: false });
    await client.receive(CreateTopics, 7);
    const retention = [...harness.broker.logs.partitions()].map((log) => log.config['retention.ms']);
    expect(new Set(retention)).toEqual(new Set([-1]));
  });

  test('can be deleted while it is being created', async () => {
    const other = await harness.connect();
    client.send(CreateTopics, 7, { topics: [newTopic('large', { numPartitions: 300 })] });
    const topics = [{ name: 'large', topicId: ZERO_UUID }];
    const { responses } = await other.request(DeleteTopics, 6, { topics, timeoutMs: 1000 });
    expect(responses[0]?.errorCode).toBe(0);
    await client.receive(CreateTopics, 7);
    expect([...harness.broker.logs.partitions()]).toEqual([]);
  });
});

describe('DeleteTopics', () => {
  test('lets a recreated topic start at offset 0 with a new ID', async () => {
    const first = await createTopic(client, 't');
    await produceTo(client, 't', buildValueBatch(['old']));
    await client.request(DeleteTopics, 6, { topics: [{ name: 't', topicId: ZERO_UUID }], timeoutMs: 1000 });
    const second = await createTopic(client, 't');
    expect(second).not.toBe(first);
    expect((await produceTo(client, 't', buildValueBatch(['new']))).baseOffset).toBe(0);
    expect(harness.listEvents('topic.deleted')).toEqual([{ topic: 't' }]);
  });

  test('is rejected if delete.topic.enable is false', async () => {
    await harness.end();
    harness = await BrokerHarness.start({ config: { 'delete.topic.enable': 'false' } });
    client = await harness.connect();
    await createTopic(client, 't');
    const topics = [{ name: 't', topicId: ZERO_UUID }];
    const { responses } = await client.request(DeleteTopics, 6, { topics, timeoutMs: 1000 });
    expect(responses[0]?.errorCode).toBe(73);
  });
});

describe('CreatePartitions', () => {
  test('adds partitions that are immediately writable and survive a restart', async () => {
    await createTopic(client, 't');
    const { results } = await client.request(CreatePartitions, 3, {
      topics: [{ name: 't', count: 3, assignments: null }],
      timeoutMs: 1000,
      validateOnly: false,
    });
    expect(results[0]?.errorCode).toBe(0);
    expect((await produceTo(client, 't', buildValueBatch(['x']), 2)).errorCode).toBe(0);
    await harness.restart();
    expect(harness.broker.metadata.topic('t')?.partitionCount).toBe(3);
  });

  test.each([
    [1, null, 37],
    [0, null, 37],
    [100_000_000, null, -1],
    [2, [], 39],
    [2, [{ brokerIds: [9] }], 39],
  ])('rejects count %i and assignments %j with error code %i', async (count, assignments, error) => {
    await createTopic(client, 't');
    const { results } = await client.request(CreatePartitions, 3, {
      topics: [{ name: 't', count, assignments }],
      timeoutMs: 1000,
      validateOnly: false,
    });
    expect(results[0]?.errorCode).toBe(error);
  });
});

describe('Metadata', () => {
  test('auto-creates a topic if allowed and returns it on the next request, as in Kafka', async () => {
    const fetchMetadata = (name: string, allowAutoTopicCreation: boolean) =>
      client.request(Metadata, 8, {
        topics: [{ name }],
        allowAutoTopicCreation,
        includeTopicAuthorizedOperations: false,
        includeClusterAuthorizedOperations: false,
      });
    expect((await fetchMetadata('no', false)).topics[0]?.errorCode).toBe(3);
    expect((await fetchMetadata('yes', true)).topics[0]).toMatchObject({ errorCode: 3, partitions: [] });
    expect((await fetchMetadata('yes', true)).topics[0]).toMatchObject({
      errorCode: 0,
      partitions: [{}, {}, {}],
    });
    expect((await fetchMetadata('bad name', true)).topics[0]?.errorCode).toBe(17);
    expect(await listTopicNames()).toEqual(['yes']);
  });

  test('returns all topics for an empty list in v0, and none in v1', async () => {
    await createTopic(client, 't');
    expect((await client.request(Metadata, 0, { topics: [] })).topics).toHaveLength(1);
    expect((await client.request(Metadata, 1, { topics: [] })).topics).toHaveLength(0);
    expect((await client.request(Metadata, 1, { topics: null })).topics).toHaveLength(1);
  });

  test('rejects a lookup by topic ID in v10', async () => {
    const topicId = await createTopic(client, 't');
    const { topics } = await client.request(Metadata, 10, {
      topics: [{ name: 't', topicId }],
      includeTopicAuthorizedOperations: false,
      includeClusterAuthorizedOperations: false,
    });
    expect(topics[0]?.errorCode).toBe(42);
  });

  test('includes authorized operations on request', async () => {
    await createTopic(client, 't');
    const response = await client.request(Metadata, 8, {
      topics: [{ name: 't' }],
      includeTopicAuthorizedOperations: true,
      includeClusterAuthorizedOperations: true,
    });
    // Values from Apache Kafka 4.3.1 without an authorizer.
    expect(response.topics[0]?.topicAuthorizedOperations).toBe(3576);
    expect(response.clusterAuthorizedOperations).toBe(8096);
  });
});

describe('DescribeTopicPartitions', () => {
  test('paginates through all partitions', async () => {
    await createTopic(client, 'b', { partitions: 3 });
    await createTopic(client, 'a', { partitions: 2 });
    const seen: string[] = [];
    let cursor: { topicName: string; partitionIndex: number } | null = null;
    do {
      const page: Awaited<ReturnType<typeof nextPage>> = await nextPage(cursor);
      for (const { name, partitions } of page.topics) {
        for (const { partitionIndex } of partitions) seen.push(`${name}-${partitionIndex}`);
      }
      cursor = page.nextCursor;
    } while (cursor !== null);
    expect(seen).toEqual(['a-0', 'a-1', 'b-0', 'b-1', 'b-2']);
  });

  function nextPage(cursor: { topicName: string; partitionIndex: number } | null) {
    return client.request(DescribeTopicPartitions, 0, { topics: [], responsePartitionLimit: 2, cursor });
  }
});

describe('DescribeLogDirs', () => {
  test('reports the size of the requested partitions', async () => {
    await createTopic(client, 't', { partitions: 2 });
    await createTopic(client, 'u');
    const batch = buildValueBatch(['x']);
    const size = batch.length;
    await produceTo(client, 't', batch, 1);
    const { results } = await client.request(DescribeLogDirs, 4, {
      topics: [{ topic: 't', partitions: [1, 9] }],
    });
    expect(results[0]?.topics).toEqual([
      {
        name: 't',
        partitions: [{ partitionIndex: 1, partitionSize: size, offsetLag: 0, isFutureKey: false }],
      },
    ]);
  });
});
