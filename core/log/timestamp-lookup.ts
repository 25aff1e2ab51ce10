/**
 * Timestamp lookups for ListOffsets.
 * @see Kafka's `UnifiedLog.fetchOffsetByTimestamp`, `FileRecords.searchForTimestamp`
 */
import { openRecordsAsync, recordTimestamp } from '#core/protocol/records/batch-reader.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { LogState } from './log-state.ts';
import type { TimestampAndOffset } from './log-types.ts';
import type { LogSegment } from './segment/log-segment.ts';
import { getLastOffset, getLeaderEpoch, getMaxTimestamp, isLegacyFormat } from './segment/stored-batch.ts';

/** Finds the lowest-offset record whose timestamp is at or after `timestamp`. */
export async function findByTimestamp(
  state: LogState,
  timestamp: number,
): Promise<TimestampAndOffset | undefined> {
  const segment = state.segments.all().find((candidate) => candidate.largestTimestamp >= timestamp);
  if (segment === undefined) return undefined;
  const { offset } = segment.indexes.times.lookup(timestamp);
  for (const batch of readBatchesFrom(segment, Math.max(offset, state.logStartOffset))) {
    if (getMaxTimestamp(batch) < timestamp) continue;
    const found = await findFirstRecord(batch, { timestamp, offset: state.logStartOffset });
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Finds the first record with the log's largest timestamp. */
export async function findMaxTimestamp(state: LogState): Promise<TimestampAndOffset | undefined> {
  let best: LogSegment | undefined;
  for (const segment of state.segments.all()) {
    const { timestamp } = segment.indexes.maxTimestamp;
    if (timestamp >= 0 && timestamp > (best?.indexes.maxTimestamp.timestamp ?? -1)) best = segment;
  }
  if (best === undefined) return undefined;
  const { timestamp, offset } = best.indexes.maxTimestamp;
  for (const batch of readBatchesFrom(best, offset)) {
    if (getMaxTimestamp(batch) === timestamp) return findFirstRecord(batch, { timestamp, offset: 0 });
  }
  return undefined;
}

function* readBatchesFrom(segment: LogSegment, offset: number): Generator<RecordBatch, void> {
  const { position } = segment.indexes.offsets.lookup(offset);
  const walker = segment.walk({ position, mode: 'contents', reusesBuffer: false });
  for (let batch = walker.next(); batch !== undefined; batch = walker.next()) yield batch;
}

/** Finds the first record in a batch with at least the given timestamp and offset. */
async function findFirstRecord(
  batch: RecordBatch,
  minimum: { readonly timestamp: number; readonly offset: number },
): Promise<TimestampAndOffset | undefined> {
  if (isLegacyFormat(batch)) {
    // For compressed legacy messages, only the wrapper's offset and timestamp are used.
    const offset = getLastOffset(batch);
    if (offset < minimum.offset) return undefined;
    return { timestamp: getMaxTimestamp(batch), offset, leaderEpoch: -1 };
  }
  const cursor = await openRecordsAsync(batch);
  while (cursor.next()) {
    const timestamp = recordTimestamp(batch, cursor);
    const offset = batch.baseOffset + cursor.offsetDelta;
    if (timestamp >= minimum.timestamp && offset >= minimum.offset) {
      return { timestamp, offset, leaderEpoch: getLeaderEpoch(batch) };
    }
  }
  return undefined;
}
