/** The decisions that a producer reports about its records and batches. */
import type { InferOutput } from 'valibot';
import { oneOf } from './event-fields.ts';

/** The rule that chose a record's partition. */
export type PartitionRule = InferOutput<typeof PARTITION_RULE>;
export const PARTITION_RULE = oneOf(
  /** The record specified its partition. */
  'explicit',
  'keyHash',
  'roundRobin',
  /** The same partition until a new batch is needed (Kafka 2.4 to 3.2, KIP-480). */
  'stickyBatch',
  /** The same partition for `batch.size` bytes (since Kafka 3.3, KIP-794). */
  'stickyBytes',
);

/** The reason why a batch was closed for appends. */
export type BatchCloseReason = InferOutput<typeof BATCH_CLOSE_REASON>;
export const BATCH_CLOSE_REASON = oneOf(
  /** The batch reached `batch.size`. */
  'full',
  /** The next record did not fit. */
  'noRoom',
  /** `linger.ms` elapsed. */
  'linger',
  /** A flush is in progress. */
  'flush',
  /** The transaction is committing or aborting. */
  'transactionEnd',
  /** A send is waiting for buffer memory. */
  'memory',
  /** The producer is closing. */
  'closing',
  /** The batch was drained along with another partition's ready batch for the same broker. */
  'nodeReady',
  /** The batch was created by a split. */
  'split',
);
