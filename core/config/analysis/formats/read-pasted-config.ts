import type { ClientProfile } from '../../client/client-profile.ts';
import { CLIENT_TABLES } from '../../client/profile-tables.ts';
import { ConfigException } from '../../definition/config-exception.ts';
import { type PropertyEntry, parseProperties, stripBom } from '../../definition/parse-properties.ts';
import type { ConfigFinding } from '../config-findings.ts';
import { findDefinition, hasKey } from '../unknown-key.ts';
import type { AnalyzedClientType, PastedConfig } from './pasted-config.ts';
import { readClientLog } from './read-client-log.ts';
import { readJavaSource } from './read-java-source.ts';
import { readSpringConfig } from './read-spring-config.ts';

/**
 * Keys that identify librdkafka, Kafka Streams, Kafka Connect, a topic or a broker, which have other defaults
 * and rules.
 */
const FOREIGN_KEY =
  /^(?:queue\.buffering\.|queued\.m|message\.(?:timeout|send)\.|batch\.num\.|request\.required\.|metadata\.broker\.|compression\.codec|sasl\.(?:mechanisms|username)|ssl\.ca\.|enable\.(?:partition|gapless|auto\.offset)\.|application\.id|process\.roles|log\.dirs|statistics\.interval\.|socket\.keepalive\.|(?:key|value)\.converter|connector\.class|cleanup\.policy)/;
/**
 * A line of a YAML fragment that a properties parser would misread: a hyphenated key, a quoted value or a
 * trailing comment.
 */
const YAML_LINE = /^[ \t]*(?:\w+-[\w-]+: |[\w.]+: +(?:["']|\S+ +#))/m;

/**
 * Detects the format of a text and returns the settings of one client.
 * @param preferred The client to read if the text configures several or does not show which. Defaults to the
 * producer.
 */
export function readPastedConfig(
  text: string,
  profile: ClientProfile,
  preferred: AnalyzedClientType | undefined,
): PastedConfig & { readonly client: AnalyzedClientType } {
  const client = preferred ?? 'producer';
  const source = stripBom(text);
  const recognized = [readClientLog(source, profile), readSpringConfig(source), readJavaSource(source)].find(
    ({ length }) => length > 0,
  );
  const configs = (recognized ?? [{ ...readProperties(text), client: preferred }]).map((config) => ({
    ...config,
    client: config.client ?? inferClient(config.entries) ?? client,
  }));
  const config = configs.find((candidate) => candidate.client === client) ?? configs[0];
  if (config === undefined || config.format === 'unsupported' || isForeignSource(config))
    return { format: 'unsupported', client, entries: [] };
  const count = configs.filter((candidate) => candidate.client === config.client).length;
  if (count === 1) return config;
  const finding: ConfigFinding = {
    code: 'several-configs',
    severity: 'notice',
    keys: [],
    line: null,
    params: { count: String(count) },
  };
  return { ...config, findings: [finding] };
}

function isForeignSource({ format, entries }: PastedConfig): boolean {
  return format === 'java' && entries.some(({ key }) => FOREIGN_KEY.test(key));
}

function readProperties(text: string): PastedConfig {
  const { entries, malformedLine } = parseProperties(text);
  const hasClientKey = entries.some(({ key }) => findDefinition(stripBom(key)));
  if (entries.some(isForeign) || YAML_LINE.test(text) || (!hasClientKey && malformedLine === null))
    return { format: 'unsupported', entries: [] };
  const exception = new ConfigException('Malformed \\uxxxx encoding.', undefined, {
    javaClass: 'java.lang.IllegalArgumentException',
  });
  return {
    format: 'properties',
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
