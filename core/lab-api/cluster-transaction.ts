import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { TransactionView } from './views/lab-views.ts';

/** The coordinator's state for one transactional ID. */
export interface ClusterTransaction
  extends Omit<TransactionView, 'partitions' | 'startedAtMs' | 'processIds' | 'epochHistory'> {
  /** Excludes partitions whose marker is already written. */
  readonly partitions: readonly TopicPartition[];
  /** ms since the Unix epoch; −1 if no transaction was opened since the last InitProducerId. */
  readonly startedAtMs: number;
  /** True while the transition to CompleteCommit or CompleteAbort is pending. */
  readonly isCompleting: boolean;
}
