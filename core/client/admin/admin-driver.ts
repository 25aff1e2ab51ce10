import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { ADMIN_CONFIG, type AdminConfig } from '#core/config/client/admin-config.ts';
import { readClientConfig } from '#core/config/client/read-client-config.ts';
import type { RawConfig } from '#core/config/definition/raw-config.ts';
import { errorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { createKafkaError } from '../client-error.ts';
import type { ClientObserver } from '../client-observer.ts';
import type { ClientPlatform } from '../client-platform.ts';
import { nextClientNumber } from '../client-platform.ts';
import { Deadline } from '../deadline.ts';
import { type ClientCore, createClientCore } from '../network/client-core.ts';
import type { Node, PartitionInfo, TopicInfo } from '../network/cluster.ts';
import { toTopicInfo } from '../network/metadata.ts';
import type { ClientRequest } from '../network/network-client.ts';
import { type AdminResult, settle, throwIfError, unwrap } from './admin-result.ts';

/**
 * Retry limit for an unknown topic. It lets a new topic's metadata propagate, but fails well before the API timeout.
 */
const UNKNOWN_TOPIC_RETRIES = 4;
/** The number of brokers that `requestAny` tries in addition to the bootstrap addresses. */
const FAILOVER_NODES = 2;
/** A request that exceeds a quota is retried for this many API timeouts, because the broker is working and has set the delay. */
const THROTTLED_TIMEOUTS = 12;
const KEY_TYPES = { group: 0, transaction: 1 } as const;

export interface AdminOptions {
  readonly platform: ClientPlatform;
  /** Admin client properties as strings. `bootstrap.servers` is required. */
  readonly config: RawConfig;
  readonly observer?: ClientObserver | undefined;
  /** Returns true if a failed request must not be retried. `partitions` is empty unless the request is for partition leaders. */
  readonly shouldStopRetrying?: ((partitions: readonly TopicPartition[]) => boolean) | undefined;
  /** Returns brokers that another client has discovered. They are tried in addition to this client's own. */
  readonly getKnownBrokers?: (() => readonly Node[]) | undefined;
}

/** A decoded Metadata response. */
export interface ClusterDescription {
  readonly clusterId: string | null;
  readonly brokers: readonly Node[];
  /** The controller, or in KRaft mode a broker that forwards requests to it. */
  readonly controller: Node | undefined;
  readonly topics: ReadonlyMap<string, AdminResult<TopicInfo>>;
}

/** Sends one request for the partitions of one leader, and returns the results by `partitionName`. */
type LeaderRequest<T> = (
  leader: Node,
  partitions: readonly PartitionInfo[],
) => Promise<ReadonlyMap<string, AdminResult<T>>>;

/**
 * Routes requests to brokers, coordinators and partition leaders, and retries them until `default.api.timeout.ms` expires.
 * It sends nothing in the background and never creates topics automatically.
 * @see Kafka's `AdminApiDriver`, `PartitionLeaderStrategy`
 */
export class AdminDriver {
  readonly config: AdminConfig;
  readonly #platform: ClientPlatform;
  readonly #core: ClientCore;
  readonly #shouldStopRetrying: (partitions: readonly TopicPartition[]) => boolean;
  readonly #getKnownBrokers: () => readonly Node[];
  readonly #topics = new Map<string, TopicInfo>();
  #brokers: readonly Node[] = [];
  /** The last broker that responded. It is reused because another broker's metadata may be older. */
  #preferred: Node | undefined;

  /** @throws {ConfigException} If the configuration is invalid. */
  constructor({
    platform,
    config,
    observer = {},
    shouldStopRetrying = () => false,
    getKnownBrokers = () => [],
  }: AdminOptions) {
    this.#getKnownBrokers = getKnownBrokers;
    this.#shouldStopRetrying = shouldStopRetrying;
    this.#platform = platform;
    this.config = readClientConfig(ADMIN_CONFIG, config);
    this.#core = createClientCore(platform, this.config, {
      clientId: this.config['client.id'] || `adminclient-${nextClientNumber(platform, 'admin')}`,
      maxInFlightRequests: Number.POSITIVE_INFINITY,
      observer,
      allowAutoTopicCreation: false,
      metadataTopics: () => [],
    });
  }

  /** Returns the finalized level of a feature as of the latest connection, or 0 if it has none. */
  getFeatureLevel(feature: string): number {
    return this.#core.client.features.level(feature);
  }

  /** Sends a request once. */
  async request<A>(node: Node, request: ClientRequest<A>): Promise<ResponseData<A>> {
    return (await this.#core.client.request(node, request)).body;
  }

  /** Sends a request that every broker can serve, moving on to another broker if one does not respond. */
  async requestAny<A>(request: ClientRequest<A>): Promise<ResponseData<A>> {
    const { client, metadata } = this.#core;
    let untried = [...this.#brokers, ...this.#getKnownBrokers(), ...metadata.nodes];
    for (let attemptsLeft = metadata.nodes.length + FAILOVER_NODES; ;) {
      const node = this.#preferred ?? client.leastLoadedNode(untried) ?? (untried[0] as Node);
      const result = await settle(this.request(node, request));
      const hasFailed = result instanceof KafkaError && result.retriable;
      this.#preferred = hasFailed ? undefined : node;
      untried = untried.filter(({ host, port }) => host !== node.host || port !== node.port);
      if (!hasFailed || untried.length === 0 || --attemptsLeft === 0) return unwrap(result);
    }
  }

  /** Fetches the brokers and the named topics, or all topics if `names` is null, and caches their leaders. */
  async describeCluster(names: readonly string[] | null): Promise<ClusterDescription> {
    const response = await this.requestAny({
      api: Metadata,
      body: { topics: names?.map((name) => ({ name })) ?? null, allowAutoTopicCreation: false },
      // Metadata versions below 4 cannot disable automatic topic creation.
      versions: { min: 4 },
    });
    const brokers = response.brokers.map(({ nodeId: id, host, port }) => ({ id, host, port }));
    this.#brokers = brokers;
    if (names === null) this.#topics.clear();
    const topics = new Map<string, AdminResult<TopicInfo>>();
    for (const topic of response.topics) {
      const name = topic.name ?? '';
      const error = errorName(topic.errorCode);
      if (error === 'NONE') this.#topics.set(name, toTopicInfo(name, topic, this.#topics.get(name)));
      else this.#topics.delete(name);
      topics.set(name, this.#topics.get(name) ?? createKafkaError(error));
    }
    const controller = brokers.find(({ id }) => id === response.controllerId);
    return { clusterId: response.clusterId, brokers, controller, topics };
  }

  /** Discards the cached leaders of a topic, so that the next request for it fetches metadata first. */
  forgetTopic(name: string): void {
    this.#topics.delete(name);
  }

  /** Returns the coordinator of a group or transactional ID. Kafka creates the internal topic if it is missing. */
  async findCoordinator(type: keyof typeof KEY_TYPES, key: string): Promise<Node> {
    const keyType = KEY_TYPES[type];
    const response = await this.requestAny({
      api: FindCoordinator,
      body: (version) => (version >= 4 ? { keyType, coordinatorKeys: [key] } : { keyType, key }),
    });
    const found = response.coordinators[0] ?? response;
    throwIfError(found);
    return { id: found.nodeId, host: found.host, port: found.port };
  }

  /** Sends one request per leader, and retries failed partitions with fresh metadata. Results are in the order of `partitions`. */
  async requestLeaders<T>(
    partitions: readonly TopicPartition[],
    send: LeaderRequest<T>,
  ): Promise<AdminResult<T>[]> {
    const results = new Map<TopicPartition, AdminResult<T>>();
    let pending = partitions;
    const attempt = async (): Promise<void> => {
      const stale = pending.filter((each) => results.has(each) || !this.#topics.has(each.topic));
      const names = [...new Set(stale.map(({ topic }) => topic))];
      const described = names.length === 0 ? undefined : await this.describeCluster(names);
      const responses = await this.#sendToLeaders(pending, send);
      let retriable: KafkaError | undefined;
      pending = pending.filter((partition) => {
        const topic = described?.topics.get(partition.topic);
        const result =
          responses.get(partitionName(partition)) ??
          (topic instanceof KafkaError ? topic : createKafkaError('UNKNOWN_TOPIC_OR_PARTITION'));
        results.set(partition, result);
        if (!(result instanceof KafkaError && result.retriable)) return false;
        retriable = result;
        return true;
      });
      if (retriable !== undefined) throw retriable;
    };
    const failure = await settle(this.withRetries(attempt, () => pending));
    // A partition has no result only if every Metadata request failed.
    return partitions.map((partition) => results.get(partition) ?? (failure as KafkaError));
  }

  /**
   * Retries `attempt` on retriable errors until the API timeout expires or `shouldStopRetrying` returns true.
   * @param getFailedPartitions Returns the partitions that the next attempt would request.
   */
  async withRetries<T>(
    attempt: () => Promise<T>,
    getFailedPartitions = (): readonly TopicPartition[] => [],
  ): Promise<T> {
    const { clock } = this.#platform;
    const { client, backoff } = this.#core;
    const timeoutMs = this.config['default.api.timeout.ms'];
    const usualDeadline = new Deadline(clock, timeoutMs);
    const throttledDeadline = new Deadline(clock, THROTTLED_TIMEOUTS * timeoutMs);
    for (let failures = 0; ; failures++) {
      const result = await settle(attempt());
      if (!(result instanceof KafkaError)) return result;
      const deadline = result.error === 'THROTTLING_QUOTA_EXCEEDED' ? throttledDeadline : usualDeadline;
      const isMissing = result.error === 'UNKNOWN_TOPIC_OR_PARTITION' && failures >= UNKNOWN_TOPIC_RETRIES;
      const isStopped = client.isClosed || this.#shouldStopRetrying(getFailedPartitions());
      if (!result.retriable || isMissing || deadline.isExpired || isStopped) throw result;
      await client.changed.wait(
        clock,
        Math.min(backoff.delayMs(failures), deadline.remainingMs),
        () => client.isClosed,
      );
    }
  }

  /** Closes the connections and fails the calls in progress. */
  close(): void {
    this.#core.metadata.close();
    this.#core.client.close();
  }

  async #sendToLeaders<T>(partitions: readonly TopicPartition[], send: LeaderRequest<T>) {
    const known = partitions.flatMap(
      ({ topic, partition }) => this.#topics.get(topic)?.partitions[partition] ?? [],
    );
    const results = new Map<string, AdminResult<T> | undefined>();
    await Promise.all(
      [...Map.groupBy(known, ({ leader }) => leader)].map(async ([leaderId, ledPartitions]) => {
        const leader = this.#brokers.find(({ id }) => id === leaderId);
        const response = leader
          ? await settle(send(leader, ledPartitions))
          : createKafkaError('LEADER_NOT_AVAILABLE');
        for (const name of ledPartitions.map(partitionName))
          results.set(name, response instanceof KafkaError ? response : response.get(name));
      }),
    );
    return results;
  }
}
