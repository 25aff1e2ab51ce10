import type { ClientProfile } from '../../client/client-profile.ts';
import { CLIENT_TABLES } from '../../client/profile-tables.ts';
import { ConfigException } from '../../definition/config-exception.ts';
import { type PropertyEntry, parseProperties, stripBom } from '../../definition/parse-properties.ts';
import { findDefinition, hasKey } from '../unknown-key.ts';
import type { AnalyzedClientType, ConfigTarget, PastedConfig } from './pasted-config.ts';
import { readClientLog } from './read-client-log.ts';
import { readJavaSource } from './read-java-source.ts';
import { readSpringConfig } from './read-spring-config.ts';
import { deriveStreamsProducer, isStreamsKey } from './streams-config.ts';

/**
 * Keys that identify librdkafka, Kafka Connect, a topic or a broker, which have other defaults
 * and rules.
 */
const FOREIGN_KEY =
  /^(?:queue\.buffering\.|queued\.m|message\.(?:timeout|send)\.|batch\.num\.|request\.required\.|metadata\.broker\.|compression\.codec|sasl\.(?:mechanisms|username)|ssl\.ca\.|enable\.(?:partition|gapless|auto\.offset)\.|process\.roles|log\.dirs|statistics\.interval\.|socket\.keepalive\.|(?:key|value)\.converter|connector\.class|cleanup\.policy)/;
/**
 * A line of a YAML fragment that a properties parser would misread: a hyphenated key, a quoted value or a
 * trailing comment.
 */
const YAML_LINE = /^[ \t]*(?:\w+-[\w-]+: |[\w.]+: +(?:["']|\S+ +#))/m;

/** The choices for a text that configures several clients or Spring profiles. */
export interface ConfigSelection {
  /** The client type to read if the text configures several clients or does not show which. Defaults to the producer. */
  readonly client?: ConfigTarget | undefined;
  /** Comma-separated Spring profiles that replace `spring.profiles.active`. */
  readonly springProfile?: string | undefined;
}

/** Detects the format of a text and returns the settings of one client. */
export function readPastedConfig(
  text: string,
  profile: ClientProfile,
  { client: preferred, springProfile }: ConfigSelection,
): PastedConfig & { readonly client: AnalyzedClientType } {
  const client = preferred === 'consumer' ? 'consumer' : 'producer';
  const source = stripBom(text);
  const recognized = [
    readClientLog(source, profile),
    readSpringConfig(source, springProfile),
    readJavaSource(source),
  ].find(({ length }) => length > 0);
  const configs = (recognized ?? [{ ...readProperties(text), client: preferred && client }]).map(
    (config) => ({
      ...config,
      client: config.client ?? inferClient(config.entries) ?? client,
    }),
  );
  const getTarget = (config: (typeof configs)[number]) => (config.isStreams ? 'streams' : config.client);
  const config = configs.find((candidate) => getTarget(candidate) === (preferred ?? client)) ?? configs[0];
  if (config === undefined || config.format === 'unsupported' || isForeignSource(config, source))
    return { format: 'unsupported', client, entries: [] };
  if (config.isStreams) return { ...deriveStreamsProducer(config), client: 'producer' };
  const count = configs.filter((candidate) => getTarget(candidate) === config.client).length;
  const findings = [...(config.findings ?? [])];
  const notice = { severity: 'notice', keys: [], line: null } as const;
  if (count > 1) findings.push({ ...notice, code: 'several-configs', params: { count: String(count) } });
  if (configs.some(({ isStreams }) => isStreams))
    findings.push({ ...notice, code: 'streams-separate', params: {} });
  return { ...config, findings };
}

function isForeignSource({ format, entries }: PastedConfig, source: string): boolean {
  if (format !== 'java') return false;
  return (
    source.includes('StreamsConfig.') || entries.some(({ key }) => FOREIGN_KEY.test(key) || isStreamsKey(key))
  );
}

function readProperties(text: string): PastedConfig {
  const { entries, malformedLine } = parseProperties(text);
  const isStreams = entries.some(({ key }) => isStreamsKey(key));
  const hasClientKey = isStreams || entries.some(({ key }) => findDefinition(stripBom(key)));
  if (entries.some(isForeign) || YAML_LINE.test(text) || (!hasClientKey && malformedLine === null))
    return { format: 'unsupported', entries: [] };
  const exception = new ConfigException('Malformed \\uxxxx encoding.', undefined, {
    javaClass: 'java.lang.IllegalArgumentException',
  });
  return {
    format: 'properties',
    isStreams,
    entries,
    unresolved: entries.filter(({ value }) => /\$\{|\{\{/.test(value)),
    error: malformedLine === null ? undefined : { exception, line: malformedLine },
  };
}

/**
 * Returns true for source code, JSON, the parent of nested YAML keys, or a key that matches `FOREIGN_KEY`.
 */
function isForeign({ key, value }: PropertyEntry): boolean {
  if (/["'(){}]/.test(key) || FOREIGN_KEY.test(key) || /^(?:["'].*|\w+),$/.test(value)) return true;
  return value === '' && /^(?:spring|kafka|producer|consumer|properties|configuration)$/.test(key);
}

/** Returns the client type that recognises more of the keys, or undefined if there is a tie. */
function inferClient(entries: readonly PropertyEntry[]): AnalyzedClientType | undefined {
  const count = (client: AnalyzedClientType) =>
    entries.filter(({ key }) => hasKey(CLIENT_TABLES[client]['4.x'], key)).length;
  const difference = count('producer') - count('consumer');
  if (difference === 0) return undefined;
  return difference > 0 ? 'producer' : 'consumer';
}
