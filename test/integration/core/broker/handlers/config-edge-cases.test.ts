/** Configs with unusual names and values. The expected responses were observed on Kafka 4.3.1. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { DescribeConfigs } from '#core/protocol/messages/32-describe-configs.ts';
import { AlterConfigs } from '#core/protocol/messages/33-alter-configs.ts';
import { IncrementalAlterConfigs } from '#core/protocol/messages/44-incremental-alter-configs.ts';
import type { TestClient } from '../../../../support/broker/broker-harness.ts';
import { BrokerHarness, createTopic } from '../../../../support/broker/broker-harness.ts';

const TOPIC = 2;
const BROKER = 4;
const GROUP = 32;
const SET = 0;
const DELETE = 1;
const APPEND = 2;
const SUBTRACT = 3;
/** Property names inherited from `Object.prototype`. */
const INHERITED = ['__proto__', 'constructor', 'toString', 'hasOwnProperty'];

type Pair = readonly [name: string, value: string | null];

let harness: BrokerHarness;
let client: TestClient;
beforeEach(async () => {
  harness = await BrokerHarness.start();
  client = await harness.connect();
  await createTopic(client, 't');
});
afterEach(() => harness.end());

async function alterConfigs(resourceType: number, resourceName: string, operation: number, ...pairs: Pair[]) {
  const configs = pairs.map(([name, value]) => ({ name, value, configOperation: operation }));
  const resources = [{ resourceType, resourceName, configs }];
  const { responses } = await client.request(IncrementalAlterConfigs, 1, { resources, validateOnly: false });
  return [responses[0]?.errorCode, responses[0]?.errorMessage];
}

async function replace(resourceType: number, resourceName: string, ...pairs: Pair[]) {
  const configs = pairs.map(([name, value]) => ({ name, value }));
  const { responses } = await client.request(AlterConfigs, 2, {
    resources: [{ resourceType, resourceName, configs }],
    validateOnly: false,
  });
  return [responses[0]?.errorCode, responses[0]?.errorMessage];
}

async function create(name: string, ...pairs: Pair[]) {
  const configs = pairs.map(([key, value]) => ({ name: key, value }));
  const topic = { name, numPartitions: 1, replicationFactor: 1, assignments: [], configs };
  const { topics } = await client.request(CreateTopics, 7, { topics: [topic] });
  return topics[0];
}

async function describeConfigs(resourceType: number, resourceName: string, keys: readonly string[] | null) {
  const { results } = await client.request(DescribeConfigs, 4, {
    resources: [{ resourceType, resourceName, configurationKeys: keys }],
    includeSynonyms: true,
  });
  return results[0]?.configs ?? [];
}

async function getConfigValue(resourceType: number, resourceName: string, key: string) {
  return (await describeConfigs(resourceType, resourceName, [key]))[0]?.value;
}

describe('configs named "error" and "message"', () => {
  test.each([
    [TOPIC, 't', 'topic'],
    [GROUP, 'g', 'group'],
  ])('are rejected as unknown for resource type %i', async (type, name, kind) => {
    const unknown = [40, `Unknown ${kind} config name: error`];
    expect(await alterConfigs(type, name, SET, ['error', '1'], ['message', '1'])).toEqual(unknown);
    expect(await replace(type, name, ['error', '1'], ['message', '1'])).toEqual(unknown);
  });
});

describe.each(INHERITED)('a config named %s', (key) => {
  test('is rejected for topics and groups without changing existing configs', async () => {
    await alterConfigs(TOPIC, 't', SET, ['retention.ms', '5']);
    const unknown = [40, `Unknown topic config name: ${key}`];
    expect(await alterConfigs(TOPIC, 't', SET, [key, '1'])).toEqual(unknown);
    expect(await replace(TOPIC, 't', [key, '1'])).toEqual(unknown);
    expect(await replace(GROUP, 'g', [key, '1'])).toEqual([40, `Unknown group config name: ${key}`]);
    expect((await create('new', [key, '1']))?.errorMessage).toBe(unknown[1]);
    expect(await getConfigValue(TOPIC, 't', 'retention.ms')).toBe('5');
  });

  test('does not support APPEND', async () => {
    const expectedMessage = `Can't APPEND to key ${key} because its type is not LIST.`;
    expect(await alterConfigs(TOPIC, 't', APPEND, [key, '1'])).toEqual([40, expectedMessage]);
  });
});

describe('a duplicate config key', () => {
  test.each([
    [TOPIC, 't'],
    [BROKER, '1'],
    [GROUP, 'g'],
  ])('is rejected by AlterConfigs for resource type %i', async (type, name) => {
    const twice = [42, 'Error due to duplicate config keys'];
    expect(await replace(type, name, ['retention.ms', '1'], ['retention.ms', null])).toEqual(twice);
  });
});

describe('DescribeConfigs', () => {
  test('returns all configs for an empty key list', async () => {
    expect(await describeConfigs(TOPIC, 't', [])).toEqual(await describeConfigs(TOPIC, 't', null));
    expect((await describeConfigs(TOPIC, 't', [])).length).toBeGreaterThan(30);
  });
});

describe('config values', () => {
  test.each([
    ['retention.ms', ' 7 ', '7'],
    ['retention.ms', '+7', '7'],
    ['preallocate', 'TRUE', 'true'],
    ['cleanup.policy', ' compact , delete ', 'compact,delete'],
    ['cleanup.policy', 'compact,compact', 'compact'],
    ['cleanup.policy', '', ''],
    ['leader.replication.throttled.replicas', ' 0:1 , 0:1 ', '0:1,0:1'],
  ])('%s=%j is echoed by CreateTopics and normalised by DescribeConfigs', async (key, text, value) => {
    const topic = await create('new', [key, text]);
    expect(topic?.configs?.find(({ name }) => name === key)?.value).toBe(text);
    expect(await getConfigValue(TOPIC, 'new', key)).toBe(value);
  });

  test.each([
    ['delete,compact', APPEND, 'compact, delete,compact', 'delete,compact'],
    ['compact', APPEND, ' delete', 'compact,delete'],
    ['compact, delete', SUBTRACT, ' delete', 'compact'],
    // Items are compared without trimming.
    ['compact, delete', SUBTRACT, 'delete', 'compact,delete'],
  ])('updates list %j by operation %i with %j', async (before, operation, operand, after) => {
    await alterConfigs(TOPIC, 't', SET, ['cleanup.policy', before]);
    expect(await alterConfigs(TOPIC, 't', operation, ['cleanup.policy', operand])).toEqual([0, null]);
    expect(await getConfigValue(TOPIC, 't', 'cleanup.policy')).toBe(after);
  });

  test('APPEND adds a repeated item only once', async () => {
    const key = 'leader.replication.throttled.replicas';
    await alterConfigs(TOPIC, 't', APPEND, [key, '0:1,0:1']);
    expect(await getConfigValue(TOPIC, 't', key)).toBe('0:1');
  });

  test('rejects a list with an empty item', async () => {
    const topic = await create('new', ['cleanup.policy', 'compact,']);
    expect(topic?.errorMessage).toBe("Configuration 'cleanup.policy' values must not be empty.");
  });
});

describe('dynamic broker configs', () => {
  test.each([
    ['log.cleaner.threads', '2', { value: '2', type: 3 }],
    ['max.connections.per.ip', '100', { value: '100', type: 3 }],
    ['leader.replication.throttled.rate', '1000', { value: '1000', type: 5 }],
    // Unknown configs are treated as sensitive.
    ['foo.unknown', '1', { value: null, type: 0 }],
    ['__proto__', '1', { value: null, type: 0 }],
  ])('persists %s=%s', async (key, text, { value, type }) => {
    expect(await alterConfigs(BROKER, '1', SET, [key, text])).toEqual([0, null]);
    await harness.restart();
    client = await harness.connect();
    expect(await describeConfigs(BROKER, '01', [key])).toMatchObject([
      { name: key, value, configType: type, configSource: 2, isSensitive: type === 0, readOnly: type === 0 },
    ]);
    expect(await describeConfigs(BROKER, '', [key])).toEqual([]);
  });

  test.each([
    [
      '1',
      'log.cleaner.threads',
      'x',
      42,
      'Invalid value x for configuration log.cleaner.threads: Not a number of type INT',
    ],
    ['1', 'node.id', '4', 42, 'Cannot update these configs dynamically: [node.id]'],
    ['1', 'broker.rack', 'r', 42, 'Cannot update these configs dynamically: [broker.rack]'],
    [
      '1',
      'min.insync.replicas',
      '2',
      40,
      'Broker-level min.insync.replicas cannot be altered while ELR is enabled.',
    ],
    ['x', 'message.max.bytes', '1', 42, 'Node id must be an integer, but it is: x'],
  ])('broker %s rejects %s=%s', async (name, key, value, error, message) => {
    expect(await alterConfigs(BROKER, name, SET, [key, value])).toEqual([error, message]);
  });

  test('allows setting but not deleting the cluster-level min.insync.replicas', async () => {
    const key = 'min.insync.replicas';
    expect(await alterConfigs(BROKER, '', SET, [key, '1'])).toEqual([0, null]);
    const expectedMessage = 'Cluster-level min.insync.replicas cannot be removed while ELR is enabled.';
    expect(await alterConfigs(BROKER, '', DELETE, [key, null])).toEqual([40, expectedMessage]);
  });

  test.each([
    ['foo.unknown', 'Unknown config name: foo.unknown'],
    ['max.connections.per.ip', 'Config value append is not allowed for config key: max.connections.per.ip'],
  ])('rejects APPEND for %s', async (key, message) => {
    expect(await alterConfigs(BROKER, '1', APPEND, [key, '2'])).toEqual([40, message]);
  });
});

describe('client metrics and broker logger resources', () => {
  test.each([
    [8, '1', 40, 'Logger root does not exist!'],
    [8, '', 42, 'Node id must be an integer, but it is: '],
    [8, '2', 42, 'Unexpected node id. Expected 1, but received 2'],
    [16, '', 42, "Subscription name can't be empty"],
  ])('altering type %i, name %j returns error code %i', async (type, name, error, message) => {
    expect(await alterConfigs(type, name, SET, ['root', 'INFO'])).toEqual([error, message]);
  });

  test.each([
    [8, '', 'Broker id must not be empty'],
    [8, 'x', 'Broker id must be an integer, but it is: x'],
    [8, '2', 'Unexpected broker id, expected 1 but received 2'],
    [16, '', 'Client metrics subscription name must not be empty'],
  ])('describing type %i, name %j returns INVALID_REQUEST', async (resourceType, resourceName, message) => {
    const resources = [{ resourceType, resourceName, configurationKeys: null }];
    const { results } = await client.request(DescribeConfigs, 4, { resources });
    expect(results[0]).toMatchObject({ errorCode: 42, errorMessage: message });
  });
});
