import type { ClientProfile } from '../client/client-profile.ts';
import { CLIENT_PROFILES, RELEASE_BY_PROFILE } from '../client/client-profile.ts';
import type { ConfigTable } from '../definition/config-def.ts';
import { ConfigException } from '../definition/config-exception.ts';
import type { ConfigKey, ConfigType } from '../definition/config-key.ts';
import type { PropertyEntry } from '../definition/parse-properties.ts';
import { parseProperties } from '../definition/parse-properties.ts';
import { formatConfigValue, parseType } from '../definition/parse-value.ts';
import type { ConfigNote } from '../definition/raw-config.ts';
import type { IdempotenceStatus } from '../validation/idempotence.ts';
import type { AnalyzedClientType, ClientAnalyzer, ResolvedClientConfig } from './client-analyzers.ts';
import { CLIENT_ANALYZERS } from './client-analyzers.ts';
import type { ConfigFinding } from './config-findings.ts';
import { lintPropertiesText } from './config-findings.ts';
import type { JavaExceptionChain } from './java-exception-chain.ts';
import { toJavaExceptionChain } from './java-exception-chain.ts';
import type { UnknownKey } from './unknown-key.ts';
import { diagnoseUnknownKey, hasKey } from './unknown-key.ts';

/** A setting's default in one client profile. */
interface SettingDefault {
  readonly exists: boolean;
  readonly value: string | null;
}

/** One setting's effective value, origin and defaults. Values are strings, with passwords masked. */
export interface AnalyzedSetting {
  readonly key: string;
  readonly type: ConfigType;
  readonly value: string | null;
  readonly source: 'default' | 'given' | 'changed';
  readonly given: string | null;
  readonly line: number | null;
  readonly defaults: { readonly [P in ClientProfile]: SettingDefault };
  readonly isUsedHere: boolean;
}

export interface UnknownSetting extends UnknownKey {
  readonly key: string;
  readonly value: string;
  readonly line: number;
}

/** The exception that prevents the client from starting, with the offending key and line. */
export interface ClientStartupError extends JavaExceptionChain {
  readonly key: string | null;
  readonly line: number | null;
}

/** The result of the same configuration under another client profile. */
export interface ProfileComparison {
  readonly profile: ClientProfile;
  readonly startupError: ClientStartupError | null;
  readonly idempotence: IdempotenceStatus | null;
  readonly differs: readonly {
    readonly key: string;
    readonly here: string | null;
    readonly there: string | null;
  }[];
}

export interface ConfigAnalysis {
  readonly profile: ClientProfile;
  readonly release: string;
  readonly startupError: ClientStartupError | null;
  readonly idempotence: IdempotenceStatus | null;
  readonly settings: readonly AnalyzedSetting[];
  readonly unknown: readonly UnknownSetting[];
  readonly notes: readonly ConfigNote[];
  readonly findings: readonly ConfigFinding[];
  readonly elsewhere: readonly ProfileComparison[];
}

const HIDDEN = '[hidden]';

/** The parsed properties text. `given` holds the last entry for each key, in order of first appearance. */
interface ConfigInput {
  readonly client: ClientAnalyzer;
  readonly entries: readonly PropertyEntry[];
  readonly given: ReadonlyMap<string, PropertyEntry>;
  readonly malformedLine: number | null;
}

/** Limits spelling suggestions for unknown keys, so that pasting an unrelated file stays fast. */
const MAX_SUGGESTIONS = 200;

/**
 * Analyses `.properties` text for a Java client profile: effective values, unknown keys, errors, findings and
 * differences from other profiles.
 *
 * Assumes that third-party classes are on the classpath and that omitted serializers are passed to the constructor.
 * Configuration errors are returned, not thrown.
 */
export function analyzeConfig(
  text: string,
  profile: ClientProfile,
  clientName: AnalyzedClientType = 'producer',
): ConfigAnalysis {
  const { entries, malformedLine } = parseProperties(text);
  const client = CLIENT_ANALYZERS[clientName];
  const input: ConfigInput = {
    client,
    entries,
    malformedLine,
    given: new Map(entries.map((entry) => [entry.key, entry])),
  };
  const current = evaluateProfile(input, profile);
  const unknown = [...input.given.values()].filter(({ key }) => !hasKey(client.tables[profile], key));
  return {
    profile,
    release: RELEASE_BY_PROFILE[profile],
    startupError: current.startupError,
    idempotence: current.started?.idempotence ?? null,
    settings: describeSettings(input, current),
    unknown: unknown.map((entry, index) => ({
      ...entry,
      ...diagnoseUnknownKey(entry.key, profile, {
        suggestNearest: index < MAX_SUGGESTIONS,
        client: clientName,
      }),
    })),
    notes: current.started?.notes ?? [],
    findings: [
      ...(current.started?.findings(profile, input.given) ?? []),
      ...lintPropertiesText(entries, { profile, given: input.given, serializers: client.serializers }),
    ],
    elsewhere: CLIENT_PROFILES.filter((candidate) => candidate !== profile).map((candidate) =>
      compareProfiles(input, current, evaluateProfile(input, candidate)),
    ),
  };
}

interface ProfileResult {
  readonly profile: ClientProfile;
  readonly started: ResolvedClientConfig | null;
  readonly startupError: ClientStartupError | null;
}

function evaluateProfile(input: ConfigInput, profile: ClientProfile): ProfileResult {
  const { client, given, malformedLine } = input;
  if (malformedLine !== null) {
    const sentence = 'Malformed \\uxxxx encoding.';
    const thrown = { exception: 'java.lang.IllegalArgumentException', sentence, cause: null };
    return { profile, started: null, startupError: { ...thrown, key: null, line: malformedLine } };
  }
  try {
    const settings = Object.fromEntries([...given].map(([key, { value }]) => [key, value]));
    return { profile, started: client.resolve(settings, profile), startupError: null };
  } catch (error) {
    if (!(error instanceof ConfigException)) throw error;
    const key = error.key ?? null;
    const line = key === null ? null : (given.get(key)?.line ?? null);
    return {
      profile,
      started: null,
      startupError: { ...toJavaExceptionChain(error, client.name), key, line },
    };
  }
}

function describeSettings(input: ConfigInput, result: ProfileResult): readonly AnalyzedSetting[] {
  const table = input.client.tables[result.profile];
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
      '2.x': getDefault(client.tables['2.x'], key),
      '3.x': getDefault(client.tables['3.x'], key),
      '4.x': getDefault(client.tables['4.x'], key),
    },
    isUsedHere: client.implementedKeys.has(key),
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
  { started: resolved }: ProfileResult,
  configured: string | null,
): string | null {
  if (resolved === null) return configured;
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
  const { profile, startupError, started: resolved } = other;
  const idempotence = resolved?.idempotence ?? null;
  if (resolved === null || current.started === null)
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
