/** View types for the producer diagram. */

import type { EventPayload } from '#core/events/events.ts';
import type { BatchProgress } from '#core/history/accumulator.ts';

/** A record as the producer appended it. */
export type AppendedRecordView = EventPayload<'producer.recordAppended'>;

/** A batch as its producer reported it. */
export type ProducerBatchView = BatchProgress & {
  readonly batch: number;
  readonly topic: string;
  readonly partition: number;
  readonly createdAtMs: number;
  /** The position at which it was first sent, or else created. */
  readonly seq: number;
  readonly sendCount: number;
  /** The first few records. Empty for a batch created by a split. */
  readonly records: readonly AppendedRecordView[];
  /** The latest request that carried the batch, once the broker has completed it. */
  readonly frame: number | null;
};

/** A partition's batches. A split batch is represented by its parts. */
export type PartitionQueueView = {
  readonly topic: string;
  readonly partition: number;
  /** The newest batch that waits to be sent, or that was waiting when the process ended. */
  readonly waiting: ProducerBatchView | null;
  /** The number of records in the batches that wait ahead of it. */
  readonly queuedRecords: number;
  /** The latest batches that were sent or have failed. */
  readonly sent: readonly ProducerBatchView[];
  /** The number of records in the batches before `sent`, and how many of them have no ACK. */
  readonly earlier: { readonly records: number; readonly unacknowledged: number };
};

/** One producer at a position in the recorded events. All lists are bounded and ordered oldest first. */
export type ProducerDiagramView = {
  /** The topic of the latest record, to which `partitionCount` and `stickyRuns` refer. */
  readonly topic: string;
  readonly accumulator: EventPayload<'producer.accumulatorChanged'>;
  /**
   * The time at which the displayed timers are stopped: the producer's exit or the selected replay position. Null while
   * they run.
   */
  readonly stoppedAtMs: number | null;
  /** The latest records, each with the position at which it was appended. */
  readonly records: readonly {
    readonly seq: number;
    readonly record: AppendedRecordView;
    readonly batch: ProducerBatchView;
  }[];
  /** The most recently used partitions, ordered by topic and partition. */
  readonly queues: readonly PartitionQueueView[];
  /** The number of the other partitions of the producer's topics. */
  readonly otherPartitions: number;
  /** The number of records that `queues` does not count: those of other partitions, and of batches that were not recorded. */
  readonly otherRecords: number;
  readonly partitionCount: number;
  /**
   * The records after each of the built-in sticky partitioner's last two choices. `bytes` includes batch headers, as the partitioner's
   * own count does, and `lastBytes` is the last record's part of it. A run with unrecorded records is left out.
   */
  readonly stickyRuns: readonly {
    readonly partition: number;
    readonly bytes: number;
    readonly lastBytes: number;
  }[];
  /** True if the process has since been launched again, possibly with other settings. */
  readonly hasRestarted: boolean;
  /** The number of batches that the producer has created. */
  readonly batchCount: number;
  /** The latest batches, without their records. */
  readonly batches: readonly ProducerBatchView[];
  /** The latest `send()`, if it is blocked on buffer memory or has timed out. */
  readonly blockedSend: { readonly sinceMs: number; readonly hasFailed: boolean } | null;
  /** True if some batches were not recorded, so that the counts in `queues` are too low. */
  readonly isPartial: boolean;
};
