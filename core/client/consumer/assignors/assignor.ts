import type { TopicPartition } from '#core/base/topic-partition.ts';

/** A member's subscription, as received by the group leader. */
export interface GroupMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly topics: readonly string[];
  /** The partitions that the member reported owning when it joined. */
  readonly ownedPartitions: readonly TopicPartition[];
  /** The generation in which `ownedPartitions` were assigned, or -1 if not reported. */
  readonly generationId: number;
  /** Assignor-specific data in the subscription. */
  readonly userData: Buffer | null;
}

/** Partition counts by topic. Topics without metadata are omitted. */
export type PartitionCounts = ReadonlyMap<string, number>;

/** Partitions by member ID. Every member has an entry. */
export type Assignment = Map<string, TopicPartition[]>;

/**
 * How a classic group member revokes partitions: all before rejoining (`eager`), or only reassigned ones
 * (`cooperative`).
 */
export type RebalanceProtocol = 'eager' | 'cooperative';

/** A member's most recent assignment. */
export interface LastAssignment {
  readonly partitions: readonly TopicPartition[];
  readonly generationId: number;
}

/**
 * A client-side partition assignment strategy for the classic group protocol.
 * @see Kafka's `ConsumerPartitionAssignor`, `AbstractPartitionAssignor`
 */
export interface Assignor {
  /** The protocol name sent in JoinGroup. */
  readonly name: string;
  readonly protocols: readonly RebalanceProtocol[];
  /** Returns the user data to include in the subscription, or null. */
  userData(last: LastAssignment | undefined): Buffer | null;
  assign(members: readonly GroupMember[], partitionCounts: PartitionCounts): Assignment;
}

/** Compares strings in the order of Java's `String.compareTo`. */
export function compareStrings(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/**
 * Sorts static members first, by instance ID, then dynamic members by member ID.
 * @see Kafka's `AbstractPartitionAssignor.MemberInfo`
 */
export function compareMembers(a: GroupMember, b: GroupMember): number {
  if (a.groupInstanceId !== null && b.groupInstanceId !== null)
    return compareStrings(a.groupInstanceId, b.groupInstanceId);
  if (a.groupInstanceId !== null) return -1;
  if (b.groupInstanceId !== null) return 1;
  return compareStrings(a.memberId, b.memberId);
}
