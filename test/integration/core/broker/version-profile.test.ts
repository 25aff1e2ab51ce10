import { afterEach, describe, expect, test } from 'vitest';
import type { ProfileName } from '#core/broker/version-profile.ts';
import { ApiVersions } from '#core/protocol/messages/18-api-versions.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { DescribeConfigs } from '#core/protocol/messages/32-describe-configs.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import type { TestClient } from '../../../support/broker/broker-harness.ts';
import { BrokerHarness, createTopic, produceTo } from '../../../support/broker/broker-harness.ts';

const DAY_MS = 86_400_000;
const software = { clientSoftwareName: 'test', clientSoftwareVersion: '1' };

let harness: BrokerHarness;
let client: TestClient;
afterEach(() => harness.end());

async function start(profile: ProfileName): Promise<void> {
  harness = await BrokerHarness.start({ profile });
  client = await harness.connect();
}

async function fetchMaxVersions() {
  const { apiKeys } = await client.request(ApiVersions, 3, software);
  return Object.fromEntries(apiKeys.map(({ apiKey, maxVersion }) => [apiKey, maxVersion]));
}

async function getConfigValue(resourceType: number, resourceName: string, key: string) {
  const { results } = await client.request(DescribeConfigs, 4, {
    resources: [{ resourceType, resourceName, configurationKeys: [key] }],
  });
  return results[0]?.configs[0]?.value;
}

async function tryCreateTopic(name: string, configs: { name: string; value: string }[]) {
  const topic = { name, numPartitions: 1, replicationFactor: 1, assignments: [], configs };
  const { topics } = await client.request(CreateTopics, 5, { topics: [topic] });
  return topics[0]?.errorCode;
}

/** One record, a day ahead of the broker's clock. */
function futureBatch(): Buffer {
  return buildBatch({
    records: [{ timestamp: Date.now() + DAY_MS, key: null, value: Buffer.from('x'), headers: [] }],
  });
}

describe('the 2.x broker profile', () => {
  test('advertises the API versions of Kafka 2.8 and no features', async () => {
    await start('2.x');
    expect(await fetchMaxVersions()).toMatchObject({
      0: 9,
      1: 12,
      3: 11,
      10: 3,
      18: 3,
      22: 4,
      24: 3,
      26: 3,
      28: 3,
      61: 0,
    });
    for (const key of [65, 66, 68, 69, 74, 75])
      expect(await fetchMaxVersions()).not.toHaveProperty(String(key));
    const { finalizedFeatures, supportedFeatures } = await client.request(ApiVersions, 3, software);
    expect(finalizedFeatures).toEqual([]);
    expect(supportedFeatures).toEqual([]);
    expect(harness.broker.transactionVersion).toBe(0);
  });

  test('returns UNSUPPORTED_VERSION for ApiVersions v4 and disconnects on other unsupported versions', async () => {
    await start('2.x');
    client.send(ApiVersions, 4, software);
    const fallback = await client.receive(ApiVersions, 0);
    expect(fallback).toMatchObject({
      errorCode: 35,
      apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: 3 }],
    });
    client.send(InitProducerId, 5, {
      transactionalId: null,
      transactionTimeoutMs: 1000,
      producerId: -1,
      producerEpoch: -1,
    });
    expect(await client.next()).toBe('closed');
  });

  test('uses the defaults and limits of Kafka 2.x', async () => {
    await start('2.x');
    const node = String(harness.broker.nodeId);
    expect(await getConfigValue(4, node, 'producer.id.expiration.ms')).toBe(String(7 * DAY_MS));
    expect(await getConfigValue(4, node, 'transaction.partition.verification.enable')).toBe('false');
    expect(await tryCreateTopic('small', [{ name: 'segment.bytes', value: '14' }])).toBe(0);
    expect(await tryCreateTopic('smaller', [{ name: 'segment.bytes', value: '13' }])).toBe(40);
  });
});

describe('the 3.x broker profile', () => {
  test('advertises the API versions of Kafka 3.9, which predate TV2', async () => {
    await start('3.x');
    expect(await fetchMaxVersions()).toMatchObject({
      0: 11,
      1: 17,
      3: 12,
      22: 5,
      24: 5,
      26: 4,
      28: 4,
      57: 1,
      66: 1,
      75: 0,
    });
    for (const key of [68, 69]) expect(await fetchMaxVersions()).not.toHaveProperty(String(key));
    expect(harness.broker.transactionVersion).toBe(0);
  });

  test('accepts future timestamps that 4.x rejects', async () => {
    await start('3.x');
    await createTopic(client, 't');
    expect(await getConfigValue(2, 't', 'message.timestamp.after.max.ms')).toBe('9223372036854775807');
    expect((await produceTo(client, 't', futureBatch())).errorCode).toBe(0);
    await harness.end();
    await start('4.x');
    await createTopic(client, 't');
    expect(await getConfigValue(2, 't', 'message.timestamp.after.max.ms')).toBe('3600000');
    expect((await produceTo(client, 't', futureBatch())).errorCode).toBe(32);
    expect(await tryCreateTopic('small', [{ name: 'segment.bytes', value: '1000' }])).toBe(40);
  });
});

describe('message.format.version', () => {
  test.each([
    ['2.x', '2.8-IV1', '2.3-IV1', '3.0'],
    ['3.x', '3.0-IV1', '2.8.1', '4.0'],
  ] as const)('is a topic config in %s, with default %s', async (profile, byDefault, known, unknown) => {
    await start(profile);
    const key = 'message.format.version';
    expect(await tryCreateTopic('plain', [])).toBe(0);
    expect(await getConfigValue(2, 'plain', key)).toBe(byDefault);
    expect(await tryCreateTopic('old', [{ name: key, value: known }])).toBe(0);
    expect(await getConfigValue(2, 'old', key)).toBe(known);
    for (const value of [unknown, '2.8-IV9', '1', 'constructor']) {
      expect(await tryCreateTopic('new', [{ name: key, value }])).toBe(40);
    }
  });

  test('is rejected in 4.x', async () => {
    await start('4.x');
    expect(await tryCreateTopic('t', [{ name: 'message.format.version', value: '3.0' }])).toBe(40);
  });
});
