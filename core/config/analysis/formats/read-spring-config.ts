/**
 * Converts `spring.kafka.*` properties to the settings that Spring Boot 3 passes to its clients.
 * @see Spring Boot's `KafkaProperties`; Spring Kafka's `DefaultKafkaProducerFactory`
 */
import { getOwn } from '#core/base/get-own.ts';
import { type PropertyEntry, parseProperties } from '../../definition/parse-properties.ts';
import type { ConfigFinding } from '../config-findings.ts';
import { isTopicName } from '../unknown-key.ts';
import { flattenYaml, type SpringProperty } from './flatten-yaml.ts';
import type { AnalyzedClientType, ConfigSelection, PastedConfig } from './pasted-config.ts';
import {
  KAFKA_PREFIX,
  type ResolvedProperty,
  resolveSpringEnvironment,
  type SpringEnvironment,
  toCanonicalKey,
} from './spring-environment.ts';
import { isAboutKafka, isPlainKey, toUnread } from './unread-input.ts';

/** Returns null for a value whose conversion is not emulated. */
type Convert = (value: string) => string | null;

const createUnitConverter =
  (factors: { readonly [unit: string]: number }): Convert =>
  (value) => {
    const [, amount, unit = ''] = /^(-?\d+) ?([a-zA-Z]*)$/.exec(value) ?? [];
    const factor = unit === '' ? 1 : getOwn(factors, unit);
    return amount === undefined || factor === undefined ? null : String(Number(amount) * factor);
  };
const toBytes = createUnitConverter({ B: 1, KB: 2 ** 10, MB: 2 ** 20, GB: 2 ** 30 });
const toMilliseconds = createUnitConverter({ ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 });
const accept =
  (pattern: RegExp): Convert =>
  (value) =>
    pattern.test(value) ? value : null;
const toInteger = accept(/^-?\d+$/);

/** Maps a Spring property to a Kafka key. `name` is the Spring name, needed unless it is the key with hyphens. */
type Binding = readonly [key: string, options?: { readonly name?: string; readonly convert?: Convert }];

const COMMON_BINDINGS: readonly Binding[] = [
  ['bootstrap.servers'],
  ['client.id'],
  ['security.protocol', { name: 'security.protocol' }],
  ['ssl.protocol', { name: 'ssl.protocol' }],
  ['ssl.key.password', { name: 'ssl.key-password' }],
  ...['key', 'trust'].flatMap((store) =>
    ['location', 'password', 'type'].map(
      (part): Binding => [`ssl.${store}store.${part}`, { name: `ssl.${store}-store-${part}` }],
    ),
  ),
];
const BINDINGS: { readonly [Client in AnalyzedClientType]: readonly Binding[] } = {
  producer: [
    ...COMMON_BINDINGS,
    ['acks'],
    ['compression.type'],
    ['retries', { convert: toInteger }],
    ['key.serializer'],
    ['value.serializer'],
    ['batch.size', { convert: toBytes }],
    ['buffer.memory', { convert: toBytes }],
    ['transactional.id', { name: 'transaction-id-prefix', convert: (prefix) => `${prefix}0` }],
  ],
  consumer: [
    ...COMMON_BINDINGS,
    ['group.id'],
    ['auto.offset.reset'],
    ['enable.auto.commit', { convert: accept(/^(?:true|false)$/i) }],
    ['max.poll.records', { convert: toInteger }],
    ['key.deserializer'],
    ['value.deserializer'],
    ['isolation.level', { convert: (level) => level.toLowerCase().replace('-', '_') }],
    ['fetch.min.bytes', { name: 'fetch-min-size', convert: toBytes }],
    ...['auto-commit-interval', 'fetch-max-wait', 'heartbeat-interval', 'max-poll-interval'].map(
      (name): Binding => [`${name.replaceAll('-', '.')}.ms`, { name, convert: toMilliseconds }],
    ),
  ],
};

const STRING_CLASS_PREFIX = 'org.apache.kafka.common.serialization.String';
const DEFAULTS = {
  producer: {
    'key.serializer': `${STRING_CLASS_PREFIX}Serializer`,
    'value.serializer': `${STRING_CLASS_PREFIX}Serializer`,
  },
  consumer: {
    'key.deserializer': `${STRING_CLASS_PREFIX}Deserializer`,
    'value.deserializer': `${STRING_CLASS_PREFIX}Deserializer`,
    'enable.auto.commit': 'false',
  },
};
const CLIENTS = ['producer', 'consumer'] as const;
/** Spring Boot's Kafka properties that do not reach a producer's or consumer's settings. */
const OTHER_COMPONENT =
  /^spring\.kafka\.(?:(?:admin|listener|retry)\.|template\.(?:defaulttopic|observationenabled)$)/;
/** Properties that can add settings, override them or create other clients. */
const OTHER_SOURCE =
  /^spring\.(?:config|profiles|cloud\.(?:stream|config|consul|nacos|vault|kubernetes|zookeeper))\b/;
/** Properties that configure something else, even if they mention Kafka. */
const UNRELATED =
  /^(?:server|logging|management|info|spring\.(?:application\.name|security|datasource|data|redis|jpa))\b/;

/** Returns one client's settings in an application.properties or application.yml, or undefined for any other text. */
export function readSpringConfig(text: string, selection: ConfigSelection): PastedConfig | undefined {
  if (!/^[ \t]*spring[.:]/im.test(text)) return undefined;
  // Maven replaces `@name@`, which is not valid YAML, at build time.
  const source = text.replaceAll(/([:=] ?["']?)@([\w.-]+)@/g, (_, before, name) => `${before}\${${name}}`);
  const hasPrefix = (documents: readonly (readonly SpringProperty[])[], prefix: string) =>
    documents.flat().some(({ key }) => isPlainKey(key) && toCanonicalKey(key).startsWith(prefix));
  const yaml = flattenYaml(source);
  const isYaml = hasPrefix(yaml, 'spring.');
  const { documents, malformedLine } = isYaml
    ? { documents: yaml, malformedLine: null }
    : parsePropertyDocuments(source);
  if (!isYaml && !hasPrefix(documents, KAFKA_PREFIX)) return undefined;
  const configured = CLIENTS.filter((type) => hasPrefix(documents, `${KAFKA_PREFIX}${type}.`));
  const client = configured.length === 1 ? (configured[0] ?? 'producer') : (selection.client ?? 'producer');
  const environment = resolveSpringEnvironment(documents, selection.springProfile);
  const { entries, unread, findings } = bindClient(environment, client);
  return {
    format: isYaml ? 'spring-yaml' : 'spring-properties',
    client,
    springProfiles: environment.profiles,
    entries,
    findings,
    unread: [
      ...unread,
      ...environment.unread,
      ...environment.written.flatMap((property) => checkProperty(property, client)),
      ...(malformedLine === null ? [] : [toUnread('malformed-escape', { line: malformedLine })]),
      ...(hasPrefix(documents, KAFKA_PREFIX) ? [] : [toUnread('no-settings', { line: null })]),
    ],
  };
}

function parsePropertyDocuments(text: string) {
  const documents: SpringProperty[][] = [[]];
  // Remove the comment character from `#---` document separators, so that the properties parser returns them as
  // entries.
  const { entries, malformedLine } = parseProperties(text.replaceAll(/^[#!]---[ \t]*$/gm, '---'));
  for (const entry of entries) {
    if (entry.key === '---') documents.push([]);
    else documents.at(-1)?.push(entry);
  }
  return { documents, malformedLine };
}

function findBinding(bindings: readonly Binding[], name: string): Binding | undefined {
  return bindings.find(
    ([key, options]) => toCanonicalKey(options?.name ?? key.replaceAll('.', '-')) === name,
  );
}

/** Returns the prefixes of a client's properties, with their bindings. Later ones override earlier ones. */
function listScopes(client: AnalyzedClientType) {
  return [
    [KAFKA_PREFIX, COMMON_BINDINGS],
    [`${KAFKA_PREFIX}${client}.`, BINDINGS[client]],
  ] as const;
}

/** Reports a property unless Spring Boot passes it to the client, or it is irrelevant to the client. */
function checkProperty(
  { key, path, value, line }: ResolvedProperty,
  client: AnalyzedClientType,
): readonly ConfigFinding[] {
  const report = (code: ConfigFinding['code'], params = {}) => [toUnread(code, { key: path, line }, params)];
  if (!isPlainKey(path)) return report('not-understood');
  if (OTHER_SOURCE.test(key)) return report('not-understood');
  if (UNRELATED.test(key) || OTHER_COMPONENT.test(key) || isTopicName(key)) return [];
  if (!key.startsWith(KAFKA_PREFIX))
    return isAboutKafka(path) || /kafka/i.test(value ?? '') ? report('not-understood') : [];
  const isBound = listScopes(client).some(
    ([prefix, bindings]) =>
      key.startsWith(`${prefix}properties.`) ||
      (key.startsWith(prefix) && findBinding(bindings, key.slice(prefix.length))),
  );
  const owner = CLIENTS.find((type) => key.startsWith(`${KAFKA_PREFIX}${type}.`));
  if (isBound || (owner ?? client) !== client) return [];
  if (owner === undefined || key.includes('.ssl.')) return report('not-understood');
  return report('spring-ignores', { prefix: `${KAFKA_PREFIX}${client}.` });
}

/** Returns the properties that Spring passes to a client, by Kafka key. */
function bindProperties({ properties }: SpringEnvironment, client: AnalyzedClientType) {
  const settings = new Map<string, ResolvedProperty>();
  const listUnder = (prefix: string) =>
    [...properties.values()]
      .filter(({ key }) => key.startsWith(prefix))
      .map((property) => [property.key.slice(prefix.length), property] as const);
  let servers: ResolvedProperty | undefined;
  for (const [prefix, bindings] of listScopes(client)) {
    for (const [name, property] of listUnder(prefix)) {
      const [key, { convert = String } = {}] = findBinding(bindings, name) ?? [];
      // Whether an empty value counts as unset depends on the property's Java type.
      if (key !== undefined)
        settings.set(key, { ...property, value: property.value ? convert(property.value) : null });
      if (key === 'bootstrap.servers') servers = settings.get(key);
    }
    for (const [key, property] of listUnder(`${prefix}properties.`)) settings.set(key, property);
  }
  // This takes precedence over the `properties` maps, because Spring Boot applies it last.
  if (servers !== undefined) settings.set('bootstrap.servers', servers);
  return settings;
}

function bindClient(environment: SpringEnvironment, client: AnalyzedClientType) {
  const settings = bindProperties(environment, client);
  const hasIdPrefix =
    client === 'producer' && environment.properties.has(`${KAFKA_PREFIX}producer.transactionidprefix`);
  const defaults = Object.entries({
    'bootstrap.servers': 'localhost:9092',
    ...DEFAULTS[client],
    ...(hasIdPrefix ? { 'enable.idempotence': 'true' } : {}),
  }).filter(([key]) => !settings.has(key));
  const notice = { severity: 'notice', line: null, params: {} } as const;
  const findings: ConfigFinding[] = [
    { ...notice, code: 'spring-assumed', keys: [] },
    ...environment.assumptions,
    ...[...settings.values()].flatMap(({ assumptions }) => assumptions),
  ];
  if (defaults.length > 0)
    findings.push({ ...notice, code: 'spring-defaults', keys: defaults.map(([key]) => key) });
  const id = settings.get('transactional.id');
  if (hasIdPrefix && id?.value && id.assumptions.length === 0)
    findings.push({ ...notice, code: 'shared-prefix', keys: [id.path], line: id.line });
  const entries: PropertyEntry[] = defaults.map(([key, value]) => ({ key, value, line: 1 }));
  const unread: ConfigFinding[] = [];
  for (const [key, { path, value, line }] of settings) {
    if (value === null) unread.push(toUnread('unresolved-value', { key: path, line }));
    else entries.push({ key, value, line });
  }
  // The listener container rejects some acknowledgement modes together with automatic commits.
  const ackMode = environment.properties.get(`${KAFKA_PREFIX}listener.ackmode`);
  if (ackMode && settings.get('enable.auto.commit')?.value?.toLowerCase() === 'true')
    unread.push(toUnread('not-understood', { key: ackMode.path, line: ackMode.line }));
  return { entries, unread, findings };
}
