/**
 * Topic, broker and group config changes, shared by AlterConfigs and IncrementalAlterConfigs.
 * @see Kafka's `ConfigResource`, `ConfigurationControlManager`, `ConfigAdminManager`
 */

import { getOwn } from '#core/base/get-own.ts';
import { UNSUPPORTED_STATIC_CONFIGS } from '#core/config/broker/unsupported-broker-configs.ts';
import type { ConfigTable } from '#core/config/definition/config-def.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import type { BrokerServices } from '../handler.ts';
import { validateTopicName } from '../topics/topic-names.ts';
import type { DynamicConfigScope } from './broker-settings.ts';
import { ELR_FEATURE } from './finalized-features.ts';
import { validateTopicOverrides } from './topic-settings.ts';

/** Config resource type codes. */
export const RESOURCE_TYPES = {
  topic: 2,
  broker: 4,
  brokerLogger: 8,
  clientMetrics: 16,
  group: 32,
} as const;

/**
 * Raw config values by name. Names are client-supplied: read own properties only, and never assign by name.
 */
export type ConfigProperties = { readonly [key: string]: string };

/** The error and Kafka's message for one resource. The error is NONE on success. */
export interface AlterResourceResult {
  readonly error: ErrorName;
  readonly message: string | null;
}

const SUCCESS: AlterResourceResult = { error: 'NONE', message: null };

/**
 * The new configs or an error. The configs are wrapped because a config name could collide with the error
 * field.
 */
export type ConfigChangeResult =
  | { readonly configs: ConfigProperties; readonly problem?: undefined }
  | { readonly problem: AlterResourceResult };

/** Computes a resource's new configs from its current ones. */
export type ConfigChange = (before: ConfigProperties) => ConfigChangeResult;

export interface ConfigResource {
  readonly resourceType: number;
  readonly resourceName: string;
}

/**
 * A batch of config changes, validated as they are added and applied with one cluster file write per resource
 * type.
 */
export class ConfigChanges {
  readonly #services: BrokerServices;
  readonly #topics = new Map<string, ConfigProperties>();
  readonly #groups = new Map<string, ConfigProperties>();
  readonly #broker: { [scope in DynamicConfigScope]?: ConfigProperties } = {};

  constructor(services: BrokerServices) {
    this.#services = services;
  }

  /** Validates a change to a resource's config overrides and stages it if it is valid. */
  add({ resourceType, resourceName }: ConfigResource, change: ConfigChange): AlterResourceResult {
    switch (resourceType) {
      case RESOURCE_TYPES.clientMetrics:
        if (resourceName !== '') break;
        return { error: 'INVALID_REQUEST', message: "Subscription name can't be empty" };
      case RESOURCE_TYPES.topic:
        return this.#addTopic(resourceName, change);
      case RESOURCE_TYPES.broker:
        return this.#addBroker(resourceName, change);
      case RESOURCE_TYPES.group:
        return this.#addGroup(resourceName, change);
    }
    return { error: 'INVALID_REQUEST', message: `Unknown resource type ${resourceType}` };
  }

  /** Applies and persists the staged changes. */
  apply(): void {
    const { settings, groupSettings, channel } = this.#services;
    channel.controller.reconfigureTopics(this.#topics);
    groupSettings.update(this.#groups);
    if (Object.keys(this.#broker).length > 0) settings.update(this.#broker);
  }

  #addTopic(name: string, change: ConfigChange): AlterResourceResult {
    const { metadata, settings } = this.#services;
    if (name === '') return { error: 'INVALID_REQUEST', message: 'Default topic resources are not allowed.' };
    const nameError = validateTopicName(name);
    if (nameError !== undefined) return { error: 'INVALID_TOPIC_EXCEPTION', message: nameError };
    const topic = metadata.topic(name);
    if (topic === undefined) {
      return { error: 'UNKNOWN_TOPIC_OR_PARTITION', message: `The topic '${name}' does not exist.` };
    }
    const result = change(topic.overrides);
    if (result.problem !== undefined) return result.problem;
    const after = result.configs;
    return catchConfigException('INVALID_CONFIG', () => {
      validateTopicOverrides(after, settings);
      this.#topics.set(name, after);
    });
  }

  #addGroup(groupId: string, change: ConfigChange): AlterResourceResult {
    const { groupSettings } = this.#services;
    if (groupId === '')
      return { error: 'INVALID_REQUEST', message: 'Default group resources are not allowed.' };
    const result = change(groupSettings.overrides(groupId));
    if (result.problem !== undefined) return result.problem;
    const after = result.configs;
    return catchConfigException('INVALID_CONFIG', () => {
      groupSettings.validate(after);
      this.#groups.set(groupId, after);
    });
  }

  #addBroker(name: string, change: ConfigChange): AlterResourceResult {
    const { settings, nodeId, features } = this.#services;
    const brokerIdError = validateBrokerId(name, nodeId);
    if (brokerIdError !== undefined) return brokerIdError;
    const scope = name === '' ? 'brokerDefaultConfigs' : 'brokerConfigs';
    const before = this.#broker[scope] ?? settings.getDynamicConfigs(scope);
    const result = change(before);
    if (result.problem !== undefined) return result.problem;
    const after = result.configs;
    const readOnlyKeys = Object.keys(after).filter(
      (key) => getOwn(after, key) !== getOwn(before, key) && !isDynamic(key, settings.brokerTable),
    );
    if (readOnlyKeys.length > 0) {
      const message = `Cannot update these configs dynamically: [${readOnlyKeys.join(', ')}]`;
      return { error: 'INVALID_REQUEST', message };
    }
    if (features.level(ELR_FEATURE) > 0) {
      const problem = validateMinIsrChange(scope, before, after);
      if (problem !== undefined) return problem;
    }
    return catchConfigException('INVALID_REQUEST', () => {
      settings.validate({ ...this.#broker, [scope]: after });
      this.#broker[scope] = after;
    });
  }
}

/**
 * Returns an error unless the resource name is empty or this broker's ID. It is compared numerically, so `01`
 * matches 1.
 */
function validateBrokerId(name: string, nodeId: number): AlterResourceResult | undefined {
  if (name === '' || matchesNodeId(name, nodeId)) return undefined;
  const message = isInteger(name)
    ? `Unexpected broker id, expected ${nodeId}, but received ${name}`
    : `Node id must be an integer, but it is: ${name}`;
  return { error: 'INVALID_REQUEST', message };
}

/** Returns whether the text has Java's integer syntax. */
export function isInteger(name: string): boolean {
  return /^[+-]?\d+$/.test(name);
}

/** Returns whether a resource name is the given node ID. */
export function matchesNodeId(name: string, nodeId: number): boolean {
  return isInteger(name) && Number(name) === nodeId;
}

/**
 * Returns whether a config can be updated dynamically. Kafka accepts unknown configs because a plugin may use
 * them.
 */
function isDynamic(key: string, table: ConfigTable): boolean {
  const definition = getOwn(table, key);
  return definition === undefined ? !UNSUPPORTED_STATIC_CONFIGS.has(key) : definition.dynamic === true;
}

/**
 * Enforces that `min.insync.replicas` stays cluster-wide while eligible leader replicas (ELR) are enabled.
 * @see Kafka's `ConfigurationControlManager`
 */
function validateMinIsrChange(
  scope: DynamicConfigScope,
  before: ConfigProperties,
  after: ConfigProperties,
): AlterResourceResult | undefined {
  const key = 'min.insync.replicas';
  const [oldValue, newValue] = [getOwn(before, key), getOwn(after, key)];
  if (oldValue === newValue) return undefined;
  if (scope === 'brokerConfigs') {
    return {
      error: 'INVALID_CONFIG',
      message: `Broker-level ${key} cannot be altered while ELR is enabled.`,
    };
  }
  if (newValue !== undefined) return undefined;
  return { error: 'INVALID_CONFIG', message: `Cluster-level ${key} cannot be removed while ELR is enabled.` };
}

/** Builds the response entry for one altered resource. */
export function toResourceResponse(
  { resourceType, resourceName }: { readonly resourceType: number; readonly resourceName: string },
  { error, message }: AlterResourceResult,
) {
  return { errorCode: errorCode(error), errorMessage: message, resourceType, resourceName };
}

/** Returns an error if a config name occurs more than once. */
export function validateUniqueKeys(
  configs: readonly { readonly name: string }[],
): AlterResourceResult | undefined {
  if (new Set(configs.map(({ name }) => name)).size === configs.length) return undefined;
  return { error: 'INVALID_REQUEST', message: 'Error due to duplicate config keys' };
}

/** Runs `change` and maps a `ConfigException` to `errorName`, which differs by resource type in Kafka. */
function catchConfigException(errorName: ErrorName, change: () => void): AlterResourceResult {
  try {
    change();
    return SUCCESS;
  } catch (error) {
    if (error instanceof ConfigException) return { error: errorName, message: error.message };
    throw error;
  }
}
