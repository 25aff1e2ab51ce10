import type { GroupError } from '../group-result.ts';
import type { EpochAssignment, TopicPartitions } from './assignment.ts';

/**
 * A ConsumerGroupHeartbeat request. Null fields and a rebalance timeout of −1 mean unchanged since the last heartbeat.
 */
export interface ConsumerHeartbeatRequest {
  readonly groupId: string;
  /** Empty if the coordinator should generate the ID. */
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly instanceId: string | null;
  readonly rackId: string | null;
  readonly rebalanceTimeoutMs: number;
  readonly subscribedTopicNames: readonly string[] | null;
  readonly subscribedTopicRegex: string | null;
  readonly serverAssignor: string | null;
  /** The partitions that the member owns. */
  readonly topicPartitions: readonly TopicPartitions[] | null;
  readonly clientId: string;
  /** In Kafka's format, e.g. `/127.0.0.1`. */
  readonly clientHost: string;
}

export interface ConsumerHeartbeatResponse {
  readonly memberId: string;
  readonly memberEpoch: number;
  /** 0 for a member that leaves. */
  readonly heartbeatIntervalMs: number;
  /** The member's assignment; null if unchanged. */
  readonly assignment: EpochAssignment | null;
}

export type ConsumerHeartbeatResult = ConsumerHeartbeatResponse | GroupError;
