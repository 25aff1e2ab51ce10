import type { Cancel, Clock } from '#core/base/clock.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import { Metadata as MetadataApi } from '#core/protocol/messages/03-metadata.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import { type ConnectionError, isFatalConnectionError } from '../connection-error.ts';
import { Signal } from '../signal.ts';
import type { Backoff } from './backoff.ts';
import type { Node, PartitionInfo, TopicInfo } from './cluster.ts';
import type { NetworkClient } from './network-client.ts';

export interface MetadataOptions {
  readonly bootstrap: readonly Node[];
  readonly backoff: Backoff;
  readonly maxAgeMs: number;
  readonly allowAutoTopicCreation: boolean;
  /** Returns the topics to fetch metadata for. */
  metadataTopics(): readonly string[];
}

type TopicMetadataResponse = ResponseData<typeof MetadataApi>['topics'][number];

/**
 * Caches cluster metadata and refreshes it on request or every `metadata.max.age.ms`. Failed or incomplete refreshes
 * are retried with backoff.
 *
 * Partition metadata with an older leader epoch is ignored unless the topic was recreated, so a stale broker cannot
 * roll the cache back.
 * @see Kafka's `Metadata`, `ProducerMetadata`
 */
export class Metadata {
  /** Notified after each refresh or leader change, and on close. */
  readonly updated = new Signal();
  readonly #clock: Clock;
  readonly #client: NetworkClient;
  readonly #options: MetadataOptions;
  #nodes = new Map<number, Node>();
  #topics = new Map<string, TopicInfo>();
  #errors = new Map<string, ErrorName>();
  #namesById = new Map<string, string>();
  #controllerId = -1;
  #version = 0;
  #needsUpdate = false;
  #isUrgent = false;
  #lastRefreshMs = Number.NEGATIVE_INFINITY;
  #isRefreshing = false;
  #isClosed = false;
  #failedAttempts = 0;
  /** The error that ended the last refresh, if a retry cannot resolve it. */
  #fatalError: ConnectionError | undefined;
  #cancelExpiry: Cancel = () => undefined;
  /** Ends a backoff early. */
  readonly #interrupt = new Signal();

  constructor(clock: Clock, client: NetworkClient, options: MetadataOptions) {
    this.#clock = clock;
    this.#client = client;
    this.#options = options;
    client.setTopicNameResolver((topicId) => this.topicName(topicId));
  }

  /** Incremented on every Metadata response. */
  get version(): number {
    return this.#version;
  }
  /** The known brokers, or the bootstrap addresses before the first refresh. */
  get nodes(): readonly Node[] {
    return this.#nodes.size === 0 ? this.#options.bootstrap : [...this.#nodes.values()];
  }
  get controller(): Node | undefined {
    return this.#nodes.get(this.#controllerId);
  }
  /** The topics that the last response returned without an error. */
  get topics(): ReadonlyMap<string, TopicInfo> {
    return this.#topics;
  }
  /** Returns a topic's metadata, or `undefined` if none is cached. See `getError` for the reason. */
  topic(name: string): TopicInfo | undefined {
    return this.#topics.get(name);
  }
  topicName(topicId: string): string | undefined {
    return this.#namesById.get(topicId);
  }
  /** Returns the topic's error code from the last response. */
  getError(topic: string): ErrorName {
    return this.#errors.get(topic) ?? 'NONE';
  }
  /** Returns the partition leader, or `undefined` if it is unknown. */
  leaderFor(topic: string, partition: number): Node | undefined {
    const info = this.#topics.get(topic)?.partitions[partition];
    return info === undefined ? undefined : this.#nodes.get(info.leader);
  }
  /** Returns the leader epoch, or -1 if it is unknown. */
  leaderEpochFor(topic: string, partition: number): number {
    return this.#topics.get(topic)?.partitions[partition]?.leaderEpoch ?? -1;
  }

  /**
   * Requests a refresh and returns the current version, for use with `awaitUpdate`.
   * @param isUrgent Skips the refresh backoff. Used for new topics.
   */
  requestUpdate(isUrgent = false): number {
    this.#needsUpdate = true;
    if (isUrgent) {
      this.#isUrgent = true;
      this.#failedAttempts = 0;
      this.#interrupt.notify();
    }
    if (!this.#isRefreshing && !this.#isClosed) {
      this.#isRefreshing = true;
      void this.#refresh();
    }
    return this.#version;
  }

  /**
   * Resolves to true once the metadata is newer than `version`, or false on timeout or close.
   * @throws {ConnectionError} If authentication fails.
   */
  async awaitUpdate(version: number, timeoutMs: number): Promise<boolean> {
    if (this.#version <= version && !this.#isClosed) await this.updated.wait(this.#clock, timeoutMs);
    if (this.#version <= version && this.#fatalError !== undefined) throw this.#fatalError;
    return this.#version > version;
  }

  /** Applies a leader hint from a Produce or Fetch response if its epoch is newer. */
  updateLeader(info: { topic: string; partition: number; leader: number; leaderEpoch: number }): void {
    const topic = this.#topics.get(info.topic);
    const cached = topic?.partitions[info.partition];
    if (topic === undefined || cached === undefined || info.leaderEpoch <= cached.leaderEpoch) return;
    const partitions = topic.partitions.map((partition) =>
      partition === cached ? { ...cached, leader: info.leader, leaderEpoch: info.leaderEpoch } : partition,
    );
    this.#topics.set(info.topic, { ...topic, partitions, available: partitions.filter(hasLeader) });
    this.updated.notify();
  }

  /** Stores a broker endpoint from a Produce or Fetch response. */
  updateNode(node: Node): void {
    this.#nodes.set(node.id, node);
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelExpiry();
    this.#interrupt.notify();
    this.updated.notify();
  }

  async #refresh(): Promise<void> {
    while (this.#needsUpdate && !this.#isClosed) {
      await this.#awaitRefreshBackoff();
      if (this.#isClosed) break;
      this.#needsUpdate = false;
      this.#isUrgent = false;
      const isComplete = await this.#refreshOnce();
      this.#lastRefreshMs = this.#clock.monotonicMs();
      if (isComplete) {
        this.#failedAttempts = 0;
      } else {
        this.#needsUpdate = true;
        this.#failedAttempts++;
      }
    }
    this.#isRefreshing = false;
  }

  /** Waits for the backoff since the last refresh, unless the update is urgent. */
  async #awaitRefreshBackoff(): Promise<void> {
    const delayMs = this.#options.backoff.delayMs(Math.max(0, this.#failedAttempts - 1));
    const sinceMs = this.#clock.monotonicMs() - this.#lastRefreshMs;
    if (!this.#isUrgent && sinceMs < delayMs) await this.#interrupt.wait(this.#clock, delayMs - sinceMs);
  }

  /** Sends one Metadata request. Returns false if another attempt is needed. */
  async #refreshOnce(): Promise<boolean> {
    this.#fatalError = undefined;
    const node = await this.#selectNode();
    if (node === undefined) return false;
    const topics = this.#options.metadataTopics();
    try {
      const { body } = await this.#client.request(node, {
        api: MetadataApi,
        body: {
          topics: topics.map((name) => ({ name })),
          allowAutoTopicCreation: this.#options.allowAutoTopicCreation && !this.#client.isReadOnly,
        },
      });
      return this.#update(body, topics);
    } catch (error) {
      // The next attempt uses another node, or this one after its reconnect backoff.
      if (!isFatalConnectionError(error)) return false;
      this.#fatalError = error;
      this.updated.notify();
      return true;
    }
  }

  /** Selects a known broker, falling back to the bootstrap addresses in case all brokers have moved. */
  async #selectNode(): Promise<Node | undefined> {
    const { bootstrap } = this.#options;
    const cached = [...this.#nodes.values()];
    const node = this.#client.leastLoadedNode(cached) ?? this.#client.leastLoadedNode(bootstrap);
    if (node !== undefined) return node;
    const delays = [...cached, ...bootstrap].map((candidate) => this.#client.connectionDelayMs(candidate));
    await this.#interrupt.wait(this.#clock, Math.min(...delays));
    return this.#client.leastLoadedNode(cached) ?? this.#client.leastLoadedNode(bootstrap);
  }

  /** Applies a Metadata response. Returns false if another refresh is needed. */
  #update(response: ResponseData<typeof MetadataApi>, requestedTopics: readonly string[]): boolean {
    let isComplete = response.brokers.length > 0;
    if (isComplete) {
      this.#nodes = new Map(
        response.brokers.map(({ nodeId, host, port }) => [nodeId, { id: nodeId, host, port }]),
      );
    }
    this.#controllerId = response.controllerId;
    const topics = new Map<string, TopicInfo>();
    const errors = new Map<string, ErrorName>();
    for (const topic of response.topics) {
      const name = topic.name ?? this.#namesById.get(topic.topicId);
      if (name === undefined) continue;
      const error = errorName(topic.errorCode);
      errors.set(name, error);
      if (error === 'NONE') topics.set(name, toTopicInfo(name, topic, this.#topics.get(name)));
      if (isInvalidMetadataError(error)) isComplete = false;
      if (topic.partitions.some(({ errorCode }) => isInvalidMetadataError(errorName(errorCode))))
        isComplete = false;
    }
    // Topics added while the request was in flight need another refresh.
    if (this.#options.metadataTopics().some((name) => !requestedTopics.includes(name))) isComplete = false;
    this.#topics = topics;
    this.#errors = errors;
    this.#namesById = new Map([...topics.values()].map(({ topicId, name }) => [topicId, name]));
    this.#namesById.delete(ZERO_UUID);
    this.#version++;
    if (!this.#isClosed) this.#armExpiry();
    this.updated.notify();
    return isComplete;
  }

  #armExpiry(): void {
    this.#cancelExpiry();
    this.#cancelExpiry = this.#clock.schedule(this.#options.maxAgeMs, () => this.requestUpdate());
  }
}

/** Converts a topic of a Metadata response, keeping those `cached` partitions that have a newer leader epoch. */
export function toTopicInfo(
  name: string,
  response: TopicMetadataResponse,
  cached: TopicInfo | undefined,
): TopicInfo {
  const isSameTopicId = cached !== undefined && cached.topicId === response.topicId;
  const partitions: PartitionInfo[] = [];
  for (const partition of response.partitions) {
    const previous = isSameTopicId ? cached.partitions[partition.partitionIndex] : undefined;
    const isOlder = previous !== undefined && partition.leaderEpoch < previous.leaderEpoch;
    partitions[partition.partitionIndex] = isOlder
      ? previous
      : {
          topic: name,
          partition: partition.partitionIndex,
          leader: partition.leaderId,
          leaderEpoch: partition.leaderEpoch,
          replicas: partition.replicaNodes,
          inSyncReplicas: partition.isrNodes,
        };
  }
  return {
    name,
    topicId: response.topicId,
    isInternal: response.isInternal,
    partitions,
    available: partitions.filter(hasLeader),
  };
}

function hasLeader({ leader }: PartitionInfo): boolean {
  return leader >= 0;
}

/**
 * Returns true for errors that a refresh may resolve, such as an unknown topic or leader, but not an invalid topic
 * name.
 */
function isInvalidMetadataError(error: ErrorName): boolean {
  return ERRORS[error].refreshesMetadata;
}
