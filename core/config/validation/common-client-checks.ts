/**
 * Cross-setting validation shared by all Java clients.
 * @see Kafka's `CommonClientConfigs`
 */
import type { ClientProfile } from '../client/client-profile.ts';
import { ConfigException } from '../definition/config-exception.ts';
import type { ConfigNote, NullableRawConfig } from '../definition/raw-config.ts';

type NoteLogger = (note: ConfigNote) => void;

interface BackoffConfig {
  readonly 'reconnect.backoff.ms': number;
  readonly 'retry.backoff.ms': number;
  readonly 'retry.backoff.max.ms': number;
  readonly 'socket.connection.setup.timeout.ms': number;
  readonly 'socket.connection.setup.timeout.max.ms': number;
}

/**
 * Returns an override that disables exponential backoff if `reconnect.backoff.ms` is set without
 * `reconnect.backoff.max.ms`.
 */
export function getReconnectBackoffOverride(
  values: BackoffConfig,
  rawConfig: NullableRawConfig,
  profile: ClientProfile,
  note: NoteLogger,
): { readonly 'reconnect.backoff.max.ms'?: number } {
  if (!('reconnect.backoff.ms' in rawConfig) || 'reconnect.backoff.max.ms' in rawConfig) return {};
  // 2.x logs this only at debug level.
  if (profile !== '2.x') {
    note({
      level: 'warn',
      sentence:
        'Disabling exponential reconnect backoff because reconnect.backoff.ms is set, but reconnect.backoff.max.ms is not.',
      keys: ['reconnect.backoff.ms', 'reconnect.backoff.max.ms'],
    });
  }
  return { 'reconnect.backoff.max.ms': values['reconnect.backoff.ms'] };
}

/** Warns if the initial retry backoff or connection setup timeout exceeds its maximum. */
export function warnIfBackoffExceedsMax(
  values: BackoffConfig,
  profile: ClientProfile,
  note: NoteLogger,
): void {
  if (profile === '2.x') return;
  const compare = (initial: keyof BackoffConfig, max: keyof BackoffConfig, label: string): void => {
    if (values[initial] <= values[max]) return;
    note({
      level: 'warn',
      sentence:
        `Configuration '${initial}' with value '${values[initial]}' is greater than configuration '${max}' with value ` +
        `'${values[max]}'. A static ${label} with value '${values[max]}' will be applied.`,
      keys: [initial, max],
    });
  };
  compare('retry.backoff.ms', 'retry.backoff.max.ms', 'backoff');
  compare(
    'socket.connection.setup.timeout.ms',
    'socket.connection.setup.timeout.max.ms',
    'connection setup timeout',
  );
}

/**
 * Checks that `sasl.mechanism` is set when SASL is enabled.
 * @throws {ConfigException} If it is null or empty (3.x and later).
 */
export function checkSaslMechanism(
  values: { readonly 'security.protocol': string; readonly 'sasl.mechanism': string | null },
  profile: ClientProfile,
): void {
  if (profile === '2.x' || !values['security.protocol'].toUpperCase().startsWith('SASL')) return;
  if (values['sasl.mechanism'] !== '' && values['sasl.mechanism'] !== null) return;
  throw ConfigException.invalidValue(
    'sasl.mechanism',
    null,
    'When the security.protocol configuration enables SASL, mechanism must be non-null and non-empty string.',
  );
}

const SECURITY_PROTOCOLS = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'];

/**
 * Checks `security.protocol` for 2.x, which parses any string and fails later in the client constructor.
 * @throws {ConfigException} If the protocol is unknown.
 */
export function checkSecurityProtocolBefore3(values: { readonly 'security.protocol': string }): void {
  const protocol = values['security.protocol'].toUpperCase();
  if (SECURITY_PROTOCOLS.includes(protocol)) return;
  const message = `No enum constant org.apache.kafka.common.security.auth.SecurityProtocol.${protocol}`;
  throw new ConfigException(message, 'security.protocol', {
    javaClass: 'java.lang.IllegalArgumentException',
    isWrapped: true,
  });
}

/** Creates the NullPointerException that 3.9.1 throws while cleaning up after an invalid `metric.reporters` class. */
export function createMetricReporterError3x(isWrapped: false | 'by-delegate'): ConfigException {
  return new ConfigException(
    'Cannot invoke "java.util.Optional.ifPresent(java.util.function.Consumer)" because "this.clientTelemetryReporter" is null',
    'metric.reporters',
    { javaClass: 'java.lang.NullPointerException', isWrapped },
  );
}
