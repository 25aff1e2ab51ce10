/**
 * Profiles that emulate a Kafka release: its maximum API versions, features, config defaults and config limits.
 *
 * - 2.x (Kafka 2.8): no transaction verification or features; producer IDs expire after 7 days; future timestamps are
 *   accepted.
 * - 3.x (Kafka 3.9): transaction verification (KIP-890 part 1); future timestamps are accepted.
 * - 4.x (Kafka 4.3).
 *
 * Minimum API versions stay those of Kafka 4, because the versions removed by KIP-896 have no schema here. Error codes
 * depend on the request version, as in Kafka: for example, InitProducerId returns PRODUCER_FENCED only from v4.
 * @see Kafka's message definitions for each release, KIP-890, KIP-1030
 */
import { BROKER_CONFIG } from '#core/config/broker/broker-config.ts';
import { defineMessageFormatConfig } from '#core/config/broker/message-format.ts';
import { TOPIC_CONFIG } from '#core/config/broker/topic-config.ts';
import type { ConfigTable } from '#core/config/definition/config-def.ts';
import type { Feature, FeatureSet } from './settings/finalized-features.ts';

export type ProfileName = '2.x' | '3.x' | '4.x';

export interface VersionProfile extends FeatureSet {
  readonly name: ProfileName;
  /** Maximum version by API key. APIs without an entry did not exist in the release. Undefined means no restriction. */
  readonly maxVersions: { readonly [apiKey: number]: number } | undefined;
  readonly brokerConfig: ConfigTable;
  readonly topicConfig: ConfigTable;
}

/** Maximum API versions of Kafka 2.8 in ZooKeeper mode. */
const MAX_VERSIONS_2_8: { readonly [apiKey: number]: number } = {
  0: 9,
  1: 12,
  2: 6,
  3: 11,
  8: 8,
  9: 7,
  10: 3,
  11: 7,
  12: 4,
  13: 4,
  14: 5,
  15: 5,
  16: 4,
  17: 1,
  18: 3,
  19: 7,
  20: 6,
  21: 2,
  22: 4,
  23: 4,
  24: 3,
  25: 3,
  26: 3,
  27: 1,
  28: 3,
  29: 2,
  30: 2,
  31: 2,
  32: 4,
  33: 2,
  35: 2,
  36: 2,
  37: 3,
  42: 2,
  43: 2,
  44: 1,
  45: 0,
  46: 0,
  47: 0,
  48: 1,
  49: 1,
  50: 0,
  57: 0,
  60: 0,
  61: 0,
};

/** Maximum API versions of Kafka 3.9. The consumer protocol APIs (68, 69) were opt-in and are omitted. */
const MAX_VERSIONS_3_9: { readonly [apiKey: number]: number } = {
  ...MAX_VERSIONS_2_8,
  0: 11,
  1: 17,
  2: 9,
  3: 12,
  8: 9,
  9: 9,
  10: 6,
  11: 9,
  13: 5,
  16: 5,
  18: 4,
  22: 5,
  24: 5,
  25: 4,
  26: 4,
  28: 4,
  29: 3,
  30: 3,
  31: 3,
  35: 4,
  57: 1,
  60: 1,
  65: 0,
  66: 1,
  71: 0,
  72: 0,
  74: 0,
  75: 0,
};

/** The `metadata.version` level of 4.3-IV0. */
const METADATA_4_3 = 30;
/** The `metadata.version` level of 3.9-IV0. */
const METADATA_3_9 = 21;

const LONG_MAX = '9223372036854775807';
/** The minimum `segment.bytes` before KIP-1030. */
const SEGMENT_BYTES_MIN_BEFORE_4 = 14;

type DefinitionOverride = { readonly default?: string; readonly min?: number };

/**
 * Returns the topic config definitions before Kafka 4. They allow small segments and future timestamps (restricted by
 * KIP-1030) and include the message format configs (removed by KIP-724).
 */
function createLegacyTopicTable(newestFormat: string): ConfigTable {
  const table = overrideDefinitions(TOPIC_CONFIG, {
    'message.timestamp.after.max.ms': { default: LONG_MAX },
    'segment.bytes': { min: SEGMENT_BYTES_MIN_BEFORE_4 },
  });
  const rows = Object.entries({ ...table, ...defineMessageFormatConfig(newestFormat) });
  return Object.fromEntries(rows.sort(([a], [b]) => (a < b ? -1 : 1)));
}
const BROKER_3_9 = overrideDefinitions(BROKER_CONFIG, {
  'log.message.timestamp.after.max.ms': { default: LONG_MAX },
  'log.segment.bytes': { min: SEGMENT_BYTES_MIN_BEFORE_4 },
  'offsets.topic.segment.bytes': { min: SEGMENT_BYTES_MIN_BEFORE_4 },
  'transaction.state.log.segment.bytes': { min: SEGMENT_BYTES_MIN_BEFORE_4 },
});
/**
 * Before KIP-854, producer IDs expired on the same timeout as transactional IDs. Before KIP-890, there was no
 * verification.
 */
const BROKER_2_8 = overrideDefinitions(BROKER_3_9, {
  'producer.id.expiration.ms': { default: '604800000' },
  'transaction.partition.verification.enable': { default: 'false' },
});

/** The profiles by name. */
export const VERSION_PROFILES: { readonly [name in ProfileName]: VersionProfile } = {
  '2.x': {
    name: '2.x',
    transactionVersionMax: 0,
    maxVersions: MAX_VERSIONS_2_8,
    features: [],
    brokerConfig: BROKER_2_8,
    topicConfig: createLegacyTopicTable('2.8-IV1'),
  },
  '3.x': {
    name: '3.x',
    transactionVersionMax: 0,
    maxVersions: MAX_VERSIONS_3_9,
    features: [defineFeature('kraft.version', 0, 1, 0), defineFeature('metadata.version', 1, METADATA_3_9)],
    brokerConfig: BROKER_3_9,
    topicConfig: createLegacyTopicTable('3.0-IV1'),
  },
  '4.x': {
    name: '4.x',
    transactionVersionMax: 2,
    maxVersions: undefined,
    features: [
      defineFeature('eligible.leader.replicas.version', 0, 1),
      defineFeature('group.version', 0, 1),
      defineFeature('kraft.version', 0, 1, 0),
      defineFeature('metadata.version', 7, METADATA_4_3),
      defineFeature('transaction.version', 0, 2),
    ],
    brokerConfig: BROKER_CONFIG,
    topicConfig: TOPIC_CONFIG,
  },
};

function defineFeature(name: string, minVersion: number, maxVersion: number, level = maxVersion): Feature {
  return { name, minVersion, maxVersion, level };
}

/** Returns a copy of the table with the given defaults and limits replaced. */
function overrideDefinitions(
  table: ConfigTable,
  changes: { readonly [key: string]: DefinitionOverride },
): ConfigTable {
  const rows = Object.entries(table).map(([key, row]) => [key, { ...row, ...changes[key] }] as const);
  return Object.fromEntries(rows);
}
