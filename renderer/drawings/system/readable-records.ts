import type { ConsumerView, LaneView } from '#core/lab-api/views/lab-views.ts';
import { findDuplicateMark, hasUnknownRecords, isWronglyCommitted } from '../record-facts.ts';
import { determineVisibility } from '../record-visibility.ts';

/**
 * Returns the records of a lane that a new consumer would receive, and their number in the whole log. For the part before the lane
 * it uses the count of the lab's built-in consumer. Without that, `count` is only a minimum and `isExact` is false.
 */
export function listReadable(lane: LaneView, isolation: ConsumerView['isolation']) {
  const batches = lane.batches.filter(
    ({ marker, isNonMarkerControl }) => marker === null && !isNonMarkerControl,
  );
  const records = batches.flatMap((batch) =>
    batch.records
      .filter(({ offset }) =>
        isolation === 'read_committed'
          ? determineVisibility(batch, offset, lane) === 'both'
          : offset < lane.highWatermark,
      )
      .map((record) => ({
        status:
          findDuplicateMark(lane, batch, record.offset) === 'certain'
            ? ('duplicate' as const)
            : batch.verdict,
        ...(isWronglyCommitted(lane, batch) && { status: 'fails' as const }),
        ...record,
        partition: lane.partition,
      })),
  );
  const endOffset = isolation === 'read_committed' ? lane.lastStableOffset : lane.highWatermark;
  const isLoadedFrom = (offset: number) =>
    offset >= endOffset ||
    (lane.fromOffset <= offset &&
      batches.every(
        (batch) =>
          batch.lastOffset < offset ||
          (batch.records.length === batch.recordCount && !hasUnknownRecords(batch)),
      ));
  if (isLoadedFrom(lane.logStartOffset)) return { records, count: records.length, isExact: true };
  const consumer = lane.consumers.find((each) => each.isolation === isolation);
  // Its count includes records that have been deleted since.
  if (typeof consumer?.deliveredCount !== 'number' || lane.logStartOffset > 0 || lane.isCompacted)
    return { records, count: records.length, isExact: false };
  const { deliveredCount, position, countedFrom } = consumer;
  return {
    records,
    count: deliveredCount + records.filter(({ offset }) => offset >= position).length,
    isExact: countedFrom === null && isLoadedFrom(position),
  };
}

/** Merges the records of several partitions by time. Each partition keeps its order, which its timestamps need not follow. */
export function mergePartitions<Item extends { readonly timestampMs: number }>(
  partitions: readonly (readonly Item[])[],
): Item[] {
  return partitions
    .flatMap((records) => {
      let latestMs = -Infinity;
      return records.map((record, index) => {
        latestMs = Math.max(latestMs, record.timestampMs);
        // Records of one millisecond alternate, so that the end of the list has the end of every partition.
        return { record, latestMs, share: (index + 1) / records.length };
      });
    })
    .sort((a, b) => a.latestMs - b.latestMs || a.share - b.share)
    .map(({ record }) => record);
}
