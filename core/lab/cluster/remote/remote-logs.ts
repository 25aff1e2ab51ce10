import { comparePartitions, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AdminDriver } from '#core/client/admin/admin-driver.ts';
import type { PartitionView } from '#core/inspect/views/log-views.ts';
import type { KafkaError } from '#core/protocol/kafka-error.ts';
import type { ClusterLogs } from '../../logs/log-source.ts';
import type { RemoteState } from './cluster-state.ts';
import { toPartitionView } from './poll-partitions.ts';
import { createNoPartitionError, toReadError } from './remote-errors.ts';
import { createRemoteReader } from './remote-partition-reader.ts';

/**
 * Creates the log source of a remote cluster. Partitions are listed from its last known state, and read with `driver`.
 * @param getLongOutage Returns an error if the cluster has been down for longer than a read retries. Opening a partition then
 * fails at once, so that a search does not wait for each partition in turn.
 */
export function createRemoteLogs(
  driver: AdminDriver,
  getState: () => RemoteState,
  getLongOutage: () => KafkaError | undefined,
): Omit<ClusterLogs, 'path'> {
  const describePartition = (partition: TopicPartition): PartitionView => {
    const { topics, partitions } = getState();
    const info = topics.get(partition.topic)?.partitions[partition.partition];
    if (info === undefined) throw createNoPartitionError(partition);
    const { leader, leaderEpoch, replicas, inSyncReplicas: isr } = info;
    const view = partitions.get(partitionName(info)) ?? toPartitionView(info);
    return { ...view, leaderEpoch, replication: { leader, replicas, isr } };
  };
  return {
    describePartition,
    async openPartition(partition) {
      const outage = getLongOutage();
      if (outage !== undefined) throw toReadError(outage, partition);
      return createRemoteReader(driver, describePartition(partition));
    },
    listPartitions: async () =>
      [...getState().topics.values()]
        .flatMap(({ partitions }) => partitions.map(describePartition))
        .map((view) => {
          const isEndKnown = view.highWatermark >= 0;
          return { ...view, isEndKnown, isLsoKnown: isEndKnown, isChecked: false, corruptions: [] };
        })
        .sort(comparePartitions),
  };
}
