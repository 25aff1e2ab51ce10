/**
 * Offset commit types shared by the producer and consumer.
 * @see Kafka's `OffsetAndMetadata`, `ConsumerGroupMetadata`
 */
import type { TopicPartition } from '#core/base/topic-partition.ts';

/** A committed offset: the next one to read. */
export interface OffsetAndMetadata {
  readonly offset: number;
  /** Leader epoch of the record before `offset`, if known. */
  readonly leaderEpoch?: number | undefined;
  /** An application-defined string stored with the offset. */
  readonly metadata?: string | undefined;
}

/** The committed offset of a partition. */
export interface PartitionOffset extends TopicPartition, OffsetAndMetadata {}

/** A consumer's group identity, used to fence transactional offset commits (KIP-447). */
export interface ConsumerGroupMetadata {
  readonly groupId: string;
  /** -1 if the consumer is not a group member. */
  readonly generationId: number;
  /** Empty if the consumer has no member ID. */
  readonly memberId: string;
  readonly groupInstanceId: string | null;
}
