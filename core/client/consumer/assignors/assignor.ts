import type { TopicPartition } from '#core/base/topic-partition.ts';

/** A member's subscription, as received by the group leader. */
export interface GroupMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly topics: readonly string[];
}

/** Partition counts by topic. Topics without metadata are omitted. */
export type PartitionCounts = ReadonlyMap<string, number>;

/** Partitions by member ID. Every member has an entry. */
export type Assignment = Map<string, TopicPartition[]>;

/**
 * A client-side partition assignment strategy for the classic group protocol.
 * @see Kafka's `ConsumerPartitionAssignor`, `AbstractPartitionAssignor`
 */
export interface Assignor {
  /** The protocol name sent in JoinGroup. */
  readonly name: string;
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
