import type { YieldingTask } from '#core/base/task.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';

/** The result of one Fetch request. */
export interface FetchedBatches {
  /** Consecutive batches that share one buffer, which the caller may pass to `recycle`. May be empty. */
  readonly batches: readonly RecordBatch[];
  readonly logStartOffset: number;
}

/** Offsets to fetch. `toOffset` is exclusive, and defaults to the high watermark of the first response. */
export interface FetchRange {
  readonly fromOffset: number;
  readonly toOffset?: number;
}

/** Bulk access to a cluster's logs through the Kafka protocol. Failures are `LabError`s that name the partition. */
export interface LogFetcher {
  /** Returns the current high watermarks, in the order of `partitions`. */
  listEndOffsets(partitions: readonly TopicPartition[]): Promise<readonly number[]>;
  /** Yields the stored batches of a range, skipping offsets that retention deletes meanwhile. */
  fetch(partition: TopicPartition, range: FetchRange, task: YieldingTask): AsyncIterable<FetchedBatches>;
  /** Returns false if the user lacks the Read permission on the partition's topic. */
  isReadable(partition: TopicPartition): Promise<boolean>;
}
