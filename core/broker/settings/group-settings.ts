import type { GroupOverrides } from '#core/config/broker/group-config.ts';
import {
  GROUP_CONFIG,
  getGroupSynonym,
  resolveGroupDurationMs,
  validateGroupConfig,
} from '#core/config/broker/group-config.ts';
import { CONFIG_TYPES, parseValue } from '#core/config/definition/config-def.ts';
import type { ConsumerGroupTimings } from '#core/coordinator/group/consumer/consumer-context.ts';
import type { ClusterStore, StoredGroup } from '#core/log/directory/cluster-file.ts';
import type { BrokerSettings } from './broker-settings.ts';
import type { ConfigEntry, ConfigSynonym } from './config-entry.ts';
import { CONFIG_SOURCES, formatConfigEntryValue } from './config-entry.ts';

const NO_OVERRIDES: GroupOverrides = {};

/**
 * Per-group config overrides, stored in the cluster file and effective from the next heartbeat. They can be set before
 * a group exists and outlive its deletion.
 * @see Kafka's `GroupConfigManager`
 */
export class GroupSettings {
  readonly #store: ClusterStore;
  readonly #settings: BrokerSettings;
  #index:
    | { readonly stored: readonly StoredGroup[]; readonly overrides: ReadonlyMap<string, GroupOverrides> }
    | undefined;

  constructor(store: ClusterStore, settings: BrokerSettings) {
    this.#store = store;
    this.#settings = settings;
  }

  get #overrides(): ReadonlyMap<string, GroupOverrides> {
    const stored = this.#store.state.groupConfigs;
    if (this.#index?.stored !== stored)
      this.#index = { stored, overrides: new Map(stored.map(({ groupId, configs }) => [groupId, configs])) };
    return this.#index.overrides;
  }

  /** Returns the IDs of the groups that have overrides. */
  groupIds(): readonly string[] {
    return [...this.#overrides.keys()];
  }

  /** Returns a group's raw overrides. */
  overrides(groupId: string): GroupOverrides {
    return this.#overrides.get(groupId) ?? NO_OVERRIDES;
  }

  /** @throws {ConfigException} If the overrides are invalid. */
  validate(overrides: GroupOverrides): void {
    validateGroupConfig(overrides, this.#settings.values);
  }

  /** Replaces the overrides of the given groups, removing empty entries. The caller must validate them first. */
  update(changes: ReadonlyMap<string, GroupOverrides>): void {
    if (changes.size === 0) return;
    const after = new Map([...this.#overrides, ...changes]);
    for (const [groupId, configs] of changes) if (Object.keys(configs).length === 0) after.delete(groupId);
    const groupConfigs = [...after].map(([groupId, configs]) => ({ groupId, configs }));
    this.#store.update({ groupConfigs });
  }

  /** Returns the effective session timeout and intervals of a consumer protocol group. */
  getTimings(groupId: string): ConsumerGroupTimings {
    const overrides = this.overrides(groupId);
    const { values } = this.#settings;
    return {
      sessionTimeoutMs: resolveGroupDurationMs('session.timeout.ms', overrides, values),
      heartbeatIntervalMs: resolveGroupDurationMs('heartbeat.interval.ms', overrides, values),
      assignmentIntervalMs: resolveGroupDurationMs('assignment.interval.ms', overrides, values),
    };
  }

  /**
   * Returns every config of a group with its source. An override is reported with its stored value, even if a broker
   * limit changes the effective value.
   */
  describe(groupId: string): ConfigEntry[] {
    const overrides = this.overrides(groupId);
    return Object.entries(GROUP_CONFIG).map(([name, definition]) => {
      const override = overrides[name];
      const synonyms: ConfigSynonym[] = this.#brokerSynonyms(name, definition.default);
      if (override !== undefined) {
        const value = formatConfigEntryValue(parseValue(name, definition, override));
        synonyms.unshift({ name, value, source: CONFIG_SOURCES.dynamicGroup });
      }
      return {
        name,
        value: synonyms[0]?.value ?? definition.default,
        readOnly: false,
        configSource: synonyms[0]?.source ?? CONFIG_SOURCES.default,
        isSensitive: false,
        synonyms,
        configType: CONFIG_TYPES[definition.type],
        documentation: definition.about,
      };
    });
  }

  #brokerSynonyms(key: string, value: string): ConfigSynonym[] {
    const name = getGroupSynonym(key);
    const known = this.#settings.synonyms([name]);
    return known.length > 0 ? known : [{ name, value, source: CONFIG_SOURCES.default }];
  }
}
