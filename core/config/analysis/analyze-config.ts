import { CLIENT_PROFILES, type ClientProfile, RELEASE_BY_PROFILE } from '../client/client-profile.ts';
import { IMPLEMENTED_CONSUMER_KEYS, IMPLEMENTED_PRODUCER_KEYS } from '../client/implemented-keys.ts';
import { CLIENT_TABLES } from '../client/profile-tables.ts';
import type { ConfigTable } from '../definition/config-def.ts';
import { ConfigException } from '../definition/config-exception.ts';
import type { ConfigKey, ConfigType } from '../definition/config-key.ts';
import type { PropertyEntry } from '../definition/parse-properties.ts';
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
  PastedConfig,
  SpringProfiles,
} from './formats/pasted-config.ts';
import { type ConfigSelection, readPastedConfig } from './formats/read-pasted-config.ts';
import { diagnoseUnknownKey, hasKey, type UnknownKey } from './unknown-key.ts';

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
  /** `changed`: the client overrides the configured value or the default. */
  readonly source: 'default' | 'given' | 'changed';
  /** The configured value before any override, or null if not set. */
  readonly given: string | null;
  /** The 1-based line that sets it. */
  readonly line: number | null;
  readonly defaults: { readonly [P in ClientProfile]: SettingDefault };
};

export type UnknownSetting = UnknownKey & {
  readonly key: string;
  readonly value: string;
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
  /** Null if the format is unsupported or the result depends on an unresolved value. */
  readonly starts: boolean | null;
  readonly profile: ClientProfile;
  readonly library: 'kafka-clients' | 'kafka-streams';
  /** Null unless the text is a Spring configuration that uses profiles. */
  readonly springProfiles: SpringProfiles | null;
  /** The emulated release of `library`. */
  readonly release: string;
  /** Null unless `starts` is false. */
  readonly startupError: ClientStartupError | null;
  /** Null for a consumer, for an invalid configuration, or if it depends on an unresolved value. */
  readonly idempotence: IdempotenceStatus | null;
  /** Whether the producer has a transactional ID. Null whenever `idempotence` is. */
  readonly isTransactional: boolean | null;
  /** All settings of this version, sorted by name. If the configuration is invalid, no overrides are applied. */
  readonly settings: readonly AnalyzedSetting[];
  /** Keys that the client does not recognise and ignores, in file order. */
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
/** The keys that decide whether a producer is idempotent. */
const IDEMPOTENCE_KEY = /^(?:acks|retries|enable\.idempotence|transactional\.id|max\.in\.flight\..*)$/;
/**
 * Keys that do not affect the validation of other settings. An error in another setting is reported even if the values
 * of these keys are unknown.
 */
const INDEPENDENT_KEY = /^(?:bootstrap\.servers|client\.id|transactional\.id|.*serializer)$/;

/** The pasted settings to validate. `given` holds the last entry for each key, in order of first appearance. */
interface ConfigInput {
  readonly client: ClientAnalyzer;
  readonly given: ReadonlyMap<string, PropertyEntry>;
  readonly error: PastedConfig['error'];
  /** Whether to assume a valid `bootstrap.servers`. */
  readonly assumesBootstrap: boolean;
}

/** Limits spelling suggestions for unknown keys, so that pasting an unrelated file stays fast. */
const MAX_SUGGESTIONS = 200;

/**
 * Analyses text in any `ConfigFormat` for a Java client profile: effective values, unknown keys, errors, findings and
 * differences from other profiles.
 *
 * Assumes that third-party classes are on the classpath and that omitted serializers and servers are set elsewhere.
 * Configuration errors are returned, not thrown.
 */
export function analyzeConfig(
  text: string,
  selectedProfile: ClientProfile,
  selection: ConfigSelection = {},
): ConfigAnalysis {
  const pasted = readPastedConfig(text, selectedProfile, selection);
  const { format, client, error, profile = selectedProfile, unresolved = [] } = pasted;
  const given = new Map(pasted.entries.map((entry) => [entry.key, entry]));
  for (const { key } of unresolved) given.delete(key ?? '');
  const unknown = [...given.values()]
    .filter(({ key }) => !hasKey(CLIENT_TABLES[client][profile], key))
    .map((entry, index) => ({
      ...entry,
      ...diagnoseUnknownKey(entry.key, profile, { suggestNearest: index < MAX_SUGGESTIONS, client }),
    }));
  const assumesBootstrap =
    !given.has(BOOTSTRAP_KEY) && !unknown.some(({ nearest }) => nearest === BOOTSTRAP_KEY);
  const input: ConfigInput = { client: CLIENT_ANALYZERS[client], given, error, assumesBootstrap };
  const current = evaluateProfile(input, profile);
  const dependsOn = (matches: (key: string) => boolean): boolean =>
    format === 'unsupported' || unresolved.some(({ key }) => key === null || matches(key));
  const isValid = current.resolved !== null;
  const starts = dependsOn((key) => isValid || !INDEPENDENT_KEY.test(key)) ? null : isValid;
  const resolved = dependsOn((key) => IDEMPOTENCE_KEY.test(key)) ? null : current.resolved;
  const otherProfiles =
    starts === null || pasted.profile ? [] : CLIENT_PROFILES.filter((other) => other !== profile);
  const findings: readonly ConfigFinding[] = [
    ...(assumesBootstrap ? [createWarning('bootstrap-assumed', BOOTSTRAP_KEY, null)] : []),
    ...(resolved?.findings(profile, given) ?? []),
    ...lintPropertiesText(pasted.entries, { profile, given, serializers: input.client.serializers }),
  ];
  return {
    format,
    client,
    profile,
    library: pasted.isStreams ? 'kafka-streams' : 'kafka-clients',
    springProfiles: pasted.springProfiles ?? null,
    release: RELEASE_BY_PROFILE[profile],
    starts,
    startupError: starts === false ? current.startupError : null,
    idempotence: resolved?.idempotence ?? null,
    isTransactional: resolved?.idempotence ? resolved.values['transactional.id'] !== null : null,
    settings: describeSettings(input, { ...current, resolved }).filter(
      (setting) => setting.given !== null || !dependsOn((key) => key === setting.key),
    ),
    unknown,
    notes: resolved?.notes ?? [],
    findings: [
      ...(format === 'unsupported' ? [createWarning('unsupported-format', null, null)] : []),
      ...unresolved.map(({ key, line }) => createWarning('unresolved-value', key, line)),
      ...findings
        .filter(({ keys }) => !dependsOn((key) => keys.includes(key)))
        // Do not report `sasl.jaas.config` as unset for a client log, which masks its value.
        .filter(({ code }) => format !== 'client-log' || code !== 'jaas-elsewhere'),
      ...(pasted.findings ?? []),
    ],
    elsewhere: otherProfiles.map((other) => compareProfiles(input, current, evaluateProfile(input, other))),
  };
}

function createWarning(code: ConfigFinding['code'], key: string | null, line: number | null): ConfigFinding {
  return {
    code,
    severity: 'warning',
    keys: key === null ? [] : [key],
    line,
    params: line === null ? {} : { line: String(line) },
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
    if (input.error !== undefined) throw input.error.exception;
    const settings = Object.fromEntries([...given].map(([key, { value }]) => [key, value]));
    if (input.assumesBootstrap) settings[BOOTSTRAP_KEY] = 'localhost:9092';
    return { profile, resolved: client.resolve(settings, profile), startupError: null };
  } catch (error) {
    if (!(error instanceof ConfigException)) throw error;
    const key = error.key ?? null;
    const line = input.error?.line ?? given.get(key ?? '')?.line ?? null;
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
  { client, given }: ConfigInput,
  result: ProfileResult,
): AnalyzedSetting {
  const entry = given.get(key);
  const configured =
    entry === undefined ? definition.default : (normalizeValue(key, definition, entry.value) ?? entry.value);
  const value = formatEffectiveValue(key, given, result, configured);
  const maskPassword = (text: string | null): string | null =>
    definition.type === 'password' && text !== null ? HIDDEN : text;
  return {
    key,
    type: definition.type,
    value: maskPassword(value),
    source: value === configured ? (entry === undefined ? 'default' : 'given') : 'changed',
    given: maskPassword(entry?.value ?? null),
    line: entry?.line ?? null,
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
