/**
 * Validates a produced batch before offsets are assigned, sets its timestamps and recompresses it if the topic requires
 * another codec. Modifies the batch in place where possible.
 * @see Kafka's `UnifiedLog.analyzeAndValidateRecords`, `LogValidator`
 */

import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { CheckRecorder } from '#core/events/check-recorder.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import {
  CODEC,
  type CodecName,
  canRunSync,
  getCompressionLevel,
} from '#core/protocol/compression/compression.ts';
import { CompressionError } from '#core/protocol/compression/compression-error.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { type BatchInit, buildBatch, buildBatchAsync } from '#core/protocol/records/batch-builder.ts';
import { nextBatchSize, recordTimestamp } from '#core/protocol/records/batch-reader.ts';
import { NONE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import type { LogConfig } from './log-config.ts';
import type { AppendOrigin, RecordError } from './log-types.ts';
import type { RecordBudget } from './record-budget.ts';

/** A validated batch with its final timestamps and codec, but no offsets yet. */
export interface ValidBatch {
  readonly batch: RecordBatch;
  /** −1 unless the topic uses LogAppendTime. */
  readonly logAppendTimeMs: number;
}

/**
 * Limit on the objects that recompression creates, one per record and header. An uncompressed batch of 1 MB has fewer
 * records than this.
 */
const RECOMPRESSED_OBJECTS_MAX = 200_000;
const CORRUPT = 'CORRUPT_MESSAGE';
const BAD_CHECKSUM: AppendRejection = {
  error: CORRUPT,
  message: 'Record is corrupt: its checksum does not match its contents',
};

/** Returns the single batch in `records`, or a rejection if its structure, size or CRC is invalid. */
export function checkStructure(
  records: Buffer,
  { config, origin, checks }: BatchValidationContext,
): RecordBatch | AppendRejection {
  const batch = readSingleBatch(records);
  if (!(batch instanceof RecordBatch)) return batch;
  const { baseOffset, size: sizeInBytes } = batch;
  if (origin === 'client') {
    checks?.record('baseOffset', baseOffset === 0, { baseOffset });
    if (baseOffset !== 0)
      return invalidRecord(`The baseOffset of the record batch should be 0, but it is ${baseOffset}`);
  }
  const fits = sizeInBytes <= config['max.message.bytes'];
  checks?.record('batchSize', fits, { sizeInBytes, 'max.message.bytes': config['max.message.bytes'] });
  if (!fits) return messageTooLarge(batch, config);
  // `readSingleBatch` has already rejected a batch that is shorter than its header.
  checks?.record('headerSize', true, { sizeInBytes });
  const { crc } = batch;
  const computedCrc = batch.computeCrc();
  checks?.record('crc', crc === computedCrc, { crc, computedCrc });
  return crc === computedCrc ? batch : BAD_CHECKSUM;
}

function readSingleBatch(records: Buffer): RecordBatch | AppendRejection {
  try {
    const size = nextBatchSize(records, 0, records.length);
    if (size === 0) return invalidRecord('there is no complete record batch');
    if (nextBatchSize(records, size, records.length) !== 0)
      return invalidRecord('there is more than one record batch');
  } catch (error) {
    if (error instanceof DecodeError) return { error: CORRUPT, message: error.message };
    throw error;
  }
  const batch = new RecordBatch(records);
  return batch.magic === 2 ? batch : invalidRecord(`message format ${batch.magic} is not accepted`);
}

/**
 * Validates the header and records and sets the batch's timestamps. Returns a promise if the batch is too large to
 * compress or decompress synchronously.
 */
export function validateBatch(
  batch: RecordBatch,
  context: BatchValidationContext,
): ValidBatch | AppendRejection | Promise<ValidBatch | AppendRejection> {
  const rejection = context.origin === 'client' ? checkHeader(batch) : undefined;
  if (rejection !== undefined) return rejection;
  try {
    const result = context.budget.withRecordBytes(batch, (bytes) => validateRecords(batch, bytes, context));
    return result instanceof Promise ? result.catch(toRejection) : result;
  } catch (error) {
    return toRejection(error);
  }
}

/** Maps a decompression failure to UNKNOWN_SERVER_ERROR and malformed records to INVALID_RECORD, as Kafka does. */
function toRejection(error: unknown): AppendRejection {
  if (error instanceof CompressionError) return { error: 'UNKNOWN_SERVER_ERROR', message: error.message };
  if (error instanceof DecodeError) return invalidRecord(error.message);
  throw error;
}

/** Validates the header fields of a client batch. */
function checkHeader(batch: RecordBatch): AppendRejection | undefined {
  const { lastOffsetDelta, recordCount } = batch;
  if (lastOffsetDelta + 1 <= 0)
    return invalidRecord(`Batch has an invalid offset range: [0, ${lastOffsetDelta}]`);
  if (recordCount <= 0) return invalidRecord(`Invalid reported count for record batch: ${recordCount}`);
  if (recordCount !== lastOffsetDelta + 1) {
    return invalidRecord(
      `Inconsistent batch offset range [0, ${lastOffsetDelta}] and count of records ${recordCount}`,
    );
  }
  if (batch.isControl) return invalidRecord('Clients are not allowed to write control records');
  if (batch.hasProducerId && batch.baseSequence < 0) {
    return invalidRecord(
      `Invalid sequence number ${batch.baseSequence} in record batch with producerId ${batch.producerId}`,
    );
  }
  return undefined;
}

function validateRecords(
  batch: RecordBatch,
  bytes: Buffer,
  context: BatchValidationContext,
): ValidBatch | AppendRejection | Promise<ValidBatch | AppendRejection> {
  const { config, nowMs, origin } = context;
  const scan = scanRecords(new RecordCursor(bytes, batch.recordCount), batch, context);
  if (scan.errors.length > 0) return processRecordErrors(scan);
  const isLogAppendTime = config['message.timestamp.type'] === 'LogAppendTime';
  const codec = getTargetCodec(batch, config);
  // Coordinator batches are never recompressed, because their appends must be synchronous.
  if (codec !== batch.codec && origin === 'client') return recompress(batch, { bytes, codec, scan, context });
  if (batch.codec !== CODEC.none && !scan.hasConsecutiveOffsets) {
    return {
      error: 'UNKNOWN_SERVER_ERROR',
      message: 'offsets within the compressed batch are not 0, 1, 2, …',
    };
  }
  batch.setMaxTimestamp(isLogAppendTime ? nowMs : scan.maxTimestamp, isLogAppendTime);
  return { batch, logAppendTimeMs: isLogAppendTime ? nowMs : -1 };
}

function getTargetCodec(batch: RecordBatch, config: LogConfig): number {
  const type = config['compression.type'];
  if (type === 'producer') return batch.codec;
  return type === 'uncompressed' ? CODEC.none : CODEC[type as CodecName];
}

/** Rebuilds the batch with another codec, preserving the producer ID, epoch, sequence and transactional flag. */
function recompress(
  batch: RecordBatch,
  source: {
    readonly bytes: Buffer;
    readonly codec: number;
    readonly scan: RecordScan;
    readonly context: BatchValidationContext;
  },
): ValidBatch | AppendRejection | Promise<ValidBatch | AppendRejection> {
  const { bytes, codec, scan, context } = source;
  if (batch.recordCount + scan.headerCount > RECOMPRESSED_OBJECTS_MAX)
    return {
      error: 'MESSAGE_TOO_LARGE',
      message: 'the batch has too many records and headers to recompress',
    };
  const isLogAppendTime = context.config['message.timestamp.type'] === 'LogAppendTime';
  const logAppendTimeMs = isLogAppendTime ? context.nowMs : -1;
  const init: BatchInit = {
    records: collectRecords(batch, bytes),
    codec,
    level: getCompressionLevel(codec, context.config),
    producerState: {
      producerId: batch.producerId,
      producerEpoch: batch.producerEpoch,
      baseSequence: batch.baseSequence,
      isTransactional: batch.isTransactional,
    },
    logAppendTime: isLogAppendTime ? context.nowMs : undefined,
  };
  const finish = (rebuilt: Buffer): ValidBatch | AppendRejection => {
    const result = new RecordBatch(rebuilt);
    if (result.size > context.config['max.message.bytes']) return messageTooLarge(result, context.config);
    return { batch: result, logAppendTimeMs };
  };
  return canRunSync(codec, bytes.length) ? finish(buildBatch(init)) : buildBatchAsync(init).then(finish);
}

function collectRecords(batch: RecordBatch, bytes: Buffer): BatchInit['records'] {
  const cursor = new RecordCursor(bytes, batch.recordCount);
  const records = [];
  while (cursor.next()) {
    const { key, value, headers } = cursor;
    records.push({ timestamp: recordTimestamp(batch, cursor), key, value, headers });
  }
  return records;
}

function invalidRecord(message: string): AppendRejection {
  return { error: 'INVALID_RECORD', message };
}

function messageTooLarge(batch: RecordBatch, config: LogConfig): AppendRejection {
  return {
    error: 'MESSAGE_TOO_LARGE',
    message: `Message batch size is ${batch.size} bytes, which exceeds the maximum configured size of ${config['max.message.bytes']}`,
  };
}

/** The reason why a batch was rejected. */
export interface AppendRejection {
  readonly error: ErrorName;
  readonly message: string;
  readonly recordErrors?: readonly RecordError[];
}

/** The inputs of batch validation. */
export interface BatchValidationContext {
  readonly config: LogConfig;
  readonly origin: AppendOrigin;
  readonly nowMs: number;
  /** The target partition, used in error messages. */
  readonly topicPartition: TopicPartition;
  /** Receives the checks as they run. */
  readonly checks?: CheckRecorder | undefined;
  readonly budget: RecordBudget;
}

const LONG_MAX = 9223372036854775807n;
/** Maximum number of record errors quoted in the batch's error message. */
const ERRORS_SHOWN = 3;

/** The result of validating all records of a batch. */
export interface RecordScan {
  /** The largest record timestamp in ms, or −1 if no record has one. */
  maxTimestamp: number;
  /** True if the offset deltas are 0, 1, 2, … */
  hasConsecutiveOffsets: boolean;
  headerCount: number;
  /** The first record errors, up to the limit of the request's `RecordBudget`. The first error is always listed. */
  readonly errors: RecordError[];
  errorCount: number;
  hasInvalidTimestamp: boolean;
}

/**
 * Validates every record, collecting all errors for the response.
 * @throws {DecodeError} If a record is malformed.
 */
function scanRecords(cursor: RecordCursor, batch: RecordBatch, context: BatchValidationContext): RecordScan {
  const { config, nowMs } = context;
  const scan: RecordScan = {
    maxTimestamp: NONE,
    hasConsecutiveOffsets: true,
    headerCount: 0,
    errors: [],
    errorCount: 0,
    hasInvalidTimestamp: false,
  };
  const isCompacted = config['cleanup.policy'].includes('compact');
  const isCreateTime = config['message.timestamp.type'] === 'CreateTime';
  const isLogAppendTime = batch.isLogAppendTime;
  const { baseTimestamp, maxTimestamp } = batch;
  const earliest = nowMs - config['message.timestamp.before.max.ms'];
  const latest = nowMs + config['message.timestamp.after.max.ms'];
  while (cursor.next()) {
    // In a LogAppendTime batch, the max timestamp overrides the record timestamps.
    const timestamp = isLogAppendTime ? maxTimestamp : baseTimestamp + cursor.timestampDelta;
    if (cursor.offsetDelta !== cursor.index) scan.hasConsecutiveOffsets = false;
    if (timestamp > scan.maxTimestamp) scan.maxTimestamp = timestamp;
    scan.headerCount += cursor.headerCount;
    if (isCompacted && cursor.keySize < 0) {
      if (!countError(scan, context)) continue;
      addError(
        scan,
        cursor,
        `Compacted topic cannot accept message without key in topic partition ${partitionName(context.topicPartition)}`,
      );
    } else if (isCreateTime && timestamp !== NONE) {
      if (timestamp < earliest || timestamp > latest) addTimestampError(scan, { cursor, timestamp, context });
    } else if (isLogAppendTime) {
      scan.hasInvalidTimestamp = true;
      if (!countError(scan, context)) continue;
      addError(
        scan,
        cursor,
        `Invalid timestamp type in message ${formatRecord(cursor, timestamp)}. ` +
          'Producer should not set timestamp type to LogAppendTime.',
      );
    }
  }
  return scan;
}

/** Combines the record errors into one rejection. */
function processRecordErrors({ errors, errorCount, hasInvalidTimestamp }: RecordScan): AppendRejection {
  if (hasInvalidTimestamp) {
    return {
      error: 'INVALID_TIMESTAMP',
      message: 'One or more records have been rejected due to invalid timestamp',
      recordErrors: errors,
    };
  }
  const shown = errors
    .slice(0, ERRORS_SHOWN)
    .map(({ batchIndex, message }) => `RecordError(batchIndex=${batchIndex}, message='${message}')`);
  return {
    error: 'INVALID_RECORD',
    message:
      `One or more records have been rejected due to ${errorCount} record errors in total, and only ` +
      `showing the first three errors at most: [${shown.join(', ')}]`,
    recordErrors: errors,
  };
}

/** Counts an invalid record and returns whether its error may be listed. */
function countError(scan: RecordScan, { budget }: BatchValidationContext): boolean {
  scan.errorCount++;
  return budget.recordErrorsLeft-- > 0 || scan.errorCount === 1;
}

function addError(scan: RecordScan, cursor: RecordCursor, message: string): void {
  scan.errors.push({ batchIndex: cursor.index, message });
}

function addTimestampError(
  scan: RecordScan,
  params: {
    readonly cursor: RecordCursor;
    readonly timestamp: number;
    readonly context: BatchValidationContext;
  },
): void {
  scan.hasInvalidTimestamp = true;
  if (!countError(scan, params.context)) return;
  const { config, nowMs } = params.context;
  const from = BigInt(nowMs) - asLong(config['message.timestamp.before.max.ms']);
  const to = BigInt(nowMs) + asLong(config['message.timestamp.after.max.ms']);
  addError(
    scan,
    params.cursor,
    `Timestamp ${params.timestamp} of message with offset ${params.cursor.offsetDelta} is out of range. ` +
      `The timestamp should be within [${BigInt.asIntN(64, from)}, ${BigInt.asIntN(64, to)}]`,
  );
}

function asLong(value: number): bigint {
  return Number.isFinite(value) ? BigInt(value) : LONG_MAX;
}

function formatRecord({ offsetDelta, keySize, valueSize }: RecordCursor, timestamp: number): string {
  return (
    `DefaultRecord(offset=${offsetDelta}, timestamp=${timestamp}, key=${Math.max(0, keySize)} bytes, ` +
    `value=${Math.max(0, valueSize)} bytes)`
  );
}
