/**
 * Types for the client's cached cluster metadata.
 * @see Kafka's `Cluster`, `MetadataSnapshot`
 */

/** A broker's address. Bootstrap addresses have negative ids, counted down from −1. */
export interface Node {
  readonly id: number;
  readonly host: string;
  readonly port: number;
}

/** Metadata for one partition. */
export interface PartitionInfo {
  readonly topic: string;
  readonly partition: number;
  /** Node id of the leader; −1 while there is none. */
  readonly leader: number;
  /** -1 if the broker did not report it. */
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly inSyncReplicas: readonly number[];
}

/** Metadata for one topic. */
export interface TopicInfo {
  readonly name: string;
  /** The zero UUID if the broker did not report it. */
  readonly topicId: string;
  readonly isInternal: boolean;
  /** Indexed by partition number. */
  readonly partitions: readonly PartitionInfo[];
  /** The partitions that have a leader. */
  readonly available: readonly PartitionInfo[];
}
