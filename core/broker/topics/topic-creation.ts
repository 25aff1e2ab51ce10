import type { TopicOverrides } from '#core/config/broker/topic-config.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import {
  CLUSTER_METADATA,
  CONSUMER_OFFSETS,
  isInternalTopic,
  TRANSACTION_STATE,
} from '#core/protocol/internal-topics.ts';
import type { BrokerSettings } from '../settings/broker-settings.ts';
import { validateTopicOverrides } from '../settings/topic-settings.ts';
import type { Topic, TopicCatalog, TopicInit } from './topic-catalog.ts';
import { namesCollide, validateTopicName } from './topic-names.ts';

/**
 * Maximum number of partitions per request.
 * @see Kafka's `ReplicationControlManager.MAX_PARTITIONS_PER_BATCH`
 */
const PARTITIONS_PER_REQUEST_MAX = 10_000;
/**
 * Maximum number of metadata records that one request may generate.
 * @see Kafka's `QuorumController.MAX_RECORDS_PER_USER_OP`
 */
export const METADATA_RECORDS_MAX = 10_000;

/** A topic in a CreateTopics request. −1 selects the broker default. */
export interface NewTopic {
  readonly name: string;
  readonly numPartitions: number;
  readonly replicationFactor: number;
  readonly assignments: readonly { readonly partitionIndex: number; readonly brokerIds: readonly number[] }[];
  readonly configs: readonly { readonly name: string; readonly value: string | null }[];
}

/** An error with Kafka's error message. */
export interface AdminApiError {
  readonly error: ErrorName;
  readonly message: string;
}

/**
 * Validates and creates explicitly requested, auto-created and internal topics.
 * @see Kafka's `ControllerApis`, `ReplicationControlManager`, `AutoTopicCreationManager`
 */
export class TopicCreation {
  readonly #nodeId: number;
  readonly #settings: BrokerSettings;
  readonly #topics: TopicCatalog;

  constructor(nodeId: number, settings: BrokerSettings, topics: TopicCatalog) {
    this.#nodeId = nodeId;
    this.#settings = settings;
    this.#topics = topics;
  }

  /** Returns an error if the request has too many partitions in total. */
  validateTotalPartitions(topics: readonly NewTopic[]): AdminApiError | undefined {
    let total = 0;
    for (const { numPartitions, assignments } of topics) {
      if (assignments.length > 0) total += assignments.length;
      else if (numPartitions === -1) total += this.#settings.values['num.partitions'];
      else total += Math.max(0, numPartitions);
    }
    if (total <= PARTITIONS_PER_REQUEST_MAX) return undefined;
    return createError('POLICY_VIOLATION', 'Excessively large number of partitions per request.');
  }

  /** Returns an error if the topics together would generate too many metadata records. */
  validateMetadataRecordCount(topics: readonly TopicInit[]): AdminApiError | undefined {
    // One record per topic, per partition and per config.
    const records = topics.map(({ partitions, overrides }) => 1 + partitions + Object.keys(overrides).length);
    if (records.reduce((sum, count) => sum + count, 0) <= METADATA_RECORDS_MAX) return undefined;
    return createError('POLICY_VIOLATION', 'Unable to perform excessively large batch operation.');
  }

  /** Validates one topic. `planned` lists the topics that the same request creates before it. */
  validate(topic: NewTopic, planned: readonly string[] = []): TopicInit | AdminApiError {
    const nameError = this.#validateName(topic.name, planned);
    if (nameError !== undefined) return nameError;
    const overrides = this.#parseOverrides(topic);
    if ('error' in overrides) return overrides;
    const partitions = this.#resolvePartitionCount(topic);
    if (typeof partitions !== 'number') return partitions;
    return { name: topic.name, partitions, overrides: overrides.configs };
  }

  createAll(topics: readonly TopicInit[]): readonly Topic[] {
    return this.#topics.createAll(topics);
  }

  /** Auto-creates topics for a Metadata request. Returns the names created, omitting invalid or conflicting ones. */
  autoCreate(names: readonly string[]): ReadonlySet<string> {
    const partitions = this.#settings.values['num.partitions'];
    const accepted: string[] = [];
    for (const name of names) {
      if (isInternalTopic(name) || this.#validateName(name, accepted) === undefined) accepted.push(name);
    }
    this.createAll(
      accepted.filter((name) => !isInternalTopic(name)).map((name) => ({ name, partitions, overrides: {} })),
    );
    for (const name of accepted) if (isInternalTopic(name)) this.getOrCreateInternalTopic(name);
    return new Set(accepted);
  }

  /** Returns a coordinator's internal topic, creating it on first use. */
  getOrCreateInternalTopic(name: string): Topic {
    const existing = this.#topics.get(name);
    if (existing !== undefined) return existing;
    const settings = this.#settings.values;
    switch (name) {
      case TRANSACTION_STATE:
        return this.#topics.create({
          name,
          partitions: settings['transaction.state.log.num.partitions'],
          overrides: {
            'cleanup.policy': 'compact',
            'compression.type': 'uncompressed',
            'min.insync.replicas': String(settings['transaction.state.log.min.isr']),
            'segment.bytes': String(settings['transaction.state.log.segment.bytes']),
            'unclean.leader.election.enable': 'false',
          },
        });
      default:
        return this.#topics.create({
          name: CONSUMER_OFFSETS,
          partitions: settings['offsets.topic.num.partitions'],
          overrides: {
            'cleanup.policy': 'compact',
            'compression.type': 'producer',
            'segment.bytes': String(settings['offsets.topic.segment.bytes']),
          },
        });
    }
  }

  /** Validates a manual replica assignment. Returns undefined if it is valid. */
  validateAssignment(brokerIds: readonly number[]): AdminApiError | undefined {
    if (brokerIds.length === 0) {
      return invalidAssignment('The manual partition assignment includes an empty replica list.');
    }
    const unknownBrokerId = brokerIds.find((id) => id !== this.#nodeId);
    if (unknownBrokerId !== undefined) {
      return invalidAssignment(
        `The manual partition assignment includes broker ${unknownBrokerId}, but no such broker is registered.`,
      );
    }
    if (brokerIds.length > 1) {
      return invalidAssignment(
        `The manual partition assignment includes the broker ${this.#nodeId} more than once.`,
      );
    }
    return undefined;
  }

  #validateName(name: string, planned: readonly string[]): AdminApiError | undefined {
    if (name === CLUSTER_METADATA) {
      return createError('INVALID_REQUEST', `Creation of internal topic ${name} is prohibited.`);
    }
    const invalidReason = validateTopicName(name);
    if (invalidReason !== undefined) return createError('INVALID_TOPIC_EXCEPTION', invalidReason);
    if (this.#topics.get(name) !== undefined) {
      return createError('TOPIC_ALREADY_EXISTS', `Topic '${name}' already exists.`);
    }
    const other =
      this.#topics.findDirectoryConflict(name, planned) ??
      [...this.#topics.all()].find((topic) => namesCollide(name, topic.name))?.name;
    if (other === undefined) return undefined;
    return other === name
      ? createError('TOPIC_ALREADY_EXISTS', `Topic '${name}' is marked for deletion.`)
      : createError('INVALID_TOPIC_EXCEPTION', `Topic '${name}' collides with existing topic: ${other}`);
  }

  #parseOverrides({ configs }: NewTopic): { readonly configs: TopicOverrides } | AdminApiError {
    const pairs: [key: string, value: string][] = [];
    for (const { name, value } of configs) {
      if (value === null) {
        return createError('INVALID_CONFIG', `Null value not supported for topic configs: ${name}`);
      }
      pairs.push([name, value]);
    }
    // Keys are client-supplied, and plain assignment would silently drop `__proto__`.
    const overrides: TopicOverrides = Object.fromEntries(pairs);
    try {
      validateTopicOverrides(overrides, this.#settings);
      return { configs: overrides };
    } catch (error) {
      if (error instanceof ConfigException) return createError('INVALID_CONFIG', error.message);
      throw error;
    }
  }

  #resolvePartitionCount(topic: NewTopic): number | AdminApiError {
    const { numPartitions, replicationFactor, assignments } = topic;
    if (assignments.length > 0) return this.#countAssignedPartitions(topic);
    if (replicationFactor < -1 || replicationFactor === 0) {
      const message = 'Replication factor must be larger than 0, or -1 to use the default value.';
      return createError('INVALID_REPLICATION_FACTOR', message);
    }
    if (numPartitions < -1 || numPartitions === 0) {
      return createError(
        'INVALID_PARTITIONS',
        'Number of partitions was set to an invalid non-positive value.',
      );
    }
    const replicas =
      replicationFactor === -1 ? this.#settings.values['default.replication.factor'] : replicationFactor;
    if (replicas > 1) {
      return createError(
        'INVALID_REPLICATION_FACTOR',
        `Unable to replicate the partition ${replicas} time(s): The target replication factor of ${replicas} ` +
          'cannot be reached because only 1 broker(s) are registered or some brokers have all their log ' +
          'directories cordoned.',
      );
    }
    return numPartitions === -1 ? this.#settings.values['num.partitions'] : numPartitions;
  }

  #countAssignedPartitions({
    numPartitions,
    replicationFactor,
    assignments,
  }: NewTopic): number | AdminApiError {
    const prefix = 'A manual partition assignment was specified, but';
    if (replicationFactor !== -1) {
      return createError('INVALID_REQUEST', `${prefix} replication factor was not set to -1.`);
    }
    if (numPartitions !== -1) {
      return createError('INVALID_REQUEST', `${prefix} numPartitions was not set to -1.`);
    }
    const indexes = new Set<number>();
    for (const { partitionIndex, brokerIds } of assignments) {
      if (indexes.has(partitionIndex)) {
        return invalidAssignment(
          `Found multiple manual partition assignments for partition ${partitionIndex}`,
        );
      }
      indexes.add(partitionIndex);
      const assignmentError = this.validateAssignment(brokerIds);
      if (assignmentError !== undefined) return assignmentError;
    }
    for (let index = 0; index < assignments.length; index++) {
      if (!indexes.has(index)) {
        return invalidAssignment('partitions should be a consecutive 0-based integer sequence');
      }
    }
    return assignments.length;
  }
}

function createError(error: ErrorName, message: string): AdminApiError {
  return { error, message };
}

function invalidAssignment(message: string): AdminApiError {
  return createError('INVALID_REPLICA_ASSIGNMENT', message);
}
