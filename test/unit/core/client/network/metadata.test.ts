import { describe, expect, test } from 'vitest';
import type { ClientCore } from '#core/client/network/client-core.ts';
import { createClientCore } from '#core/client/network/client-core.ts';
import { CLIENT_CONFIG } from '#core/config/client/client-config.ts';
import { readClientConfig } from '#core/config/client/read-client-config.ts';
import { ClientHarness } from '../../../../support/client/client-harness.ts';

function createCore(
  harness: ClientHarness,
  topics: readonly string[],
  bootstrap = '127.0.0.1:9092',
): ClientCore {
  return createClientCore(
    harness.platform,
    readClientConfig(CLIENT_CONFIG, { 'bootstrap.servers': bootstrap }),
    {
      clientId: 'c',
      maxInFlightRequests: 5,
      observer: {},
      allowAutoTopicCreation: false,
      metadataTopics: () => topics,
    },
  );
}

function partition(leaderEpoch: number, leaderId = 1): object {
  return { errorCode: 0, partitionIndex: 0, leaderId, leaderEpoch, replicaNodes: [1], isrNodes: [1] };
}

function createResponse(topicId: string, partitions: object[]): object {
  return {
    brokers: [{ nodeId: 1, host: '127.0.0.1', port: 9092 }],
    controllerId: 1,
    topics: [{ errorCode: 0, name: 't', topicId, partitions }],
  };
}

const ID = 'AAAAAAAAAAAAAAAAAAAAAQ';
const OTHER_ID = 'AAAAAAAAAAAAAAAAAAAAAg';

describe('client metadata', () => {
  test('replaces the bootstrap node with the discovered brokers', async () => {
    const harness = new ClientHarness({ topics: { t: 2 } });
    const { metadata } = createCore(harness, ['t']);
    expect(metadata.nodes.map(({ id }) => id)).toEqual([-1]);
    expect(await harness.settle(metadata.awaitUpdate(metadata.requestUpdate(), 1000))).toBe(true);
    expect(metadata.nodes.map(({ id }) => id)).toEqual([1]);
    expect(metadata.topic('t')?.partitions.map(({ leader }) => leader)).toEqual([1, 1]);
    expect(metadata.leaderFor('t', 1)).toMatchObject({ id: 1, port: 9092 });
    expect(metadata.leaderFor('t', 7)).toBeUndefined();
  });

  test('records the error for an unknown topic and retries with backoff', async () => {
    const harness = new ClientHarness({ topics: {} });
    const { metadata } = createCore(harness, ['t']);
    metadata.requestUpdate();
    await harness.advance(1000);
    expect(metadata.getError('t')).toBe('UNKNOWN_TOPIC_OR_PARTITION');
    const requestCount = harness.broker.listRequests('Metadata').length;
    expect(requestCount).toBeGreaterThan(2);
    expect(requestCount).toBeLessThan(8);
  });

  test('ignores an older leader epoch unless the topic ID changed', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const { metadata } = createCore(harness, ['t']);
    const refresh = () => harness.settle(metadata.awaitUpdate(metadata.requestUpdate(), 1000));
    harness.broker.next(
      'Metadata',
      () => createResponse(ID, [partition(5)]),
      () => createResponse(ID, [partition(4, 2)]),
      () => createResponse(OTHER_ID, [partition(0)]),
    );
    await refresh();
    await refresh();
    expect(metadata.leaderEpochFor('t', 0)).toBe(5);
    await refresh();
    expect(metadata.leaderEpochFor('t', 0)).toBe(0);
    expect(metadata.topicName(OTHER_ID)).toBe('t');
    expect(metadata.topicName(ID)).toBeUndefined();
  });

  test('accepts a leader hint only with a newer epoch', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const { metadata } = createCore(harness, ['t']);
    await harness.settle(metadata.awaitUpdate(metadata.requestUpdate(), 1000));
    metadata.updateNode({ id: 2, host: '127.0.0.1', port: 9093 });
    metadata.updateLeader({ topic: 't', partition: 0, leader: 2, leaderEpoch: 0 });
    expect(metadata.leaderFor('t', 0)?.id).toBe(1);
    metadata.updateLeader({ topic: 't', partition: 0, leader: 2, leaderEpoch: 1 });
    expect(metadata.leaderFor('t', 0)?.id).toBe(2);
  });

  test('refreshes after metadata.max.age.ms', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const { metadata } = createCore(harness, ['t']);
    await harness.settle(metadata.awaitUpdate(metadata.requestUpdate(), 1000));
    await harness.advance(300_100);
    expect(metadata.version).toBe(2);
  });

  test('keeps retrying while no broker is reachable', async () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    harness.broker.isDown = true;
    const { metadata } = createCore(harness, ['t']);
    metadata.requestUpdate();
    await harness.advance(5000);
    expect(metadata.version).toBe(0);
    harness.broker.isDown = false;
    await harness.advance(3000);
    expect(metadata.version).toBe(1);
  });
});

test.each([
  ['', /^Configuration 'bootstrap\.servers' must not be empty\. Valid values include: any non-empty value$/],
  ['localhost', /^Invalid url in bootstrap\.servers: localhost$/],
  ['localhost:99999', /^Invalid url/],
])('rejects bootstrap.servers=%j', (bootstrap, message) => {
  expect(() => createCore(new ClientHarness(), [], bootstrap)).toThrow(message);
});
