/**
 * Parses and validates configurations for Fencepost's own clients, with Java's error messages.
 *
 * A conflicting explicit value is an error. A conflicting default is overridden and reported in `notes`.
 * @see Kafka's `ProducerConfig`, `KafkaProducer`, `ConsumerConfig`, `CommonClientConfigs`
 */

import type { ConfigTable, ConfigValues } from '../definition/config-def.ts';
import { parseConfig } from '../definition/config-def.ts';
import type { CheckedConfig, ConfigNote, RawConfig } from '../definition/raw-config.ts';
import { getReconnectBackoffOverride, warnIfBackoffExceedsMax } from '../validation/common-client-checks.ts';
import { resolveConsumerConfig } from '../validation/resolve-consumer-config.ts';
import { resolveProducerConfig } from '../validation/resolve-producer-config.ts';
import type { ClientProfile } from './client-profile.ts';
import type { ConsumerConfig } from './consumer-config.ts';
import type { ProducerConfig } from './producer-config.ts';

export type { CheckedConfig, RawConfig as GivenConfig } from '../definition/raw-config.ts';

/** Partitioners that may be named without their package. */
const PARTITIONERS: { readonly [name: string]: string } = {
  RoundRobinPartitioner: 'org.apache.kafka.clients.producer.RoundRobinPartitioner',
  UniformStickyPartitioner: 'org.apache.kafka.clients.producer.UniformStickyPartitioner',
  DefaultPartitioner: 'org.apache.kafka.clients.producer.internals.DefaultPartitioner',
};

/**
 * Parses a producer configuration for a client profile. Normalises `acks` to '-1', '0' or '1', and `enable.idempotence`
 * to its effective value.
 * @throws {ConfigException} If the configuration is invalid.
 */
export function readProducerConfig(
  rawConfig: RawConfig,
  profile: ClientProfile = '4.x',
): CheckedConfig<ProducerConfig> {
  const partitioner = PARTITIONERS[rawConfig['partitioner.class'] ?? ''];
  const { values, notes } = resolveProducerConfig(
    partitioner === undefined ? rawConfig : { ...rawConfig, 'partitioner.class': partitioner },
    { profile, classPath: 'kafka', callerProvides: ['serializers', 'addresses'] },
  );
  return { values, notes: notes.map(({ sentence }) => sentence) };
}

/**
 * Parses a consumer configuration for a client profile. Sets `enable.auto.commit` to its effective value.
 * @throws {ConfigException} If the configuration is invalid.
 */
export function readConsumerConfig(
  rawConfig: RawConfig,
  profile: ClientProfile = '4.x',
): CheckedConfig<ConsumerConfig> {
  const { values, notes } = resolveConsumerConfig(rawConfig, {
    profile,
    classPath: 'kafka',
    callerProvides: ['deserializers', 'addresses'],
  });
  return { values, notes: notes.map(({ sentence }) => sentence) };
}

/**
 * Parses any client configuration and applies the common backoff rules.
 * @throws {ConfigException} If the configuration is invalid.
 */
export function readClientConfig<T extends ConfigTable>(
  table: T,
  rawConfig: RawConfig,
  profile: ClientProfile = '4.x',
): CheckedConfig<ConfigValues<T>> {
  const notes: ConfigNote[] = [];
  const note = (entry: ConfigNote): void => {
    notes.push(entry);
  };
  const values = parseConfig(table, rawConfig, {
    warn: (sentence, key) => note({ level: 'warn', sentence, keys: [key] }),
  });
  const backoffConfig = values as unknown as Parameters<typeof getReconnectBackoffOverride>[0];
  warnIfBackoffExceedsMax(backoffConfig, profile, note);
  const overrides = getReconnectBackoffOverride(backoffConfig, rawConfig, profile, note);
  return { values: { ...values, ...overrides }, notes: notes.map(({ sentence }) => sentence) };
}
