/** Edge-case requests. The expected responses were observed on Apache Kafka 4.3.1. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import { ListOffsets } from '#core/protocol/messages/02-list-offsets.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { OffsetFetch } from '#core/protocol/messages/09-offset-fetch.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { DeleteTopics } from '#core/protocol/messages/20-delete-topics.ts';
import { DeleteRecords } from '#core/protocol/messages/21-delete-records.ts';
import { OffsetForLeaderEpoch } from '#core/protocol/messages/23-offset-for-leader-epoch.ts';
import { WriteTxnMarkers } from '#core/protocol/messages/27-write-txn-markers.ts';
import { ElectLeaders } from '#core/protocol/messages/43-elect-leaders.ts';
import { DescribeTopicPartitions } from '#core/protocol/messages/75-describe-topic-partitions.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import type { TestClient } from '../../../../support/broker/broker-harness.ts';
import {
  BrokerHarness,
  buildValueBatch,
  createTopic,
  produceTo,
} from '../../../../support/broker/broker-harness.ts';

const UNKNOWN_SERVER_ERROR = -1;
const INVALID_REQUEST = 42;

let harness: BrokerHarness;
let client: TestClient;
beforeEach(async () => {
  harness = await BrokerHarness.start();
  client = await harness.connect();
  await createTopic(client, 'm00', { partitions: 1 });
  await createTopic(client, 'm03', { partitions: 4 });
});
afterEach(() => harness.end());

describe('DescribeTopicPartitions', () => {
  async function describePage(
    names: string[],
    limit: number,
    cursor: readonly [string, number] | null = null,
  ) {
    const response = await client.request(DescribeTopicPartitions, 0, {
      topics: names.map((name) => ({ name })),
      responsePartitionLimit: limit,
      cursor: cursor === null ? null : { topicName: cursor[0], partitionIndex: cursor[1] },
    });
    return {
      topics: response.topics.map(({ name, errorCode, partitions }) => [name, errorCode, partitions.length]),
      next: response.nextCursor === null ? null : Object.values(response.nextCursor),
    };
  }

  test('does not count a cursor past the end of its topic against the page limit', async () => {
    expect(await describePage(['m00', 'm03'], 1, ['m00', 9])).toEqual({
      topics: [
        ['m00', 0, 0],
        ['m03', 0, 1],
      ],
      next: ['m03', 1],
    });
  });

  test('returns a next cursor even if the next topic does not exist', async () => {
    expect(await describePage(['m03', 'nope'], 4)).toEqual({ topics: [['m03', 0, 4]], next: ['nope', 0] });
  });

  test.each([
    ['before the first partition', 'm03', -1],
    ['in no topic', '', 0],
    ['in a topic that was not requested', 'm02', 0],
    ['after the last topic', 'zzz', 0],
  ])('rejects every requested topic for a cursor %s', async (_, topic, partition) => {
    expect(await describePage(['m03', 'm00', 'm00'], 4, [topic, partition])).toEqual({
      topics: [
        ['m03', INVALID_REQUEST, 0],
        ['m00', INVALID_REQUEST, 0],
        ['m00', INVALID_REQUEST, 0],
      ],
      next: null,
    });
  });

  test('accepts a cursor on an unknown topic when listing all topics', async () => {
    expect(await describePage([], 1, ['m02', 0])).toEqual({ topics: [['m03', 0, 1]], next: ['m03', 1] });
    expect(await describePage([], 1, ['m02', -1])).toEqual({ topics: [], next: null });
  });
});

describe('ListOffsets', () => {
  async function listLatestErrorCodes(options: {
    readonly isolationLevel?: number;
    readonly currentLeaderEpoch?: number;
  }) {
    const { isolationLevel = 0, currentLeaderEpoch = -1 } = options;
    const { topics } = await client.request(ListOffsets, 7, {
      replicaId: -1,
      isolationLevel,
      topics: [
        { name: 'm00', partitions: [{ partitionIndex: 0, timestamp: -1, currentLeaderEpoch }] },
        { name: 'nope', partitions: [{ partitionIndex: 0, timestamp: -1, currentLeaderEpoch }] },
      ],
    });
    return topics.map(({ partitions }) => partitions[0]?.errorCode);
  }

  test('returns UNKNOWN_SERVER_ERROR for every partition if the isolation level is invalid', async () => {
    for (const isolationLevel of [-1, 2, 7]) {
      expect(await listLatestErrorCodes({ isolationLevel })).toEqual([
        UNKNOWN_SERVER_ERROR,
        UNKNOWN_SERVER_ERROR,
      ]);
    }
    expect(await listLatestErrorCodes({ isolationLevel: 1 })).toEqual([0, 3]);
  });

  test('fences a leader epoch below -1, like OffsetForLeaderEpoch and unlike Fetch', async () => {
    expect(await listLatestErrorCodes({ currentLeaderEpoch: -2 })).toEqual([74, 3]);
    const epoch = { partition: 0, currentLeaderEpoch: -2, leaderEpoch: 0 };
    const ended = await client.request(OffsetForLeaderEpoch, 4, {
      replicaId: -1,
      topics: [{ topic: 'm00', partitions: [epoch] }],
    });
    expect(ended.topics[0]?.partitions[0]?.errorCode).toBe(74);
    const fetched = await client.request(Fetch, 11, {
      maxWaitMs: 0,
      minBytes: 1,
      topics: [
        {
          topic: 'm00',
          partitions: [{ partition: 0, currentLeaderEpoch: -2, fetchOffset: 0, partitionMaxBytes: 100 }],
        },
      ],
      forgottenTopicsData: [],
    });
    expect(fetched.responses[0]?.partitions[0]?.errorCode).toBe(0);
  });
});

test('DeleteRecords returns UNKNOWN_TOPIC_OR_PARTITION for an internal topic that does not exist yet', async () => {
  const response = await client.request(DeleteRecords, 2, {
    topics: [{ name: '__consumer_offsets', partitions: [{ partitionIndex: 0, offset: 0 }] }],
    timeoutMs: 1000,
  });
  expect(response.topics[0]?.partitions).toEqual([{ partitionIndex: 0, lowWatermark: -1, errorCode: 3 }]);
});

test.each([0, -1])(
  'DeleteTopics with a %i ms timeout deletes nothing and returns REQUEST_TIMED_OUT for every topic',
  async (timeoutMs) => {
    const response = await client.request(DeleteTopics, 5, {
      topicNames: ['m00', 'm00', 'nope', ''],
      timeoutMs,
    });
    expect(response.responses).toMatchObject(
      ['m00', 'm00', 'nope', ''].map((name) => ({ name, errorCode: 7, errorMessage: null })),
    );
    expect(harness.broker.metadata.topic('m00')).toBeDefined();
  },
);

describe('Metadata for a topic with neither ID nor name', () => {
  const nothing = { topicId: ZERO_UUID, name: null };

  test.each([12, 13])('fails as a whole (v%i)', async (version) => {
    const response = await client.request(Metadata, version, {
      topics: [nothing, { topicId: ZERO_UUID, name: 'm00' }],
    });
    expect(response).toMatchObject({
      brokers: [],
      clusterId: null,
      controllerId: -1,
      topics: [
        { errorCode: UNKNOWN_SERVER_ERROR, name: '' },
        { errorCode: UNKNOWN_SERVER_ERROR, name: 'm00' },
      ],
    });
    if (version === 13) expect(response.errorCode).toBe(UNKNOWN_SERVER_ERROR);
  });

  test('is ignored when another topic is requested by ID', async () => {
    const topicId = 'BAAAAAAAAAAAAAAAAAAAAA';
    const response = await client.request(Metadata, 13, { topics: [{ topicId, name: null }, nothing] });
    expect(response).toMatchObject({ errorCode: 0, topics: [{ errorCode: 100, name: null, topicId }] });
  });
});

test('ElectLeaders rejects an unknown election type unless the partition list is empty', async () => {
  const elect = (topicPartitions: { topic: string; partitions: number[] }[] | null) =>
    client.request(ElectLeaders, 2, { electionType: 7, topicPartitions, timeoutMs: 1000 });
  expect(await elect(null)).toMatchObject({ errorCode: INVALID_REQUEST, replicaElectionResults: [] });
  expect(await elect([])).toMatchObject({ errorCode: 0, replicaElectionResults: [] });
  expect(await elect([{ topic: 'm00', partitions: [0] }])).toMatchObject({ errorCode: INVALID_REQUEST });
});

describe('WriteTxnMarkers', () => {
  interface Marker {
    readonly producerId?: number;
    readonly producerEpoch?: number;
    readonly transactionVersion?: number;
    readonly topic?: string;
    readonly partitions?: number[];
  }

  async function write(...markers: Marker[]) {
    const response = await client.request(WriteTxnMarkers, 2, {
      markers: markers.map(({ producerId = 7, producerEpoch = 1, ...rest }) => ({
        producerId,
        producerEpoch,
        transactionResult: false,
        topics: [{ name: rest.topic ?? 'm00', partitionIndexes: rest.partitions ?? [0] }],
        coordinatorEpoch: 0,
        transactionVersion: rest.transactionVersion ?? 2,
      })),
    });
    return response.markers.map(({ topics }) =>
      topics.flatMap(({ partitions }) => partitions.map((p) => p.errorCode)),
    );
  }
  const end = () => harness.broker.partitions.log({ topic: 'm00', partition: 0 })?.logEndOffset;

  test('appends a retried TV2 marker again', async () => {
    expect([await write({}), await write({}), end()]).toEqual([[[0]], [[0]], 2]);
  });

  test.each([{ producerId: -1 }, { producerEpoch: -1 }])(
    'fails the whole request on %o, but keeps markers already written',
    async (bad) => {
      const markers = [{}, { producerId: 8, ...bad, partitions: [0, 9] }, { producerId: 9 }];
      expect(await write(...markers)).toEqual([[-1], [-1, -1], [-1]]);
      expect(end()).toBe(1);
      expect(await write({ ...bad, topic: 'nope' })).toEqual([[3]]);
    },
  );

  test('fails a marker with transaction version -1, but accepts lower values', async () => {
    expect(await write({ transactionVersion: -1, partitions: [0, 9] }, { producerId: 8 })).toEqual([
      [-1, 3],
      [0],
    ]);
    expect(await write({ transactionVersion: -2 })).toEqual([[0]]);
    expect(end()).toBe(2);
  });
});

describe('Produce error messages', () => {
  async function produceAndGetError(records: Buffer, topic = 'm00') {
    const { errorCode, errorMessage } = await produceTo(client, topic, records);
    return [errorCode, errorMessage];
  }
  const mutateBatch = (change: (bytes: Buffer) => void) => {
    const bytes = buildValueBatch(['a']);
    change(bytes);
    return bytes;
  };

  test.each([
    ['a checksum', 2, mutateBatch((bytes) => bytes.writeInt32BE(0, 17))],
    ['an old format', 87, mutateBatch((bytes) => bytes.writeInt8(1, 16))],
    ['two batches', 87, Buffer.concat([buildValueBatch(['a']), buildValueBatch(['b'])])],
    ['no batch', 87, Buffer.alloc(0)],
  ])('are null for errors caused by %s', async (_, code, records) => {
    expect(await produceAndGetError(records)).toEqual([code, null]);
  });

  test('report an invalid magic byte', async () => {
    expect(await produceAndGetError(mutateBatch((bytes) => bytes.writeInt8(3, 16)))).toEqual([
      2,
      'Invalid magic found in record: 3',
    ]);
  });

  test('name the reason and partition for invalid records', async () => {
    await client.request(CreateTopics, 7, {
      topics: [
        {
          name: 'cmpt',
          numPartitions: 1,
          replicationFactor: 1,
          assignments: [],
          configs: [{ name: 'cleanup.policy', value: 'compact' }],
        },
      ],
      validateOnly: false,
    });
    const [code, message] = await produceAndGetError(buildValueBatch(['a']), 'cmpt');
    expect(code).toBe(87);
    expect(message).toContain('Compacted topic cannot accept message without key in topic partition cmpt-0');
  });
});

test.each([1, 5, 7])(
  'OffsetFetch v%i returns an empty partition list for a topic requested without partitions',
  async (version) => {
    await client.request(FindCoordinator, 1, { key: 'g', keyType: 0 });
    const topics = [
      { name: 'm00', partitionIndexes: [] },
      { name: 'nope', partitionIndexes: [] },
    ];
    const response = await client.request(OffsetFetch, version, { groupId: 'g', topics });
    expect(response.topics.map(({ name, partitions }) => [name, partitions])).toEqual([
      ['m00', []],
      ['nope', []],
    ]);
  },
);
