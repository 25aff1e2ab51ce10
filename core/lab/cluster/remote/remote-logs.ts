import { comparePartitions, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AdminDriver } from '#core/client/admin/admin-driver.ts';
import type { PartitionView } from '#core/inspect/views/log-views.ts';
import type { KafkaError } from '#core/protocol/kafka-error.ts';
import type { ClusterLogs } from '../../logs/log-source.ts';
import type { RemoteState } from './cluster-state.ts';
import { toPartitionView } from './poll-partitions.ts';
import { createNoPartitionError, toReadError } from './remote-errors.ts';
import { createRemoteReader } from './remote-partition-reader.ts';

/** Access to the error of a cluster in which no broker responds. */
interface ClusterOutage {
  getCurrent(): KafkaError | undefined;
  /** Returns the error only if the outage has lasted longer than a read retries. Opening a partition then fails at once. */
  getLong(): KafkaError | undefined;
}

/** Creates the log source of a remote cluster. Partitions are listed from its last known state, and read with `driver`. */
export function createRemoteLogs(
  driver: AdminDriver,
  getState: () => RemoteState,
  outage: ClusterOutage,
): Omit<ClusterLogs, 'path'> {
  const describePartition = (partition: TopicPartition): PartitionView => {
    const { topics, partitions } = getState();
    const info = topics.get(partition.topic)?.partitions[partition.partition];
    if (info === undefined) throw createNoPartitionError(partition);
    const { leader, leaderEpoch, replicas, inSyncReplicas: isr } = info;
    const view = partitions.get(partitionName(info)) ?? toPartitionView(info);
    return { ...view, leaderEpoch, replication: { leader, replicas, isr } };
  };
  const findOfflineError = (partition: TopicPartition) =>
    outage.getCurrent() ?? getState().offline.get(partitionName(partition));
  return {
    describePartition,
    requireOnline(partition) {
      const error = findOfflineError(partition);
      if (error !== undefined) throw toReadError(error, partition);
    },
    async openPartition(partition) {
      const error = outage.getLong();
      if (error !== undefined) throw toReadError(error, partition);
      return createRemoteReader(driver, describePartition(partition));
    },
    listPartitions: async () =>
      [...getState().topics.values()]
        .flatMap(({ partitions }) => partitions.map(describePartition))
        .map((view) => {
          const isEndKnown = view.highWatermark >= 0;
          const isOffline = findOfflineError(view) !== undefined;
          return {
            ...view,
            isEndKnown,
            isLsoKnown: isEndKnown,
            isOffline,
            isChecked: false,
            corruptions: [],
          };
        })
        .sort(comparePartitions),
  };
}
