/** Decodes a batch of any format version for the inspector. */

import { codecName } from '#core/protocol/compression/compression.ts';
import {
  readRecordBytesAsync,
  recordSequence,
  recordTimestamp,
} from '#core/protocol/records/batch-reader.ts';
import { LegacyMessage, readLegacyRecords } from '#core/protocol/records/legacy-record.ts';
import { NONE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import type { InspectedBatch, InspectedRecord, LazyBatch } from './inspected-batch.ts';

const MAGIC_AT = 16;

/** Number of records between checks for yielding to the event loop. */
const RECORDS_PER_YIELD = 500;

/** Yields to the event loop if the time slice has expired. The caller must await the promise, if one is returned. */
export type YieldCallback = () => Promise<void> | undefined;

/** The segment base offset and byte position of a batch. */
export interface InspectedBatchPosition {
  readonly segment: number;
  readonly position: number;
}

type ReadBatchContext = InspectedBatchPosition & {
  /** Called between records to yield to the event loop. */
  readonly yieldIfDue?: YieldCallback | undefined;
};

/**
 * Decodes the complete batch at index `start` of `bytes`.
 * @throws {DecodeError} If its records are malformed.
 */
export async function readBatch(
  bytes: Buffer,
  start: number,
  context: ReadBatchContext,
): Promise<InspectedBatch> {
  const batch = await openBatch(bytes, start, context);
  const records: InspectedRecord[] = [];
  for (const record of batch.records()) {
    records.push(record);
    const pause = records.length % RECORDS_PER_YIELD === 0 ? context.yieldIfDue?.() : undefined;
    if (pause !== undefined) await pause;
  }
  return { ...batch, records };
}

/**
 * Like `readBatch`, but validates the records without retaining them.
 * @throws {DecodeError} If they are malformed.
 */
export async function openBatch(
  bytes: Buffer,
  start: number,
  { yieldIfDue, ...context }: ReadBatchContext,
): Promise<LazyBatch> {
  return bytes.readInt8(start + MAGIC_AT) < 2
    ? openLegacyBatch(new LegacyMessage(bytes, start), context)
    : await openCurrentBatch(new RecordBatch(bytes, start), context, yieldIfDue);
}

function formatCodec(codec: number): string {
  return codecName(codec) ?? `codec ${codec}`;
}

async function openCurrentBatch(
  batch: RecordBatch,
  context: InspectedBatchPosition,
  yieldIfDue: YieldCallback | undefined,
): Promise<LazyBatch> {
  const bytes = await readRecordBytesAsync(batch);
  const cursor = new RecordCursor(bytes, batch.recordCount);
  while (cursor.next()) {
    const pause = cursor.index % RECORDS_PER_YIELD === 0 ? yieldIfDue?.() : undefined;
    if (pause !== undefined) await pause;
  }
  return {
    ...context,
    size: batch.size,
    magic: batch.magic,
    baseOffset: batch.baseOffset,
    lastOffset: batch.lastOffset,
    count: batch.recordCount,
    codec: formatCodec(batch.codec),
    timestampType: batch.isLogAppendTime ? 'LogAppendTime' : 'CreateTime',
    maxTimestamp: batch.maxTimestamp,
    leaderEpoch: batch.partitionLeaderEpoch,
    producerId: batch.producerId,
    epoch: batch.producerEpoch,
    sequence: batch.baseSequence,
    transactional: batch.isTransactional,
    control: batch.isControl,
    deleteHorizonMs: batch.hasDeleteHorizon ? batch.baseTimestamp : null,
    records: () => iterateRecords(batch, bytes),
  };
}

function* iterateRecords(batch: RecordBatch, bytes: Buffer): Generator<InspectedRecord, void> {
  const cursor = new RecordCursor(bytes, batch.recordCount);
  const hasSequence = batch.hasProducerId && !batch.isControl;
  while (cursor.next()) {
    yield {
      offset: batch.baseOffset + cursor.offsetDelta,
      timestamp: recordTimestamp(batch, cursor),
      sequence: hasSequence ? recordSequence(batch, cursor) : NONE,
      key: cursor.key,
      value: cursor.value,
      headers: cursor.headers,
    };
  }
}

function openLegacyBatch(message: LegacyMessage, context: InspectedBatchPosition): LazyBatch {
  const records = readLegacyRecords(message);
  const timestampType = message.isLogAppendTime ? 'LogAppendTime' : 'CreateTime';
  return {
    ...context,
    size: message.size,
    magic: message.magic,
    baseOffset: records[0]?.offset ?? message.offset,
    lastOffset: message.offset,
    count: records.length,
    codec: formatCodec(message.codec),
    timestampType: message.magic === 0 ? 'NoTimestampType' : timestampType,
    maxTimestamp: message.timestamp,
    leaderEpoch: NONE,
    producerId: NONE,
    epoch: NONE,
    sequence: NONE,
    transactional: false,
    control: false,
    deleteHorizonMs: null,
    records: () => records.map((record) => ({ ...record, sequence: NONE, headers: [] })),
  };
}
