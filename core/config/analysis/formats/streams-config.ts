/**
 * Derives the settings of a Kafka Streams application's producer.
 * @see Kafka 4.3.1's `StreamsConfig.getProducerConfigs` and `ActiveTaskCreator`
 */
import { CLIENT_TABLES } from '../../client/profile-tables.ts';
import { ConfigException } from '../../definition/config-exception.ts';
import type { PropertyEntry } from '../../definition/parse-properties.ts';
import { parseType } from '../../definition/parse-value.ts';
import type { ConfigFinding, PropertyEntryMap } from '../config-findings.ts';
import { hasKey } from '../unknown-key.ts';
import type { PastedConfig } from './pasted-config.ts';

const PRODUCER_PREFIX = 'producer.';
const APPLICATION_ID = 'application.id';
const GUARANTEE = 'processing.guarantee';
const COMMIT_INTERVAL = 'commit.interval.ms';
const TIMEOUT = 'transaction.timeout.ms';
const IN_FLIGHT = 'max.in.flight.requests.per.connection';
const EXACTLY_ONCE = 'exactly_once_v2';
const EXACTLY_ONCE_COMMIT_INTERVAL_MS = 100;
const EXACTLY_ONCE_TIMEOUT_MS = 10_000;
const IN_FLIGHT_MAX = 5;
const SERIALIZER = 'org.apache.kafka.common.serialization.ByteArraySerializer';
const DEFAULTS = { 'linger.ms': '100' };
const EXACTLY_ONCE_DEFAULTS = {
  ...DEFAULTS,
  'delivery.timeout.ms': '2147483647',
  [TIMEOUT]: String(EXACTLY_ONCE_TIMEOUT_MS),
};

/** Returns true for a key that identifies a Kafka Streams configuration. */
export function isStreamsKey(key: string): boolean {
  return key === APPLICATION_ID || key === GUARANTEE;
}

/** Converts the settings of a Streams application to those of its producer, with any error that `StreamsConfig` throws. */
export function deriveStreamsProducer(streams: PastedConfig): PastedConfig {
  const given = new Map(streams.entries.map((entry) => [entry.key, entry]));
  for (const { key, line } of streams.unresolved ?? [])
    if (key !== null) given.set(key, { key, line, value: `\${${key}}` });
  const isExactlyOnce = given.get(GUARANTEE)?.value.trim() === EXACTLY_ONCE;
  const settings = selectProducerSettings(given);
  const fixed = {
    'key.serializer': SERIALIZER,
    'value.serializer': SERIALIZER,
    ...(isExactlyOnce && {
      'enable.idempotence': 'true',
      'transactional.id': `${given.get(APPLICATION_ID)?.value ?? ''}-<process ID>-1`,
    }),
  };
  const findings = [...(streams.findings ?? [])];
  const report = (
    code: ConfigFinding['code'],
    severity: ConfigFinding['severity'],
    keys: string[],
    params = {},
  ) => findings.push({ code, severity, keys, line: settings.get(keys[0] ?? '')?.line ?? null, params });
  for (const [key, value] of Object.entries(fixed)) {
    if ((settings.get(key)?.value.trim() ?? value) !== value) report('streams-ignores', 'warning', [key]);
    settings.delete(key);
  }
  const defaults = Object.entries({ ...(isExactlyOnce ? EXACTLY_ONCE_DEFAULTS : DEFAULTS), ...fixed }).filter(
    ([key]) => !settings.has(key),
  );
  report(
    'streams-defaults',
    'notice',
    defaults.map(([key]) => key),
    {
      values: defaults
        .filter(([, value]) => value !== SERIALIZER)
        .map((pair) => pair.join('='))
        .join(', '),
    },
  );
  report('streams-unchecked', 'notice', []);
  const effectiveKeys = new Map([...settings.values()].map(({ key, source }) => [source, key]));
  return {
    ...streams,
    client: 'producer',
    profile: '4.x',
    entries: [
      ...defaults.map(([key, value]) => ({ key, value, line: 1 })),
      ...[...settings.values()].map(({ key, value, line }) => ({ key, value, line })),
    ],
    unresolved: (streams.unresolved ?? []).flatMap(({ key, line }) => {
      if (key === null || key === GUARANTEE) return { key: null, line };
      if (key === COMMIT_INTERVAL) return { key, line };
      return effectiveKeys.has(key) ? { key: effectiveKeys.get(key) ?? null, line } : [];
    }),
    error: streams.error ?? findStartupError(given, settings, isExactlyOnce),
    findings,
  };
}

/** Returns the producer's settings, each with its key in the input. A `producer.` key overrides an unprefixed one. */
function selectProducerSettings(given: PropertyEntryMap) {
  const settings = new Map<string, PropertyEntry & { readonly source: string }>();
  for (const [source, entry] of given) {
    const isPrefixed = source.startsWith(PRODUCER_PREFIX);
    const key = isPrefixed ? source.slice(PRODUCER_PREFIX.length) : source;
    const applies = isPrefixed
      ? key !== 'bootstrap.servers'
      : hasKey(CLIENT_TABLES.producer['4.x'], key) && !settings.has(key);
    if (applies) settings.set(key, { ...entry, key, source });
  }
  return settings;
}

function findStartupError(
  given: PropertyEntryMap,
  producer: PropertyEntryMap,
  isExactlyOnce: boolean,
): PastedConfig['error'] {
  try {
    validateStreamsConfig(given, isExactlyOnce);
    const inFlight = isExactlyOnce ? readNumber(producer, IN_FLIGHT, 'int') : undefined;
    if (inFlight === undefined || inFlight <= IN_FLIGHT_MAX) return undefined;
    const reason = `Can't exceed ${IN_FLIGHT_MAX} when exactly-once processing is enabled`;
    throw ConfigException.invalidValue(IN_FLIGHT, inFlight, reason);
  } catch (exception) {
    if (!(exception instanceof ConfigException)) throw exception;
    const key = exception.key ?? '';
    return { exception, line: (producer.get(key) ?? given.get(key))?.line ?? null };
  }
}

function readNumber(entries: PropertyEntryMap, key: string, type: 'int' | 'long'): number | undefined {
  const entry = entries.get(key);
  return entry && Number(parseType(key, { type }, entry.value));
}

/** @throws {ConfigException} As the constructor of `StreamsConfig` does. */
function validateStreamsConfig(given: PropertyEntryMap, isExactlyOnce: boolean): void {
  // An input without `bootstrap.servers` is treated as a partial configuration.
  if (given.has('bootstrap.servers') && !given.has(APPLICATION_ID)) {
    const message = `Missing required configuration "${APPLICATION_ID}" which has no default value.`;
    throw new ConfigException(message, APPLICATION_ID);
  }
  const guarantee = given.get(GUARANTEE)?.value.trim() ?? 'at_least_once';
  if (!isExactlyOnce && guarantee !== 'at_least_once')
    throw ConfigException.invalidValue(
      GUARANTEE,
      guarantee,
      `String must be one of: at_least_once, ${EXACTLY_ONCE}`,
    );
  const intervalMs = readNumber(given, COMMIT_INTERVAL, 'long') ?? EXACTLY_ONCE_COMMIT_INTERVAL_MS;
  if (intervalMs < 0)
    throw ConfigException.invalidValue(COMMIT_INTERVAL, intervalMs, 'Value must be at least 0');
  if (!isExactlyOnce) return;
  // Streams ignores an unprefixed timeout here, although the producer uses it.
  const timeoutMs = readNumber(given, PRODUCER_PREFIX + TIMEOUT, 'int') ?? EXACTLY_ONCE_TIMEOUT_MS;
  if (timeoutMs >= intervalMs) return;
  throw new ConfigException(
    `Transaction timeout ${timeoutMs} was set lower than streams commit interval ${intervalMs}. This will cause ongoing transaction always timeout due to inactivity caused by long commit interval. Consider reconfiguring commit interval to match transaction timeout by tuning 'commit.interval.ms' config, or increase the transaction timeout to match commit interval by tuning \`producer.transaction.timeout.ms\` config.`,
    given.has(COMMIT_INTERVAL) ? COMMIT_INTERVAL : PRODUCER_PREFIX + TIMEOUT,
    { javaClass: 'java.lang.IllegalArgumentException' },
  );
}
