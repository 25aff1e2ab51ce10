import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import type { EncodableRequest } from '#core/protocol/schema/api.ts';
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
  harness = await BrokerHarness.start();
  client = await harness.connect();
});
afterEach(() => harness.end());

type Overrides = Partial<EncodableRequest<typeof Fetch>>;

function createFetchRequest(topic: string, overrides: Overrides & { readonly fetchOffset?: number } = {}) {
  const { fetchOffset = 0, ...rest } = overrides;
  return {
    maxWaitMs: 0,
    minBytes: 1,
    topics: [{ topic, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 1_000_000 }] }],
    ...rest,
  };
}

async function fetchOne(from: TestClient, request: EncodableRequest<typeof Fetch>, version = 12) {
  const { responses } = await from.request(Fetch, version, request);
  return responses[0]?.partitions[0];
}

describe('a delayed fetch', () => {
  test('completes as soon as records are appended', async () => {
    await createTopic(client, 't');
    const producer = await harness.connect();
    client.send(Fetch, 12, createFetchRequest('t', { maxWaitMs: 1_000_000 }));
    await harness.roundTrip();
    expect(await client.next(0)).toBe('silent');
    await produceTo(producer, 't', buildValueBatch(['now']));
    const { responses } = await client.receive(Fetch, 12);
    expect(responses[0]?.partitions[0]?.highWatermark).toBe(1);
  });

  test('waits until minBytes have accumulated', async () => {
    await createTopic(client, 't');
    const producer = await harness.connect();
    const size = buildValueBatch(['x']).length;
    client.send(Fetch, 12, createFetchRequest('t', { maxWaitMs: 1_000_000, minBytes: 2 * size }));
    await produceTo(producer, 't', buildValueBatch(['x']));
    await harness.roundTrip();
    expect(await client.next(0)).toBe('silent');
    await produceTo(producer, 't', buildValueBatch(['y']));
    const { responses } = await client.receive(Fetch, 12);
    expect(responses[0]?.partitions[0]?.records?.length).toBe(2 * size);
  });

  test('returns no records when maxWaitMs expires', async () => {
    await createTopic(client, 't');
    const startedAt = performance.now();
    const partition = await fetchOne(client, createFetchRequest('t', { maxWaitMs: 80 }));
    expect(performance.now() - startedAt).toBeGreaterThanOrEqual(79);
    expect(partition?.records).toHaveLength(0);
  });

  test('completes immediately on a partition error', async () => {
    const partition = await fetchOne(client, createFetchRequest('nowhere', { maxWaitMs: 1_000_000 }));
    expect(partition?.errorCode).toBe(3);
  });

  test('returns UNKNOWN_TOPIC_OR_PARTITION when its topic is deleted', async () => {
    await createTopic(client, 't');
    client.send(Fetch, 12, createFetchRequest('t', { maxWaitMs: 1_000_000 }));
    await harness.roundTrip();
    expect(await client.next(0)).toBe('silent');
    harness.broker.controller.deleteTopics(['t']);
    const { responses } = await client.receive(Fetch, 12);
    expect(responses[0]?.partitions[0]?.errorCode).toBe(3);
  });

  test('is discarded when the client disconnects', async () => {
    await createTopic(client, 't');
    const gone = await harness.connect();
    gone.send(Fetch, 12, createFetchRequest('t', { maxWaitMs: 1_000_000 }));
    await harness.roundTrip();
    expect(await gone.next(0)).toBe('silent');
    gone.close();
    await produceTo(client, 't', buildValueBatch(['x']));
    await expect.poll(() => harness.broker.connectionCount).toBe(1);
  });
});

describe('Fetch', () => {
  test('rejects a follower fetch, because there are no other replicas', async () => {
    await createTopic(client, 't');
    const partition = await fetchOne(client, createFetchRequest('t', { replicaId: 5 }));
    expect(partition).toMatchObject({ errorCode: 6, highWatermark: -1 });
  });

  test.each([
    [4, 75],
    [0, 0],
    [-1, 0],
  ])('with current leader epoch %i returns error code %i', async (currentLeaderEpoch, error) => {
    await createTopic(client, 't');
    const topics = [
      {
        topic: 't',
        partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 100, currentLeaderEpoch }],
      },
    ];
    expect((await fetchOne(client, createFetchRequest('t', { topics })))?.errorCode).toBe(error);
  });

  test('returns OFFSET_OUT_OF_RANGE for an unknown last fetched epoch', async () => {
    await createTopic(client, 't');
    const topics = [
      {
        topic: 't',
        partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 100, lastFetchedEpoch: 4 }],
      },
    ];
    expect((await fetchOne(client, createFetchRequest('t', { topics })))?.errorCode).toBe(1);
  });

  test('returns the diverging epoch if the fetch offset is past the end of the last fetched epoch', async () => {
    await createTopic(client, 't');
    await produceTo(client, 't', buildValueBatch(['a', 'b']));
    await harness.restart();
    client = await harness.connect();
    await produceTo(client, 't', buildValueBatch(['c', 'd']));
    const topics = [
      {
        topic: 't',
        partitions: [{ partition: 0, fetchOffset: 3, partitionMaxBytes: 100, lastFetchedEpoch: 0 }],
      },
    ];
    const partition = await fetchOne(client, createFetchRequest('t', { topics }));
    expect(partition?.divergingEpoch).toEqual({ epoch: 0, endOffset: 2 });
    expect(partition?.records).toHaveLength(0);
  });

  test('returns UNKNOWN_TOPIC_ID for the old ID of a recreated topic', async () => {
    const topicId = await createTopic(client, 't');
    const request = createFetchRequest('t', {
      topics: [{ topicId, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 100 }] }],
      sessionId: 0,
      sessionEpoch: 0,
    });
    const { sessionId } = await client.request(Fetch, 13, request);
    harness.broker.controller.deleteTopics(['t']);
    await createTopic(client, 't');
    const next = { ...request, sessionId, sessionEpoch: 1, topics: [] };
    expect((await fetchOne(client, next, 13))?.errorCode).toBe(100);
  });

  test('delivers responses larger than the socket buffer in order to a slow client', async () => {
    await createTopic(client, 't');
    const value = 'x'.repeat(900_000);
    for (let i = 0; i < 5; i++) await produceTo(client, 't', buildValueBatch([value]));
    client.pause();
    for (let i = 0; i < 5; i++) client.send(Fetch, 12, createFetchRequest('t', { fetchOffset: i }));
    client.resume();
    for (let i = 0; i < 5; i++) {
      const { responses } = await client.receive(Fetch, 12);
      expect(responses[0]?.partitions[0]?.records?.readBigInt64BE(0)).toBe(BigInt(i));
    }
  });
});
