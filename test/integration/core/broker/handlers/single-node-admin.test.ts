import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ApiVersions } from '#core/protocol/messages/18-api-versions.ts';
import { DescribeAcls } from '#core/protocol/messages/29-describe-acls.ts';
import { CreateAcls } from '#core/protocol/messages/30-create-acls.ts';
import { DeleteAcls } from '#core/protocol/messages/31-delete-acls.ts';
import { DescribeLogDirs } from '#core/protocol/messages/35-describe-log-dirs.ts';
import { ElectLeaders } from '#core/protocol/messages/43-elect-leaders.ts';
import { AlterPartitionReassignments } from '#core/protocol/messages/45-alter-partition-reassignments.ts';
import { ListPartitionReassignments } from '#core/protocol/messages/46-list-partition-reassignments.ts';
import { DescribeClientQuotas } from '#core/protocol/messages/48-describe-client-quotas.ts';
import { AlterClientQuotas } from '#core/protocol/messages/49-alter-client-quotas.ts';
import { DescribeUserScramCredentials } from '#core/protocol/messages/50-describe-user-scram-credentials.ts';
import { GetTelemetrySubscriptions } from '#core/protocol/messages/71-get-telemetry-subscriptions.ts';
import { PushTelemetry } from '#core/protocol/messages/72-push-telemetry.ts';
import { ListConfigResources } from '#core/protocol/messages/74-list-config-resources.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import type { TestClient } from '../../../../support/broker/broker-harness.ts';
import { BrokerHarness, createTopic } from '../../../../support/broker/broker-harness.ts';

let harness: BrokerHarness;
let client: TestClient;
beforeAll(async () => {
  harness = await BrokerHarness.start();
  client = await harness.connect();
  await createTopic(client, 't', { partitions: 2 });
});
afterAll(() => harness.end());

const EVERY_ACL = {
  resourceTypeFilter: 1,
  resourceNameFilter: null,
  patternTypeFilter: 1,
  principalFilter: null,
  hostFilter: null,
  operation: 1,
  permissionType: 1,
};

describe('ACL requests', () => {
  test('return SECURITY_DISABLED, because there is no authorizer', async () => {
    expect(await client.request(DescribeAcls, 3, EVERY_ACL)).toMatchObject({
      errorCode: 54,
      errorMessage: 'No Authorizer is configured on the broker',
    });
    expect(await client.request(DeleteAcls, 3, { filters: [EVERY_ACL] })).toMatchObject({
      filterResults: [{ errorCode: 54, errorMessage: 'No Authorizer is configured.' }],
    });
    const rule = {
      resourceType: 2,
      resourceName: 't',
      principal: 'User:a',
      host: '*',
      operation: 3,
      permissionType: 3,
    };
    expect(await client.request(CreateAcls, 3, { creations: [rule, rule] })).toMatchObject({
      results: [{ errorCode: 54 }, { errorCode: 54 }],
    });
  });

  test('close the connection on an invalid filter', async () => {
    const other = await harness.connect();
    other.send(DescribeAcls, 3, { ...EVERY_ACL, resourceTypeFilter: 0 });
    expect(await other.next()).toBe('closed');
  });
});

describe('ElectLeaders', () => {
  const partitions = [
    { topic: 't', partitions: [0, 7] },
    { topic: 'nope', partitions: [0] },
  ];

  test.each([0, 1, 2])('v%i returns ELECTION_NOT_NEEDED for existing partitions', async (version) => {
    const type = version === 0 ? {} : { electionType: 0 };
    const response = await client.request(ElectLeaders, version, { ...type, topicPartitions: partitions });
    expect(response.replicaElectionResults).toEqual([
      {
        topic: 't',
        partitionResult: [
          { partitionId: 0, errorCode: 84, errorMessage: 'Leader election not needed for topic partition.' },
          { partitionId: 7, errorCode: 3, errorMessage: 'No such partition as t-7' },
        ],
      },
      {
        topic: 'nope',
        partitionResult: [{ partitionId: 0, errorCode: 3, errorMessage: 'No such topic as nope' }],
      },
    ]);
  });

  test('returns no partition results when all partitions are requested', async () => {
    const response = await client.request(ElectLeaders, 2, { electionType: 1, topicPartitions: null });
    expect(response).toMatchObject({
      errorCode: 0,
      replicaElectionResults: [{ topic: 't', partitionResult: [] }],
    });
  });

  test('rejects an unknown election type', async () => {
    const response = await client.request(ElectLeaders, 2, { electionType: 5, topicPartitions: partitions });
    expect(response.errorCode).toBe(42);
    expect(response.replicaElectionResults[0]?.partitionResult[0]).toMatchObject({
      errorCode: 42,
      errorMessage: 'Unknown election type 5',
    });
  });
});

describe('partition reassignments', () => {
  test.each([
    [[1], 0, null],
    [null, 85, null],
    [[], 39, 'The manual partition assignment includes an empty replica list.'],
    [[1, 1], 39, 'The manual partition assignment includes the broker 1 more than once.'],
    [[1, 2], 39, 'The manual partition assignment includes broker 2, but no such broker is registered.'],
  ])('to replicas %j return error code %i', async (replicas, errorCode, errorMessage) => {
    const response = await client.request(AlterPartitionReassignments, 1, {
      topics: [
        {
          name: 't',
          partitions: [
            { partitionIndex: 0, replicas },
            { partitionIndex: 9, replicas },
          ],
        },
        { name: 'nope', partitions: [{ partitionIndex: 0, replicas }] },
      ],
    });
    expect(response.responses).toEqual([
      {
        name: 't',
        partitions: [
          { partitionIndex: 0, errorCode, errorMessage },
          { partitionIndex: 9, errorCode: 3, errorMessage: 'Unable to find partition t:9.' },
        ],
      },
      {
        name: 'nope',
        partitions: [{ partitionIndex: 0, errorCode: 3, errorMessage: 'Unable to find a topic named nope.' }],
      },
    ]);
  });

  test('are never listed as in progress', async () => {
    expect(await client.request(ListPartitionReassignments, 0, {})).toMatchObject({
      errorCode: 0,
      topics: [],
    });
  });
});

describe('client quotas', () => {
  const describeQuotas = (entityType: string, matchType: number, match: string | null) =>
    client.request(DescribeClientQuotas, 1, {
      components: [{ entityType, matchType, match }],
      strict: false,
    });

  test('describes no quotas', async () => {
    expect(await describeQuotas('user', 0, 'a')).toMatchObject({
      errorCode: 0,
      errorMessage: '',
      entries: [],
    });
    expect(await describeQuotas('ip', 2, null)).toMatchObject({ errorCode: 0, entries: [] });
  });

  test.each([
    ['user', 3, null, 42, 'Unknown match type 3'],
    ['user', 0, null, 42, 'Request specified MATCH_TYPE_EXACT, but set match string to null.'],
    ['user', 1, 'a', 42, 'Request specified MATCH_TYPE_DEFAULT, but also specified a match string.'],
    ['', 0, 'a', 42, 'Invalid empty entity type.'],
    ['bogus', 0, 'a', 35, 'Unsupported entity type bogus'],
  ])('rejects the filter %j %i %j', async (entityType, matchType, match, errorCode, errorMessage) => {
    expect(await describeQuotas(entityType, matchType, match)).toMatchObject({
      errorCode,
      errorMessage,
      entries: null,
    });
  });

  async function alterQuotas(
    entity: readonly { readonly entityType: string; readonly entityName: string | null }[],
    ops: readonly { readonly key: string; readonly value: number; readonly remove: boolean }[],
  ) {
    const { entries } = await client.request(AlterClientQuotas, 1, {
      entries: [{ entity, ops }],
      validateOnly: true,
    });
    return entries[0];
  }
  const user = [{ entityType: 'user', entityName: 'a' }];
  const address = [{ entityType: 'ip', entityName: '1.2.3.4' }];
  const set = (key: string, value: number) => ({ key, value, remove: false });

  test('rejects a new quota, because throttling is not implemented', async () => {
    expect(await alterQuotas(user, [set('producer_byte_rate', 1000)])).toMatchObject({
      errorCode: 44,
      entity: user,
    });
    expect(await alterQuotas(address, [set('connection_creation_rate', 10)])).toMatchObject({
      errorCode: 44,
    });
  });

  test('accepts the removal of a quota', async () => {
    expect(await alterQuotas(user, [{ key: 'producer_byte_rate', value: 0, remove: true }])).toMatchObject({
      errorCode: 0,
      errorMessage: null,
    });
  });

  test.each([
    [user, [set('bogus', 1)], 'Invalid configuration key bogus'],
    [user, [set('producer_byte_rate', -5)], 'Quota producer_byte_rate must be greater than 0'],
    [user, [set('producer_byte_rate', 1.5)], 'producer_byte_rate cannot be a fractional value.'],
    [address, [set('producer_byte_rate', 1)], 'Invalid configuration key producer_byte_rate'],
    [[], [], 'Invalid empty client quota entity'],
    [
      [...user, ...address],
      [],
      'Invalid quota entity combination, IP entity shouldnot be combined with User or ClientId',
    ],
    [
      user,
      [set('producer_byte_rate', 1), set('producer_byte_rate', 2)],
      'Ignoring duplicate entity ClientQuotaEntity(entries={user=a})',
    ],
  ])('rejects entity %j with operations %j as invalid', async (entity, ops, errorMessage) => {
    expect(await alterQuotas(entity, ops)).toMatchObject({ errorCode: 42, errorMessage });
  });
});

test('DescribeUserScramCredentials finds no credentials', async () => {
  const describeCredentials = (names: string[] | null) =>
    client.request(DescribeUserScramCredentials, 0, { users: names?.map((name) => ({ name })) ?? null });
  expect(await describeCredentials(null)).toMatchObject({ errorCode: 0, results: [] });
  expect(await describeCredentials(['a', 'b', 'b'])).toMatchObject({
    errorCode: 0,
    results: [
      { user: 'a', errorCode: 91 },
      { user: 'b', errorCode: 92 },
    ],
  });
});

describe('telemetry', () => {
  test('is not advertised', async () => {
    const software = { clientSoftwareName: 'test', clientSoftwareVersion: '1' };
    const { apiKeys } = await client.request(ApiVersions, 4, software);
    const keys = apiKeys.map(({ apiKey }) => apiKey);
    expect(keys).not.toContain(71);
    expect(keys).not.toContain(72);
    expect(keys).toContain(74);
  });

  test('computes the same ID as Kafka for an empty subscription', async () => {
    const clientInstanceId = 'Wm3RRi2cQTqSJq0mLvFyBg';
    expect(await client.request(GetTelemetrySubscriptions, 0, { clientInstanceId })).toMatchObject({
      errorCode: 0,
      clientInstanceId,
      subscriptionId: 534844546,
      acceptedCompressionTypes: [4, 3, 1, 2],
      pushIntervalMs: 300000,
      requestedMetrics: [],
    });
  });

  test('validates the instance ID, subscription ID and compression type of a push', async () => {
    const fresh = await client.request(GetTelemetrySubscriptions, 0, { clientInstanceId: ZERO_UUID });
    const push = { terminating: false, compressionType: 0, metrics: Buffer.alloc(0) };
    const pushTelemetry = async (clientInstanceId: string, subscriptionId: number, compressionType = 0) =>
      (await client.request(PushTelemetry, 0, { ...push, compressionType, clientInstanceId, subscriptionId }))
        .errorCode;
    expect(await pushTelemetry(ZERO_UUID, 0)).toBe(42);
    expect(await pushTelemetry(fresh.clientInstanceId, fresh.subscriptionId + 1)).toBe(117);
    expect(await pushTelemetry(fresh.clientInstanceId, fresh.subscriptionId, 9)).toBe(76);
    expect(await pushTelemetry(fresh.clientInstanceId, fresh.subscriptionId)).toBe(0);
  });
});

test('ListConfigResources lists broker loggers, the broker and topics, ordered by type', async () => {
  const listResources = async (...resourceTypes: number[]) => {
    const { errorCode, configResources } = await client.request(ListConfigResources, 1, { resourceTypes });
    return [
      errorCode,
      ...configResources.map(({ resourceType, resourceName }) => `${resourceType} ${resourceName}`),
    ];
  };
  expect(await listResources()).toEqual([0, '8 1', '4 1', '2 t']);
  expect(await listResources(2, 4)).toEqual([0, '4 1', '2 t']);
  expect(await listResources(16)).toEqual([0]);
  expect(await listResources(1)).toEqual([35]);
  expect(await client.request(ListConfigResources, 0, {})).toMatchObject({
    errorCode: 0,
    configResources: [],
  });
});

test('DescribeLogDirs reports the volume size from v4', async () => {
  const v4 = await client.request(DescribeLogDirs, 4, { topics: null });
  const v1 = await client.request(DescribeLogDirs, 1, { topics: null });
  expect(v4.results[0]?.totalBytes).toBeGreaterThan(v4.results[0]?.usableBytes ?? Number.POSITIVE_INFINITY);
  expect(v4.results[0]?.usableBytes).toBeGreaterThan(0);
  expect(v1.results[0]).toMatchObject({ totalBytes: -1, usableBytes: -1 });
});
