import type { Mutable } from '#core/base/mutable.ts';
import type { ProducerConfig } from '../client/producer-config.ts';
import { PRODUCER_TABLES } from '../client/profile-tables.ts';
import { ConfigException } from '../definition/config-exception.ts';
import type { ConfigNote, NullableRawConfig } from '../definition/raw-config.ts';
import { type ClassRole, checkInstances, checkSerdeBefore3 } from './class-checks.ts';
import type { NoteLogger, ResolveOptions } from './common-client-checks.ts';
import {
  checkSecurityProtocolBefore3,
  createMetricReporterError3x,
  parseClientConfig,
  validateBootstrapServers,
} from './common-client-checks.ts';
import {
  checkInFlightBefore3,
  type IdempotenceStatus,
  resolveIdempotenceBefore3,
  resolveIdempotenceSince3,
} from './idempotence.ts';
import { checkJaas, usesSasl } from './jaas.ts';

/**
 * A validated producer configuration. `acks` is '-1', '0' or '1', and `enable.idempotence` holds its effective value.
 */
export interface ResolvedProducerConfig {
  readonly values: ProducerConfig;
  readonly idempotence: IdempotenceStatus;
  readonly notes: readonly ConfigNote[];
}

const SERIALIZERS = ['key.serializer', 'value.serializer'] as const;
const INT_MAX = 2 ** 31 - 1;
const CODECS = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];
const ILLEGAL_ARGUMENT = 'java.lang.IllegalArgumentException';

/**
 * Parses and validates a producer configuration in the same order as Java, so that the same error is reported first.
 * @throws {ConfigException} If the Java producer could not be constructed.
 * @see Kafka's `ProducerConfig`, `KafkaProducer` (2.8.2, 3.9.1, 4.3.1)
 */
export function resolveProducerConfig(
  rawConfig: NullableRawConfig,
  options: ResolveOptions,
): ResolvedProducerConfig {
  const { profile } = options;
  const notes: ConfigNote[] = [];
  const note = (entry: ConfigNote): void => {
    notes.push(entry);
  };
  const values = parseClientConfig(PRODUCER_TABLES[profile], SERIALIZERS, rawConfig, options, note);
  values.acks = values.acks === 'all' ? '-1' : values.acks;
  const resolveIdempotence = profile === '2.x' ? resolveIdempotenceBefore3 : resolveIdempotenceSince3;
  const idempotence = resolveIdempotence({ profile, given: rawConfig, values, note });
  values['enable.idempotence'] = idempotence.isOn;
  if (profile === '2.x') overrideBefore3(values, rawConfig, idempotence, note);
  checkTwoPhaseCommit(values, rawConfig);
  runConstructorChecks(values, rawConfig, options, note);
  return { values, idempotence, notes };
}

/**
 * Returns the configured `client.id`, or generates one from the transactional ID or the per-process producer number.
 */
export function resolveProducerClientId(
  rawConfig: NullableRawConfig,
  values: ProducerConfig,
  number: number,
): string {
  return 'client.id' in rawConfig ? values['client.id'] : `producer-${values['transactional.id'] ?? number}`;
}

function overrideBefore3(
  values: Mutable<ProducerConfig>,
  rawConfig: NullableRawConfig,
  idempotence: IdempotenceStatus,
  note: NoteLogger,
): void {
  values['retry.backoff.max.ms'] = values['retry.backoff.ms'];
  if (!idempotence.isOn) return;
  if (idempotence.reason === 'transactional-id') {
    note({
      level: 'info',
      sentence: 'Overriding the default enable.idempotence to true since transactional.id is specified.',
      keys: ['enable.idempotence', 'transactional.id'],
    });
  }
  values.acks = '-1';
  if ('acks' in rawConfig) return;
  note({
    level: 'info',
    sentence: 'Overriding the default acks to all since idempotence is enabled.',
    keys: ['acks', 'enable.idempotence'],
  });
}

function checkTwoPhaseCommit(values: ProducerConfig, rawConfig: NullableRawConfig): void {
  if (!values['transaction.two.phase.commit.enable'] || !('transaction.timeout.ms' in rawConfig)) return;
  throw new ConfigException(
    'Cannot set transaction.timeout.ms when transaction.two.phase.commit.enable is set to true. ' +
      'Transactions will not expire with two-phase commit enabled.',
    'transaction.timeout.ms',
  );
}

const PLUGIN_CLASSES: readonly (readonly [key: keyof ProducerConfig, role: ClassRole])[] = [
  ['metric.reporters', 'org.apache.kafka.common.metrics.MetricsReporter'],
  ['partitioner.class', 'org.apache.kafka.clients.producer.Partitioner'],
  ['key.serializer', 'org.apache.kafka.common.serialization.Serializer'],
  ['value.serializer', 'org.apache.kafka.common.serialization.Serializer'],
  ['interceptor.classes', 'org.apache.kafka.clients.producer.ProducerInterceptor'],
];

/** Runs the checks that Java performs in the `KafkaProducer` constructor. */
function runConstructorChecks(
  values: Mutable<ProducerConfig>,
  rawConfig: NullableRawConfig,
  options: ResolveOptions,
  note: NoteLogger,
): void {
  const { profile, classPath } = options;
  for (const [key, role] of PLUGIN_CLASSES) {
    if (!options.callerProvides.includes('serdes')) checkSerdeBefore3(key, values, 'Serializer');
    const names = values[key] as string | readonly string[] | null;
    try {
      checkInstances({ key, names, role, profile, classPath });
    } catch (error) {
      throw key === 'metric.reporters' && profile === '3.x' ? createMetricReporterError3x(false) : error;
    }
  }
  const codec = values['compression.type'];
  if (!CODECS.includes(codec))
    throw createIllegalArgumentError('compression.type', `Unknown compression name: ${codec}`);
  values['delivery.timeout.ms'] = resolveDeliveryTimeoutMs(values, 'delivery.timeout.ms' in rawConfig, note);
  if (!options.callerProvides.includes('addresses'))
    validateBootstrapServers(values['bootstrap.servers'], profile);
  if (profile === '2.x') checkSenderBefore3(values);
  const jaas = values['sasl.jaas.config'];
  if (jaas !== null && usesSasl(values)) checkJaas(jaas, profile);
}

function checkSenderBefore3(values: ProducerConfig): void {
  checkInFlightBefore3(values);
  checkSecurityProtocolBefore3(values);
}

function createIllegalArgumentError(key: string, message: string): ConfigException {
  return new ConfigException(message, key, { javaClass: ILLEGAL_ARGUMENT, isWrapped: true });
}

function resolveDeliveryTimeoutMs(values: ProducerConfig, isExplicit: boolean, note: NoteLogger): number {
  const timeoutMs = values['delivery.timeout.ms'];
  const lingerMs = Math.min(values['linger.ms'], INT_MAX);
  const minimumMs = Math.min(lingerMs + values['request.timeout.ms'], INT_MAX);
  if (timeoutMs >= minimumMs) return timeoutMs;
  const rule = 'delivery.timeout.ms should be equal to or larger than linger.ms + request.timeout.ms';
  if (isExplicit) throw new ConfigException(rule, 'delivery.timeout.ms', { isWrapped: true });
  note({
    level: 'warn',
    sentence: `${rule}. Setting it to ${minimumMs}.`,
    keys: ['delivery.timeout.ms', 'linger.ms', 'request.timeout.ms'],
  });
  return minimumMs;
}
