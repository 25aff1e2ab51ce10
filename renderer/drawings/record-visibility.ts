import type { BatchView, PartitionView } from '#core/inspect/views/log-views.ts';

/**
 * The visibility of an offset to consumers. With `both`, both isolation levels receive it; with `aborted`, `aboveLso` or
 * `markerAboveHw`, only read_uncommitted does. `unknown` means that the partition's offsets are not loaded. With any
 * other value, no consumer receives it.
 */
type Visibility =
  | 'both'
  | 'aborted'
  | 'aboveLso'
  | 'markerAboveHw'
  | 'aboveHw'
  | 'belowLogStart'
  | 'control'
  | 'removed'
  | 'unknown';

/**
 * Determines which consumers receive an offset of a batch.
 *
 * @param partition The partition's current offsets, or null if they are not known yet.
 * @see Kafka's `UnifiedLog.read` and `CompletedFetch.nextFetchedRecord`
 */
export function determineVisibility(
  batch: BatchView,
  offset: number,
  partition: Pick<
    PartitionView,
    'logStartOffset' | 'lastStableOffset' | 'highWatermark' | 'logEndOffset'
  > | null,
): Visibility {
  if (batch.marker !== null || batch.isNonMarkerControl) return 'control';
  if (isRemoved(batch, offset)) return 'removed';
  // `partition` may have been read before this batch or its marker was appended.
  if (partition === null || (batch.markerOffset ?? offset) >= partition.logEndOffset) return 'unknown';
  if (offset < partition.logStartOffset) return 'belowLogStart';
  if (offset >= partition.highWatermark) return 'aboveHw';
  if (batch.verdict === 'aborted' && !batch.isAbortUnindexed) return 'aborted';
  if ((batch.markerOffset ?? offset) >= partition.highWatermark) return 'markerAboveHw';
  if (offset >= partition.lastStableOffset) return 'aboveLso';
  return batch.verdict === 'open' ? 'unknown' : 'both';
}

function isRemoved({ recordCount, records, slice }: BatchView, offset: number): boolean {
  const isLoaded =
    slice === undefined ? records.length === recordCount : offset >= slice.from && offset <= slice.to;
  return isLoaded && !records.some((record) => record.offset === offset);
}
