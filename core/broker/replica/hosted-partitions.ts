import { isDiskError } from '#core/base/disk-error.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { BrokerConfig } from '#core/config/broker/broker-config.ts';
import type { TopicConfig } from '#core/config/broker/topic-config.ts';
import { NO_LEADER } from '#core/log/directory/cluster-file.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import type { ControllerChannel } from '../metadata/controller-channel.ts';
import type { MetadataDelta, Topic } from '../metadata/metadata-cache.ts';
import type { BrokerSettings } from '../settings/broker-settings.ts';
import { resolveTopicConfig } from '../settings/topic-settings.ts';
import { PARTITIONS_PER_TICK, PartitionTaskQueue } from '../topics/partition-task-queue.ts';
import { TopicDeletions } from '../topics/topic-deletions.ts';
import { Partition, type PartitionContext } from './partition.ts';
import type { ReplicaFetcher } from './replica-fetcher.ts';

/** Interval between attempts to create a partition or change its role after a storage failure. */
const RETRY_MS = 1000;

/** Notified when this broker gains or loses the leadership of a partition. */
export interface LeadershipListener {
  onElection(partition: TopicPartition, leaderEpoch: number): void;
  onResignation(partition: TopicPartition): void;
}

export interface HostedPartitionsOptions extends Omit<PartitionContext, 'onTruncated'> {
  readonly settings: BrokerSettings;
  readonly controller: ControllerChannel;
  readonly listener: LeadershipListener;
  createFetcher(leader: number): ReplicaFetcher;
}

interface PartitionRef extends TopicPartition {
  readonly topicId: string;
}

/**
 * The replicas on this broker. It applies each change in the cluster metadata to them: creates and deletes
 * their logs, sets their roles and assigns the followers to fetchers.
 * @see Kafka's `ReplicaManager.applyDelta`, `ReplicaFetcherManager`
 */
export class HostedPartitions {
  readonly #options: HostedPartitionsOptions;
  readonly #context: PartitionContext;
  readonly #taskQueue: PartitionTaskQueue;
  readonly #deletions: TopicDeletions;
  /** By topic name, then by partition. */
  readonly #partitions = new Map<string, Map<number, Partition>>();
  /** By the node ID of the leader. */
  readonly #fetchers = new Map<number, ReplicaFetcher>();
  /** Partition creations in progress, by topic ID. */
  readonly #pendingCreations = new Map<string, Promise<void>>();
  readonly #configs = new WeakMap<Topic, TopicConfig>();
  /** The broker config that the logs use. Undefined until the first image is applied. */
  #appliedSettings: BrokerConfig | undefined;

  constructor(options: HostedPartitionsOptions) {
    this.#options = options;
    this.#context = {
      ...options,
      onTruncated: ({ topicPartition, topicId }) => this.#sync([{ ...topicPartition, topicId }]),
    };
    this.#taskQueue = new PartitionTaskQueue(options.clock);
    this.#deletions = new TopicDeletions(options.clock, (ids) =>
      // A topic ID that stays in the cluster file is harmless, and the next startup removes it.
      options.controller.tryCall((controller) => controller.completeDeletions(options.nodeId, ids)),
    );
  }

  get({ topic, partition }: TopicPartition): Partition | undefined {
    return this.#partitions.get(topic)?.get(partition);
  }

  /**
   * Returns the log of the local replica, whatever its role. It stays readable after the broker has stopped.
   */
  log(topicPartition: TopicPartition): PartitionLog | undefined {
    return this.get(topicPartition)?.log;
  }

  *all(): Generator<Partition, void> {
    for (const partitions of this.#partitions.values()) yield* partitions.values();
  }

  /** Resolves when all local replicas of the topic exist. Returns undefined if they already do. */
  whenCreated(topic: Topic): Promise<void> | undefined {
    return this.#pendingCreations.get(topic.id);
  }

  /** Waits a bounded time until a deleted topic's name can be reused. Returns undefined if it already can. */
  whenRemoved(name: string): Promise<void> | undefined {
    return this.#deletions.wait(name);
  }

  /** Returns the names of the deleted topics whose directories still exist. */
  deletingNames(): Iterable<string> {
    return this.#deletions.names();
  }

  /**
   * Applies a change in the metadata. Except at startup, it creates at most `PARTITIONS_PER_TICK` partitions
   * at once and the rest asynchronously.
   */
  apply({ changed, deleted, hasBrokerChanges }: MetadataDelta): void {
    const { metadata, settings, logs, nodeId } = this.#options;
    const isFirst = this.#appliedSettings === undefined;
    const hasNewSettings = this.#appliedSettings !== settings.values;
    this.#appliedSettings = settings.values;
    if (isFirst) this.#deleteStrayLogs();
    else if (hasNewSettings) logs.reconfigureAll(settings.values);
    this.#delete(deleted);
    const refs = (hasNewSettings ? metadata.topics() : changed.map(({ topic }) => topic)).flatMap((topic) => {
      this.#configs.delete(topic);
      logs.reconfigure(topic.name, this.#getConfig(topic));
      return listPartitions(topic).filter((ref) => metadata.partition(ref)?.replicas.includes(nodeId));
    });
    const missing = isFirst ? [] : refs.filter((ref) => this.get(ref) === undefined);
    const deferred = new Set(missing.slice(PARTITIONS_PER_TICK));
    this.#sync(refs.filter((ref) => !deferred.has(ref)));
    if (deferred.size > 0) this.#syncLater([...deferred]);
    if (hasBrokerChanges) for (const partition of this.all()) partition.checkProgress();
  }

  /**
   * Stops fetching and fails the waiting requests. The next startup completes any pending creations and
   * deletions.
   */
  close(): void {
    this.#taskQueue.close();
    for (const fetcher of this.#fetchers.values()) fetcher.close();
    for (const partition of this.all()) partition.close();
  }

  #getConfig(topic: Topic): TopicConfig {
    return this.#configs.getOrInsertComputed(topic, () =>
      resolveTopicConfig(topic.overrides, this.#options.settings),
    );
  }

  /**
   * Creates partitions and sets their roles from the metadata, and retries those that fail. Clients get a
   * retriable error meanwhile.
   */
  #sync(refs: readonly PartitionRef[]): void {
    const failed: PartitionRef[] = [];
    for (const ref of refs) {
      // After one failure, creating more logs would probably fail too.
      const isSkipped = failed.length > 0 && this.get(ref) === undefined;
      if (isSkipped || !this.#trySync(ref)) failed.push(ref);
    }
    if (failed.length > 0) this.#options.clock.schedule(RETRY_MS, () => this.#syncLater(failed));
  }

  #syncLater(refs: readonly PartitionRef[]): void {
    const { metadata, bus } = this.#options;
    const ids = new Set(refs.map(({ topicId }) => topicId));
    const creation = this.#taskQueue
      .enqueue(refs, (slice) => this.#sync(slice))
      .then(() => {
        for (const id of ids) {
          if (this.#pendingCreations.get(id) === creation) this.#pendingCreations.delete(id);
          const topic = metadata.findName(id);
          if (topic !== undefined) bus.publish('topic.partitionsAdded', { topic });
        }
      });
    for (const id of ids) this.#pendingCreations.set(id, creation);
  }

  /** Returns false if the attempt must be repeated. */
  #trySync(ref: PartitionRef): boolean {
    const { metadata, logs } = this.#options;
    const topic = metadata.topic(ref.topic);
    const state = metadata.partition(ref);
    if (topic?.id !== ref.topicId || state === undefined || this.get(ref)?.isTruncating) return true;
    // The directories of an earlier topic with this name must be deleted first.
    if (this.#deletions.has(topic.name)) return false;
    const config = this.#getConfig(topic);
    try {
      let partition = this.get(ref);
      if (partition === undefined) {
        const topicPartition = { topic: ref.topic, partition: ref.partition };
        const log = logs.get(ref) ?? logs.create(topicPartition, { topicId: topic.id, config });
        partition = new Partition(this.#context, log, topic.id, state);
        this.#partitions.set(
          topic.name,
          (this.#partitions.get(topic.name) ?? new Map()).set(ref.partition, partition),
        );
      }
      this.#changeRole(partition, (changed) => changed.applyState(state, config['min.insync.replicas']));
      return true;
    } catch (error) {
      if (error instanceof KafkaError || isDiskError(error)) return false;
      throw error;
    }
  }

  /**
   * Runs `change`, then updates the fetchers and notifies the listener if the role or leader epoch has
   * changed.
   */
  #changeRole(partition: Partition, change: (partition: Partition) => void): void {
    const { listener } = this.#options;
    const { role, state, topicPartition } = partition;
    try {
      change(partition);
    } finally {
      if (partition.role !== role || partition.state.leaderEpoch !== state.leaderEpoch) {
        if (role === 'leader') listener.onResignation(topicPartition);
        if (role === 'follower') this.#stopFetching(partition, state.leader);
        if (partition.role === 'leader') listener.onElection(topicPartition, partition.state.leaderEpoch);
        if (partition.role === 'follower') this.#startFetching(partition, partition.state.leader);
      }
    }
  }

  #startFetching(partition: Partition, leader: number): void {
    if (leader === NO_LEADER) return;
    const fetcher = this.#fetchers.getOrInsertComputed(leader, () => this.#options.createFetcher(leader));
    fetcher.add(partition);
  }

  #stopFetching(partition: Partition, leader: number): void {
    const fetcher = this.#fetchers.get(leader);
    fetcher?.remove(partition);
    if (!fetcher?.isEmpty) return;
    fetcher.close();
    this.#fetchers.delete(leader);
  }

  /**
   * Deletes the logs of the topics that were deleted while this broker was down, or whose deletion a crash
   * interrupted.
   */
  #deleteStrayLogs(): void {
    const { logs, metadata, controller, nodeId } = this.#options;
    const { deletedTopicIds, members } = controller.state;
    const strays = [...logs.partitions()].filter(({ topicId }) =>
      // A single broker keeps the logs of topics that are missing from its metadata, and imports them.
      members === undefined ? deletedTopicIds.includes(topicId) : metadata.topicById(topicId) === undefined,
    );
    const byId = Map.groupBy(strays, ({ topicId }) => topicId);
    for (const [id, topicLogs] of byId) {
      const renames = topicLogs.flatMap(({ topicPartition }) => logs.delete(topicPartition) ?? []);
      this.#deletions.track([{ name: topicLogs[0]?.topicPartition.topic ?? '', id }], renames);
    }
    controller.tryCall((reachable) =>
      reachable.completeDeletions(
        nodeId,
        deletedTopicIds.filter((id) => !byId.has(id)),
      ),
    );
  }

  /**
   * Takes the topics' partitions offline at once and deletes their logs, asynchronously if there are many.
   */
  #delete(topics: readonly Topic[]): void {
    if (topics.length === 0) return;
    const { logs } = this.#options;
    for (const { name } of topics) {
      const partitions = this.#partitions.get(name)?.values() ?? [];
      this.#partitions.delete(name);
      for (const partition of partitions) this.#changeRole(partition, (deleted) => deleted.close());
    }
    const refs = topics.flatMap(listPartitions);
    const renames: Promise<void>[] = [];
    const deleteLogs = (slice: readonly PartitionRef[]) =>
      renames.push(...slice.flatMap((ref) => logs.delete(ref) ?? []));
    if (refs.length <= PARTITIONS_PER_TICK) {
      deleteLogs(refs);
      this.#deletions.track(topics, renames);
    } else {
      const deletion = this.#taskQueue.enqueue(refs, deleteLogs);
      this.#deletions.track(topics, [deletion.then(async (isDone) => isDone && Promise.all(renames))]);
    }
  }
}

function listPartitions({ name, id, partitionCount }: Topic): PartitionRef[] {
  return Array.from({ length: partitionCount }, (_, partition) => ({ topic: name, partition, topicId: id }));
}
