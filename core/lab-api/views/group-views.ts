import type { TopicPartition } from '#core/base/topic-partition.ts';

/** A consumer group as its coordinator reports it. */
export type GroupView = {
  readonly groupId: string;
  /** The value of `group.protocol`; `consumer` is KIP-848. */
  readonly type: 'classic' | 'consumer';
  /** Kafka's name for the state, such as Stable or Reconciling. */
  readonly state: string;
  /** Null if a classic group is not Stable, or a stored KIP-848 group uses the broker's default. */
  readonly assignor: string | null;
  readonly members: readonly GroupMemberView[];
  /** The partitions that are assigned or have an offset, sorted by topic and number. */
  readonly partitions: readonly GroupPartitionView[];
};

/** A member of a consumer group. */
export type GroupMemberView = {
  readonly memberId: string;
  /** The `group.instance.id` of a static member. */
  readonly instanceId: string | null;
  readonly clientId: string;
  /** Null if the assignment is not in the consumer protocol's format, as in a Kafka Connect group. */
  readonly assignment: readonly Readonly<TopicPartition>[] | null;
  /** The assignment that the member is converging to. Null in a classic group. */
  readonly targetAssignment: readonly Readonly<TopicPartition>[] | null;
  /** Set only for a member without partitions, and only if they are known. The topics need not exist, and omit those of a KIP-848 regex. */
  readonly subscribedTopicNames?: readonly string[] | undefined;
};

/** A group's progress in one partition. */
export type GroupPartitionView = Readonly<TopicPartition> & {
  /** Null if the group has not committed an offset. */
  readonly committedOffset: number | null;
  /** Offsets sent with TxnOffsetCommit whose transactions have not ended. */
  readonly pendingOffsets: readonly { readonly offset: number; readonly producerId: number }[];
  /** Null if the source lacks the partition. */
  readonly highWatermark: number | null;
  /** High watermark minus committed offset, or null if either is unknown. Negative if the offset is beyond the log. */
  readonly lag: number | null;
};

/**
 * The kinds of offset that make up a lag. `records` are committed or non-transactional, `removed` were deleted by retention or
 * compaction, and `uncounted` were not examined.
 */
export const LAG_KINDS = ['records', 'markers', 'aborted', 'open', 'removed', 'uncounted'] as const;

export type LagKind = (typeof LAG_KINDS)[number];

/** Numbers of offsets, which add up to the lag. */
export type LagCounts = Record<LagKind, number>;

/** A group's progress in one partition, with the composition of its lag. */
export type PartitionLagView = GroupPartitionView & {
  /** Null if the lag is unknown or negative, or the log is unavailable. */
  readonly counts: LagCounts | null;
};
