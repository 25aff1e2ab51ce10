import { requireNonNull } from '#core/base/assert.ts';
import type { TopicOverrides } from '#core/config/broker/topic-config.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import {
  CLUSTER_METADATA,
  CONSUMER_OFFSETS,
  isInternalTopic,
  TRANSACTION_STATE,
} from '#core/protocol/internal-topics.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import type { ControllerChannel } from '../metadata/controller-channel.ts';
import type { MetadataCache, Topic } from '../metadata/metadata-cache.ts';
import type { HostedPartitions } from '../replica/hosted-partitions.ts';
import type { BrokerSettings } from '../settings/broker-settings.ts';
import { validateTopicOverrides } from '../settings/topic-settings.ts';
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

/** The validated parameters of a topic to create. */
export interface TopicInit {
  readonly name: string;
  readonly partitions: number;
  readonly overrides: TopicOverrides;
  /** Defaults to `default.replication.factor`. It is capped at the number of brokers. */
  readonly replicationFactor?: number | undefined;
  /** The replicas of each partition. If absent, the controller places them. */
  readonly assignments?: readonly (readonly number[])[];
}

type TopicLayout = Pick<TopicInit, 'partitions' | 'assignments'> & { readonly replicationFactor: number };

export interface TopicCreationOptions {
  readonly settings: BrokerSettings;
  readonly metadata: MetadataCache;
  readonly channel: ControllerChannel;
  readonly logs: LogManager;
  readonly partitions: HostedPartitions;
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
  readonly #options: TopicCreationOptions;
  readonly #settings: BrokerSettings;
  readonly #metadata: MetadataCache;

  constructor(options: TopicCreationOptions) {
    this.#options = options;
    this.#settings = options.settings;
    this.#metadata = options.metadata;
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
    const layout = this.#resolveLayout(topic);
    return 'error' in layout ? layout : { name: topic.name, overrides: overrides.configs, ...layout };
  }

  /** Creates one topic. See `createAll`. */
  create(init: TopicInit): Topic {
    return requireNonNull(this.createAll([init])[0], init.name);
  }

  /**
   * Creates topics through the controller. Many partitions are created asynchronously; see `HostedPartitions.whenCreated`.
   * @throws {KafkaError} TOPIC_ALREADY_EXISTS if a name has a directory conflict. No topic is created in that case.
   * @throws {ControllerUnreachableError}
   * @throws On an I/O error.
   */
  createAll(inits: readonly TopicInit[]): readonly Topic[] {
    if (inits.length === 0) return [];
    for (const { name } of inits) {
      const other = this.findDirectoryConflict(name);
      if (other !== undefined)
        throw new KafkaError(
          'TOPIC_ALREADY_EXISTS',
          `Topic '${name}' collides with existing topic: ${other}`,
        );
    }
    const defaultFactor = this.#settings.values['default.replication.factor'];
    this.#options.channel.controller.createTopics(
      inits.map(({ name, partitions, overrides, replicationFactor = defaultFactor, assignments }) => ({
        name,
        configs: overrides,
        count: partitions,
        replicationFactor,
        assignments,
      })),
    );
    return inits.map(({ name }) => requireNonNull(this.#metadata.topic(name), name));
  }

  /**
   * Returns the name of the topic whose directories a new topic would share: an existing topic, one that is still being deleted,
   * or one in `planned`. The comparison is case-insensitive if the file system is.
   */
  findDirectoryConflict(name: string, planned: Iterable<string> = []): string | undefined {
    const { logs, partitions } = this.#options;
    const internal = isInternalTopic(name) ? [] : [CONSUMER_OFFSETS, TRANSACTION_STATE];
    const existing = this.#metadata.topics().map((topic) => topic.name);
    const lowerCase = name.toLowerCase();
    return [...existing, ...partitions.deletingNames(), ...internal, ...planned].find((other) =>
      logs.ignoresCase ? other.toLowerCase() === lowerCase : other === name,
    );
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
    const existing = this.#metadata.topic(name);
    if (existing !== undefined) return existing;
    const settings = this.#settings.values;
    switch (name) {
      case TRANSACTION_STATE:
        return this.create({
          name,
          partitions: settings['transaction.state.log.num.partitions'],
          replicationFactor: settings['transaction.state.log.replication.factor'],
          overrides: {
            'cleanup.policy': 'compact',
            'compression.type': 'uncompressed',
            'min.insync.replicas': String(settings['transaction.state.log.min.isr']),
            'segment.bytes': String(settings['transaction.state.log.segment.bytes']),
            'unclean.leader.election.enable': 'false',
          },
        });
      default:
        return this.create({
          name: CONSUMER_OFFSETS,
          partitions: settings['offsets.topic.num.partitions'],
          replicationFactor: settings['offsets.topic.replication.factor'],
          overrides: {
            'cleanup.policy': 'compact',
            'compression.type': 'producer',
            'segment.bytes': String(settings['offsets.topic.segment.bytes']),
          },
        });
    }
  }

  /**
   * Validates the manual assignment of one partition. Returns undefined if it is valid.
   * @param replicationFactor The number of replicas of the topic's other partitions, if it has any.
   */
  validateAssignment(
    brokerIds: readonly number[],
    replicationFactor = brokerIds.length,
  ): AdminApiError | undefined {
    if (brokerIds.length === 0) {
      return invalidAssignment('The manual partition assignment includes an empty replica list.');
    }
    const unknownBrokerId = brokerIds.find((id) => !this.#metadata.nodeIds.includes(id));
    if (unknownBrokerId !== undefined) {
      return invalidAssignment(
        `The manual partition assignment includes broker ${unknownBrokerId}, but no such broker is registered.`,
      );
    }
    const repeated = brokerIds.find((id, i) => brokerIds.indexOf(id) < i);
    if (repeated !== undefined)
      return invalidAssignment(
        `The manual partition assignment includes the broker ${repeated} more than once.`,
      );
    if (brokerIds.length !== replicationFactor) {
      return invalidAssignment(
        `The manual partition assignment includes a partition with ${brokerIds.length} replica(s), but this is not ` +
          `consistent with previous partitions, which have ${replicationFactor} replica(s).`,
      );
    }
    if (brokerIds.some((id) => this.#metadata.isAlive(id))) return undefined;
    return invalidAssignment(
      'All brokers specified in the manual partition assignment are fenced or in controlled shutdown.',
    );
  }

  #validateName(name: string, planned: readonly string[]): AdminApiError | undefined {
    if (name === CLUSTER_METADATA) {
      return createError('INVALID_REQUEST', `Creation of internal topic ${name} is prohibited.`);
    }
    const invalidReason = validateTopicName(name);
    if (invalidReason !== undefined) return createError('INVALID_TOPIC_EXCEPTION', invalidReason);
    if (this.#metadata.topic(name) !== undefined) {
      return createError('TOPIC_ALREADY_EXISTS', `Topic '${name}' already exists.`);
    }
    const other =
      this.findDirectoryConflict(name, planned) ??
      this.#metadata.topics().find((topic) => namesCollide(name, topic.name))?.name;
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

  #resolveLayout(topic: NewTopic): TopicLayout | AdminApiError {
    const { numPartitions, replicationFactor, assignments } = topic;
    if (assignments.length > 0) return this.#resolveManualLayout(topic);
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
    const brokerCount = this.#metadata.nodeIds.length;
    if (replicas > brokerCount) {
      return createError(
        'INVALID_REPLICATION_FACTOR',
        `Unable to replicate the partition ${replicas} time(s): The target replication factor of ${replicas} ` +
          `cannot be reached because only ${brokerCount} broker(s) are registered or some brokers have all their log ` +
          'directories cordoned.',
      );
    }
    const partitions = numPartitions === -1 ? this.#settings.values['num.partitions'] : numPartitions;
    return { partitions, replicationFactor: replicas };
  }

  #resolveManualLayout({
    numPartitions,
    replicationFactor,
    assignments,
  }: NewTopic): TopicLayout | AdminApiError {
    const prefix = 'A manual partition assignment was specified, but';
    if (replicationFactor !== -1) {
      return createError('INVALID_REQUEST', `${prefix} replication factor was not set to -1.`);
    }
    if (numPartitions !== -1) {
      return createError('INVALID_REQUEST', `${prefix} numPartitions was not set to -1.`);
    }
    const indexes = new Set<number>();
    const factor = assignments[0]?.brokerIds.length ?? 0;
    for (const { partitionIndex, brokerIds } of assignments) {
      if (indexes.has(partitionIndex)) {
        return invalidAssignment(
          `Found multiple manual partition assignments for partition ${partitionIndex}`,
        );
      }
      indexes.add(partitionIndex);
      const assignmentError = this.validateAssignment(brokerIds, factor);
      if (assignmentError !== undefined) return assignmentError;
    }
    for (let index = 0; index < assignments.length; index++) {
      if (!indexes.has(index)) {
        return invalidAssignment('partitions should be a consecutive 0-based integer sequence');
      }
    }
    const sorted = assignments.toSorted((a, b) => a.partitionIndex - b.partitionIndex);
    return {
      partitions: sorted.length,
      replicationFactor: factor,
      assignments: sorted.map(({ brokerIds }) => brokerIds),
    };
  }
}

function createError(error: ErrorName, message: string): AdminApiError {
  return { error, message };
}

function invalidAssignment(message: string): AdminApiError {
  return createError('INVALID_REPLICA_ASSIGNMENT', message);
}
