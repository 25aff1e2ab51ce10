import { getOwn } from '#core/base/get-own.ts';
import type { BrokerConfig } from '#core/config/broker/broker-config.ts';
import { IGNORED_DYNAMIC_CONFIGS } from '#core/config/broker/unsupported-broker-configs.ts';
import { validateBrokerConfig } from '#core/config/broker/validate-broker-config.ts';
import type { ConfigTable } from '#core/config/definition/config-def.ts';
import { CONFIG_TYPES, parseConfig, parseValue } from '#core/config/definition/config-def.ts';
import type { ClusterStore } from '#core/log/directory/cluster-file.ts';
import type { VersionProfile } from '../version-profile.ts';
import { VERSION_PROFILES } from '../version-profile.ts';
import type { ConfigEntry, ConfigSynonym } from './config-entry.ts';
import { CONFIG_SOURCES, formatConfigEntryValue } from './config-entry.ts';

type ConfigProperties = { readonly [key: string]: string };

/** The scope of a dynamic config: per broker or cluster-wide default. */
export type DynamicConfigScope = 'brokerConfigs' | 'brokerDefaultConfigs';

/** A dynamic config update. Each scope that is present is replaced entirely; an absent scope is unchanged. */
export type DynamicConfigUpdate = { readonly [scope in DynamicConfigScope]?: ConfigProperties };

/** The configs to read when a config is unset. The one with the smaller time unit takes precedence. */
const FALLBACK_CONFIGS: { readonly [key: string]: readonly string[] } = {
  'log.retention.ms': ['log.retention.minutes', 'log.retention.hours'],
  'log.retention.minutes': ['log.retention.hours'],
  'log.roll.ms': ['log.roll.hours'],
  'log.roll.jitter.ms': ['log.roll.jitter.hours'],
  'log.flush.interval.ms': ['log.flush.scheduler.interval.ms'],
};

/**
 * The effective broker config, resolved from dynamic configs, static configs and defaults.
 * @see Kafka's `KafkaConfig`, `DynamicBrokerConfig`
 */
export class BrokerSettings {
  readonly #store: ClusterStore;
  readonly #staticConfigs: ConfigProperties;
  /** The config definitions of the emulated Kafka release. */
  readonly brokerTable: ConfigTable;
  readonly topicTable: ConfigTable;
  #values: BrokerConfig;
  /** The dynamic configs from which `#values` was parsed. */
  #parsedFrom: DynamicConfigUpdate;

  /**
   * @param staticConfigs Raw values by config name. Unknown names are ignored, as in Kafka.
   * @throws {ConfigException} If a value is invalid or conflicts with another.
   */
  constructor(
    store: ClusterStore,
    staticConfigs: ConfigProperties,
    profile: VersionProfile = VERSION_PROFILES['4.x'],
  ) {
    this.#store = store;
    this.#staticConfigs = staticConfigs;
    this.brokerTable = profile.brokerConfig;
    this.topicTable = profile.topicConfig;
    this.#parsedFrom = store.state;
    this.#values = this.#parse({});
    validateBrokerConfig(this.#values);
  }

  /** The effective values. The object is replaced whenever the dynamic configs change. */
  get values(): BrokerConfig {
    const { state } = this.#store;
    const { brokerConfigs, brokerDefaultConfigs } = this.#parsedFrom;
    if (state.brokerConfigs !== brokerConfigs || state.brokerDefaultConfigs !== brokerDefaultConfigs)
      this.#values = this.#parse({});
    this.#parsedFrom = state;
    return this.#values;
  }

  /** Returns the raw dynamic or static value of a config, or undefined if the default applies. */
  getRawValue(key: string): string | undefined {
    const { brokerConfigs, brokerDefaultConfigs } = this.#store.state;
    return brokerConfigs[key] ?? brokerDefaultConfigs[key] ?? this.#staticConfigs[key];
  }

  /**
   * Returns all values of a config under any of its names, by precedence: dynamic per-broker, dynamic cluster-wide,
   * static, default. As in Kafka, entries before the first one for `names[0]` are omitted.
   * @see Kafka's `ConfigHelper.configSynonyms`
   */
  synonyms(names: readonly string[]): ConfigSynonym[] {
    const { brokerConfigs, brokerDefaultConfigs } = this.#store.state;
    const { dynamicBroker, dynamicDefaultBroker, staticBroker, default: defaultSource } = CONFIG_SOURCES;
    const all = [
      { source: dynamicBroker, getValue: (name: string) => getOwn(brokerConfigs, name) },
      { source: dynamicDefaultBroker, getValue: (name: string) => getOwn(brokerDefaultConfigs, name) },
      { source: staticBroker, getValue: (name: string) => getOwn(this.#staticConfigs, name) },
      {
        source: defaultSource,
        getValue: (name: string) => getOwn(this.brokerTable, name)?.default ?? undefined,
      },
    ].flatMap(({ source, getValue }) =>
      names.flatMap((name) => {
        const value = getValue(name);
        return value === undefined ? [] : [{ name, value, source }];
      }),
    );
    const first = all.findIndex(({ name }) => name === names[0]);
    return first < 0 ? [] : all.slice(first);
  }

  /** Returns the raw dynamic configs of a scope. */
  getDynamicConfigs(scope: DynamicConfigScope): ConfigProperties {
    return this.#store.state[scope];
  }

  /**
   * Validates an update without applying it.
   * @throws {ConfigException} If the resulting config is invalid.
   */
  validate(changes: DynamicConfigUpdate): void {
    validateBrokerConfig(this.#parse(changes));
  }

  /**
   * Replaces and persists the dynamic configs.
   * @throws {ConfigException} If a value is invalid. Nothing is changed in that case.
   */
  update(changes: DynamicConfigUpdate): void {
    this.#parse(changes);
    this.#store.update(changes);
  }

  /**
   * Returns every config with its source, sorted by name. Includes dynamic configs that this broker does not implement.
   */
  describe(): ConfigEntry[] {
    const entries = [...this.#describeSupported(), ...this.#describeUnsupported()];
    return entries.sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  #describeSupported(): ConfigEntry[] {
    const values: { readonly [key: string]: unknown } = this.#values;
    return Object.entries(this.brokerTable).map(([name, definition]) => {
      const synonyms = this.synonyms([name, ...(FALLBACK_CONFIGS[name] ?? [])]);
      const value = values[name];
      return {
        name,
        value: value === null ? null : formatConfigEntryValue(value),
        readOnly: definition.dynamic !== true,
        configSource: synonyms[0]?.source ?? CONFIG_SOURCES.default,
        isSensitive: false,
        synonyms,
        configType: CONFIG_TYPES[definition.type],
        documentation: definition.about,
      };
    });
  }

  /**
   * Describes dynamic configs that this broker does not implement. As in Kafka, unknown configs are treated as
   * sensitive.
   */
  #describeUnsupported(): ConfigEntry[] {
    const { brokerConfigs, brokerDefaultConfigs } = this.#store.state;
    const names = new Set([...Object.keys(brokerConfigs), ...Object.keys(brokerDefaultConfigs)]);
    return [...names].flatMap((name) => {
      if (Object.hasOwn(this.brokerTable, name)) return [];
      const definition = getOwn(IGNORED_DYNAMIC_CONFIGS, name);
      const synonyms = this.synonyms([name]).map((synonym) =>
        definition === undefined ? { ...synonym, value: null } : synonym,
      );
      const text = synonyms[0]?.value ?? null;
      return {
        name,
        value:
          definition === undefined || text === null
            ? null
            : formatConfigEntryValue(parseValue(name, definition, text)),
        readOnly: definition === undefined,
        configSource: synonyms[0]?.source ?? CONFIG_SOURCES.default,
        isSensitive: definition === undefined,
        synonyms,
        configType: definition === undefined ? 0 : CONFIG_TYPES[definition.type],
        documentation: definition?.about ?? null,
      };
    });
  }

  /** Describes the dynamic cluster-wide defaults. */
  describeDefaults(): ConfigEntry[] {
    const source = CONFIG_SOURCES.dynamicDefaultBroker;
    const clusterDefaults = this.#store.state.brokerDefaultConfigs;
    return this.describe().flatMap((entry) => {
      const text = getOwn(clusterDefaults, entry.name);
      if (text === undefined) return [];
      const value = entry.isSensitive ? null : text;
      return [{ ...entry, value, configSource: source, synonyms: [{ name: entry.name, value, source }] }];
    });
  }

  #parse(changes: DynamicConfigUpdate): BrokerConfig {
    const { brokerConfigs, brokerDefaultConfigs } = { ...this.#store.state, ...changes };
    const dynamic = { ...brokerDefaultConfigs, ...brokerConfigs };
    for (const [key, text] of Object.entries(dynamic)) {
      const definition = getOwn(IGNORED_DYNAMIC_CONFIGS, key);
      if (definition !== undefined) parseValue(key, definition, text);
    }
    const properties = { ...this.#staticConfigs, ...dynamic };
    return parseConfig(this.brokerTable, properties) as BrokerConfig;
  }
}
