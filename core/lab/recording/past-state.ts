import { comparePartitions, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { GroupState, PartitionState } from '#core/events/cluster-fields.ts';
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { PartitionView } from '#core/inspect/views/log-views.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { GroupView } from '#core/lab-api/views/group-views.ts';
import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { ClusterMetadata, ClusterPartition } from '../cluster/cluster.ts';
import { type ClusterLogs, LOADED, withHistory } from '../cluster/logs/log-source.ts';
import { createPastReader } from '../cluster/logs/past-reader.ts';
import type { LabState } from './lab-state.ts';

/** A history, and the logs and metadata of its cluster as they are now or as they were exported. */
export interface RecordedCluster {
  readonly history: History;
  /** False if the logs may have changed after `history` ended, as after an excerpt or a log snapshot's time range. */
  readonly isCurrent: boolean;
  readonly logs: Omit<ClusterLogs, 'describePartition' | 'listPartitions'>;
  /** Supplies what the history lacks. */
  readonly metadata: Pick<
    ClusterMetadata,
    'transactionVersion' | 'coordinatorPartition' | 'findTransactionalId'
  >;
  readonly isReplicated: boolean;
  /** Returns true if `logs` has a partition of this topic, rather than none or one of a later topic with the same name. */
  hasLog(partition: TopicPartition, topicId: string): boolean;
}

/** Returns the state of a cluster at a retained position. Only the contents of batches come from its logs. */
export function createPastState(cluster: RecordedCluster, at: Seq): LabState {
  const { history } = cluster;
  const recorded = history.cluster;
  const toClusterPartition = (topic: string, state: PartitionState): ClusterPartition => ({
    topicPartition: { topic, partition: state.partition },
    topicId: recorded.findTopic(topic, at)?.id ?? '',
    ...state,
  });
  // The view of each consumer reads these.
  const partitions = new Map<string, ClusterPartition[]>();
  let groups: GroupView[] | undefined;
  const metadata: LabState['metadata'] = {
    transactionVersion: () =>
      (recorded.transactionVersion.at(at) as TransactionVersion | undefined) ??
      cluster.metadata.transactionVersion(),
    partition(topicPartition) {
      const state = recorded.findPartition(topicPartition, at);
      return state && toClusterPartition(topicPartition.topic, state);
    },
    partitions(topic) {
      return partitions.getOrInsertComputed(topic, () =>
        recorded.listPartitions(topic, at).map((state) => toClusterPartition(topic, state)),
      );
    },
    transactions: () => recorded.transactionalIds.values(at),
    transaction: (id) => recorded.transactionalIds.get(id, at),
    coordinatorPartition: (id) =>
      recorded.transactionalIds.get(id, at)?.coordinatorPartition ??
      cluster.metadata.coordinatorPartition(id),
    groups() {
      groups ??= recorded.groups
        .values(at)
        .map((group) => addLag(group, metadata))
        .sort((a, b) => a.groupId.localeCompare(b.groupId));
      return groups;
    },
  };
  const listTopics = () => recorded.listTopics(at).filter(({ isInternal }) => !isInternal);
  return {
    at,
    history,
    metadata,
    logs: withHistory(createPastLogs(cluster, at, metadata), history, cluster.metadata, at),
    listTopics,
    describeOwnership: () => ({
      topics: listTopics().map(({ name, workspace }) => ({ name, workspace })),
      transactionalIds: recorded.transactionalIds
        .values(at)
        .map(({ transactionalId: name, workspace }) => ({ name, workspace })),
    }),
  };
}

function createPastLogs(
  { history, isCurrent, logs, isReplicated, hasLog }: RecordedCluster,
  at: Seq,
  metadata: LabState['metadata'],
): ClusterLogs {
  const getState = (partition: TopicPartition): PartitionState => {
    const state = history.cluster.findPartition(partition, at);
    if (state !== undefined) return state;
    const message = labMessage('lab.partitionNotRecorded', { partition: partitionName(partition) });
    throw labError('NO_SUCH_PARTITION', message, 'hint.showPresent');
  };
  const describePartition = (partition: TopicPartition) =>
    toPartitionView(partition.topic, getState(partition), isReplicated);
  return {
    ...logs,
    describePartition,
    listPartitions: async () =>
      history.cluster
        .listTopics(at)
        .flatMap(({ name }) => metadata.partitions(name))
        .map(({ topicPartition }) => ({ ...describePartition(topicPartition), ...LOADED }))
        .sort(comparePartitions),
    async openPartition({ topic, partition: number }, options) {
      const partition = { topic, partition: number };
      const state = getState(partition);
      const topicId = metadata.partition(partition)?.topicId ?? '';
      const isDeleted = history.cluster.findTopic(topic)?.id !== topicId;
      const present = hasLog(partition, topicId) ? await logs.openPartition(partition, options) : undefined;
      const recorded = history.partitions.findExisting(partition, at);
      return createPastReader({ recorded, isCurrent, isDeleted, at, topic, state, present });
    },
  };
}

/** The sizes of a segment's files are not recorded. */
function toPartitionView(
  topic: string,
  { leader, replicas, isr, segments, openTransactions, ...state }: PartitionState,
  isReplicated: boolean,
): PartitionView {
  return {
    topic,
    isInternal: isInternalTopic(topic),
    replication: isReplicated ? { leader, replicas, isr } : undefined,
    segments: segments.map((segment) => ({ isActive: segment === segments.at(-1), files: [], ...segment })),
    openTransactions: openTransactions.map((open) => ({ processId: null, ...open })),
    ...state,
  };
}

function addLag(group: GroupState, metadata: LabState['metadata']): GroupView {
  const partitions = group.partitions.map((offsets) => {
    const highWatermark = metadata.partition(offsets)?.highWatermark ?? null;
    const { committedOffset } = offsets;
    const lag = committedOffset === null || highWatermark === null ? null : highWatermark - committedOffset;
    return { highWatermark, lag, ...offsets };
  });
  return { ...group, partitions };
}
