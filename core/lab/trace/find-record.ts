import { preview } from '#core/base/preview.ts';
import { SegmentScanner, SMALL_CHUNK_SIZE } from '#core/inspect/scan/segment-scanner.ts';
import { tryDecodeStateRecord } from '#core/inspect/transactions/transaction-log.ts';
import type { RecordStatus } from '#core/inspect/views/log-views.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { TraceTarget } from '#core/lab-api/views/trace-views.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { Marker } from '#core/protocol/records/control-record.ts';
import { readLegacyRecords } from '#core/protocol/records/legacy-record.ts';
import type { PartitionSource } from '#core/snapshot/compare/log-source.ts';
import type { toLogBytesRef } from './file-bytes.ts';
import { findScanStart, scanBatchesFrom } from './scan-batches.ts';
import type { TraceSource } from './trace-source.ts';

/** Number of records to decode between checks for whether to yield. */
const YIELD_CHECK_INTERVAL = 1_000;
const EMPTY_PREVIEW = { key: null, value: null, transactionalId: null } as const;

export type RecordTarget = Extract<TraceTarget, { kind: 'record' }>;

/** A record with its batch metadata. */
export interface TracedRecord {
  readonly files: PartitionSource;
  readonly producerId: number;
  readonly epoch: number;
  readonly isTransactional: boolean;
  readonly isControl: boolean;
  readonly marker: Marker | undefined;
  readonly verdict: RecordStatus;
  readonly timestampMs: number;
  readonly location: Parameters<typeof toLogBytesRef>[1];
  readonly batch: { readonly baseOffset: number; readonly lastOffset: number; readonly records: number };
  readonly key: string | null;
  readonly value: string | null;
  /** The transactional ID in the key of a `__transaction_state` record; otherwise null. */
  readonly transactionalId: string | null;
}

/**
 * Finds the record to trace.
 * @throws {LabError} If the partition or record does not exist, or its batch is corrupt.
 */
export async function findTracedRecord(source: TraceSource, target: RecordTarget): Promise<TracedRecord> {
  const files = source.logs.partitions.find(
    ({ topic, partition }) => topic === target.topic && partition === target.partition,
  );
  if (files === undefined) {
    throw labError(
      'NO_SUCH_PARTITION',
      labMessage('lab.noPartition', { partition: `${target.topic}-${target.partition}` }),
      'hint.selectAnother',
    );
  }
  let followsCorruption = false;
  const onCorruption = (): void => {
    followsCorruption = true;
  };
  const from = findScanStart(source, files, target.offset);
  for await (const { segment, scanner } of scanBatchesFrom(source, files, from, onCorruption)) {
    const { head } = scanner;
    if (head.lastOffset < target.offset || head.lastOffset < files.checkpointedLogStart) {
      followsCorruption = false;
      continue;
    }
    if (head.baseOffset > target.offset) break;
    const { segments } = files;
    const path = segments.find(({ baseOffset }) => baseOffset === segment)?.path ?? '';
    if (!(await isIntact(source, { path, segment, scanner }))) throw createCorruptionError(target);
    const record = await readRecordPreview(scanner, target, source);
    if (record === undefined) break;
    const marker = scanner.tryReadMarker();
    const { position, size, baseOffset, lastOffset, count: records } = head;
    return {
      files,
      producerId: head.producerId,
      epoch: head.producerEpoch,
      isTransactional: head.isTransactional && head.producerId >= 0,
      isControl: head.isControl,
      marker,
      verdict: marker === undefined ? 'plain' : marker.type === 'COMMIT' ? 'marker-commit' : 'marker-abort',
      timestampMs: head.maxTimestamp,
      location: { segment, position, size, baseOffset },
      batch: { baseOffset, lastOffset, records },
      ...record,
    };
  }
  if (followsCorruption) throw createCorruptionError(target);
  throw labError(
    'NO_SUCH_RECORD',
    labMessage('lab.noRecord', { partition: `${target.topic}-${target.partition}`, offset: target.offset }),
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
async function isIntact(
  { disk, task }: TraceSource,
  {
    path,
    segment,
    scanner,
  }: { readonly path: string; readonly segment: number; readonly scanner: SegmentScanner },
): Promise<boolean> {
  const { position, size, baseOffset } = scanner.head;
  const file = disk.open(path, 'read');
  try {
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
      const pause = task.yieldIfDue();
      if (pause !== undefined) await pause;
    }
  } finally {
    file.close();
  }
}

interface RecordPreview {
  readonly key: string | null;
  readonly value: string | null;
  readonly transactionalId: string | null;
}

/** Returns a preview of the record at the target offset in the current batch, or undefined if there is none. */
async function readRecordPreview(
  scanner: SegmentScanner,
  { topic, offset }: RecordTarget,
  { task }: TraceSource,
): Promise<RecordPreview | undefined> {
  const { head } = scanner;
  try {
    if (head.magic < 2) {
      const found = readLegacyRecords(scanner.message()).find((candidate) => candidate.offset === offset);
      if (found === undefined) return undefined;
      return { ...EMPTY_PREVIEW, key: preview(found.key), value: preview(found.value) };
    }
    const cursor = await scanner.records();
    while (cursor.next()) {
      if (head.baseOffset + cursor.offsetDelta === offset) {
        if (head.isControl) return EMPTY_PREVIEW;
        const transactionalId =
          topic === TRANSACTION_STATE
            ? (tryDecodeStateRecord(cursor.key, null)?.transactionalId ?? null)
            : null;
        return { key: preview(cursor.key), value: preview(cursor.value), transactionalId };
      }
      const pause = cursor.index % YIELD_CHECK_INTERVAL === 0 ? task.yieldIfDue() : undefined;
      if (pause !== undefined) await pause;
    }
    return undefined;
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    // The checksum is valid, so the batch is either too large to decompress or was not written by Kafka.
    return EMPTY_PREVIEW;
  }
}
