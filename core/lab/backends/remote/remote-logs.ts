import { comparePartitions, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AdminDriver } from '#core/client/admin/admin-driver.ts';
import type { PartitionView } from '#core/inspect/views/log-views.ts';
import type { KafkaError } from '#core/protocol/kafka-error.ts';
import type { ClusterLogs } from '../../cluster/logs/log-source.ts';
import type { RemoteState } from './cluster-state.ts';
import { toPartitionView } from './poll-partitions.ts';
import { createNoPartitionError, toReadError } from './remote-errors.ts';
import { createRemoteReader } from './remote-partition-reader.ts';

interface RemoteLogsOptions {
  readonly reader: AdminDriver;
  /** Like `reader`, but does not retry requests for an offline partition. */
  readonly onlineReader: AdminDriver;
  getState(): RemoteState;
  /** Returns an error if the last poll could not reach the partition's leader. */
  findOfflineError(partition: TopicPartition): KafkaError | undefined;
  /** Returns an error if the cluster has been down for longer than a read retries. Opening any partition then fails at once. */
  getLongOutage(): KafkaError | undefined;
}

/** Creates the log source of a remote cluster. Partitions are listed from its last known state. */
export function createRemoteLogs({
  reader,
  onlineReader,
  getState,
  findOfflineError,
  getLongOutage,
}: RemoteLogsOptions): Omit<ClusterLogs, 'path'> {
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
    async openPartition(partition, { failsIfOffline } = { failsIfOffline: false }) {
      const error = failsIfOffline ? findOfflineError(partition) : getLongOutage();
      if (error !== undefined) throw toReadError(error, partition);
      return createRemoteReader(failsIfOffline ? onlineReader : reader, describePartition(partition));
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
