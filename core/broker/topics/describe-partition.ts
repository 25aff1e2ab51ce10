import { errorCode } from '#core/protocol/errors.ts';
import type { BrokerServices } from '../handler.ts';
import type { Topic } from './topic-catalog.ts';

/**
 * Builds a partition's entry for Metadata and DescribeTopicPartitions, with this broker as leader and only replica.
 * Reports leader −1 and LEADER_NOT_AVAILABLE while the partition is still being created.
 */
export function describePartition(topic: Topic, partition: number, { topics, nodeId }: BrokerServices) {
  const log = topics.log({ topic: topic.name, partition });
  return {
    errorCode: errorCode(log === undefined ? 'LEADER_NOT_AVAILABLE' : 'NONE'),
    partitionIndex: partition,
    leaderId: log === undefined ? -1 : nodeId,
    leaderEpoch: log?.leaderEpoch ?? -1,
    replicaNodes: [nodeId],
    isrNodes: [nodeId],
    offlineReplicas: [],
  };
}
