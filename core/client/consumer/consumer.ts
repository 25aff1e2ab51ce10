import type { TopicPartition } from '#core/base/topic-partition.ts';

/** A consumed record. The key, value and header values are views into the fetched buffer, not copies. */
export interface ConsumerRecord extends TopicPartition {
  readonly offset: number;
  readonly leaderEpoch: number;
  /** Milliseconds since the Unix epoch; −1 for none. */
  readonly timestamp: number;
  readonly timestampType: 'CreateTime' | 'LogAppendTime';
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[];
}

/** Callbacks invoked during `poll()` when partitions are revoked or assigned. Returned promises are awaited. */
export interface RebalanceListener {
  onPartitionsRevoked?(partitions: readonly TopicPartition[]): void | Promise<void>;
  onPartitionsAssigned?(partitions: readonly TopicPartition[]): void | Promise<void>;
  /** Called when the partitions may already belong to another member, so their offsets cannot be committed. */
  onPartitionsLost?(partitions: readonly TopicPartition[]): void | Promise<void>;
}
