/** Decoded batches and records, before their transaction status is known. */

import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import type { Message } from '#core/base/message.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { formatCodec } from '#core/protocol/compression/compression.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import {
  nextBatchSize,
  recordSequence,
  recordTimestamp,
  SIZE_UP_TO_MAGIC,
} from '#core/protocol/records/batch-reader.ts';
import { readControlKey, readMarkerValue } from '#core/protocol/records/control-record.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import { BATCH_LOG_OVERHEAD, NONE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import { BatchTooLargeError, type SegmentCorruption } from '../scan/corruption.ts';
import { SegmentScanner } from '../scan/segment-scanner.ts';
import { BoundedRecordCursor, openBoundedRecords, readBoundedLegacyRecords } from './bounded-records.ts';
import type { LogFile } from './preallocation.ts';

/** Number of records between checks for yielding to the event loop. */
const RECORDS_PER_YIELD = 500;

/** A decoded record with its absolute offset and the timestamp that a consumer sees. */
export interface InspectedRecord {
  readonly offset: number;
  /** Epoch ms, or −1 if the record has no timestamp. */
  readonly timestamp: number;
  /** −1 for control records and for batches without a producer ID. */
  readonly sequence: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[];
}

/** A decoded batch or legacy message, with its records. */
export interface InspectedBatch {
  /** Base offset of the segment. */
  readonly segment: number;
  /** Byte position in the `.log`. */
  readonly position: number;
  readonly size: number;
  readonly magic: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
  /** Record count from the header; 0 if compaction emptied the batch. */
  readonly count: number;
  readonly codec: string;
  readonly timestampType: 'CreateTime' | 'LogAppendTime' | 'NoTimestampType';
  readonly maxTimestamp: number;
  readonly leaderEpoch: number;
  readonly producerId: number;
  readonly epoch: number;
  readonly sequence: number;
  readonly transactional: boolean;
  readonly control: boolean;
  readonly deleteHorizonMs: number | null;
  readonly records: readonly InspectedRecord[];
}

/** A validated batch whose records are decoded on iteration. */
export interface LazyBatch extends Omit<InspectedBatch, 'records'> {
  records(): Iterable<InspectedRecord>;
}

/** Thrown at the first batch of a segment that cannot be read. `cause` is the I/O error, if there was one. */
export class SegmentReadFailure extends Error {
  override readonly name = 'SegmentReadFailure';
  readonly file: string;
  /** Byte position of the batch. */
  readonly position: number;
  readonly reason: Message;

  constructor(file: string, position: number, reason: Message, cause?: Error) {
    super(`${file}: byte ${position}: ${reason.text}`, { cause });
    this.file = file;
    this.position = position;
    this.reason = reason;
  }
}

/**
 * Yields the batches of a `.log` that a consumer can read, then closes the file.
 * @param segment Base offset of the segment.
 * @param batchBytesMax The limit on the stored size of a batch, which is loaded whole.
 * @throws {SegmentReadFailure} At the first corrupt, unreadable or oversized batch.
 */
export async function* decodeSegment(
  file: LogFile,
  segment: number,
  task?: YieldingTask,
  batchBytesMax = Infinity,
): AsyncGenerator<LazyBatch, void> {
  using _closed = file;
  let position = 0;
  try {
    const size = file.size();
    const scanner = new SegmentScanner(file, { segment, size, depth: 'contents', checksOffsets: false });
    for (let step = scanner.next(); step !== 'end'; step = scanner.next()) {
      if (scanner.ioError !== undefined) throw scanner.ioError;
      if (scanner.corruption !== null)
        throw new DecodeError(describeFailure(file, size, scanner.corruption), 0);
      if (step === 'batch' && scanner.head.size > batchBytesMax)
        throw new BatchTooLargeError(scanner.head.size);
      if (step === 'batch') yield validateControlRecords(await decodeBatch(scanner, segment, task));
      position = scanner.position;
      await task?.yieldIfDue();
    }
  } catch (error) {
    if (error instanceof DecodeError) throw new SegmentReadFailure(file.path, position, error.description);
    if (!isDiskError(error)) throw error;
    const reason = corruptionMessage('lab.side.cannotRead', { reason: describeDiskError(error) });
    throw new SegmentReadFailure(file.path, position, reason, error);
  }
}

/**
 * Returns the batch.
 * @throws {DecodeError} If it has a malformed control record.
 */
function validateControlRecords(batch: LazyBatch): LazyBatch {
  for (const { key, value } of batch.control ? batch.records() : []) {
    const { name } = readControlKey(key);
    if (name === 'COMMIT' || name === 'ABORT') readMarkerValue(value);
  }
  return batch;
}

/**
 * Describes a corruption with the record decoder's messages, which appear in `--json` output.
 * @throws {DecodeError} If the batch's length or magic is invalid. The error's message is then the description.
 */
function describeFailure(file: LogFile, end: number, { kind, position, found }: SegmentCorruption): Message {
  if (kind === 'records' || kind === 'too-large') return found;
  if (kind === 'crc') {
    const { stored, computed } = found.params;
    return decodeMessage('lab.decode.checksum', { stored: String(stored), computed: String(computed) });
  }
  const remain = Math.max(0, Math.min(end, file.size()) - position);
  if (remain <= SIZE_UP_TO_MAGIC) return decodeMessage('lab.decode.bytesLeft', { remain });
  const header = Buffer.alloc(SIZE_UP_TO_MAGIC);
  file.read(position, header, 0, header.length);
  const size = nextBatchSize(header, 0, Infinity);
  if (size > remain) return decodeMessage('lab.decode.batchLeft', { size, remain });
  return decodeMessage('lab.decode.messageClaims', { size: size - BATCH_LOG_OVERHEAD });
}

/**
 * Copies the scanner's current batch and validates its records.
 * @throws {DecodeError} If they are malformed.
 */
export async function decodeBatch(
  scanner: SegmentScanner,
  segment: number,
  task?: YieldingTask,
): Promise<LazyBatch> {
  const { head } = scanner;
  const bytes = Buffer.from(scanner.loadBytes());
  const batch = head.magic < 2 ? new LegacyMessage(bytes) : new RecordBatch(bytes);
  const timestampType = batch.isLogAppendTime ? 'LogAppendTime' : 'CreateTime';
  return {
    segment,
    position: head.position,
    size: head.size,
    magic: head.magic,
    baseOffset: head.baseOffset,
    lastOffset: batch instanceof LegacyMessage ? batch.offset : head.lastOffset,
    count: head.count,
    codec: formatCodec(head.codec),
    timestampType: head.magic === 0 ? 'NoTimestampType' : timestampType,
    maxTimestamp: head.maxTimestamp,
    leaderEpoch: head.leaderEpoch,
    producerId: head.producerId,
    epoch: head.producerEpoch,
    sequence: head.baseSequence,
    transactional: head.isTransactional,
    control: head.isControl,
    deleteHorizonMs: batch instanceof RecordBatch && batch.hasDeleteHorizon ? batch.baseTimestamp : null,
    records: await validateRecords(batch, task),
  };
}

/**
 * Returns a function that iterates over a batch's records.
 * @param recordBytes The decompressed records, if the caller has already read them.
 * @throws {DecodeError} If they are malformed.
 */
export async function validateRecords(
  batch: RecordBatch | LegacyMessage,
  task?: YieldingTask,
  recordBytes?: Buffer,
): Promise<LazyBatch['records']> {
  if (batch instanceof LegacyMessage) {
    const records = readBoundedLegacyRecords(batch);
    return () => records.map((record) => ({ ...record, sequence: NONE, headers: [] }));
  }
  const cursor = recordBytes
    ? new BoundedRecordCursor(recordBytes, batch.recordCount)
    : await openBoundedRecords(batch);
  while (cursor.next()) if ((cursor.index + 1) % RECORDS_PER_YIELD === 0) await task?.yieldIfDue();
  return () => iterateRecords(batch, cursor.bytes);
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

/** Decodes and retains all records of a batch. */
export function loadRecords(batch: LazyBatch): InspectedBatch {
  return { ...batch, records: [...batch.records()] };
}
