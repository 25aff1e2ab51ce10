import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { Broker } from '#core/broker/broker.ts';
import { namesCollide } from '#core/broker/topics/topic-names.ts';
import { GroupError } from '#core/coordinator/group/group-result.ts';
import type { ClusterTransaction } from '#core/lab-api/cluster-transaction.ts';
import type { GroupView } from '#core/lab-api/views/group-views.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { ClusterMetadata, ClusterPartition } from '../../cluster/cluster.ts';
import { toGroupView } from '../../cluster/groups/group-views.ts';
import type { BrokerRouter } from './broker-router.ts';

/** The result of reading from a coordinator that is down, has resigned or is still loading. */
const UNAVAILABLE = 'unavailable';

/** Reads one kind of coordinator state from a broker. */
interface CoordinatorReader<Item> {
  readonly topic: string;
  listIds(broker: Broker): readonly string[];
  read(broker: Broker, id: string): Item | undefined | typeof UNAVAILABLE;
}

/**
 * The transactional IDs or groups of all brokers. While a coordinator is unavailable, its items keep their
 * last listed state.
 */
class CoordinatorState<Item> {
  readonly #router: BrokerRouter;
  readonly #reader: CoordinatorReader<Item>;
  #lastListed = new Map<string, Item>();

  constructor(router: BrokerRouter, reader: CoordinatorReader<Item>) {
    this.#router = router;
    this.#reader = reader;
  }

  /** The result of the latest `list` call. */
  get lastListed(): Item[] {
    return [...this.#lastListed.values()];
  }

  find(id: string): Item | undefined {
    const node = this.#router.findCoordinator(this.#reader.topic, id);
    const item = node && this.#reader.read(node.broker, id);
    return item === UNAVAILABLE ? this.#lastListed.get(id) : item;
  }

  list(): Item[] {
    const loaded = this.#router.nodes.flatMap(({ broker }) => this.#reader.listIds(broker));
    const listed = new Map<string, Item>();
    for (const id of new Set([...loaded, ...this.#lastListed.keys()])) {
      const item = this.find(id);
      if (item !== undefined) listed.set(id, item);
    }
    this.#lastListed = listed;
    return this.lastListed;
  }
}

const TRANSACTION_READER: CoordinatorReader<ClusterTransaction> = {
  topic: TRANSACTION_STATE,
  listIds: ({ transactions }) => transactions.transactions().map(({ transactionalId }) => transactionalId),
  read({ transactions }, id) {
    const { error, transaction } = transactions.describe(id);
    return error === 'NONE' || error === 'TRANSACTIONAL_ID_NOT_FOUND' ? transaction : UNAVAILABLE;
  },
};

function createGroupReader(router: BrokerRouter): CoordinatorReader<GroupView> {
  return {
    topic: CONSUMER_OFFSETS,
    listIds: ({ groups }) => groups.list().groups.map(({ groupId }) => groupId),
    read({ groups }, id) {
      const { error, group: classic, isConsumerGroup } = groups.describe(id);
      if (error !== 'NONE') return UNAVAILABLE;
      const group = isConsumerGroup ? groups.describeConsumerGroup(id) : classic;
      if (group === undefined || group instanceof GroupError) return undefined;
      const offsets = groups.describeOffsets(id) ?? { committed: [], pending: [] };
      return toGroupView(group, offsets, (partition) => router.findReplica(partition)?.log.highWatermark);
    },
  };
}

/**
 * Creates the metadata of the embedded brokers, read from the controller and from each leader and
 * coordinator.
 */
export function createEmbeddedMetadata(router: BrokerRouter): ClusterMetadata {
  const transactions = new CoordinatorState(router, TRANSACTION_READER);
  const groups = new CoordinatorState(router, createGroupReader(router));
  // Stopping a broker unloads its coordinators.
  for (const node of router.nodes)
    node.onStopping = () => {
      transactions.list();
      groups.list();
    };
  return {
    clusterId: () => router.anyNode.broker.clusterId,
    transactionVersion: () => router.anyNode.broker.transactionVersion,
    topics: () => router.metadata.topics(),
    topic: (name) => router.metadata.topic(name),
    partitions: (topic) =>
      Array.from(
        { length: router.metadata.topic(topic)?.partitionCount ?? 0 },
        (_, partition) => findPartition(router, { topic, partition }) ?? [],
      ).flat(),
    partition: (partition) => findPartition(router, partition),
    isTopicNameTaken: (name) =>
      router.nodes.some(({ state, broker }) => state === 'running' && broker.partitions.whenRemoved(name)) ||
      router.metadata.topics().some((topic) => namesCollide(topic.name.toLowerCase(), name.toLowerCase())),
    transactions: () => transactions.list(),
    transaction: (id) => transactions.find(id),
    findTransactionalId: (producerId) =>
      router.nodes.map(({ broker }) => broker.transactions.findTransactionalId(producerId)).find(Boolean) ??
      transactions.lastListed.find((entry) => entry.producerId === producerId)?.transactionalId,
    coordinatorPartition: (id) => router.anyNode.broker.transactions.partitionFor(id),
    groups: () => groups.list().sort((a, b) => a.groupId.localeCompare(b.groupId)),
  };
}

function findPartition(router: BrokerRouter, partition: TopicPartition): ClusterPartition | undefined {
  const state = router.metadata.partition(partition);
  const log = router.findReplica(partition)?.log;
  if (state === undefined || log === undefined) return undefined;
  const { leader, leaderEpoch, replicas, isr } = state;
  const {
    topicPartition,
    topicId,
    logStartOffset,
    lastStableOffset,
    highWatermark,
    logEndOffset,
    sizeBytes,
  } = log;
  const offsets = { logStartOffset, lastStableOffset, highWatermark, logEndOffset };
  return { topicPartition, topicId, leader, leaderEpoch, replicas, isr, ...offsets, sizeBytes };
}
