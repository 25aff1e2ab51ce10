import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AdminDriver } from '#core/client/admin/admin-driver.ts';
import type { TopicInfo } from '#core/client/network/cluster.ts';
import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import type { ClusterMetadata, ClusterPartition, ClusterTopic } from '../../cluster/cluster.ts';
import type { RemoteState } from './cluster-state.ts';
import { findCoordinatorPartition } from './poll-cluster.ts';

/** Creates the metadata of a remote cluster over its last known state. */
export function createRemoteMetadata(driver: AdminDriver, getState: () => RemoteState): ClusterMetadata {
  const transactions = () => [...getState().transactions.byId.values()];
  const findTopic = (name: string): ClusterTopic | undefined => {
    const info = getState().topics.get(name);
    return info && toClusterTopic(info);
  };
  const findPartition = ({ topic, partition }: TopicPartition): ClusterPartition | undefined => {
    const topicPartition = { topic, partition };
    const view = getState().partitions.get(partitionName(topicPartition));
    const topicId = findTopic(topic)?.id;
    const info = getState().topics.get(topic)?.partitions[partition];
    if (view === undefined || info === undefined || topicId === undefined) return undefined;
    const { leader, leaderEpoch, replicas, inSyncReplicas: isr } = info;
    const { logStartOffset, lastStableOffset, highWatermark, logEndOffset, sizeBytes } = view;
    return {
      topicPartition,
      topicId,
      leader,
      leaderEpoch,
      replicas,
      isr,
      logStartOffset,
      lastStableOffset,
      highWatermark,
      logEndOffset,
      sizeBytes,
    };
  };
  return {
    clusterId: () => getState().clusterId,
    transactionVersion: () =>
      Math.min(2, driver.getFeatureLevel('transaction.version')) as TransactionVersion,
    topics: () => [...getState().topics.values()].map(toClusterTopic),
    topic: findTopic,
    partitions: (topic) =>
      getState()
        .topics.get(topic)
        ?.partitions.flatMap((info) => findPartition(info) ?? []) ?? [],
    partition: findPartition,
    isTopicNameTaken: (name) =>
      [...getState().topics.keys()].map(toCollisionKey).includes(toCollisionKey(name)),
    transactions,
    transaction: (id) => getState().transactions.byId.get(id),
    findTransactionalId: (producerId) =>
      transactions().find((each) => each.producerId === producerId)?.transactionalId,
    coordinatorPartition: (id) => findCoordinatorPartition(id, getState().topics.get(TRANSACTION_STATE)),
    groups: () => [...getState().groups.byId.values()],
    canListTransactions: () => getState().canListTransactions,
    isIncomplete: (part) => !getState()[part].isKnown,
  };
}

function toClusterTopic({ name, topicId, partitions, isInternal }: TopicInfo): ClusterTopic {
  // Before Kafka 2.8 every topic has the zero ID, but the lab identifies the topics that it may delete by ID.
  return { name, id: topicId === ZERO_UUID ? name : topicId, partitionCount: partitions.length, isInternal };
}

/** Returns a key that is equal for topic names that differ only in case, or in periods and underscores. */
function toCollisionKey(name: string): string {
  return name.toLowerCase().replaceAll('.', '_');
}
