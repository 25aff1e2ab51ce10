/**
 * Converts `spring.kafka.*` properties to the settings that Spring Boot 3 passes to its clients.
 * @see Spring Boot's `KafkaProperties`; Spring Kafka's `DefaultKafkaProducerFactory`
 */
import { getOwn } from '#core/base/get-own.ts';
import { type PropertyEntry, parseProperties } from '../../definition/parse-properties.ts';
import type { ConfigFinding } from '../config-findings.ts';
import { flattenYaml, type SpringProperty } from './flatten-yaml.ts';
import type { ConfigTarget, PastedConfig } from './pasted-config.ts';
import {
  type ResolvedProperty,
  resolveSpringEnvironment,
  type SpringEnvironment,
  toCanonicalKey,
} from './spring-environment.ts';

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

/** Maps a Spring property to a Kafka key. `name` is the Spring name, needed unless it is the key with hyphens. */
type Binding = readonly [key: string, options?: { readonly name?: string; readonly convert?: Convert }];

const COMMON_BINDINGS: readonly Binding[] = [
  ['bootstrap.servers'],
  ['client.id'],
  ['security.protocol', { name: 'security.protocol' }],
];
const BINDINGS: { readonly [Target in ConfigTarget]: readonly Binding[] } = {
  producer: [
    ...COMMON_BINDINGS,
    ['acks'],
    ['compression.type'],
    ['retries'],
    ['key.serializer'],
    ['value.serializer'],
    ['batch.size', { convert: toBytes }],
    ['buffer.memory', { convert: toBytes }],
    ['transactional.id', { name: 'transaction-id-prefix', convert: (prefix) => `${prefix}0` }],
  ],
  streams: [
    ...COMMON_BINDINGS,
    ['application.id'],
    ['replication.factor'],
    ['state.dir'],
    ['statestore.cache.max.bytes', { name: 'state-store-cache-max-size', convert: toBytes }],
  ],
  consumer: [
    ...COMMON_BINDINGS,
    ['group.id'],
    ['auto.offset.reset'],
    ['enable.auto.commit'],
    ['max.poll.records'],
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
  streams: {},
  consumer: {
    'key.deserializer': `${STRING_CLASS_PREFIX}Deserializer`,
    'value.deserializer': `${STRING_CLASS_PREFIX}Deserializer`,
    'enable.auto.commit': 'false',
  },
};
const PREFIX = 'spring.kafka.';
const TARGETS = ['producer', 'streams', 'consumer'] as const;

/**
 * Returns the configuration of each client that an application.properties or application.yml configures.
 * @param chosenProfiles Comma-separated profiles that replace `spring.profiles.active`.
 */
export function readSpringConfig(text: string, chosenProfiles: string | undefined): readonly PastedConfig[] {
  if (!/^[ \t]*spring[.:]/im.test(text)) return [];
  // Maven replaces `@name@`, which is not valid YAML, at build time.
  const source = text.replaceAll(/([:=] ?["']?)@([\w.-]+)@/g, (_, before, name) => `${before}\${${name}}`);
  const listKeys = (documents: readonly (readonly SpringProperty[])[]) =>
    documents.flat().map(({ key }) => toCanonicalKey(key));
  const yaml = flattenYaml(source);
  const isYaml = listKeys(yaml).some((key) => key.startsWith(PREFIX));
  const documents = isYaml ? yaml : parsePropertyDocuments(source);
  const keys = listKeys(documents);
  const hasPrefix = (prefix: string) => keys.some((key) => key.startsWith(prefix));
  if (!hasPrefix(PREFIX) || hasPrefix('bootstrap.servers')) return [];
  const environment = resolveSpringEnvironment(documents, chosenProfiles);
  const configured = TARGETS.filter((target) => hasPrefix(`${PREFIX}${target}.`));
  return (configured.length > 0 ? configured : (['producer', 'consumer'] as const)).map((target) => ({
    format: isYaml ? 'spring-yaml' : 'spring-properties',
    client: target === 'streams' ? 'producer' : target,
    isStreams: target === 'streams',
    springProfiles: environment.profiles,
    ...bindClient(environment, target),
  }));
}

function parsePropertyDocuments(text: string): readonly (readonly SpringProperty[])[] {
  const documents: SpringProperty[][] = [[]];
  // Remove the comment character from `#---` document separators, so that the properties parser returns them as
  // entries.
  for (const entry of parseProperties(text.replaceAll(/^[#!]---[ \t]*$/gm, '---')).entries) {
    if (entry.key === '---') documents.push([]);
    else documents.at(-1)?.push(entry);
  }
  return documents;
}

/** Returns the properties that Spring passes to a client, by Kafka key, and those that it ignores. */
function bindProperties({ properties }: SpringEnvironment, target: ConfigTarget) {
  const settings = new Map<string, ResolvedProperty>();
  const ignored: ResolvedProperty[] = [];
  const listUnder = (prefix: string) =>
    [...properties.values()]
      .filter(({ key }) => key.startsWith(prefix))
      .map((property) => [property.key.slice(prefix.length), property] as const);
  // Later sources override earlier ones.
  for (const [prefix, bindings] of [
    [PREFIX, COMMON_BINDINGS],
    [`${PREFIX}${target}.`, BINDINGS[target]],
  ] as const) {
    for (const [name, property] of listUnder(prefix)) {
      const [key, { convert = String } = {}] =
        bindings.find(
          ([key, options]) => toCanonicalKey(options?.name ?? key.replaceAll('.', '-')) === name,
        ) ?? [];
      const { value } = property;
      if (key !== undefined)
        settings.set(key, { ...property, value: value === null ? null : convert(value) });
      else if (prefix !== PREFIX && !/^(?:properties|ssl|cleanup|autostartup)\b/.test(name))
        ignored.push(property);
    }
    for (const [key, property] of listUnder(`${prefix}properties.`)) settings.set(key, property);
  }
  // These take precedence over the `properties` maps, because Spring Boot applies them last.
  const servers =
    properties.get(`${PREFIX}${target}.bootstrapservers`) ?? properties.get(`${PREFIX}bootstrapservers`);
  if (servers !== undefined) settings.set('bootstrap.servers', servers);
  const name = properties.get('spring.application.name');
  if (target === 'streams' && name !== undefined && !properties.has(`${PREFIX}streams.applicationid`))
    settings.set('application.id', name);
  return { settings, ignored };
}

function bindClient(environment: SpringEnvironment, target: ConfigTarget): Omit<PastedConfig, 'format'> {
  const { settings, ignored } = bindProperties(environment, target);
  const hasIdPrefix =
    target === 'producer' && environment.properties.has(`${PREFIX}producer.transactionidprefix`);
  const defaults = Object.entries({
    'bootstrap.servers': 'localhost:9092',
    ...DEFAULTS[target],
    ...(hasIdPrefix ? { 'enable.idempotence': 'true' } : {}),
  }).filter(([key]) => !settings.has(key));
  const findings: ConfigFinding[] = [
    ...environment.findings,
    ...[...settings.values()].flatMap(({ assumptions }) => assumptions),
    ...ignored.map(
      ({ path, line }): ConfigFinding => ({
        code: 'spring-ignores',
        severity: 'warning',
        keys: [path],
        line,
        params: { prefix: `${PREFIX}${target}.` },
      }),
    ),
  ];
  if (defaults.length > 0)
    findings.push({
      code: 'spring-defaults',
      severity: 'notice',
      keys: defaults.map(([key]) => key),
      line: null,
      params: {},
    });
  const entries: PropertyEntry[] = defaults.map(([key, value]) => ({ key, value, line: 1 }));
  const unresolved = [...environment.unresolved];
  for (const [key, { value, line }] of settings) {
    if (value === null) unresolved.push({ key, line });
    else entries.push({ key, value, line });
  }
  return { entries, unresolved, findings };
}
