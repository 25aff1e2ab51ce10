import type { TopicPartition } from '#core/base/topic-partition.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { DeleteTopics } from '#core/protocol/messages/20-delete-topics.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { DescribeConfigs } from '#core/protocol/messages/32-describe-configs.ts';
import { CreatePartitions } from '#core/protocol/messages/37-create-partitions.ts';
import { DeleteGroups } from '#core/protocol/messages/42-delete-groups.ts';
import { BROKER_RESOURCE_TYPE, TOPIC_RESOURCE_TYPE } from '#core/protocol/request-resources.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import { createKafkaError } from '../client-error.ts';
import type { TopicInfo } from '../network/cluster.ts';
import type { ClientRequest } from '../network/network-client.ts';
import { AdminDriver, type AdminOptions } from './admin-driver.ts';
import { type ErrorFields, throwIfError, unwrap } from './admin-result.ts';
import {
  type AbortTransactionSpec,
  describeProducers,
  type ProducerState,
  writeAbortMarker,
} from './partition-requests.ts';
import {
  describeTransactions,
  listTransactions,
  type TransactionDescription,
  type TransactionFilter,
  type TransactionListing,
} from './transaction-queries.ts';

/** A topic to create. */
export interface NewTopic {
  readonly name: string;
  /** -1 uses the broker default. */
  readonly partitions?: number | undefined;
  /** -1 uses the broker default. */
  readonly replicationFactor?: number | undefined;
  /** The brokers of each partition, in place of the two numbers. */
  readonly replicas?: readonly (readonly number[])[] | undefined;
  readonly configs?: { readonly [key: string]: string } | undefined;
}

/**
 * The admin client. Routes each request to the controller, coordinator or partition leader, and retries retriable
 * errors until `default.api.timeout.ms` expires.
 * @see Kafka's `KafkaAdminClient`
 */
export class KafkaAdmin {
  readonly #driver: AdminDriver;
  readonly #timeoutMs: number;

  /** @throws {ConfigException} If the configuration is invalid. */
  constructor(options: AdminOptions) {
    this.#driver = new AdminDriver(options);
    this.#timeoutMs = this.#driver.config['request.timeout.ms'];
  }

  /** Creates the topics. Rejects with the first error in the response; other topics may still have been created. */
  async createTopics(topics: readonly NewTopic[], { validateOnly = false } = {}): Promise<void> {
    const body = {
      topics: topics.map(({ name, partitions, replicationFactor, replicas = [], configs }) => ({
        name,
        numPartitions: partitions ?? -1,
        replicationFactor: replicationFactor ?? -1,
        assignments: replicas.map((brokerIds, partitionIndex) => ({
          partitionIndex,
          brokerIds: [...brokerIds],
        })),
        configs: Object.entries(configs ?? {}).map(([key, value]) => ({ name: key, value })),
      })),
      timeoutMs: this.#timeoutMs,
      validateOnly,
    };
    await this.#requestController({ api: CreateTopics, body }, (response) => response.topics);
  }

  /** Returns the effective value of one of a topic's configs, or null if it has none. */
  describeTopicConfig(topic: string, key: string): Promise<string | null> {
    const request = createConfigRequest(TOPIC_RESOURCE_TYPE, topic, key);
    return this.#driver.withRetries(async () => findConfig(await this.#driver.requestAny(request), key));
  }

  /** Returns the effective value of a config on one of the brokers, or null if it has none. */
  describeBrokerConfig(key: string): Promise<string | null> {
    const driver = this.#driver;
    return driver.withRetries(async () => {
      const [broker] = (await driver.describeCluster([])).brokers;
      if (broker === undefined) return null;
      const request = createConfigRequest(BROKER_RESOURCE_TYPE, String(broker.id), key);
      return findConfig(await driver.request(broker, request), key);
    });
  }

  /** Raises the partition count of a topic to `count`. */
  createPartitions(name: string, count: number): Promise<void> {
    const body = {
      topics: [{ name, count, assignments: null }],
      validateOnly: false,
      timeoutMs: this.#timeoutMs,
    };
    return this.#requestController({ api: CreatePartitions, body }, ({ results }) => results);
  }

  deleteTopics(names: readonly string[]): Promise<void> {
    const timeoutMs = this.#timeoutMs;
    const body = (version: number) =>
      version >= 6
        ? { topics: names.map((name) => ({ name, topicId: ZERO_UUID })), timeoutMs }
        : { topicNames: names, timeoutMs };
    return this.#requestController({ api: DeleteTopics, body }, ({ responses }) => responses);
  }

  /** Returns the sorted topic names. Internal topics are included only with `listInternal`. */
  async listTopics({ listInternal = false } = {}): Promise<readonly string[]> {
    const { topics } = await this.#driver.withRetries(() => this.#driver.describeCluster(null));
    return [...topics]
      .filter(([, topic]) => listInternal || topic instanceof KafkaError || !topic.isInternal)
      .map(([name]) => name)
      .sort();
  }

  describeTopics(names: readonly string[]): Promise<readonly TopicInfo[]> {
    return this.#driver.withRetries(async () => {
      const { topics } = await this.#driver.describeCluster(names);
      return names.map((name) => unwrap(topics.get(name) ?? createKafkaError('UNKNOWN_TOPIC_OR_PARTITION')));
    });
  }

  listTransactions(filter: TransactionFilter = {}): Promise<readonly TransactionListing[]> {
    const driver = this.#driver;
    return driver.withRetries(async () => {
      const { brokers } = await driver.describeCluster([]);
      return (await Promise.all(brokers.map((broker) => listTransactions(driver, broker, filter)))).flat();
    });
  }

  describeTransactions(transactionalIds: readonly string[]): Promise<readonly TransactionDescription[]> {
    const driver = this.#driver;
    const describeOne = async (id: string): Promise<TransactionDescription> => {
      const [result] = await describeTransactions(driver, await driver.findCoordinator('transaction', id), [
        id,
      ]);
      return unwrap(result ?? createKafkaError('TRANSACTIONAL_ID_NOT_FOUND'));
    };
    return Promise.all(transactionalIds.map((id) => driver.withRetries(() => describeOne(id))));
  }

  /** Returns the active producers of each partition, with one request per leader. */
  async describeProducers(
    partitions: readonly TopicPartition[],
  ): Promise<readonly (readonly ProducerState[])[]> {
    return (await describeProducers(this.#driver, partitions)).map(unwrap);
  }

  /** Aborts a hanging transaction in one partition. The coordinator's state does not change. */
  abortTransaction(spec: AbortTransactionSpec): Promise<void> {
    return writeAbortMarker(this.#driver, spec);
  }

  /** Bumps the epoch of a transactional ID, which aborts its open transaction and fences its producer. */
  fenceProducer(transactionalId: string): Promise<void> {
    const driver = this.#driver;
    const body = { transactionalId, transactionTimeoutMs: this.#timeoutMs };
    return driver.withRetries(async () => {
      const coordinator = await driver.findCoordinator('transaction', transactionalId);
      throwIfError(await driver.request(coordinator, { api: InitProducerId, body }));
    });
  }

  /** Deletes a group that has no members, with its offsets. */
  deleteGroup(groupId: string): Promise<void> {
    const driver = this.#driver;
    return driver.withRetries(async () => {
      const coordinator = await driver.findCoordinator('group', groupId);
      const { results } = await driver.request(coordinator, {
        api: DeleteGroups,
        body: { groupsNames: [groupId] },
      });
      results.forEach(throwIfError);
    });
  }

  close(): Promise<void> {
    this.#driver.close();
    return Promise.resolve();
  }

  /** Tries any broker first, because in KRaft mode every broker forwards controller requests. */
  #requestController<A>(
    request: ClientRequest<A>,
    listResults: (response: ResponseData<A>) => readonly ErrorFields[],
  ): Promise<void> {
    const driver = this.#driver;
    let attempts = 0;
    return driver.withRetries(async () => {
      const controller = attempts++ === 0 ? undefined : (await driver.describeCluster([])).controller;
      const response = await (controller ? driver.request(controller, request) : driver.requestAny(request));
      listResults(response).forEach(throwIfError);
    });
  }
}

function createConfigRequest(resourceType: number, resourceName: string, key: string) {
  return {
    api: DescribeConfigs,
    body: { resources: [{ resourceType, resourceName, configurationKeys: [key] }] },
  };
}

function findConfig({ results }: ResponseData<typeof DescribeConfigs>, key: string): string | null {
  results.forEach(throwIfError);
  return results[0]?.configs.find(({ name }) => name === key)?.value ?? null;
}
