import type { Assignment } from '../assignment.ts';

/** The assignor's input for one member. */
export interface MemberSpec {
  readonly memberId: string;
  readonly instanceId: string | null;
  /** Includes only topics that exist. */
  readonly subscribedTopicIds: readonly string[];
  /** The member's previous target assignment. */
  readonly target: Assignment;
}

/**
 * The assignor's input for a group.
 * @see Kafka's `GroupSpec`, `SubscribedTopicDescriber`
 */
export interface GroupSpec {
  /** In Java HashMap order, which determines the members that receive extra partitions. */
  readonly members: readonly MemberSpec[];
  /** True if all members subscribe to the same topics. */
  readonly isHomogeneous: boolean;
  readonly partitionCount: (topicId: string) => number;
  /** Returns true if the partition is in any member's previous target assignment. */
  readonly isAssigned: (topicId: string, partition: number) => boolean;
}

/**
 * A server-side assignor. Returns target assignments by member ID and may omit members without partitions.
 * @see Kafka's `ConsumerGroupPartitionAssignor`, KIP-848
 */
export type ServerAssignor = (input: GroupSpec) => ReadonlyMap<string, Assignment>;
