import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { ADMIN_CONFIG, type AdminConfig } from '#core/config/client/admin-config.ts';
import { readClientConfig } from '#core/config/client/read-client-config.ts';
import type { RawConfig } from '#core/config/definition/raw-config.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { Metadata as MetadataApi } from '#core/protocol/messages/03-metadata.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { DeleteTopics } from '#core/protocol/messages/20-delete-topics.ts';
import { CreatePartitions } from '#core/protocol/messages/37-create-partitions.ts';
import { DescribeProducers } from '#core/protocol/messages/61-describe-producers.ts';
import { DescribeTransactions } from '#core/protocol/messages/65-describe-transactions.ts';
import { ListTransactions } from '#core/protocol/messages/66-list-transactions.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import { createKafkaError } from '../client-error.ts';
import type { ClientObserver } from '../client-observer.ts';
import type { ClientPlatform } from '../client-platform.ts';
import { Deadline } from '../deadline.ts';
import { type ClientCore, createClientCore } from '../network/client-core.ts';
import type { Node, TopicInfo } from '../network/cluster.ts';
import type { ClientRequest } from '../network/network-client.ts';

/** A topic to create. */
export interface NewTopic {
  readonly name: string;
  /** -1 uses the broker default. */
  readonly partitions?: number | undefined;
  /** -1 uses the broker default. */
  readonly replicationFactor?: number | undefined;
  readonly configs?: { readonly [key: string]: string } | undefined;
}

/** One entry in the result of `listTransactions`. */
export interface TransactionListing {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly state: string;
}

/** The coordinator's state for a transactional ID. */
export interface TransactionDescription {
  readonly coordinatorId: number;
  readonly state: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly transactionTimeoutMs: number;
  /** -1 if no transaction is open. */
  readonly transactionStartTimeMs: number;
  readonly partitions: readonly TopicPartition[];
}

/** The partition leader's state for a producer. */
export interface ProducerState {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  readonly lastTimestamp: number;
  /** −1 when no coordinator has written a marker. */
  readonly coordinatorEpoch: number;
  /** -1 if no transaction is open. */
  readonly currentTransactionStartOffset: number;
}

/** Filters for `listTransactions`. An omitted field matches every transaction. */
export interface TransactionFilter {
  readonly states?: readonly string[] | undefined;
  readonly producerIds?: readonly number[] | undefined;
  /** Matches transactions that have been open for longer than this. */
  readonly durationMs?: number | undefined;
  readonly transactionalIdPattern?: string | undefined;
}

/** Process-wide counter for generated client IDs. */
let nextClientNumber = 1;

export interface KafkaAdminOptions {
  readonly platform: ClientPlatform;
  /** Admin client properties as strings. `bootstrap.servers` is required. */
  readonly config: RawConfig;
  readonly observer?: ClientObserver | undefined;
}

/**
 * The admin client. Routes each request to the controller, coordinator or partition leader, and retries retriable
 * errors until `default.api.timeout.ms` expires.
 * @see Kafka's `KafkaAdminClient`
 */
export class KafkaAdmin {
  readonly #platform: ClientPlatform;
  readonly #config: AdminConfig;
  readonly #core: ClientCore;
  /** Topics whose metadata is needed by calls in progress. */
  readonly #metadataTopics = new Set<string>();

  /** @throws {ConfigException} If the configuration is invalid. */
  constructor({ platform, config, observer = {} }: KafkaAdminOptions) {
    this.#platform = platform;
    this.#config = readClientConfig(ADMIN_CONFIG, config);
    this.#core = createClientCore(platform, this.#config, {
      clientId:
        this.#config['client.id'] === '' ? `adminclient-${nextClientNumber++}` : this.#config['client.id'],
      maxInFlightRequests: Number.POSITIVE_INFINITY,
      observer,
      allowAutoTopicCreation: false,
      metadataTopics: () => [...this.#metadataTopics],
    });
  }

  /** Creates the topics. Rejects with the first error in the response; other topics may still have been created. */
  async createTopics(topics: readonly NewTopic[]): Promise<void> {
    const body = {
      topics: topics.map(({ name, partitions, replicationFactor, configs }) => ({
        name,
        numPartitions: partitions ?? -1,
        replicationFactor: replicationFactor ?? -1,
        assignments: [],
        configs: Object.entries(configs ?? {}).map(([key, value]) => ({ name: key, value })),
      })),
      timeoutMs: this.#config['request.timeout.ms'],
    };
    await this.#withRetries(async () => {
      const response = await this.#request(this.#controller(), { api: CreateTopics, body });
      for (const { errorCode, errorMessage } of response.topics) throwIfError(errorCode, errorMessage);
    });
  }

  /** Raises the partition count of a topic to `count`. */
  async createPartitions(name: string, count: number): Promise<void> {
    const body = {
      topics: [{ name, count, assignments: null }],
      validateOnly: false,
      timeoutMs: this.#config['request.timeout.ms'],
    };
    await this.#withRetries(async () => {
      const response = await this.#request(this.#controller(), { api: CreatePartitions, body });
      for (const { errorCode, errorMessage } of response.results) throwIfError(errorCode, errorMessage);
    });
  }

  async deleteTopics(names: readonly string[]): Promise<void> {
    const timeoutMs = this.#config['request.timeout.ms'];
    await this.#withRetries(async () => {
      const response = await this.#request(this.#controller(), {
        api: DeleteTopics,
        body: (version) =>
          version >= 6
            ? { topics: names.map((name) => ({ name, topicId: ZERO_UUID })), timeoutMs }
            : { topicNames: names, timeoutMs },
      });
      for (const { errorCode, errorMessage } of response.responses) throwIfError(errorCode, errorMessage);
    });
  }

  /** Returns the sorted topic names. Internal topics are included only with `listInternal`. */
  async listTopics({ listInternal = false } = {}): Promise<readonly string[]> {
    const response = await this.#withRetries(() =>
      this.#request(this.#leastLoadedNode(), {
        api: MetadataApi,
        body: { topics: null, allowAutoTopicCreation: false },
      }),
    );
    return response.topics
      .filter(({ isInternal }) => listInternal || !isInternal)
      .map(({ name }) => name ?? '')
      .sort();
  }

  async describeTopics(names: readonly string[]): Promise<readonly TopicInfo[]> {
    const topics = await this.#fetchTopicMetadata(names);
    return names.map((name) => topics.get(name) as TopicInfo);
  }

  async listTransactions(filter: TransactionFilter = {}): Promise<readonly TransactionListing[]> {
    const body = {
      stateFilters: filter.states ?? [],
      producerIdFilters: filter.producerIds ?? [],
      durationFilter: filter.durationMs ?? -1,
      transactionalIdPattern: filter.transactionalIdPattern ?? null,
    };
    return this.#withRetries(async () => {
      await this.#refreshMetadata();
      const responses = await Promise.all(
        this.#core.metadata.nodes.map((node) => this.#request(node, { api: ListTransactions, body })),
      );
      return responses.flatMap((response) => {
        throwIfError(response.errorCode, null);
        return response.transactionStates.map(({ transactionalId, producerId, transactionState }) => ({
          transactionalId,
          producerId,
          state: transactionState,
        }));
      });
    });
  }

  describeTransactions(transactionalIds: readonly string[]): Promise<readonly TransactionDescription[]> {
    return Promise.all(transactionalIds.map((id) => this.#withRetries(() => this.#describeTransaction(id))));
  }

  async #describeTransaction(transactionalId: string): Promise<TransactionDescription> {
    const coordinator = await this.#findCoordinator(transactionalId);
    const response = await this.#request(coordinator, {
      api: DescribeTransactions,
      body: { transactionalIds: [transactionalId] },
    });
    const state = response.transactionStates[0];
    if (state === undefined) throw createKafkaError('TRANSACTIONAL_ID_NOT_FOUND');
    throwIfError(state.errorCode, null);
    return {
      coordinatorId: coordinator.id,
      state: state.transactionState,
      producerId: state.producerId,
      producerEpoch: state.producerEpoch,
      transactionTimeoutMs: state.transactionTimeoutMs,
      transactionStartTimeMs: state.transactionStartTimeMs,
      partitions: state.topics.flatMap(({ topic, partitions }) =>
        partitions.map((partition) => ({ topic, partition })),
      ),
    };
  }

  describeProducers(partitions: readonly TopicPartition[]): Promise<readonly (readonly ProducerState[])[]> {
    return Promise.all(
      partitions.map((partition) => this.#withRetries(() => this.#describePartitionProducers(partition))),
    );
  }

  async #describePartitionProducers({ topic, partition }: TopicPartition): Promise<readonly ProducerState[]> {
    await this.#fetchTopicMetadata([topic]);
    const leader = this.#core.metadata.leaderFor(topic, partition);
    if (leader === undefined)
      throw createKafkaError('LEADER_NOT_AVAILABLE', `${partitionName({ topic, partition })} has no leader`);
    const response = await this.#request(leader, {
      api: DescribeProducers,
      body: { topics: [{ name: topic, partitionIndexes: [partition] }] },
    });
    const state = response.topics[0]?.partitions[0];
    if (state === undefined) throw createKafkaError('UNKNOWN_TOPIC_OR_PARTITION');
    throwIfError(state.errorCode, state.errorMessage);
    return state.activeProducers.map(({ currentTxnStartOffset, ...producer }) => ({
      ...producer,
      currentTransactionStartOffset: currentTxnStartOffset,
    }));
  }

  close(): Promise<void> {
    this.#core.metadata.close();
    this.#core.client.close();
    return Promise.resolve();
  }

  /** Retries `attempt` on retriable errors until the API timeout expires. */
  async #withRetries<T>(attempt: () => Promise<T>): Promise<T> {
    const deadline = new Deadline(this.#platform.clock, this.#config['default.api.timeout.ms']);
    for (let failures = 0; ; failures++) {
      try {
        return await attempt();
      } catch (error) {
        const mustStop = deadline.isExpired || this.#core.client.isClosed;
        if (!(error instanceof KafkaError) || !error.retriable || mustStop) throw error;
        if (ERRORS[error.error].refreshesMetadata || error.error === 'NOT_CONTROLLER') {
          this.#core.metadata.requestUpdate();
        }
      }
      await deadline.sleep(this.#core.backoff.delayMs(failures));
    }
  }

  async #request<A>(node: Node, request: ClientRequest<A>): Promise<ResponseData<A>> {
    return (await this.#core.client.request(node, request)).body;
  }

  #leastLoadedNode(): Node {
    const { client, metadata } = this.#core;
    const node = client.leastLoadedNode(metadata.nodes);
    if (node === undefined) throw createKafkaError('NETWORK_EXCEPTION', 'No node is available at the moment');
    return node;
  }

  /** Returns the advertised controller, or any broker: in KRaft mode every broker forwards controller requests. */
  #controller(): Node {
    return this.#core.metadata.controller ?? this.#leastLoadedNode();
  }

  async #findCoordinator(transactionalId: string): Promise<Node> {
    const response = await this.#request(this.#leastLoadedNode(), {
      api: FindCoordinator,
      body: (version) =>
        version >= 4
          ? { keyType: 1, coordinatorKeys: [transactionalId] }
          : { keyType: 1, key: transactionalId },
    });
    const found = response.coordinators[0] ?? response;
    throwIfError(found.errorCode, found.errorMessage);
    return { id: found.nodeId, host: found.host, port: found.port };
  }

  async #refreshMetadata(): Promise<void> {
    const { metadata } = this.#core;
    const timeoutMs = this.#config['request.timeout.ms'];
    if (await metadata.awaitUpdate(metadata.requestUpdate(true), timeoutMs)) return;
    throw createKafkaError('REQUEST_TIMED_OUT', `No metadata within ${timeoutMs} ms`);
  }

  async #fetchTopicMetadata(names: readonly string[]): Promise<ReadonlyMap<string, TopicInfo>> {
    for (const name of names) this.#metadataTopics.add(name);
    try {
      await this.#refreshMetadata();
      for (const name of names) {
        if (this.#core.metadata.topic(name) !== undefined) continue;
        const error = this.#core.metadata.getError(name);
        throw createKafkaError(error === 'NONE' ? 'UNKNOWN_TOPIC_OR_PARTITION' : error);
      }
      return this.#core.metadata.topics;
    } finally {
      for (const name of names) this.#metadataTopics.delete(name);
    }
  }
}

function throwIfError(code: number, message: string | null): void {
  const error = errorName(code);
  if (error !== 'NONE') throw createKafkaError(error, message === null || message === '' ? null : message);
}
