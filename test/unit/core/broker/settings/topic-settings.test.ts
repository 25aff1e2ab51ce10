import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { BrokerSettings } from '#core/broker/settings/broker-settings.ts';
import {
  describeTopicConfigs,
  resolveTopicConfig,
  validateTopicOverrides,
} from '#core/broker/settings/topic-settings.ts';
import { VERSION_PROFILES, type VersionProfile } from '#core/broker/version-profile.ts';
import { TOPIC_SYNONYMS } from '#core/config/broker/topic-config.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import { ClusterFile, readClusterState } from '#core/log/directory/cluster-file.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { createTestDirectory, removeRecursively } from '../../../../support/system/files.ts';

let directory: string;
beforeEach(() => {
  directory = createTestDirectory();
});
afterEach(() => removeRecursively(directory));

function createSettings(
  staticConfig: { readonly [key: string]: string } = {},
  profile?: VersionProfile,
): BrokerSettings {
  const disk = new NodeDisk();
  return new BrokerSettings(
    new ClusterFile(disk, directory, readClusterState(disk, directory)),
    staticConfig,
    profile,
  );
}

function findEntry(
  name: string,
  overrides: { [key: string]: string },
  staticConfig: { [key: string]: string } = {},
) {
  return describeTopicConfigs(overrides, createSettings(staticConfig)).find(
    (candidate) => candidate.name === name,
  );
}

describe('topic configs', () => {
  test("prefers the topic override, then the broker config, then Kafka's default", () => {
    expect(resolveTopicConfig({}, createSettings())['retention.ms']).toBe(604_800_000);
    expect(resolveTopicConfig({}, createSettings({ 'log.retention.ms': '9' }))['retention.ms']).toBe(9);
    expect(
      resolveTopicConfig({ 'retention.ms': '7' }, createSettings({ 'log.retention.ms': '9' }))[
        'retention.ms'
      ],
    ).toBe(7);
  });

  test.each([
    [{ 'log.retention.hours': '2' }, 7_200_000],
    [{ 'log.retention.hours': '2', 'log.retention.minutes': '3' }, 180_000],
    [{ 'log.retention.hours': '2', 'log.retention.ms': '5' }, 5],
    [{ 'log.retention.hours': '-1' }, -1],
  ])('derives retention.ms from the broker config %j', (staticConfig, retentionMs) => {
    expect(resolveTopicConfig({}, createSettings(staticConfig))['retention.ms']).toBe(retentionMs);
  });

  test.each([
    ['0x1p-1', 0.5],
    ['0x.8p0d', 0.5],
    ['-0X0p3', -0],
    ['0.5f', 0.5],
    ['NaN', Number.NaN],
  ])('parses the double %s as Java does', (text, value) => {
    const overrides = { 'min.cleanable.dirty.ratio': text };
    validateTopicOverrides(overrides, createSettings());
    expect(resolveTopicConfig(overrides, createSettings())['min.cleanable.dirty.ratio']).toBe(value);
  });

  test.each([
    ['2', 'Invalid value 2.0 for configuration min.cleanable.dirty.ratio: Value must be no more than 1'],
    ['-1', 'Invalid value -1.0 for configuration min.cleanable.dirty.ratio: Value must be at least 0'],
    ['0x1', 'Invalid value 0x1 for configuration min.cleanable.dirty.ratio: Not a number of type DOUBLE'],
    ['0x.p1', 'Invalid value 0x.p1 for configuration min.cleanable.dirty.ratio: Not a number of type DOUBLE'],
  ])("rejects the invalid ratio %s with Kafka's message", (text, message) => {
    expect(() => validateTopicOverrides({ 'min.cleanable.dirty.ratio': text }, createSettings())).toThrow(
      message,
    );
  });

  test('reports the same source and synonyms as Kafka 4.3.1', () => {
    expect(findEntry('max.message.bytes', {})).toMatchObject({
      value: '1048588',
      configSource: 5,
      configType: 3,
      synonyms: [{ name: 'message.max.bytes', value: '1048588', source: 5 }],
    });
    expect(findEntry('cleanup.policy', { 'cleanup.policy': 'compact' })).toMatchObject({
      value: 'compact',
      configSource: 1,
      configType: 7,
      synonyms: [
        { name: 'cleanup.policy', value: 'compact', source: 1 },
        { name: 'log.cleanup.policy', value: 'delete', source: 5 },
      ],
    });
    expect(findEntry('retention.ms', {}, { 'log.retention.hours': '1' })).toMatchObject({
      value: '3600000',
      configSource: 5,
      synonyms: [],
    });
    expect(findEntry('flush.messages', {})?.value).toBe('9223372036854775807');
  });

  test('lists all 33 topic configs of Kafka 4.3.1, sorted by name', () => {
    const names = describeTopicConfigs({}, createSettings()).map(({ name }) => name);
    expect(names).toHaveLength(33);
    expect(names).toEqual([...names].sort());
  });

  test.each([
    [{ 'no.such': '1' }, 'Unknown topic config name: no.such'],
    [
      { 'retention.ms': 'soon' },
      'Invalid value soon for configuration retention.ms: Not a number of type LONG',
    ],
    [
      { 'segment.bytes': '1000' },
      'Invalid value 1000 for configuration segment.bytes: Value must be at least 1048576',
    ],
    [
      { 'cleanup.policy': 'compact,foo' },
      'Invalid value foo for configuration cleanup.policy: String must be one of: compact, delete',
    ],
    [
      { 'compression.gzip.level': '0' },
      'Invalid value 0 for configuration compression.gzip.level: Value must be between 1 and 9 or equal to -1',
    ],
    [
      { 'min.compaction.lag.ms': '10', 'max.compaction.lag.ms': '5' },
      'conflict topic config setting min.compaction.lag.ms (10) > max.compaction.lag.ms (5)',
    ],
    [
      { 'remote.storage.enable': 'true' },
      'Tiered Storage functionality is disabled in the broker. Topic cannot be configured with remote log storage.',
    ],
    [
      { preallocate: 'yes' },
      'Invalid value yes for configuration preallocate: Expected value to be either true or false',
    ],
  ])("rejects %j with Kafka 4.3.1's message", (overrides, message) => {
    expect(() => validateTopicOverrides(overrides, createSettings())).toThrow(message);
  });

  test('accepts an empty list, surrounding whitespace and a wildcard', () => {
    const overrides = {
      'cleanup.policy': '',
      'retention.ms': ' 77 ',
      'leader.replication.throttled.replicas': '*',
    };
    expect(() => validateTopicOverrides(overrides, createSettings())).not.toThrow();
    expect(resolveTopicConfig(overrides, createSettings())).toMatchObject({
      'cleanup.policy': [],
      'retention.ms': 77,
    });
  });
});

describe('dynamic broker configs', () => {
  test('survive a restart and override static configs', () => {
    const before = createSettings({ 'log.retention.ms': '100' });
    before.update({ brokerConfigs: { 'log.retention.ms': '200' } });
    const after = createSettings({ 'log.retention.ms': '100' });
    expect(after.values['log.retention.ms']).toBe(200);
    expect(after.describe().find(({ name }) => name === 'log.retention.ms')).toMatchObject({
      value: '200',
      configSource: 2,
      readOnly: false,
      synonyms: [
        { name: 'log.retention.ms', value: '200', source: 2 },
        { name: 'log.retention.ms', value: '100', source: 4 },
        { name: 'log.retention.hours', value: '168', source: 5 },
      ],
    });
  });

  test('use the cluster-wide default unless there is a per-broker value', () => {
    const current = createSettings({ 'log.retention.ms': '100' });
    current.update({ brokerDefaultConfigs: { 'log.retention.ms': '300' } });
    expect(current.values['log.retention.ms']).toBe(300);
    expect(describeTopicConfigs({}, current).find(({ name }) => name === 'retention.ms')).toMatchObject({
      value: '300',
      configSource: 3,
      synonyms: [
        { name: 'log.retention.ms', value: '300', source: 3 },
        { name: 'log.retention.ms', value: '100', source: 4 },
        { name: 'log.retention.hours', value: '168', source: 5 },
      ],
    });
    current.update({ brokerConfigs: { 'log.retention.ms': '200' } });
    expect(current.values['log.retention.ms']).toBe(200);
    expect(current.describeDefaults()).toMatchObject([
      { name: 'log.retention.ms', value: '300', configSource: 3, synonyms: [{ value: '300', source: 3 }] },
    ]);
  });

  test('are unchanged after an invalid update', () => {
    const current = createSettings();
    expect(() => current.update({ brokerConfigs: { 'message.max.bytes': 'big' } })).toThrow(
      'Not a number of type INT',
    );
    expect(current.values['message.max.bytes']).toBe(1_048_588);
    expect(current.getDynamicConfigs('brokerConfigs')).toEqual({});
  });
});

test.each(Object.entries(VERSION_PROFILES))(
  'profile %s accepts a broker config only if topics can inherit it',
  (_, profile) => {
    const inherited = Object.values(TOPIC_SYNONYMS).flatMap((synonyms) => synonyms.map(({ key }) => key));
    const copiedToInternalTopics: { readonly [key: string]: string } = {
      'offsets.topic.segment.bytes': 'segment.bytes',
      'transaction.state.log.segment.bytes': 'segment.bytes',
      'transaction.state.log.min.isr': 'min.insync.replicas',
    };
    const succeeds = (action: () => unknown): boolean => {
      try {
        action();
        return true;
      } catch (error) {
        if (error instanceof ConfigException) return false;
        throw error;
      }
    };
    const mismatches = [...inherited, ...Object.keys(copiedToInternalTopics)].flatMap((key) =>
      ['-3', '-1', '0', '13', '14', '1048575', '2147483647'].flatMap((value) => {
        const start = () => createSettings({ [key]: value }, profile);
        const topicKey = copiedToInternalTopics[key];
        const overrides = topicKey === undefined ? {} : { [topicKey]: value };
        return succeeds(start) && !succeeds(() => resolveTopicConfig(overrides, start()))
          ? [`${key}=${value}`]
          : [];
      }),
    );
    expect(mismatches).toEqual([]);
  },
);
