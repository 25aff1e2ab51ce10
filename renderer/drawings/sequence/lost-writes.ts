import { isSamePartition, type TopicPartition } from '#core/base/topic-partition.ts';
import type { Truncation } from '#core/lab-api/views/sequence-views.ts';

/** A batch that was in a partition at the event with the sequence number `seq`. */
export interface Write extends TopicPartition {
  readonly seq: number;
  readonly baseOffset: number;
}

/** Returns true if a later truncation removed the batch, so that its offset is empty or holds another batch. */
export function isWriteLost(write: Write, changes: readonly Truncation[]): boolean {
  return changes.some(
    (change) =>
      change.seq > write.seq &&
      isSamePartition(change, write) &&
      change.missingFromOffset <= write.baseOffset,
  );
}
