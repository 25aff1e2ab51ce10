/** Builds the partition report that `inspect --json` prints. */

import type { Disk } from '#core/base/disk.ts';
import { preview } from '#core/base/preview.ts';
import type { YieldingTask } from '#core/base/task.ts';
import type { ScannedTransaction } from '#core/format/transaction-tracker.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import type { AuxiliaryFileCorruption } from '../auxiliary/auxiliary-file.ts';
import { type LogPosition, walkBatches } from '../pages/walk-batches.ts';
import { openSegmentFile } from '../read/file-access.ts';
import type { InspectedBatch, InspectedRecord, SegmentReadFailure } from '../read/inspected-batch.ts';
import type { SegmentFile } from '../read/partition-directory.ts';
import type { PartitionFiles } from '../read/partition-files.ts';
import { readBatch } from '../read/read-batch.ts';
import { SegmentReader } from '../read/segment-reader.ts';
import type { SegmentScanner } from '../scan/segment-scanner.ts';
import type { RecordStatus } from '../views/log-views.ts';
import {
  collectTransactions,
  type InspectedTransaction,
  readControlStatus,
} from './inspected-transactions.ts';

/** A record with its transaction status. */
export interface RecordReport {
  readonly offset: number;
  readonly kind: 'data' | 'control';
  readonly verdict: RecordStatus | string;
  readonly producerId: number;
  readonly epoch: number;
  readonly sequence: number;
  readonly txnFirstOffset: number | null;
  readonly markerOffset: number | null;
  readonly timestamp: number;
  /** Size in bytes, or −1 for null. */
  readonly keySize: number;
  readonly valueSize: number;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: readonly (readonly [string, string | null])[];
  /** Markers only. */
  readonly coordinatorEpoch?: number;
}

/** The offsets delivered to a consumer that reads from the log start. */
export interface ConsumerReport {
  readonly endOffset: number;
  readonly position: number;
  readonly error: null;
  readonly offsets: readonly number[];
}

export interface PartitionReport {
  readonly topic: string;
  readonly partition: number;
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  readonly lastStableOffset: number;
  readonly segments: readonly number[];
  readonly damage: string | null;
  readonly records: readonly RecordReport[];
  readonly transactions: readonly InspectedTransaction[];
  readonly batches: readonly Omit<InspectedBatch, 'records'>[];
  readonly read_uncommitted: ConsumerReport;
  readonly read_committed: ConsumerReport;
  /** Valid records after the first corruption, if any. They are excluded from the consumer reports. */
  readonly behindDamage?: RecordsAfterCorruption;
  /** Corrupt auxiliary files, if any. */
  readonly sideFiles?: readonly AuxiliaryFileCorruption[];
}

/**
 * The records from the first valid batch after a corruption onwards, skipping further corruption. Statuses use only the
 * markers in this range, so a transaction whose marker was lost appears open.
 */
export interface RecordsAfterCorruption {
  readonly segment: number;
  readonly position: number;
  readonly offset: number;
  readonly records: readonly RecordReport[];
}

/** A partition's batches in file order, and where reading stopped. */
interface PartitionContents {
  readonly batches: readonly InspectedBatch[];
  readonly damage: SegmentReadFailure | null;
  readonly corruptSegment: number;
  /** Lower bound of the log end offset, taken from a segment file name. */
  readonly reachedBase: number;
}

/** Reads the segments up to the first corruption. */
async function readContents(
  disk: Disk,
  files: PartitionFiles,
  task: YieldingTask,
): Promise<PartitionContents> {
  const batches: InspectedBatch[] = [];
  for (const [i, segment] of files.segments.entries()) {
    const corruption = await readInto(batches, disk, { segment, task });
    // The offsets lost from a corrupt segment are below the next segment's base offset.
    if (corruption !== null) {
      const reachedBase = files.segments[i + 1]?.baseOffset ?? 0;
      return { batches, damage: corruption, corruptSegment: segment.baseOffset, reachedBase };
    }
  }
  return {
    batches,
    damage: null,
    corruptSegment: -1,
    reachedBase: files.segments.at(-1)?.baseOffset ?? 0,
  };
}

/**
 * Appends a segment's batches to `batches`. Returns the corruption that stopped reading, or null if the segment was
 * fully read or has been deleted.
 */
async function readInto(
  batches: InspectedBatch[],
  disk: Disk,
  { segment, task }: { readonly segment: SegmentFile; readonly task: YieldingTask },
): Promise<SegmentReadFailure | null> {
  const file = openSegmentFile(disk, segment);
  if (file === undefined) return null;
  try {
    const reader = new SegmentReader(file, segment.baseOffset);
    for await (const batch of reader.batches({ yieldIfDue: task.yieldIfDue })) {
      batches.push(batch);
      await task.yieldIfDue(batch.size);
    }
    return reader.failure;
  } finally {
    file.close();
  }
}

async function readAfterCorruption(
  disk: Disk,
  files: PartitionFiles,
  { from, task }: { readonly from: LogPosition; readonly task: YieldingTask },
): Promise<RecordsAfterCorruption | undefined> {
  const batches: InspectedBatch[] = [];
  for await (const { segment, scanner } of walkBatches(disk, files, { from, depth: 'contents', task })) {
    const batch = await tryReadBatch(scanner, segment);
    if (batch !== undefined) batches.push(batch);
  }
  const [first] = batches;
  if (first === undefined) return undefined;
  const { byBatch } = collectTransactions(batches);
  const { segment, position, baseOffset: offset } = first;
  const records = batches.flatMap((batch) =>
    batch.records.map((record) => reportRecord(batch, record, byBatch.get(batch))),
  );
  return { segment, position, offset, records };
}

/** Resolves to undefined if the records are malformed, which is possible even with a valid CRC. */
async function tryReadBatch(scanner: SegmentScanner, segment: number): Promise<InspectedBatch | undefined> {
  try {
    return await readBatch(Buffer.from(scanner.loadBytes()), 0, { segment, position: scanner.head.position });
  } catch (error) {
    if (error instanceof DecodeError) return undefined;
    throw error;
  }
}

/**
 * Reads a partition and determines the transaction status of every record.
 * @throws {TaskCancelledError}
 */
export async function reportPartition(
  disk: Disk,
  files: PartitionFiles,
  task: YieldingTask,
): Promise<PartitionReport> {
  const { batches, damage: corruption, corruptSegment, reachedBase } = await readContents(disk, files, task);
  const from = { segment: corruptSegment, position: corruption?.position ?? 0 };
  const behindDamage =
    corruption === null ? undefined : await readAfterCorruption(disk, files, { from, task });
  const { transactions, byBatch, firstUnstableOffset: unstable } = collectTransactions(batches);
  const baseOffsets = files.segments.map(({ baseOffset }) => baseOffset);
  const logStartOffset = Math.max(files.checkpointedLogStart, baseOffsets[0] ?? 0);
  const logEndOffset = Math.max(
    (batches.at(-1)?.lastOffset ?? -1) + 1,
    reachedBase,
    getMinimumEndOffset(files),
  );
  const lastStableOffset = unstable === undefined ? logEndOffset : Math.max(unstable, logStartOffset);
  const range = { logStartOffset, logEndOffset, lastStableOffset };
  return {
    topic: files.topic,
    partition: files.partition,
    ...range,
    segments: baseOffsets,
    damage: formatCorruption(files, corruption),
    records: batches.flatMap((batch) =>
      batch.records.map((record) => reportRecord(batch, record, byBatch.get(batch))),
    ),
    ...(behindDamage === undefined ? {} : { behindDamage }),
    transactions,
    batches: batches.map(({ records, ...header }) => header),
    read_uncommitted: simulateConsumer(batches, range, () => true, logEndOffset),
    read_committed: simulateConsumer(
      batches,
      range,
      (batch) => byBatch.get(batch)?.outcome !== 'aborted',
      lastStableOffset,
    ),
  };
}

/** Returns a lower bound of the log end offset. A partition with no readable segments ends at its log start offset. */
function getMinimumEndOffset({ fault, checkpointedLogStart }: PartitionFiles): number {
  return fault === undefined ? 0 : checkpointedLogStart;
}

function formatCorruption(
  { directory, fault }: PartitionFiles,
  corruption: SegmentReadFailure | null,
): string | null {
  if (corruption !== null)
    return `${corruption.file}: byte ${corruption.position}: ${corruption.reason.text}`;
  return fault === undefined ? null : `${directory}: ${fault.reason.text}`;
}

function reportRecord(
  batch: InspectedBatch,
  record: InspectedRecord,
  transaction: ScannedTransaction | undefined,
): RecordReport {
  const control = readControlStatus(batch);
  return {
    offset: record.offset,
    kind: batch.control ? 'control' : 'data',
    verdict: control?.verdict ?? transaction?.outcome ?? 'plain',
    producerId: batch.producerId,
    epoch: batch.epoch,
    sequence: record.sequence,
    txnFirstOffset: transaction?.firstOffset ?? null,
    markerOffset: batch.control ? record.offset : (transaction?.markerOffset ?? null),
    timestamp: record.timestamp,
    keySize: record.key?.length ?? -1,
    valueSize: record.value?.length ?? -1,
    key: preview(record.key),
    value: preview(record.value),
    headers: record.headers.map(({ key, value }) => [key, preview(value)]),
    ...(control?.coordinatorEpoch == null ? {} : { coordinatorEpoch: control.coordinatorEpoch }),
  };
}

/**
 * Returns the offsets that a consumer receives: data records from the log start offset up to, but excluding,
 * `endOffset`.
 */
function simulateConsumer(
  batches: readonly InspectedBatch[],
  { logStartOffset }: { readonly logStartOffset: number },
  isDelivered: (batch: InspectedBatch) => boolean,
  endOffset: number,
): ConsumerReport {
  const offsets = batches
    .filter((batch) => !batch.control && isDelivered(batch))
    .flatMap(({ records }) => records.map(({ offset }) => offset))
    .filter((offset) => offset >= logStartOffset && offset < endOffset);
  return { endOffset, position: endOffset, error: null, offsets };
}
