import { requireNonNull } from '#core/base/assert.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { NO_LEADER } from '#core/log/directory/cluster-file.ts';
import { errorCode } from '#core/protocol/errors.ts';
import type { BrokerServices } from '../handler.ts';

/**
 * Builds the entry of an existing partition for Metadata and DescribeTopicPartitions. Reports leader −1 and
 * LEADER_NOT_AVAILABLE if there is no leader, or if this broker is the leader and is still creating the log.
 */
export function describePartition(
  topicPartition: TopicPartition,
  { metadata, replicas, nodeId }: BrokerServices,
) {
  const state = requireNonNull(metadata.partition(topicPartition), 'partition');
  const isCreating = state.leader === nodeId && replicas.leaderLog(topicPartition) === undefined;
  const leaderId = isCreating ? NO_LEADER : state.leader;
  return {
    errorCode: errorCode(leaderId === NO_LEADER ? 'LEADER_NOT_AVAILABLE' : 'NONE'),
    partitionIndex: topicPartition.partition,
    leaderId,
    leaderEpoch: isCreating ? -1 : state.leaderEpoch,
    replicaNodes: state.replicas,
    isrNodes: state.isr,
    offlineReplicas: state.replicas.filter((id) => !metadata.isAlive(id)),
    eligibleLeaderReplicas: state.elr,
    lastKnownElr: state.lastKnownLeader === NO_LEADER ? [] : [state.lastKnownLeader],
  };
}
