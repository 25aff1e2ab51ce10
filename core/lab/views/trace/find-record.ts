import { preview } from '#core/base/preview.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { WalkedBatch } from '#core/inspect/pages/walk-batches.ts';
import { openBoundedRecords, readBoundedLegacyRecords } from '#core/inspect/read/bounded-records.ts';
import { SegmentScanner, SMALL_CHUNK_SIZE } from '#core/inspect/scan/segment-scanner.ts';
import { tryDecodeStateRecord } from '#core/inspect/transactions/transaction-log.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { TraceTarget, TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import { type TracedBatch, toTracedBatch } from './find-transaction.ts';
import { scanBatchesFrom, type TraceBatch, type TracePartition, type TraceSource } from './trace-source.ts';

/** Number of records to decode between checks for whether to yield. */
const YIELD_CHECK_INTERVAL = 1_000;
const NO_CONTENTS = { key: null, value: null } as const;

type RecordTarget = Extract<TraceTarget, { kind: 'record' }>;

/** A record with its batch metadata. */
export interface TracedRecord {
  readonly log: TracePartition;
  readonly producerId: number;
  /** True for the data and markers of a transaction. */
  readonly isTransactional: boolean;
  readonly isControl: boolean;
  readonly batch: TracedBatch;
  /**
   * The record as displayed. Its `verdict` is `plain` (non-transactional) until the transaction is resolved, unless it is a
   * marker.
   */
  readonly view: NonNullable<TransactionTraceView['record']>;
  /** The transactional ID in the key of a `__transaction_state` record. */
  readonly transactionalId: string | undefined;
}

/**
 * Finds the record to trace.
 * @throws {LabError} If the partition or record does not exist, or its batch is corrupt.
 */
export async function findTracedRecord(source: TraceSource, target: RecordTarget): Promise<TracedRecord> {
  const name = partitionName(target);
  const log = source.logs.partitions.find((found) => partitionName(found) === name);
  if (log === undefined) {
    throw labError(
      'NO_SUCH_PARTITION',
      labMessage('lab.noPartition', { partition: name }),
      'hint.selectAnother',
    );
  }
  let followsCorruption = false;
  const onCorruption = (): void => {
    followsCorruption = true;
  };
  for await (const scanned of scanBatchesFrom(source, log, target.offset, { onCorruption })) {
    const { head, segment, marker, walked } = scanned;
    if (head.lastOffset < target.offset || head.lastOffset < log.checkpointedLogStart) {
      followsCorruption = false;
      continue;
    }
    if (head.baseOffset > target.offset) break;
    if (walked && !(await isIntact(walked, source))) throw createCorruptionError(target);
    const record = await readRecord(scanned, target.offset, source);
    if (record === undefined) break;
    const { key, value } = head.isControl ? NO_CONTENTS : record;
    const verdict =
      marker === undefined ? 'plain' : marker.type === 'COMMIT' ? 'marker-commit' : 'marker-abort';
    const { topic, partition, offset } = target;
    return {
      log,
      producerId: head.producerId,
      isTransactional:
        head.isTransactional && head.producerId >= 0 && (!head.isControl || marker !== undefined),
      isControl: head.isControl,
      batch: toTracedBatch(head, segment),
      view: { topic, partition, offset, verdict, key: preview(key), value: preview(value) },
      transactionalId:
        topic === TRANSACTION_STATE ? tryDecodeStateRecord(key, null)?.transactionalId : undefined,
    };
  }
  if (followsCorruption) throw createCorruptionError(target);
  throw labError(
    'NO_SUCH_RECORD',
    labMessage('lab.noRecord', { partition: name, offset: target.offset }),
    'hint.offsetGap',
  );
}

function createCorruptionError({ topic, partition, offset }: RecordTarget): Error {
  return labError(
    'CORRUPT_LOG',
    labMessage('lab.corruptRecord', { partition: `${topic}-${partition}`, offset }),
    'hint.inspectCorruption',
  );
}

/** Verifies the checksum of the scanner's current batch, yielding periodically. */
async function isIntact({ file, segment, scanner }: WalkedBatch, { task }: TraceSource): Promise<boolean> {
  const { position, size, baseOffset } = scanner.head;
  const check = new SegmentScanner(file, {
    segment,
    depth: 'contents',
    from: position,
    fromOffset: baseOffset,
    size: position + size,
    chunkSize: SMALL_CHUNK_SIZE,
  });
  for (;;) {
    const step = check.next();
    if (step === 'batch') return true;
    if (step !== 'checking') return false;
    await task.yieldIfDue();
  }
}

/** Returns the key and value at an offset in the current batch, or undefined if there is no such record. */
async function readRecord({ head, load }: TraceBatch, offset: number, { task }: TraceSource) {
  try {
    const batch = await load();
    if (batch === undefined) return NO_CONTENTS;
    if (batch instanceof LegacyMessage)
      return readBoundedLegacyRecords(batch).find((record) => record.offset === offset);
    const cursor = await openBoundedRecords(batch);
    while (cursor.next()) {
      if (head.baseOffset + cursor.offsetDelta === offset) return cursor;
      if (cursor.index % YIELD_CHECK_INTERVAL === 0) await task.yieldIfDue();
    }
    return undefined;
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    // The checksum is valid, so the batch is either too large to decompress or was not written by Kafka.
    return NO_CONTENTS;
  }
}
