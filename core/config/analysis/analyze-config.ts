import { CLIENT_PROFILES, type ClientProfile, RELEASE_BY_PROFILE } from '../client/client-profile.ts';
import { IMPLEMENTED_CONSUMER_KEYS, IMPLEMENTED_PRODUCER_KEYS } from '../client/implemented-keys.ts';
import { CLIENT_TABLES } from '../client/profile-tables.ts';
import type { ConfigTable } from '../definition/config-def.ts';
import { ConfigException } from '../definition/config-exception.ts';
import type { ConfigKey, ConfigType } from '../definition/config-key.ts';
import { type PropertyEntry, stripBom } from '../definition/parse-properties.ts';
import { formatConfigValue, parseType } from '../definition/parse-value.ts';
import type { ConfigNote, NullableRawConfig } from '../definition/raw-config.ts';
import type { IdempotenceStatus } from '../validation/idempotence.ts';
import { type ResolvedConsumerConfig, resolveConsumerConfig } from '../validation/resolve-consumer-config.ts';
import { resolveProducerClientId, resolveProducerConfig } from '../validation/resolve-producer-config.ts';
import {
  type ConfigFinding,
  lintConsumerConfig,
  lintProducerConfig,
  lintPropertiesText,
  type PropertyEntryMap,
} from './config-findings.ts';
import type {
  AnalyzedClientType,
  ConfigFormat,
  ConfigSelection,
  PastedConfig,
  SpringProfiles,
} from './formats/pasted-config.ts';
import { readPastedConfig } from './formats/read-pasted-config.ts';
import { findOtherForm, type OtherForm, toUnread } from './formats/unread-input.ts';
import { classifyKey, hasKey, type KeyOwner } from './unknown-key.ts';

/** A setting's default in one client profile. */
type SettingDefault = {
  readonly exists: boolean;
  readonly value: string | null;
};

/** One setting's effective value, origin and defaults. Values are strings, with passwords masked. */
export type AnalyzedSetting = {
  readonly key: string;
  readonly type: ConfigType;
  /** The effective value, or null if there is none. Passwords are masked. */
  readonly value: string | null;
  /** `spring`: a default of Spring. `changed`: the client overrides the configured value or the default. */
  readonly source: 'default' | 'spring' | 'given' | 'changed';
  /** The configured value before any override, or null if not set. */
  readonly given: string | null;
  /** The 1-based line that sets it. */
  readonly line: number | null;
  readonly defaults: { readonly [P in ClientProfile]: SettingDefault };
};

/** A setting that the client ignores, because it belongs to another component or version. */
export type UnknownSetting = {
  readonly key: string;
  readonly reason: Exclude<KeyOwner, 'here'>;
  readonly line: number;
};

/** The exception that prevents the client from starting, with the offending key and line. */
export type ClientStartupError = JavaExceptionChain & {
  readonly key: string | null;
  readonly line: number | null;
};

/** The result for the same configuration in another client version. */
export type ProfileComparison = {
  readonly profile: ClientProfile;
  readonly startupError: ClientStartupError | null;
  readonly idempotence: IdempotenceStatus | null;
  /** Effective settings that differ between the selected version (`here`) and this one (`there`). */
  readonly differs: readonly {
    readonly key: string;
    readonly here: string | null;
    readonly there: string | null;
  }[];
};

/** The result of `analyzeConfig`. Java messages are verbatim; findings are codes that the UI translates. */
export type ConfigAnalysis = {
  readonly format: ConfigFormat;
  readonly client: AnalyzedClientType;
  /** Null if unread input could change the result. `findings` then names that input, and there are no other results. */
  readonly starts: boolean | null;
  /** The form that the unread input appears to have. */
  readonly otherForm: OtherForm | null;
  readonly profile: ClientProfile;
  /** Null unless the text is a Spring configuration that uses profiles. */
  readonly springProfiles: SpringProfiles | null;
  /** The emulated release of kafka-clients. */
  readonly release: string;
  /** Null unless `starts` is false. */
  readonly startupError: ClientStartupError | null;
  /** Null for a consumer, and unless `starts` is true. */
  readonly idempotence: IdempotenceStatus | null;
  /** Whether the producer has a transactional ID. Null whenever `idempotence` is. */
  readonly isTransactional: boolean | null;
  /** All settings of this version. If the configuration is invalid, no overrides are applied. */
  readonly settings: readonly AnalyzedSetting[];
  /** In file order. */
  readonly unknown: readonly UnknownSetting[];
  readonly notes: readonly ConfigNote[];
  readonly findings: readonly ConfigFinding[];
  /**
   * Results for the other two major client versions, oldest first. Empty if `starts` is null or the pasted text
   * identifies the client version.
   */
  readonly elsewhere: readonly ProfileComparison[];
};

const HIDDEN = '[hidden]';
const BOOTSTRAP_KEY = 'bootstrap.servers';
const BOOTSTRAP_ASSUMED: ConfigFinding = {
  code: 'bootstrap-assumed',
  severity: 'warning',
  keys: [BOOTSTRAP_KEY],
  line: null,
  params: {},
};
const UNREAD_LISTED_MAX = 50;

/** The pasted settings to validate. `given` holds the last entry for each key, in order of first appearance. */
interface ConfigInput {
  readonly client: ClientAnalyzer;
  readonly given: ReadonlyMap<string, PropertyEntry>;
  /** The keys in `given` that Spring sets, and not the input. */
  readonly springKeys: readonly string[];
  /** Whether to assume a valid `bootstrap.servers`. */
  readonly assumesBootstrap: boolean;
}

/**
 * Analyses text in any `ConfigFormat` for a Java client profile: effective values, unknown keys, errors, findings and
 * differences from other profiles. If unread input could change the result, returns only the findings that name it.
 *
 * Assumes that third-party classes are on the classpath and that omitted serializers and servers are set elsewhere.
 * Configuration errors are returned, not thrown.
 */
export function analyzeConfig(
  text: string,
  selectedProfile: ClientProfile,
  selection: ConfigSelection = {},
): ConfigAnalysis {
  const analysis = analyzeClient(text, selectedProfile, selection);
  if (analysis.starts !== true || !analysis.format.startsWith('spring')) return analysis;
  // One Spring file configures both clients, and the application needs both.
  const client = analysis.client === 'producer' ? 'consumer' : 'producer';
  const other = analyzeClient(text, selectedProfile, { ...selection, client });
  const lacksOnlyValues =
    other.starts === null && other.findings.every(({ code }) => code === 'unresolved-value');
  return other.starts === true || lacksOnlyValues ? analysis : other;
}

function analyzeClient(
  text: string,
  selectedProfile: ClientProfile,
  selection: ConfigSelection,
): ConfigAnalysis {
  const pasted = readPastedConfig(text, selectedProfile, selection);
  const { format, client, profile = selectedProfile } = pasted;
  const given = new Map(pasted.entries.map((entry) => [entry.key, entry]));
  const assumesBootstrap = ![...given.keys()].some((key) => stripBom(key) === BOOTSTRAP_KEY);
  const springKeys = pasted.findings?.find(({ code }) => code === 'spring-defaults')?.keys ?? [];
  const input: ConfigInput = { client: CLIENT_ANALYZERS[client], given, springKeys, assumesBootstrap };
  if (pasted.unread.length > 0 && !failsHoweverSpelled(input, pasted, profile))
    return decline(text, pasted, profile);
  const current = evaluateProfile(input, profile);
  const { resolved, startupError } = current;
  // A client logs its settings after it has validated them, so the emulated release differs from the logged one.
  if (format === 'client-log' && startupError?.cause === null) {
    const unread = [toUnread('not-understood', { key: startupError.key ?? '', line: startupError.line })];
    return decline(text, { ...pasted, unread }, profile);
  }
  const otherProfiles = pasted.profile ? [] : CLIENT_PROFILES.filter((other) => other !== profile);
  const findings: readonly ConfigFinding[] = [
    ...pasted.unread,
    ...(assumesBootstrap ? [BOOTSTRAP_ASSUMED] : []),
    ...(resolved?.findings(profile, given) ?? []),
    ...lintPropertiesText(pasted.entries, { profile, given, serializers: input.client.serializers }),
    ...(pasted.findings ?? []),
  ];
  return {
    ...describeInput(pasted, profile),
    starts: resolved !== null,
    otherForm: null,
    startupError,
    idempotence: resolved?.idempotence ?? null,
    isTransactional: resolved?.idempotence ? resolved.values['transactional.id'] !== null : null,
    settings: describeSettings(input, current),
    unknown: [...given.values()].flatMap(({ key, line }) => {
      const reason = classifyKey(key, profile, client);
      return reason === null || reason === 'here' ? [] : { key, line, reason };
    }),
    notes: resolved?.notes ?? [],
    // Do not report `sasl.jaas.config` as unset for a client log, which masks its value.
    findings: findings.filter(({ code }) => format !== 'client-log' || code !== 'jaas-elsewhere'),
    elsewhere: otherProfiles.map((other) => compareProfiles(input, current, evaluateProfile(input, other))),
  };
}

/**
 * Returns true if only misspelled keys were not read, and the client fails for the same reason whether it ignores them or receives
 * the intended settings. A framework may translate such keys, so no other verdict is certain.
 */
function failsHoweverSpelled(input: ConfigInput, { unread }: PastedConfig, profile: ClientProfile): boolean {
  const given = new Map(input.given);
  for (const { code, keys, params } of unread) {
    const entry = given.get(keys[0] ?? '');
    if (code !== 'misspelled' || entry === undefined) return false;
    given.set(String(params['nearest']), entry);
  }
  const [written, intended] = [input, { ...input, given }].map(
    (each) => evaluateProfile(each, profile).startupError,
  );
  return written !== null && JSON.stringify(written) === JSON.stringify(intended);
}

function describeInput({ format, client, springProfiles }: PastedConfig, profile: ClientProfile) {
  return {
    format,
    client,
    profile,
    springProfiles: springProfiles ?? null,
    release: RELEASE_BY_PROFILE[profile],
  };
}

/** Returns an analysis without a verdict, whose findings name the unread input in line order. */
function decline(text: string, pasted: PastedConfig, profile: ClientProfile): ConfigAnalysis {
  const findings = pasted.unread.toSorted((a, b) => (a.line ?? 0) - (b.line ?? 0));
  const rest = findings.splice(UNREAD_LISTED_MAX);
  if (rest[0] !== undefined) findings.push(toUnread('more-unread', rest[0], { count: String(rest.length) }));
  return {
    ...describeInput(pasted, profile),
    starts: null,
    otherForm: pasted.format === 'client-log' ? null : findOtherForm(text),
    startupError: null,
    idempotence: null,
    isTransactional: null,
    settings: [],
    unknown: [],
    notes: [],
    findings,
    elsewhere: [],
  };
}

interface ProfileResult {
  readonly profile: ClientProfile;
  readonly resolved: ResolvedClientConfig | null;
  readonly startupError: ClientStartupError | null;
}

function evaluateProfile(input: ConfigInput, profile: ClientProfile): ProfileResult {
  const { client, given } = input;
  try {
    const settings = Object.fromEntries([...given].map(([key, { value }]) => [key, value]));
    if (input.assumesBootstrap) settings[BOOTSTRAP_KEY] = 'localhost:9092';
    return { profile, resolved: client.resolve(settings, profile), startupError: null };
  } catch (error) {
    if (!(error instanceof ConfigException)) throw error;
    const key = error.key ?? null;
    const line = given.get(key ?? '')?.line ?? null;
    return {
      profile,
      resolved: null,
      startupError: { ...toJavaExceptionChain(error, client.name), key, line },
    };
  }
}

function describeSettings(input: ConfigInput, result: ProfileResult): readonly AnalyzedSetting[] {
  const table = CLIENT_TABLES[input.client.name][result.profile];
  return Object.entries(table)
    .filter(([, definition]) => !definition.isAbsent)
    .map(([key, definition]) => describeSetting(key, definition, input, result));
}

function describeSetting(
  key: string,
  definition: ConfigKey,
  { client, given, springKeys }: ConfigInput,
  result: ProfileResult,
): AnalyzedSetting {
  const entry = given.get(key);
  const written = springKeys.includes(key) ? undefined : entry;
  const origin = written ? 'given' : entry ? 'spring' : 'default';
  const configured =
    entry === undefined ? definition.default : (normalizeValue(key, definition, entry.value) ?? entry.value);
  const value = formatEffectiveValue(key, given, result, configured);
  const maskPassword = (text: string | null): string | null =>
    definition.type === 'password' && text !== null ? HIDDEN : text;
  return {
    key,
    type: definition.type,
    value: maskPassword(value),
    source: value === configured ? origin : 'changed',
    given: maskPassword(written?.value ?? null),
    line: written?.line ?? null,
    defaults: {
      '2.x': getDefault(CLIENT_TABLES[client.name]['2.x'], key),
      '3.x': getDefault(CLIENT_TABLES[client.name]['3.x'], key),
      '4.x': getDefault(CLIENT_TABLES[client.name]['4.x'], key),
    },
  };
}

/**
 * Returns a value in canonical form (trimmed, without a plus sign or leading zeros), or `undefined` if it cannot be
 * parsed.
 */
function normalizeValue(key: string, definition: ConfigKey, text: string): string | null | undefined {
  try {
    return formatConfigValue(parseType(key, definition, text));
  } catch {
    return undefined;
  }
}

/**
 * Returns the effective value as a string, or the configured value if the configuration is invalid. Keeps `acks=all` as
 * written.
 */
function formatEffectiveValue(
  key: string,
  given: ConfigInput['given'],
  { resolved }: ProfileResult,
  configured: string | null,
): string | null {
  if (resolved === null || key === BOOTSTRAP_KEY) return configured;
  const { values } = resolved;
  if (key === 'client.id') return resolved.clientId(given.has(key) ? String(values[key]) : undefined);
  if (key === 'acks' && configured?.toLowerCase() === 'all' && values['acks'] === '-1') return configured;
  return formatConfigValue((values[key] ?? null) as Parameters<typeof formatConfigValue>[0]);
}

function getDefault(table: ConfigTable, key: string): SettingDefault {
  const definition = hasKey(table, key) ? table[key] : undefined;
  if (definition === undefined) return { exists: false, value: null };
  return { exists: true, value: definition.isRequired ? null : definition.default };
}

function compareProfiles(
  input: ConfigInput,
  current: ProfileResult,
  other: ProfileResult,
): ProfileComparison {
  const { profile, startupError, resolved } = other;
  const idempotence = resolved?.idempotence ?? null;
  if (resolved === null || current.resolved === null)
    return { profile, startupError, idempotence, differs: [] };
  const currentValues = new Map(describeSettings(input, current).map(({ key, value }) => [key, value]));
  const otherValues = new Map(describeSettings(input, other).map(({ key, value }) => [key, value]));
  // Compare only settings that are explicitly set or that Fencepost's client implements.
  const keys = [...new Set([...currentValues.keys(), ...otherValues.keys()])].filter(
    (key) => input.given.has(key) || input.client.implementedKeys.has(key),
  );
  const differs = keys
    .map((key) => ({ key, here: currentValues.get(key) ?? null, there: otherValues.get(key) ?? null }))
    .filter((candidate) => candidate.here !== candidate.there);
  return { profile, startupError, idempotence, differs };
}

/** A validated producer or consumer configuration. */
interface ResolvedClientConfig {
  readonly values: { readonly [key: string]: unknown };
  readonly notes: readonly ConfigNote[];
  /** Null for a consumer. */
  readonly idempotence: IdempotenceStatus | null;
  /** Returns the effective `client.id` for the configured value, if any. */
  readonly clientId: (configured: string | undefined) => string;
  readonly findings: (profile: ClientProfile, entries: PropertyEntryMap) => readonly ConfigFinding[];
}

/** The producer-specific or consumer-specific part of configuration analysis. */
interface ClientAnalyzer {
  readonly name: AnalyzedClientType;
  /** The settings that Fencepost's client implements. */
  readonly implementedKeys: ReadonlySet<string>;
  /** Serializer or deserializer keys, which can be omitted if instances are passed to the constructor. */
  readonly serializers: readonly string[];
  /**
   * Validates a configuration, assuming that third-party classes exist.
   * @throws {ConfigException} If the configuration is invalid.
   */
  readonly resolve: (configured: NullableRawConfig, profile: ClientProfile) => ResolvedClientConfig;
}

const CLIENT_ANALYZERS: { readonly [N in AnalyzedClientType]: ClientAnalyzer } = {
  producer: {
    name: 'producer',
    implementedKeys: IMPLEMENTED_PRODUCER_KEYS,
    serializers: ['key.serializer', 'value.serializer'],
    resolve(configured, profile) {
      const resolved = resolveProducerConfig(configured, {
        profile,
        classPath: 'any',
        callerProvides: ['serdes'],
      });
      const { values, notes, idempotence } = resolved;
      return {
        values,
        notes,
        idempotence,
        clientId: (id) => resolveProducerClientId(id === undefined ? {} : { 'client.id': id }, values, 1),
        findings: (release, entries) => lintProducerConfig(resolved, release, entries),
      };
    },
  },
  consumer: {
    name: 'consumer',
    implementedKeys: IMPLEMENTED_CONSUMER_KEYS,
    serializers: ['key.deserializer', 'value.deserializer'],
    resolve(configured, profile) {
      const { values, notes } = resolveConsumerConfig(configured, {
        profile,
        classPath: 'any',
        callerProvides: ['serdes'],
      });
      return {
        values,
        notes,
        idempotence: null,
        clientId: (id) => id || generateConsumerId(values),
        findings: (release, entries) => lintConsumerConfig(values, release, entries),
      };
    },
  },
};

/**
 * Returns the client ID that Java generates for the first consumer in a process. A static member uses its instance ID.
 */
function generateConsumerId({
  'group.id': group,
  'group.instance.id': instance,
}: ResolvedConsumerConfig['values']): string {
  return `consumer-${group ?? 'null'}-${instance ?? 1}`;
}

/** The class and message of a Java exception. */
type JavaExceptionInfo = {
  /** Fully qualified class name. */
  readonly exception: string;
  readonly sentence: string;
};

type JavaExceptionChain = JavaExceptionInfo & {
  readonly cause: JavaExceptionInfo | null;
  /** The cause of `cause`, if any. */
  readonly root?: JavaExceptionInfo;
};

const KAFKA_EXCEPTION = 'org.apache.kafka.common.KafkaException';

/** Returns the exception chain that a Java client's constructor throws for a configuration error. */
export function toJavaExceptionChain(
  error: ConfigException,
  client: 'producer' | 'consumer',
): JavaExceptionChain {
  const thrown = { exception: error.javaClass, sentence: error.message };
  if (!error.isWrapped) return { ...thrown, cause: null };
  const outermost = {
    exception: KAFKA_EXCEPTION,
    sentence: `Failed to construct ${error.isWrapped === 'by-delegate' ? 'Kafka' : 'kafka'} ${client}`,
  };
  if (error.intermediateMessage === undefined) return { ...outermost, cause: thrown };
  return {
    ...outermost,
    cause: { exception: KAFKA_EXCEPTION, sentence: error.intermediateMessage },
    root: thrown,
  };
}
