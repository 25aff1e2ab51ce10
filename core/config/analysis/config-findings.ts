/** A notice or warning about a client configuration that is valid but may be unintended. */

import type { ClientProfile } from '../client/client-profile.ts';
import type { ProducerConfig } from '../client/producer-config.ts';
import { startsWithBom, stripBom } from '../definition/byte-order-mark.ts';
import type { PropertyEntry } from '../definition/parse-properties.ts';
import { parseHosts } from '../validation/bootstrap-servers.ts';
import { parseLoginModuleName, usesSasl } from '../validation/jaas.ts';
import { getClassRole } from '../validation/known-classes.ts';
import type { ResolvedProducerConfig } from '../validation/resolve-producer-config.ts';

export interface ConfigFinding {
  readonly code:
    | 'order-at-risk'
    | 'duplicates-possible'
    | 'acks-none'
    | 'acks-leader-only'
    | 'idempotence-lost-silently'
    | 'retries-bounded-by-timeout'
    | 'batch-over-request-size'
    | 'buffer-under-batch-size'
    | 'batching-off'
    | 'transaction-timeout-over-broker-max'
    | 'transaction-timeout-unused'
    | 'no-group'
    | 'auto-commit'
    | 'begins-at-end'
    | 'coordinator-decides'
    | 'reads-uncommitted'
    | 'class-not-of-kafka'
    | 'serializer-not-given'
    | 'security-unchecked'
    | 'hosts-unchecked'
    | 'jaas-elsewhere'
    | 'jaas-untried'
    | 'byte-order-mark'
    | 'given-twice'
    | 'spaces-at-end';
  readonly severity: 'notice' | 'warning';
  /** The settings involved. */
  readonly keys: readonly string[];
  /** The 1-based line in the properties text, or null if none of the keys is set. */
  readonly line: number | null;
  readonly params: { readonly [name: string]: string };
}

/** The broker's default `transaction.max.timeout.ms`. */
const TRANSACTION_TIMEOUT_MAX_MS = 900_000;
const IN_FLIGHT = 'max.in.flight.requests.per.connection';

/** A finding without its line number and severity. */
export type PartialFinding = Omit<ConfigFinding, 'line' | 'severity'>;
/** The effective (last) entry for each key. */
export type PropertyEntryMap = ReadonlyMap<string, PropertyEntry>;

/** Creates a finding about the specified keys. */
export const createFinding = (
  code: ConfigFinding['code'],
  keys: readonly string[],
  params: ConfigFinding['params'] = {},
): PartialFinding => ({ code, keys, params });

export interface TextContext {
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
  const linesByKey = new Map<string, number[]>();
  for (const { key, line } of entries) {
    const lines = linesByKey.get(key);
    if (lines === undefined) linesByKey.set(key, [line]);
    else lines.push(line);
  }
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
    const lines = linesByKey.get(key) ?? [];
    if (lines.length > 1) {
      findings.push(
        completeFinding(
          createFinding('given-twice', [key], { lines: lines.join(', '), line: String(line) }),
          entriesByKey,
        ),
      );
    }
    if (/[ \t\f]$/.test(value))
      findings.push(completeFinding(createFinding('spaces-at-end', [key]), entriesByKey));
  }
  for (const key of serializers) {
    if (entriesByKey.has(key)) continue;
    const message =
      profile === '2.x'
        ? `Missing required configuration "${key}" which has no default value.`
        : `Invalid value null for configuration ${key}: must be non-null.`;
    findings.push(
      completeFinding(createFinding('serializer-not-given', [key], { key, sentence: message }), entriesByKey),
    );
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

const WARNINGS: ReadonlySet<ConfigFinding['code']> = new Set([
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
export function completeFinding(finding: PartialFinding, entriesByKey: PropertyEntryMap): ConfigFinding {
  const lines = finding.keys.map((key) => entriesByKey.get(key)?.line).filter((line) => line !== undefined);
  return {
    ...finding,
    severity: WARNINGS.has(finding.code) ? 'warning' : 'notice',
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
    if (values[IN_FLIGHT] > 1) {
      findings.push(
        createFinding('order-at-risk', [IN_FLIGHT, 'retries'], { inFlight: String(values[IN_FLIGHT]) }),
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

const CLASSES = [
  'key.serializer',
  'value.serializer',
  'partitioner.class',
  'ssl.engine.factory.class',
] as const;
const CLASS_LISTS = ['interceptor.classes', 'metric.reporters'] as const;

interface NamedClass {
  readonly key: string;
  readonly name: string;
  /** The Java client's error message if the class is not on the classpath. */
  readonly sentence: string;
  readonly profile: ClientProfile;
}

/** Reports a class that does not ship with Kafka and must be added to the classpath. */
export function lintClass({ key, name, sentence: message, profile }: NamedClass): readonly PartialFinding[] {
  if (name === '' || getClassRole(name, profile) !== undefined) return [];
  return [createFinding('class-not-of-kafka', [key], { class: name, sentence: message })];
}

function lintClasses(values: ProducerConfig, profile: ClientProfile): readonly PartialFinding[] {
  const findings: PartialFinding[] = [];
  const check = (key: string, name: string, message: string): void =>
    void findings.push(...lintClass({ key, name, sentence: message, profile }));
  for (const key of CLASSES) {
    const name = values[key] ?? '';
    check(key, name, `Invalid value ${name} for configuration ${key}: Class ${name} could not be found.`);
  }
  for (const key of CLASS_LISTS) {
    for (const name of values[key]) check(key, name, `Class ${name} cannot be found`);
  }
  return findings;
}

const JAAS = 'sasl.jaas.config';

/** Reports security settings that cannot be verified without connecting, such as credentials and certificates. */
export function lintSecurity(
  values: Pick<ProducerConfig, 'security.protocol' | 'sasl.jaas.config'>,
): readonly PartialFinding[] {
  const protocol = values['security.protocol'];
  if (protocol.toUpperCase() === 'PLAINTEXT') return [];
  const unchecked = createFinding('security-unchecked', ['security.protocol'], { protocol });
  if (!usesSasl(values)) return [unchecked];
  const text = values[JAAS];
  if (text === null) {
    const message =
      "Could not find a 'KafkaClient' entry in the JAAS configuration. System property 'java.security.auth.login.config' is not set";
    return [createFinding('jaas-elsewhere', [JAAS], { sentence: message }), unchecked];
  }
  return [createFinding('jaas-untried', [JAAS], { module: parseLoginModuleName(text) }), unchecked];
}

/** Matches hosts that need no DNS lookup: IP literals and `localhost`. */
const LITERAL_HOST = /^(?:[0-9.]+|[0-9a-fA-F:]*:[0-9a-fA-F:.]*(?:%.*)?|localhost|)$/;

/** Reports bootstrap host names whose DNS resolution is not verified. */
export function lintBootstrapHosts(
  values: Pick<ProducerConfig, 'bootstrap.servers'>,
): readonly PartialFinding[] {
  const key = 'bootstrap.servers';
  const names = parseHosts(values[key]).filter((host) => !LITERAL_HOST.test(host));
  if (names.length === 0) return [];
  const message = `No resolvable bootstrap urls given in ${key}`;
  return [
    createFinding('hosts-unchecked', [key], { hosts: [...new Set(names)].join(', '), sentence: message }),
  ];
}
