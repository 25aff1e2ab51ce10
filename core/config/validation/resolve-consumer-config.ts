import type { Mutable } from '#core/base/mutable.ts';
import type { ClientProfile } from '../client/client-profile.ts';
import type { ConsumerConfig } from '../client/consumer-config.ts';
import { CONSUMER_TABLES } from '../client/profile-tables.ts';
import { parseConfig } from '../definition/config-def.ts';
import { ConfigException } from '../definition/config-exception.ts';
import type { ConfigNote, NullableRawConfig } from '../definition/raw-config.ts';
import { validateBootstrapServers } from './bootstrap-servers.ts';
import type { ClassPath } from './class-checks.ts';
import { checkAssignors, checkInstances, createClassPredicate } from './class-checks.ts';
import {
  checkSaslMechanism,
  checkSecurityProtocolBefore3,
  createMetricReporterError3x,
  getReconnectBackoffOverride,
  warnIfBackoffExceedsMax,
} from './common-client-checks.ts';
import { checkGroupInstanceId } from './group-instance-id.ts';
import { checkJaas, usesSasl } from './jaas.ts';
import type { ClassRole } from './known-classes.ts';
import { checkSerdeBefore3 } from './serde-before-3.ts';

export interface ResolveConsumerOptions {
  readonly profile: ClientProfile;
  readonly classPath: ClassPath;
  /** Checks to skip because the caller passes deserializer instances or validates the addresses itself. */
  readonly callerProvides: readonly ('deserializers' | 'addresses')[];
}

/** A validated consumer configuration. `enable.auto.commit` holds its effective value. */
export interface ResolvedConsumerConfig {
  readonly values: ConsumerConfig;
  readonly notes: readonly ConfigNote[];
}

const DESERIALIZERS = ['key.deserializer', 'value.deserializer'] as const;
const INVALID_CONFIGURATION = 'org.apache.kafka.common.errors.InvalidConfigurationException';

/** The settings that each group protocol rejects, in Java's order. */
const UNSUPPORTED_KEYS_BY_PROTOCOL = {
  CLASSIC: ['group.remote.assignor', 'share.acknowledgement.mode', 'share.acquire.mode'],
  CONSUMER: [
    'partition.assignment.strategy',
    'heartbeat.interval.ms',
    'session.timeout.ms',
    'share.acknowledgement.mode',
    'share.acquire.mode',
  ],
} as const;

/**
 * Parses and validates a consumer configuration in the same order as Java's `KafkaConsumer` constructor.
 * @throws {ConfigException} If the Java consumer could not be constructed.
 * @see Kafka's `ConsumerConfig`, `ClassicKafkaConsumer`, `AsyncKafkaConsumer` (2.8.2, 3.9.1, 4.3.1)
 */
export function resolveConsumerConfig(
  rawConfig: NullableRawConfig,
  options: ResolveConsumerOptions,
): ResolvedConsumerConfig {
  const { profile } = options;
  const notes: ConfigNote[] = [];
  const note = (entry: ConfigNote): void => {
    notes.push(entry);
  };
  if (profile !== '2.x') requireDeserializers(rawConfig, options);
  const parsed = parseConsumer(rawConfig, options, note);
  checkSaslMechanism(parsed, profile);
  warnIfBackoffExceedsMax(parsed, profile, note);
  const values = { ...parsed, ...getReconnectBackoffOverride(parsed, rawConfig, profile, note) };
  if (parsed['client.id'] === '' || parsed['client.id'] === null)
    checkGroupInstanceId(parsed['group.instance.id'], profile);
  const isAutoCommit = resolveAutoCommit(values, rawConfig, profile);
  if (profile !== '2.x') checkProtocol(values, rawConfig, profile);
  values['enable.auto.commit'] = isAutoCommit;
  runConstructorChecks(values, options);
  return { values, notes };
}

function requireDeserializers(
  rawConfig: NullableRawConfig,
  { callerProvides }: ResolveConsumerOptions,
): void {
  if (callerProvides.includes('deserializers')) return;
  for (const key of DESERIALIZERS) {
    if ((rawConfig[key] ?? null) === null) throw ConfigException.invalidValue(key, null, 'must be non-null.');
  }
}

function parseConsumer(
  rawConfig: NullableRawConfig,
  { profile, callerProvides, classPath }: ResolveConsumerOptions,
  note: (note: ConfigNote) => void,
): Mutable<ConsumerConfig> {
  const table = { ...CONSUMER_TABLES[profile] };
  for (const key of DESERIALIZERS) {
    if (callerProvides.includes('deserializers')) table[key] = { ...table[key], isRequired: false } as never;
  }
  return parseConfig(table, rawConfig, {
    isStrict: !callerProvides.includes('addresses'),
    hasClass: createClassPredicate(profile, classPath),
    warn: (message, key) => note({ level: 'warn', sentence: message, keys: [key] }),
  });
}

/** Returns the effective `enable.auto.commit`, which requires a `group.id`. 2.x checks this in the constructor. */
function resolveAutoCommit(
  values: ConsumerConfig,
  rawConfig: NullableRawConfig,
  profile: ClientProfile,
): boolean {
  const isEnabled = values['enable.auto.commit'];
  if (values['group.id'] !== null) return isEnabled;
  if (!('enable.auto.commit' in rawConfig) || !isEnabled) return false;
  throw new ConfigException(
    'enable.auto.commit cannot be set to true when default group id (null) is used.',
    'enable.auto.commit',
    { javaClass: INVALID_CONFIGURATION, isWrapped: profile === '2.x' },
  );
}

/** Rejects settings that the group protocol does not support. 3.x checks only `group.remote.assignor`. */
function checkProtocol(values: ConsumerConfig, rawConfig: NullableRawConfig, profile: ClientProfile): void {
  const protocol = values['group.protocol'].toUpperCase() as keyof typeof UNSUPPORTED_KEYS_BY_PROTOCOL;
  const keys = UNSUPPORTED_KEYS_BY_PROTOCOL[protocol].filter((key) => (rawConfig[key] ?? '').trim() !== '');
  const unsupported = profile === '4.x' ? keys : keys.filter((key) => key === 'group.remote.assignor');
  const [first] = unsupported;
  if (first === undefined) return;
  throw new ConfigException(`${unsupported.join(', ')} cannot be set when group.protocol=${protocol}`, first);
}

const PLUGIN_CLASSES: readonly (readonly [key: keyof ConsumerConfig, role: ClassRole])[] = [
  ['metric.reporters', 'org.apache.kafka.common.metrics.MetricsReporter'],
  ['interceptor.classes', 'org.apache.kafka.clients.consumer.ConsumerInterceptor'],
  ['key.deserializer', 'org.apache.kafka.common.serialization.Deserializer'],
  ['value.deserializer', 'org.apache.kafka.common.serialization.Deserializer'],
];

function runConstructorChecks(
  values: ConsumerConfig,
  { profile, classPath, callerProvides }: ResolveConsumerOptions,
): void {
  const isClassic = profile === '2.x' || values['group.protocol'].toUpperCase() === 'CLASSIC';
  if (isClassic && profile === '4.x') rejectEmptyGroupId(values);
  checkGroupInstanceId(values['group.instance.id'], profile, { isWrapped: true });
  for (const [key, role] of PLUGIN_CLASSES) {
    if (!callerProvides.includes('deserializers')) checkSerdeBefore3(key, values, 'Deserializer');
    const names = values[key] as string | readonly string[] | null;
    try {
      checkInstances({ key, names, role, profile, classPath });
    } catch (error) {
      throw key === 'metric.reporters' && profile === '3.x'
        ? createMetricReporterError3x('by-delegate')
        : error;
    }
  }
  if (!callerProvides.includes('addresses')) validateBootstrapServers(values['bootstrap.servers'], profile);
  if (profile === '2.x') checkSecurityProtocolBefore3(values);
  const jaas = values['sasl.jaas.config'];
  if (jaas !== null && usesSasl(values)) checkJaas(jaas, profile);
  if (!isClassic) {
    // Under the consumer protocol, assignors and heartbeat timing are configured on the broker.
    rejectEmptyGroupId(values);
    return;
  }
  checkAssignors({ names: values['partition.assignment.strategy'], profile, classPath });
  const { 'heartbeat.interval.ms': heartbeatMs, 'session.timeout.ms': sessionMs } = values;
  if (values['group.id'] === null || heartbeatMs < sessionMs) return;
  throw new ConfigException('Heartbeat must be set lower than the session timeout', 'heartbeat.interval.ms', {
    javaClass: 'java.lang.IllegalArgumentException',
    isWrapped: true,
  });
}

/** Rejects an empty `group.id`. The classic consumer does so from 4.0. */
function rejectEmptyGroupId(values: ConsumerConfig): void {
  if (values['group.id'] !== '') return;
  throw new ConfigException(
    'The configured group.id should not be an empty string or whitespace.',
    'group.id',
    { javaClass: 'org.apache.kafka.common.errors.InvalidGroupIdException', isWrapped: true },
  );
}
