import type { ClientProfile } from '../client/client-profile.ts';
import type { ConsumerConfig } from '../client/consumer-config.ts';
import type { ProducerConfig } from '../client/producer-config.ts';
import { type PropertyEntry, startsWithBom, stripBom } from '../definition/parse-properties.ts';
import { getClassRole } from '../validation/class-checks.ts';
import { parseHosts } from '../validation/common-client-checks.ts';
import { parseLoginModuleName, usesSasl } from '../validation/jaas.ts';
import type { ResolvedProducerConfig } from '../validation/resolve-producer-config.ts';
import type { analysisMessage } from './analysis-messages.ts';

type CodeOfKey<Key> = Key extends `doctor.finding.${infer Code}` ? Code : never;

/** A notable effect of a configuration that the Java client does not report. Each has a template in `analysisMessage`. */
type ConfigFindingCode = CodeOfKey<keyof typeof analysisMessage.templates>;

/** A notice or warning about a client configuration that is valid but may be unintended. */
export type ConfigFinding = {
  readonly code: ConfigFindingCode;
  readonly severity: 'notice' | 'warning';
  /** The settings involved. */
  readonly keys: readonly string[];
  /** The 1-based line in the properties text, or null if none of the keys is set. */
  readonly line: number | null;
  readonly params: { readonly [name: string]: string };
};

/** The broker's default `transaction.max.timeout.ms`. */
const TRANSACTION_TIMEOUT_MAX_MS = 900_000;
const IN_FLIGHT_KEY = 'max.in.flight.requests.per.connection';

/** A finding without its line number and severity. */
type PartialFinding = Omit<ConfigFinding, 'line' | 'severity'>;
/** The effective (last) entry for each key. */
export type PropertyEntryMap = ReadonlyMap<string, PropertyEntry>;

/** Creates a finding about the specified keys. */
const createFinding = (
  code: ConfigFindingCode,
  keys: readonly string[],
  params: ConfigFinding['params'] = {},
): PartialFinding => ({ code, keys, params });

interface TextContext {
  readonly profile: ClientProfile;
  readonly given: PropertyEntryMap;
  /** Serializer or deserializer keys, which can be omitted if instances are passed to the constructor. */
  readonly serializers: readonly string[];
}

/** Checks properties text for a byte order mark, duplicate keys, trailing whitespace and missing serializers. */
export function lintPropertiesText(
  entries: readonly PropertyEntry[],
  { profile, given: entriesByKey, serializers }: TextContext,
): readonly ConfigFinding[] {
  const findings: ConfigFinding[] = [];
  const add = (finding: PartialFinding): void => void findings.push(completeFinding(finding, entriesByKey));
  const duplicates = Map.groupBy(entries, ({ key }) => key);
  const [first] = entries;
  if (first !== undefined && startsWithBom(first.key)) {
    findings.push({
      ...completeFinding(
        createFinding('byte-order-mark', [first.key], { key: stripBom(first.key) }),
        entriesByKey,
      ),
      line: first.line,
    });
  }
  for (const [key, { value, line }] of entriesByKey) {
    const lines = duplicates.get(key)?.map((entry) => entry.line) ?? [];
    if (lines.length > 1) {
      add(createFinding('given-twice', [key], { lines: lines.join(', '), line: String(line) }));
    }
    if (/[ \t\f]$/.test(value)) add(createFinding('spaces-at-end', [key]));
  }
  for (const key of serializers) {
    if (entriesByKey.has(key)) continue;
    const message =
      profile === '2.x'
        ? `Missing required configuration "${key}" which has no default value.`
        : `Invalid value null for configuration ${key}: must be non-null.`;
    add(createFinding('serializer-not-given', [key], { key, sentence: message }));
  }
  return findings;
}

/** Returns the findings for a valid producer configuration. */
export function lintProducerConfig(
  resolved: ResolvedProducerConfig,
  profile: ClientProfile,
  entriesByKey: PropertyEntryMap,
): readonly ConfigFinding[] {
  const { values } = resolved;
  return [
    ...lintGuarantees(resolved, entriesByKey),
    ...lintSizes(values),
    ...lintTransactions(values, entriesByKey),
    ...lintClasses(values, profile),
    ...lintSecurity(values),
    ...lintBootstrapHosts(values),
  ].map((finding) => completeFinding(finding, entriesByKey));
}

const WARNING_CODES: ReadonlySet<ConfigFindingCode> = new Set([
  'order-at-risk',
  'duplicates-possible',
  'acks-none',
  'acks-leader-only',
  'idempotence-lost-silently',
  'batch-over-request-size',
  'buffer-under-batch-size',
  'transaction-timeout-over-broker-max',
  'given-twice',
  'byte-order-mark',
]);

/** Adds the severity and line number to a finding. */
function completeFinding(finding: PartialFinding, entriesByKey: PropertyEntryMap): ConfigFinding {
  const lines = finding.keys.map((key) => entriesByKey.get(key)?.line).filter((line) => line !== undefined);
  return {
    ...finding,
    severity: WARNING_CODES.has(finding.code) ? 'warning' : 'notice',
    line: lines[0] ?? null,
  };
}

function lintGuarantees(
  { values, idempotence }: ResolvedProducerConfig,
  entriesByKey: PropertyEntryMap,
): readonly PartialFinding[] {
  const findings: PartialFinding[] = [];
  const retries = String(values.retries);
  if (idempotence.reason === 'disabled') {
    findings.push(
      createFinding('idempotence-lost-silently', idempotence.because, {
        because: idempotence.because.join(', '),
      }),
    );
  }
  if (!idempotence.isOn && values.retries > 0 && values.acks !== '0') {
    if (values[IN_FLIGHT_KEY] > 1) {
      findings.push(
        createFinding('order-at-risk', [IN_FLIGHT_KEY, 'retries'], {
          inFlight: String(values[IN_FLIGHT_KEY]),
        }),
      );
    }
    findings.push(createFinding('duplicates-possible', ['retries', 'enable.idempotence'], { retries }));
  }
  if (values.acks === '0') findings.push(createFinding('acks-none', ['acks']));
  if (values.acks === '1') findings.push(createFinding('acks-leader-only', ['acks']));
  if (entriesByKey.has('retries') && values.retries > 0) {
    const deliveryTimeoutMs = String(values['delivery.timeout.ms']);
    findings.push(
      createFinding('retries-bounded-by-timeout', ['retries', 'delivery.timeout.ms'], {
        retries,
        deliveryTimeoutMs,
      }),
    );
  }
  return findings;
}

function lintSizes(values: ProducerConfig): readonly PartialFinding[] {
  const findings: PartialFinding[] = [];
  const batchSize = values['batch.size'];
  const maxRequestSize = values['max.request.size'];
  const bufferMemory = values['buffer.memory'];
  if (batchSize === 0) findings.push(createFinding('batching-off', ['batch.size']));
  if (batchSize > maxRequestSize) {
    const params = { batchSize: String(batchSize), maxRequestSize: String(maxRequestSize) };
    findings.push(createFinding('batch-over-request-size', ['batch.size', 'max.request.size'], params));
  }
  if (bufferMemory < batchSize) {
    const params = { batchSize: String(batchSize), bufferMemory: String(bufferMemory) };
    findings.push(createFinding('buffer-under-batch-size', ['buffer.memory', 'batch.size'], params));
  }
  return findings;
}

function lintTransactions(values: ProducerConfig, entriesByKey: PropertyEntryMap): readonly PartialFinding[] {
  const key = 'transaction.timeout.ms';
  if (values['transactional.id'] === null)
    return entriesByKey.has(key) ? [createFinding('transaction-timeout-unused', [key])] : [];
  const timeoutMs = values[key];
  return timeoutMs > TRANSACTION_TIMEOUT_MAX_MS
    ? [createFinding('transaction-timeout-over-broker-max', [key], { timeoutMs: String(timeoutMs) })]
    : [];
}

const CLASS_KEYS = [
  'key.serializer',
  'value.serializer',
  'key.deserializer',
  'value.deserializer',
  'partitioner.class',
  'ssl.engine.factory.class',
  'interceptor.classes',
  'metric.reporters',
  'partition.assignment.strategy',
] as const;

/** Reports classes that do not ship with Kafka, with the Java client's error if they are not on the classpath. */
function lintClasses(
  values: Partial<Pick<ProducerConfig & ConsumerConfig, (typeof CLASS_KEYS)[number]>>,
  profile: ClientProfile,
): readonly PartialFinding[] {
  return CLASS_KEYS.flatMap((key) => {
    const value = values[key] ?? [];
    const formatError = (name: string): string => {
      if (key === 'partition.assignment.strategy') return `${name} ClassNotFoundException exception occurred`;
      if (typeof value !== 'string') return `Class ${name} cannot be found`;
      return `Invalid value ${name} for configuration ${key}: Class ${name} could not be found.`;
    };
    return [value]
      .flat()
      .filter((name) => name !== '' && getClassRole(name, profile) === undefined)
      .map((name) =>
        createFinding('class-not-of-kafka', [key], { class: name, sentence: formatError(name) }),
      );
  });
}

const JAAS_KEY = 'sasl.jaas.config';

/** Reports security settings that cannot be verified without connecting, such as credentials and certificates. */
function lintSecurity(
  values: Pick<ProducerConfig, 'security.protocol' | 'sasl.jaas.config'>,
): readonly PartialFinding[] {
  const protocol = values['security.protocol'];
  if (protocol.toUpperCase() === 'PLAINTEXT') return [];
  const unchecked = createFinding('security-unchecked', ['security.protocol'], { protocol });
  if (!usesSasl(values)) return [unchecked];
  const text = values[JAAS_KEY];
  if (text === null) {
    const message =
      "Could not find a 'KafkaClient' entry in the JAAS configuration. System property 'java.security.auth.login.config' is not set";
    return [createFinding('jaas-elsewhere', [JAAS_KEY], { sentence: message }), unchecked];
  }
  return [createFinding('jaas-untried', [JAAS_KEY], { module: parseLoginModuleName(text) }), unchecked];
}

/** Matches hosts that need no DNS lookup: IP literals and `localhost`. */
const LITERAL_HOST = /^(?:[0-9.]+|[0-9a-fA-F:]*:[0-9a-fA-F:.]*(?:%.*)?|localhost|)$/;

/** Reports bootstrap host names whose DNS resolution is not verified. */
function lintBootstrapHosts(values: Pick<ProducerConfig, 'bootstrap.servers'>): readonly PartialFinding[] {
  const key = 'bootstrap.servers';
  const names = parseHosts(values[key]).filter((host) => !LITERAL_HOST.test(host));
  if (names.length === 0) return [];
  const message = `No resolvable bootstrap urls given in ${key}`;
  return [
    createFinding('hosts-unchecked', [key], { hosts: [...new Set(names)].join(', '), sentence: message }),
  ];
}

/** Returns the findings for a valid consumer configuration. */
export function lintConsumerConfig(
  values: ConsumerConfig,
  profile: ClientProfile,
  entriesByKey: PropertyEntryMap,
): readonly ConfigFinding[] {
  return [
    ...lintGroup(values),
    ...lintIsolationLevel(values),
    ...lintClasses(values, profile),
    ...lintSecurity(values),
    ...lintBootstrapHosts(values),
  ].map((finding) => completeFinding(finding, entriesByKey));
}

function lintGroup(values: ConsumerConfig): readonly PartialFinding[] {
  if (values['group.id'] === null) return [createFinding('no-group', ['group.id'])];
  const findings: PartialFinding[] = [];
  if (values['enable.auto.commit']) {
    const keys = ['enable.auto.commit', 'auto.commit.interval.ms'];
    findings.push(
      createFinding('auto-commit', keys, { intervalMs: String(values['auto.commit.interval.ms']) }),
    );
  }
  if (values['auto.offset.reset'] === 'latest')
    findings.push(createFinding('begins-at-end', ['auto.offset.reset']));
  if (values['group.protocol'].toUpperCase() === 'CONSUMER')
    findings.push(createFinding('coordinator-decides', ['group.protocol']));
  return findings;
}

function lintIsolationLevel(values: ConsumerConfig): readonly PartialFinding[] {
  return values['isolation.level'] === 'read_uncommitted'
    ? [createFinding('reads-uncommitted', ['isolation.level'])]
    : [];
}
