/**
 * Validates the individual records of a produced batch.
 * @see Kafka's `LogValidator.validateRecord`, `LogValidator.processRecordErrors`
 */

import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { CheckRecorder } from '#core/events/produce-checks.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import type { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import type { LogConfig } from './log-config.ts';
import type { AppendOrigin, RecordError } from './log-types.ts';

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
  readonly errors: RecordError[];
  hasInvalidTimestamp: boolean;
}

/**
 * Validates every record, collecting all errors for the response.
 * @throws {DecodeError} If a record is malformed.
 */
export function scanRecords(
  cursor: RecordCursor,
  batch: RecordBatch,
  context: BatchValidationContext,
): RecordScan {
  const { config, nowMs } = context;
  const scan: RecordScan = {
    maxTimestamp: NONE,
    hasConsecutiveOffsets: true,
    errors: [],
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
    if (isCompacted && cursor.keySize < 0) {
      addError(
        scan,
        cursor,
        `Compacted topic cannot accept message without key in topic partition ${partitionName(context.topicPartition)}`,
      );
    } else if (isCreateTime && timestamp !== NONE) {
      if (timestamp < earliest || timestamp > latest) addTimestampError(scan, { cursor, timestamp, context });
    } else if (isLogAppendTime) {
      scan.hasInvalidTimestamp = true;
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
export function processRecordErrors({ errors, hasInvalidTimestamp }: RecordScan): AppendRejection {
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
      `One or more records have been rejected due to ${errors.length} record errors in total, and only ` +
      `showing the first three errors at most: [${shown.join(', ')}]`,
    recordErrors: errors,
  };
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
  const { config, nowMs } = params.context;
  const from = BigInt(nowMs) - asLong(config['message.timestamp.before.max.ms']);
  const to = BigInt(nowMs) + asLong(config['message.timestamp.after.max.ms']);
  scan.hasInvalidTimestamp = true;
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
