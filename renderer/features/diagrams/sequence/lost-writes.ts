import { isSamePartition } from '#core/base/topic-partition.ts';
import type { SequenceItem, SequenceView } from '#core/lab-api/views/sequence-views.ts';

type Write = SequenceItem<'appended' | 'deduplicated' | 'marker'>;

/** Returns true if a later leader among `items` did not have the batch. */
export function isLostInFailover(write: Write, items: readonly SequenceItem[]): boolean {
  const offset = write.kind === 'marker' ? write.offset : write.baseOffset;
  return items.some(
    (item) =>
      item.kind === 'leaderChanged' &&
      item.seq > write.seq &&
      isSamePartition(item, write) &&
      (item.missingFromOffset ?? Infinity) <= offset,
  );
}

/** Returns true if the batch is no longer in the log, so that its offset is empty or holds another batch. */
export function isWriteLost(write: Write, { items, replacedFrames }: SequenceView): boolean {
  return isLostInFailover(write, items) || ('frame' in write && replacedFrames.includes(write.frame));
}
