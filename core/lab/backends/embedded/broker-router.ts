import { requireNonNull } from '#core/base/assert.ts';
import { coordinatorPartition } from '#core/base/java-hash.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { Broker } from '#core/broker/broker.ts';
import type { BrokerCluster } from '#core/broker/broker-cluster.ts';
import type { BrokerNode } from '#core/broker/broker-node.ts';
import { MetadataCache } from '#core/broker/metadata/metadata-cache.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';

/** A partition's log on one broker. */
export interface Replica {
  readonly node: BrokerNode;
  readonly log: PartitionLog;
}

/** Finds the embedded broker that has the current state of a partition, transactional ID or group. */
export class BrokerRouter {
  readonly nodes: readonly BrokerNode[];
  readonly #cluster: BrokerCluster;
  readonly #controllerMetadata: MetadataCache;

  constructor(cluster: BrokerCluster) {
    this.nodes = cluster.nodes;
    this.#cluster = cluster;
    this.#controllerMetadata = new MetadataCache(this.anyNode.nodeId);
  }

  /** The first running broker, or the first broker if none is running. */
  get anyNode(): BrokerNode {
    return this.nodes.find(({ state }) => state === 'running') ?? requireNonNull(this.nodes[0], 'a broker');
  }

  /** The controller's metadata, which stays current while brokers are paused or down. */
  get metadata(): MetadataCache {
    // A single broker contains its controller.
    if (this.nodes.length === 1) return this.anyNode.broker.metadata;
    this.#controllerMetadata.update(this.#cluster.controller.image);
    return this.#controllerMetadata;
  }

  /**
   * Returns the leader's replica or, without a leader, that of the previous one. Returns undefined while the
   * partition is being created and once it is deleted.
   * @param nodeIds The brokers to search, in order. Defaults to the leader, the last leader and the other
   * replicas.
   */
  findReplica(partition: TopicPartition, nodeIds?: readonly number[]): Replica | undefined {
    const { metadata } = this;
    const state = metadata.partition(partition);
    if (state === undefined) return undefined;
    for (const nodeId of nodeIds ?? [state.leader, state.lastKnownLeader, ...state.replicas]) {
      const node = this.nodes.find((candidate) => candidate.nodeId === nodeId);
      const hosted = node?.broker.partitions.get(partition);
      // A broker that is paused or down may still have a deleted topic of the same name.
      if (node && hosted && hosted.topicId === metadata.topic(partition.topic)?.id)
        return { node, log: hosted.log };
    }
    return undefined;
  }

  /** Returns the result of `findReplica` for every partition. */
  listReplicas(): Replica[] {
    return this.metadata
      .topics()
      .flatMap(({ name: topic, partitionCount }) =>
        Array.from(
          { length: partitionCount },
          (_, partition) => this.findReplica({ topic, partition }) ?? [],
        ).flat(),
      );
  }

  /**
   * Returns the current or last coordinator of a key in an internal topic, or undefined if the topic does not
   * exist yet.
   */
  findCoordinator(topic: string, key: string): BrokerNode | undefined {
    const count = this.metadata.topic(topic)?.partitionCount;
    return count === undefined
      ? undefined
      : this.findReplica({ topic, partition: coordinatorPartition(key, count) })?.node;
  }

  /** Returns the broker that runs on a node. @throws {LabError} BROKER_DOWN if it is paused or down. */
  requireRunning(node = this.anyNode): Broker {
    if (node.state === 'running') return node.broker;
    throw labError('BROKER_DOWN', labMessage('lab.brokerDown'), 'hint.startBroker');
  }

  /** Resolves when no broker is rebuilding its index files. */
  async whenReadable(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.whenReadable()));
  }
}
