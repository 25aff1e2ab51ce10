import { parsePartitionName, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { BrokerState } from '#core/lab-api/views/lab-views.ts';
import type { Leadership } from '#core/lab-api/views/replica-views.ts';
import type { BrokerRole } from '#core/lab-api/views/sequence-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { AbandonedConnections } from '../history/abandoned-connections.ts';
import { findBrokerRole, type Participants } from './sequence/participants.ts';

/** The sources of the current state, for a diagram that follows the latest events. */
export type LiveCluster = Pick<Cluster, 'metadata' | 'control'>;

/**
 * Tracks the brokers, partition leaders and coordinators of a cluster with several brokers. It stays empty
 * with one broker.
 */
export class ClusterReplay {
  /** By node ID. Null if the broker has published no state change. */
  readonly states = new Map<number, BrokerState | null>();
  /** By partition name. */
  readonly partitions = new Map<string, Leadership>();
  readonly abandonedConnections = new AbandonedConnections();
  readonly #participants: Participants;
  /** The coordinator of each `__transaction_state` partition that the participants use. */
  readonly #transactionCoordinators = new Map<number, number>();
  /** The broker that handled the latest group request of each participant. */
  readonly #groupCoordinators = new Map<string, number>();

  constructor(participants: Participants) {
    this.#participants = participants;
  }

  apply(event: AnyEvent): void {
    const { type, data, nodeId } = event;
    this.abandonedConnections.apply(event);
    if (type === 'partition.changed') {
      this.partitions.set(partitionName(data), data);
      if (this.storesTransactions(data)) this.#transactionCoordinators.set(data.partition, data.leader);
    } else if (type === 'broker.fencingChanged' && data.isFenced) {
      for (const [clientId, coordinator] of this.#groupCoordinators)
        if (coordinator === data.nodeId) this.#groupCoordinators.delete(clientId);
    }
    if (nodeId === undefined) return;
    if (type === 'broker.stateChanged') this.states.set(nodeId, data.state);
    else if (!this.states.has(nodeId)) this.states.set(nodeId, null);
    if (type === 'txn.stateChanged' && this.#participants.transactionalIds.has(data.transactionalId))
      this.#transactionCoordinators.set(data.logPartition, nodeId);
    if (type !== 'frame.exchanged' || findBrokerRole(data.api, null) !== 'groupCoordinator') return;
    const client = this.#participants.clients.find(({ clientId }) => clientId === data.clientId);
    if (client !== undefined && data.errorCode === 0 && data.partitionErrors.length === 0)
      this.#groupCoordinators.set(client.clientId, nodeId);
  }

  /** Returns true if a `__transaction_state` partition stores a transactional ID of the participants. */
  storesTransactions({ topic, partition }: TopicPartition): boolean {
    return topic === TRANSACTION_STATE && this.#transactionCoordinators.has(partition);
  }

  /** Adopts the current states and leaders, whose events may have been evicted or precede this launch. */
  update({ metadata, control }: LiveCluster): void {
    const brokers = control?.brokers() ?? [];
    if (brokers.length < 2) return;
    for (const { nodeId, state } of brokers) this.states.set(nodeId, state);
    for (const name of this.#participants.partitions) {
      const topicPartition = parsePartitionName(name);
      const current = topicPartition && metadata.partition(topicPartition);
      if (current && !this.partitions.has(name)) this.partitions.set(name, current);
    }
  }

  /**
   * Returns the node IDs of the brokers that are known to have a role for the participants, in ascending
   * order.
   */
  listBrokers(role: BrokerRole): readonly number[] {
    const nodeIds = {
      leader: [...this.#participants.partitions].map((name) => this.partitions.get(name)?.leader ?? -1),
      transactionCoordinator: this.#transactionCoordinators.values(),
      groupCoordinator: this.#groupCoordinators.values(),
    };
    return [...new Set(nodeIds[role])].filter((nodeId) => nodeId >= 0).sort((a, b) => a - b);
  }
}
