/**
 * The read path: returns batches up to the limit of the fetch isolation and, for read_committed, the aborted
 * transactions among them.
 * @see Kafka's `UnifiedLog.read`, `LocalLog.read`, `LocalLog.addAbortedTransactions`
 */

import { recordTimestamp } from '#core/protocol/records/batch-reader.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import type { AbortedTxn } from './indexes/transaction-index.ts';
import type { LogState } from './log-state.ts';
import type {
  AbortedTransaction,
  FetchIsolation,
  ReadOptions,
  ReadResult,
  TimestampAndOffset,
} from './log-types.ts';
import type { RecordBudget } from './record-budget.ts';
import type { BatchPosition, LogSegment } from './segment/log-segment.ts';
import { getLastOffset, getLeaderEpoch, getMaxTimestamp, isLegacyFormat } from './segment/stored-batch.ts';

const NO_RECORDS = Buffer.alloc(0);
const NO_TRANSACTIONS: readonly AbortedTransaction[] = [];

/** Returns the exclusive upper offset limit for a fetch isolation. */
export function getUpperBoundOffset(state: LogState, isolation: FetchIsolation): number {
  switch (isolation) {
    case 'log-end':
      return state.logEndOffset;
    case 'high-watermark':
      return state.highWatermark;
    case 'committed':
      return state.lastStableOffset;
  }
}

/** Implements `PartitionLog.read`. */
export function readLog(state: LogState, options: ReadOptions): ReadResult {
  const { offset, isolation } = options;
  if (offset < state.logStartOffset || offset > state.logEndOffset) {
    return {
      ...createEmptyResult(state, isolation),
      error: 'OFFSET_OUT_OF_RANGE',
      abortedTransactions: null,
    };
  }
  const bound = getUpperBoundOffset(state, isolation);
  if (offset >= bound) return createEmptyResult(state, isolation);
  for (const segment of state.segments.from(offset)) {
    const first = segment.translateOffset(offset);
    // A segment can end before the offset if compaction removed its last batches.
    if (first === undefined) continue;
    const records = readSegment(state, { segment, first, bound, options });
    if (isolation !== 'committed') return { ...createEmptyResult(state, isolation), records };
    const end = first.position + records.length;
    return {
      ...createEmptyResult(state, isolation),
      records,
      abortedTransactions: findAbortedInFetch(state, { segment, offset, end }),
    };
  }
  return createEmptyResult(state, isolation);
}

function createEmptyResult(state: LogState, isolation: FetchIsolation): ReadResult {
  return {
    error: 'NONE',
    records: NO_RECORDS,
    abortedTransactions: isolation === 'committed' ? NO_TRANSACTIONS : null,
    highWatermark: state.highWatermark,
    lastStableOffset: state.lastStableOffset,
    logStartOffset: state.logStartOffset,
  };
}

function readSegment(
  state: LogState,
  params: {
    readonly segment: LogSegment;
    readonly first: BatchPosition;
    readonly bound: number;
    readonly options: ReadOptions;
  },
): Buffer {
  const { segment, first, bound, options } = params;
  const available = findMaxPosition(state, segment, bound) - first.position;
  const maxBytes = options.minOneBatch ? Math.max(options.maxBytes, first.size) : options.maxBytes;
  if (available <= 0 || maxBytes < first.size) return NO_RECORDS;
  if (available <= maxBytes) return segment.read(first.position, available);
  const bytes = segment.read(first.position, maxBytes);
  return options.allowsPartialBatch === true ? bytes : bytes.subarray(0, countCompleteBytes(bytes));
}

/** Returns the position of the segment's first batch at or above `bound`, or the segment size if there is none. */
function findMaxPosition(state: LogState, segment: LogSegment, bound: number): number {
  if (bound >= state.logEndOffset) return segment.size;
  const next = state.segments.after(segment);
  if (next !== undefined && bound >= next.baseOffset) return segment.size;
  return segment.translateOffset(bound)?.position ?? segment.size;
}

/** Returns the total size of the complete batches at the start of the buffer, up to any with a corrupt length. */
function countCompleteBytes(bytes: Buffer): number {
  let end = 0;
  while (end + 12 <= bytes.length) {
    const next = end + 12 + bytes.readInt32BE(end + 8);
    if (next > bytes.length || next <= end) break;
    end = next;
  }
  return end;
}

/**
 * Returns the aborted transactions for a fetched range, in marker order. May include some beyond position `end`, which
 * consumers ignore.
 */
function findAbortedInFetch(
  state: LogState,
  range: { readonly segment: LogSegment; readonly offset: number; readonly end: number },
): readonly AbortedTransaction[] {
  const { segment, offset, end } = range;
  const bound =
    segment.indexes.offsets.findUpperBoundOffset(end) ??
    state.segments.after(segment)?.baseOffset ??
    state.logEndOffset;
  return collectAborted(state, offset, bound).map(({ producerId, firstOffset }) => ({
    producerId,
    firstOffset,
  }));
}

/** Implements `PartitionLog.collectAbortedTransactions`. */
export function collectAborted(state: LogState, fromOffset: number, toOffset: number): readonly AbortedTxn[] {
  const found: AbortedTxn[] = [];
  for (const segment of state.segments.from(fromOffset)) {
    if (segment.indexes.transactions.collectAbortedTxns(fromOffset, toOffset, found)) break;
  }
  return found;
}

/** Implements `PartitionLog.batchesFrom`. */
export function* batchesFrom(state: LogState, offset: number): Generator<RecordBatch, void> {
  for (const segment of state.segments.from(offset)) {
    const first = segment.translateOffset(offset);
    if (first === undefined) continue;
    const walker = segment.walk({ position: first.position, mode: 'contents', reusesBuffer: false });
    for (let batch = walker.next(); batch !== undefined; batch = walker.next()) {
      if (getLastOffset(batch) >= offset) yield batch;
    }
  }
}

/** Implements `PartitionLog.locate`. */
export function locate(
  state: LogState,
  offset: number,
): { readonly segment: number; readonly position: number; readonly segmentSize: number } | undefined {
  for (const segment of state.segments.from(offset)) {
    const first = segment.translateOffset(offset);
    if (first !== undefined)
      return { segment: segment.baseOffset, position: first.position, segmentSize: segment.size };
  }
  return undefined;
}

/**
 * Finds the lowest-offset record whose timestamp is at or after `timestamp`.
 * @see Kafka's `UnifiedLog.fetchOffsetByTimestamp`, `FileRecords.searchForTimestamp`
 */
export async function findByTimestamp(
  state: LogState,
  timestamp: number,
  budget: RecordBudget,
): Promise<TimestampAndOffset | undefined> {
  const segment = state.segments.all().find((candidate) => candidate.largestTimestamp >= timestamp);
  if (segment === undefined) return undefined;
  const { offset } = segment.indexes.times.lookup(timestamp);
  for (const batch of readBatchesFrom(segment, Math.max(offset, state.logStartOffset))) {
    if (getMaxTimestamp(batch) < timestamp) continue;
    const found = await findFirstRecord(batch, { timestamp, offset: state.logStartOffset }, budget);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Finds the first record with the log's largest timestamp. */
export async function findMaxTimestamp(
  state: LogState,
  budget: RecordBudget,
): Promise<TimestampAndOffset | undefined> {
  let best: LogSegment | undefined;
  for (const segment of state.segments.all()) {
    const { timestamp } = segment.indexes.maxTimestamp;
    if (timestamp >= 0 && timestamp > (best?.indexes.maxTimestamp.timestamp ?? -1)) best = segment;
  }
  if (best === undefined) return undefined;
  const { timestamp, offset } = best.indexes.maxTimestamp;
  for (const batch of readBatchesFrom(best, offset)) {
    if (getMaxTimestamp(batch) === timestamp) return findFirstRecord(batch, { timestamp, offset: 0 }, budget);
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
  budget: RecordBudget,
): Promise<TimestampAndOffset | undefined> {
  if (isLegacyFormat(batch)) {
    // For compressed legacy messages, only the wrapper's offset and timestamp are used.
    const offset = getLastOffset(batch);
    if (offset < minimum.offset) return undefined;
    return { timestamp: getMaxTimestamp(batch), offset, leaderEpoch: -1 };
  }
  return budget.withRecordBytes(batch, (bytes) => {
    const cursor = new RecordCursor(bytes, batch.recordCount);
    while (cursor.next()) {
      const timestamp = recordTimestamp(batch, cursor);
      const offset = batch.baseOffset + cursor.offsetDelta;
      if (timestamp >= minimum.timestamp && offset >= minimum.offset) {
        return { timestamp, offset, leaderEpoch: getLeaderEpoch(batch) };
      }
    }
    return undefined;
  });
}
