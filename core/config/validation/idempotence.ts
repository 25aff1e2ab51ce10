/**
 * Determines whether a producer is idempotent. A conflicting setting is an error if idempotence was enabled explicitly,
 * and otherwise disables it. The rules changed in 3.0 and 4.0.
 * @see Kafka's `ProducerConfig.postProcessAndValidateIdempotenceConfigs`, and `maybeOverrideAcksAndRetries` before 3.0
 */
import type { ClientProfile } from '../client/client-profile.ts';
import type { ProducerConfig } from '../client/producer-config.ts';
import { ConfigException } from '../definition/config-exception.ts';
import type { ConfigNote, NullableRawConfig } from '../definition/raw-config.ts';

/** Whether idempotence is enabled, and why. */
export type IdempotenceStatus = {
  readonly isOn: boolean;
  /**
   * `transactional-id`: implied by `transactional.id` (2.x only). `disabled`: implicitly turned off by the keys in
   * `because`.
   */
  readonly reason: 'given' | 'default' | 'default-off' | 'given-off' | 'transactional-id' | 'disabled';
  readonly because: readonly string[];
};

/** With more in-flight requests, the broker could not detect every duplicate batch. */
const MAX_IN_FLIGHT = 5;
const IN_FLIGHT_KEY = 'max.in.flight.requests.per.connection';
const RETRIES_MESSAGE = 'Must set retries to non-zero when using the idempotent producer.';
const ACKS_MESSAGE =
  'Must set acks to all in order to use the idempotent producer. Otherwise we cannot guarantee idempotence.';
const TRANSACTIONS_MESSAGE = 'Cannot set a transactional.id without also enabling idempotence.';
const IN_FLIGHT_MESSAGE = `Must set ${IN_FLIGHT_KEY} to at most 5 to use the idempotent producer.`;

/** The input to idempotence resolution. `values.acks` is already normalised to '-1', '0' or '1'. */
interface IdempotenceInput {
  readonly profile: ClientProfile;
  readonly given: NullableRawConfig;
  readonly values: ProducerConfig;
  readonly note: (note: ConfigNote) => void;
}

/**
 * Resolves idempotence for 3.x and 4.x, where it is enabled by default.
 * @throws {ConfigException} If a conflict cannot be resolved by disabling idempotence.
 */
export function resolveIdempotenceSince3(input: IdempotenceInput): IdempotenceStatus {
  const { given: rawConfig, values, note } = input;
  const isExplicit = 'enable.idempotence' in rawConfig;
  const isRequested = values['enable.idempotence'];
  const conflicts = isRequested ? findConflicts(input) : [];
  // Java throws on the first conflict in this order.
  const fatal = conflicts.find(({ isAlwaysAnError }) => isExplicit || isAlwaysAnError);
  if (fatal !== undefined) throw new ConfigException(fatal.error, fatal.key);
  for (const { level, log, key } of conflicts) note({ level, sentence: log, keys: [key] });
  const isOn = isRequested && conflicts.length === 0;
  if (!isOn && 'transactional.id' in rawConfig)
    throw new ConfigException(TRANSACTIONS_MESSAGE, 'transactional.id');
  if (conflicts.length > 0) return { isOn, reason: 'disabled', because: conflicts.map(({ key }) => key) };
  if (isExplicit) return { isOn, reason: isOn ? 'given' : 'given-off', because: ['enable.idempotence'] };
  return { isOn, reason: isOn ? 'default' : 'default-off', because: [] };
}

interface Conflict {
  readonly key: string;
  /** The error message if idempotence was enabled explicitly. */
  readonly error: string;
  readonly isAlwaysAnError?: boolean;
  /** The log message if idempotence was enabled only by default. */
  readonly log: string;
  readonly level: ConfigNote['level'];
}

function findConflicts({ profile, values }: IdempotenceInput): readonly Conflict[] {
  const conflicts: Conflict[] = [];
  if (values.retries === 0) {
    conflicts.push({
      key: 'retries',
      error: RETRIES_MESSAGE,
      log: 'Idempotence will be disabled because retries is set to 0.',
      level: 'info',
    });
  }
  if (values.acks !== '-1') {
    conflicts.push({
      key: 'acks',
      error: ACKS_MESSAGE,
      log: `Idempotence will be disabled because acks is set to ${values.acks}, not set to 'all'.`,
      level: 'info',
    });
  }
  const inFlight = values[IN_FLIGHT_KEY];
  if (inFlight > MAX_IN_FLIGHT) {
    conflicts.push({
      key: IN_FLIGHT_KEY,
      error:
        profile === '4.x'
          ? `To use the idempotent producer, ${IN_FLIGHT_KEY} must be set to at most 5. Current value is ${inFlight}.`
          : IN_FLIGHT_MESSAGE,
      isAlwaysAnError: profile === '4.x',
      log:
        `Idempotence will be disabled because ${IN_FLIGHT_KEY} is set to ${inFlight}, which is greater than 5. ` +
        'Please note that in v4.0.0 and onward, this will become an error.',
      level: 'warn',
    });
  }
  return conflicts;
}

/**
 * Resolves idempotence for 2.x, where it is off unless enabled explicitly or by `transactional.id`.
 * @throws {ConfigException} If an explicit setting conflicts with it.
 */
export function resolveIdempotenceBefore3({ given: rawConfig, values }: IdempotenceInput): IdempotenceStatus {
  const isExplicit = 'enable.idempotence' in rawConfig;
  const isTransactional = 'transactional.id' in rawConfig;
  const isRequested = isExplicit && values['enable.idempotence'];
  if (isExplicit && !isRequested && isTransactional)
    throw new ConfigException(TRANSACTIONS_MESSAGE, 'transactional.id');
  if (!isRequested && !isTransactional) {
    return { isOn: false, reason: isExplicit ? 'given-off' : 'default-off', because: [] };
  }
  if (values.retries === 0) throw new ConfigException(RETRIES_MESSAGE, 'retries');
  if ('acks' in rawConfig && values.acks !== '-1') throw new ConfigException(ACKS_MESSAGE, 'acks');
  return isRequested
    ? { isOn: true, reason: 'given', because: ['enable.idempotence'] }
    : { isOn: true, reason: 'transactional-id', because: ['transactional.id'] };
}

/**
 * Checks the in-flight request limit, which 2.x validates late, in the producer constructor.
 * @throws {ConfigException} If an idempotent producer allows more than 5.
 */
export function checkInFlightBefore3(values: ProducerConfig): void {
  if (values['enable.idempotence'] && values[IN_FLIGHT_KEY] > MAX_IN_FLIGHT) {
    throw new ConfigException(IN_FLIGHT_MESSAGE, IN_FLIGHT_KEY, { isWrapped: true });
  }
}
