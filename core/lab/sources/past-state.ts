import { comparePartitions, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { GroupState, PartitionState } from '#core/events/cluster-fields.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { PartitionView } from '#core/inspect/views/log-views.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { GroupView } from '#core/lab-api/views/group-views.ts';
import type { TransactionVersion } from '#core/lab-api/views/lab-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { ClusterPartition } from './cluster.ts';
import type { LabState, ObservedLab } from './lab-state.ts';
import { type ClusterLogs, LOADED, withHistory } from './logs/log-source.ts';
import { createPastReader } from './logs/past-reader.ts';

/** Returns the state of a lab at a retained position. Only the contents of batches come from the present logs. */
export function createPastState(lab: ObservedLab, at: Seq): LabState {
  const { history, cluster } = lab;
  const recorded = history.cluster;
  const findPartition = (topicPartition: TopicPartition): ClusterPartition | undefined => {
    const state = recorded.findPartition(topicPartition, at);
    const topicId = recorded.findTopic(topicPartition.topic, at)?.id ?? '';
    const { topic, partition } = topicPartition;
    return state && { topicPartition: { topic, partition }, topicId, ...state };
  };
  const metadata: LabState['metadata'] = {
    transactionVersion: () =>
      (recorded.transactionVersion.at(at) as TransactionVersion | undefined) ??
      cluster.metadata.transactionVersion(),
    partition: findPartition,
    partitions: (topic) =>
      Array.from(
        { length: recorded.findTopic(topic, at)?.partitionCount ?? 0 },
        (_, partition) => findPartition({ topic, partition }) ?? [],
      ).flat(),
    transactions: () => recorded.transactionalIds.values(at),
    transaction: (id) => recorded.transactionalIds.get(id, at),
    coordinatorPartition: (id) => cluster.metadata.coordinatorPartition(id),
    groups: () =>
      recorded.groups
        .values(at)
        .map((group) => addLag(group, metadata))
        .sort((a, b) => a.groupId.localeCompare(b.groupId)),
  };
  const listTopics = () => recorded.listTopics(at).filter(({ isInternal }) => !isInternal);
  return {
    at,
    history,
    metadata,
    logs: withHistory(createPastLogs(lab, at, metadata), history, cluster.metadata, at),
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
  { history, cluster }: ObservedLab,
  at: Seq,
  metadata: LabState['metadata'],
): ClusterLogs {
  const isReplicated = cluster.control?.brokers().length !== 1;
  const getState = (partition: TopicPartition): PartitionState => {
    const state = history.cluster.findPartition(partition, at);
    if (state !== undefined) return state;
    const message = labMessage('lab.partitionNotRecorded', { partition: partitionName(partition) });
    throw labError('NO_SUCH_PARTITION', message, 'hint.showPresent');
  };
  const describePartition = (partition: TopicPartition) =>
    toPartitionView(partition.topic, getState(partition), isReplicated);
  return {
    ...cluster.logs,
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
      const exists =
        cluster.metadata.partition(partition)?.topicId === metadata.partition(partition)?.topicId;
      const present = exists ? await cluster.logs.openPartition(partition, options) : undefined;
      return createPastReader({ history, at, partition, state, present });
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
    openTransactions: openTransactions.map((open) => ({ process: null, ...open })),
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
