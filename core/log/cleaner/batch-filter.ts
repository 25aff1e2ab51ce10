/**
 * Filters a batch during compaction, retaining all of it, some records, only the header or nothing.
 *
 * - The offset and sequence ranges never change. Records keep their offsets, which leaves gaps.
 * - An empty 61-byte batch is retained for a producer's last batch and for the last batch of the cleaning round.
 * - The delete horizon is set on first encountering a tombstone or the marker of an empty transaction. The base
 *   timestamp then holds the earliest deletion time, and timestamp deltas are adjusted to preserve the record
 *   timestamps.
 *
 * @see Kafka's `Cleaner.cleanInto`, `MemoryRecords.filterTo`
 */
import type { Task } from '#core/base/task.ts';
import { BatchBuilder, NO_PRODUCER } from '#core/protocol/records/batch-builder.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { BATCH_HEADER_SIZE, NONE, writeBatchHeader } from '#core/protocol/records/record-batch.ts';
import type { LastRecord } from '../producer-state/producer-state-manager.ts';
import { getLastOffset, getLeaderEpoch, getMaxTimestamp, isLegacyFormat } from '../segment/stored-batch.ts';
import type { CleanedTransactionMetadata } from './cleaned-transaction-metadata.ts';
import type { EffectRecorder } from './effect-recorder.ts';
import type { OffsetMap } from './offset-map.ts';
import type { StoredRecord } from './stored-records.ts';
import { RECORDS_PER_YIELD_CHECK, visitRecords } from './stored-records.ts';

/** The state and counters of one cleaning round. */
export interface FilterContext {
  readonly offsetMap: OffsetMap;
  readonly transactions: CleanedTransactionMetadata;
  readonly lastRecords: ReadonlyMap<number, LastRecord>;
  /** End offset of the cleaning round, exclusive. */
  readonly roundEndOffset: number;
  readonly nowMs: number;
  readonly deleteRetentionMs: number;
  /** True if the segment is recent enough to retain legacy tombstones, which have no delete horizon. */
  readonly retainsLegacyTombstones: boolean;
  readonly task: Task;
  readonly counts: RecordCounts;
  readonly effect: EffectRecorder;
}

export interface RecordCounts {
  recordsBefore: number;
  recordsAfter: number;
}

/** The batch-level retention decision. */
interface BatchRetention {
  /** All records of the batch are discarded. */
  readonly discardsRecords: boolean;
  /** An empty batch is retained if no record remains. */
  readonly retainsEmpty: boolean;
  /** The batch is a marker whose transaction has no remaining batches. */
  readonly isMarkerForEmptyTxn: boolean;
}

/**
 * Returns the bytes to retain, which may be a view of the original batch, or undefined to delete the batch.
 * @throws {DecodeError} If the batch is malformed.
 */
export async function filterBatch(batch: RecordBatch, context: FilterContext): Promise<Buffer | undefined> {
  const retention = checkBatchRetention(batch, context);
  const { removed } = context.effect;
  if (retention.discardsRecords) removed[batch.isControl ? 'markers' : 'aborted'] += batch.recordCount;
  if (retention.discardsRecords && !retention.retainsEmpty) return undefined;
  const retained: StoredRecord[] = [];
  let count = 0;
  await visitRecords(batch, context.task, (record) => {
    count++;
    if (retention.discardsRecords) return true;
    const reason = findRemovalReason(batch, record, context);
    if (reason === undefined) retained.push(record);
    else removed[reason]++;
    return true;
  });
  context.counts.recordsBefore += count;
  context.counts.recordsAfter += retained.length;
  if (retained.length === 0 && !retention.retainsEmpty) return undefined;
  const bytes = await rewriteBatch(batch, retained, retention, context);
  context.effect.addBatch(bytes, retained);
  return bytes;
}

/** Returns a batch with only the retained records and, if it needs one, a delete horizon. */
function rewriteBatch(
  batch: RecordBatch,
  retained: readonly StoredRecord[],
  retention: BatchRetention,
  context: FilterContext,
): Buffer | Promise<Buffer> {
  if (retained.length === 0) return buildEmptyBatch(batch);
  const isLegacy = isLegacyFormat(batch);
  const hasTombstones = retained.some(({ value }) => value === null);
  const hasHorizon = !isLegacy && batch.hasDeleteHorizon;
  const needsHorizon = (hasTombstones || retention.isMarkerForEmptyTxn) && !hasHorizon;
  if (!isLegacy && retained.length === batch.recordCount && !needsHorizon) return batch.batchBytes;
  const horizonMs = needsHorizon ? context.nowMs + context.deleteRetentionMs : batch.baseTimestamp;
  return buildRetainedRecords(batch, {
    records: retained,
    deleteHorizonMs: needsHorizon || hasHorizon ? horizonMs : undefined,
    task: context.task,
  });
}

function checkBatchRetention(batch: RecordBatch, context: FilterContext): BatchRetention {
  const isLast = getLastOffset(batch) + 1 === context.roundEndOffset;
  if (isLegacyFormat(batch))
    return { discardsRecords: false, retainsEmpty: isLast, isMarkerForEmptyTxn: false };
  const retainsEmpty = isLast || isLastBatchOfProducer(batch, context.lastRecords.get(batch.producerId));
  if (batch.isControl) {
    const isMarkerForEmptyTxn = context.transactions.onControlBatchRead(batch);
    const isExpired = batch.hasDeleteHorizon && batch.baseTimestamp <= context.nowMs;
    return { discardsRecords: isMarkerForEmptyTxn && isExpired, retainsEmpty, isMarkerForEmptyTxn };
  }
  return {
    discardsRecords: context.transactions.onBatchRead(batch),
    retainsEmpty,
    isMarkerForEmptyTxn: false,
  };
}

/**
 * Returns whether the batch is needed to preserve its producer's last sequence number or, if there is no data batch,
 * its epoch.
 */
function isLastBatchOfProducer(batch: RecordBatch, last: LastRecord | undefined): boolean {
  if (last === undefined || !batch.hasProducerId) return false;
  if (last.lastDataOffset !== undefined) return batch.lastOffset === last.lastDataOffset;
  return batch.isControl && batch.producerEpoch === last.producerEpoch;
}

/**
 * Returns undefined for a record that is retained.
 * @see Kafka's `Cleaner.shouldRetainRecord`
 */
function findRemovalReason(
  batch: RecordBatch,
  record: StoredRecord,
  context: FilterContext,
): keyof EffectRecorder['removed'] | undefined {
  const { offsetMap, nowMs } = context;
  const isLegacy = isLegacyFormat(batch);
  if (!isLegacy && batch.isControl) return undefined;
  if (record.offset > offsetMap.latestOffset) return undefined;
  if (record.key === null) return 'keyless';
  if (record.offset < offsetMap.get(record.key)) return 'superseded';
  if (record.value !== null) return undefined;
  const isRetained = isLegacy
    ? context.retainsLegacyTombstones
    : !batch.hasDeleteHorizon || nowMs < batch.baseTimestamp;
  return isRetained ? undefined : 'tombstones';
}

/** Builds an empty, uncompressed copy of the batch without a delete horizon. */
export function buildEmptyBatch(batch: RecordBatch): Buffer {
  const isLegacy = isLegacyFormat(batch);
  return writeBatchHeader(Buffer.allocUnsafe(BATCH_HEADER_SIZE), {
    producerId: isLegacy ? NONE : batch.producerId,
    producerEpoch: isLegacy ? NONE : batch.producerEpoch,
    baseSequence: isLegacy ? NONE : batch.baseSequence,
    isTransactional: !isLegacy && batch.isTransactional,
    baseOffset: isLegacy ? getLastOffset(batch) : batch.baseOffset,
    partitionLeaderEpoch: getLeaderEpoch(batch),
    codec: 0,
    isLogAppendTime: !isLegacy && batch.isLogAppendTime,
    isControl: !isLegacy && batch.isControl,
    hasDeleteHorizon: false,
    lastOffsetDelta: isLegacy ? 0 : batch.lastOffsetDelta,
    baseTimestamp: NONE,
    maxTimestamp: getMaxTimestamp(batch),
    recordCount: 0,
  }).bytes;
}

/** Rebuilds a batch from its retained records, converting legacy formats to v2. */
export async function buildRetainedRecords(batch: RecordBatch, options: RewriteOptions): Promise<Buffer> {
  const isLegacy = isLegacyFormat(batch);
  const baseOffset = isLegacy ? (options.records[0]?.offset ?? batch.baseOffset) : batch.baseOffset;
  const { deleteHorizonMs } = options;
  const builder = isLegacy
    ? createUpconvertingBuilder(batch, baseOffset, deleteHorizonMs)
    : createBuilder(batch, deleteHorizonMs);
  for (const [index, record] of options.records.entries()) {
    builder.append({ ...record, offsetDelta: record.offset - baseOffset });
    if (index % RECORDS_PER_YIELD_CHECK === 0) await options.task.yieldIfDue();
  }
  if (builder.canCloseSync) return builder.close(isLegacy ? NO_PRODUCER : batch);
  return builder.closeAsync(isLegacy ? NO_PRODUCER : batch);
}

interface RewriteOptions {
  readonly records: readonly StoredRecord[];
  readonly deleteHorizonMs: number | undefined;
  readonly task: Task;
}

function createBuilder(batch: RecordBatch, deleteHorizonMs: number | undefined): BatchBuilder {
  return new BatchBuilder({
    codec: batch.codec,
    baseOffset: batch.baseOffset,
    partitionLeaderEpoch: batch.partitionLeaderEpoch,
    isControl: batch.isControl,
    logAppendTime: batch.isLogAppendTime ? batch.maxTimestamp : undefined,
    lastOffsetDelta: batch.lastOffsetDelta,
    deleteHorizonMs,
  });
}

function createUpconvertingBuilder(
  batch: RecordBatch,
  baseOffset: number,
  deleteHorizonMs: number | undefined,
): BatchBuilder {
  const message = new LegacyMessage(batch.bytes, batch.start);
  return new BatchBuilder({
    codec: message.codec,
    baseOffset,
    logAppendTime: message.isLogAppendTime ? message.timestamp : undefined,
    deleteHorizonMs,
  });
}
