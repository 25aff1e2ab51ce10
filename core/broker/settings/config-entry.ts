/** The config source codes of DescribeConfigs. */
export const CONFIG_SOURCES = {
  dynamicTopic: 1,
  dynamicBroker: 2,
  dynamicDefaultBroker: 3,
  staticBroker: 4,
  default: 5,
  dynamicGroup: 8,
} as const;

/** The value of a config from one source. */
export interface ConfigSynonym {
  readonly name: string;
  /** Null if the value is sensitive. */
  readonly value: string | null;
  readonly source: number;
}

/** A config as returned by DescribeConfigs and CreateTopics. */
export interface ConfigEntry {
  readonly name: string;
  readonly value: string | null;
  readonly readOnly: boolean;
  readonly configSource: number;
  readonly isSensitive: boolean;
  readonly synonyms: readonly ConfigSynonym[];
  readonly configType: number;
  /** Null for an unknown config. */
  readonly documentation: string | null;
}

/** Formats a parsed config value as Kafka does. */
export function formatConfigEntryValue(value: unknown): string {
  if (Array.isArray(value)) return value.join(',');
  if (value === Number.POSITIVE_INFINITY) return '9223372036854775807';
  return String(value);
}
