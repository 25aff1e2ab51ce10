import type { Cancel } from '#core/base/clock.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { TopicOverrides } from '#core/config/broker/topic-config.ts';
import { EMPTY_CLUSTER_STATE, type StoredTopic } from '#core/log/directory/cluster-file.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { BrokerRegistration, MetadataImage } from '../controller/controller.ts';
import {
  createPartitionState,
  listPartitionStates,
  type PartitionState,
} from '../controller/partition-state.ts';

/** A topic in the cluster metadata. */
export interface Topic {
  readonly name: string;
  readonly id: string;
  readonly createdAtMs?: StoredTopic['createdAtMs'];
  readonly deletionCount?: StoredTopic['deletionCount'];
  readonly partitionCount: number;
  /** The raw topic-level config overrides. */
  readonly overrides: TopicOverrides;
  readonly isInternal: boolean;
}

/** The difference between two images. */
export interface MetadataDelta {
  /** The topics that are new or have changed. `before` is undefined for a new one. */
  readonly changed: readonly { readonly topic: Topic; readonly before: Topic | undefined }[];
  readonly deleted: readonly Topic[];
  readonly hasBrokerChanges: boolean;
}

interface TopicEntry {
  readonly stored: StoredTopic;
  readonly topic: Topic;
  readonly partitions: readonly PartitionState[];
}

/**
 * A broker's view of the cluster: the last image that it received from the controller, indexed for lookups.
 * @see Kafka's `KRaftMetadataCache`
 */
export class MetadataCache {
  readonly #nodeId: number;
  readonly #fencingListeners = new Set<(nodeId: number) => void>();
  #image: MetadataImage = { state: EMPTY_CLUSTER_STATE, brokers: new Map() };
  #byName = new Map<string, TopicEntry>();
  #byId = new Map<string, TopicEntry>();

  constructor(nodeId: number) {
    this.#nodeId = nodeId;
  }

  /** The node IDs of all brokers, including those that are down. */
  get nodeIds(): readonly number[] {
    return this.#image.state.members?.brokers.map(({ nodeId }) => nodeId) ?? [this.#nodeId];
  }

  /** Returns a broker's latest registration, which may be fenced. */
  broker(nodeId: number): BrokerRegistration | undefined {
    return this.#image.brokers.get(nodeId);
  }

  /** Returns whether a broker is registered and unfenced. */
  isAlive(nodeId: number): boolean {
    return this.broker(nodeId)?.isFenced === false;
  }

  /** Registers a listener that is called during `update` for each broker that has been fenced. */
  onFenced(listener: (nodeId: number) => void): Cancel {
    this.#fencingListeners.add(listener);
    return () => this.#fencingListeners.delete(listener);
  }

  /** Returns all topics in order of creation. */
  topics(): Topic[] {
    return [...this.#byName.values()].map(({ topic }) => topic);
  }

  topic(name: string): Topic | undefined {
    return this.#byName.get(name)?.topic;
  }

  topicById(id: string): Topic | undefined {
    return this.#byId.get(id)?.topic;
  }

  /** Returns the name of the topic with the given ID. */
  findName(id: string): string | undefined {
    return this.#byId.get(id)?.topic.name;
  }

  /** Returns a partition's replicas and leadership, or undefined if it does not exist. */
  partition({ topic, partition }: TopicPartition): PartitionState | undefined {
    return this.#byName.get(topic)?.partitions[partition];
  }

  /** Replaces the image. */
  update(image: MetadataImage): MetadataDelta {
    const previous = this.#image;
    this.#image = image;
    for (const { nodeId, isFenced } of previous.brokers.values()) {
      if (!isFenced && !this.isAlive(nodeId)) for (const listener of this.#fencingListeners) listener(nodeId);
    }
    const hasBrokerChanges = image.brokers !== previous.brokers;
    if (image.state.topics === previous.state.topics) return { changed: [], deleted: [], hasBrokerChanges };
    const changed: MetadataDelta['changed'][number][] = [];
    const entries = image.state.topics.map((stored) => {
      const before = this.#byName.get(stored.name);
      if (before?.stored === stored) return before;
      const entry = this.#createEntry(stored);
      changed.push({ topic: entry.topic, before: before?.topic.id === stored.id ? before.topic : undefined });
      return entry;
    });
    const known = this.topics();
    this.#byName = new Map(entries.map((entry) => [entry.topic.name, entry]));
    this.#byId = new Map(entries.map((entry) => [entry.topic.id, entry]));
    return {
      changed,
      deleted: known.filter(({ name, id }) => this.topic(name)?.id !== id),
      hasBrokerChanges,
    };
  }

  #createEntry(stored: StoredTopic): TopicEntry {
    const { name, id, createdAtMs, deletionCount, leaderEpochs, configs } = stored;
    const local = createPartitionState([this.#nodeId], () => true);
    return {
      stored,
      topic: {
        name,
        id,
        createdAtMs,
        deletionCount,
        partitionCount: leaderEpochs.length,
        overrides: configs,
        isInternal: isInternalTopic(name),
      },
      partitions:
        stored.partitions === undefined
          ? leaderEpochs.map((leaderEpoch) => ({ ...local, leaderEpoch }))
          : listPartitionStates(stored),
    };
  }
}
