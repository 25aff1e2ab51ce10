import type { Disk } from '#core/base/disk.ts';
import { type Message, verbatim } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { type ScannedTransaction, TransactionTracker } from '#core/format/transaction-tracker.ts';
import { readBoundedLegacyRecords } from '#core/inspect/read/bounded-records.ts';
import type { PartitionFiles, SegmentFile } from '#core/inspect/read/partition-files.ts';
import type { RecordStatusCounts } from '#core/lab-api/views/snapshot-views.ts';
import { isIntactChunked } from '#core/log/recovery/batch-checksum.ts';
import { BatchWalker, CorruptBatchError } from '#core/log/segment/batch-walker.ts';
import { getLastOffset, isLegacyFormat } from '#core/log/segment/stored-batch.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { readMarker } from '#core/protocol/records/control-record.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { openSourceFile } from '../source/log-snapshot.ts';

/** The segments and checkpointed log start offset of a partition. */
export type PartitionSegments = Pick<PartitionFiles, 'segments' | 'checkpointedLogStart'>;

export interface PartitionScanSummary {
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  readonly lastStableOffset: number;
  readonly records: number;
  readonly statusCounts: RecordStatusCounts;
  /** Producer IDs with an open transaction at the log end. */
  readonly openProducers: readonly number[];
  /** Length of each segment's valid prefix, in order. Segments after a corrupt one have no entry. */
  readonly validBytes: readonly number[];
  readonly corruption: { readonly path: string; readonly position: number; readonly reason: Message } | null;
}

export interface SummarizeOptions {
  /** Whether to verify CRCs. If false, only unparsable data counts as corruption. */
  readonly checksCrc: boolean;
  /** Called after each batch to yield to the event loop. */
  readonly yieldIfDue: () => Promise<void> | undefined;
  readonly onBatch?: ((batch: RecordBatch) => void) | undefined;
  readonly onTransaction?: (transaction: ScannedTransaction) => void;
}

/**
 * Reads a partition up to its first corruption and returns its offsets and its record counts by transaction status.
 * Keeps only open transactions in memory. I/O errors propagate.
 */
export async function summarizePartition(
  disk: Disk,
  files: PartitionSegments,
  options: SummarizeOptions,
): Promise<PartitionScanSummary> {
  const builder = new SummaryBuilder(options);
  const validBytes: number[] = [];
  let corruption: PartitionScanSummary['corruption'] = null;
  for (const segment of files.segments) {
    builder.end = segment.baseOffset;
    const { validLength, reason } = await walkSegment(disk, segment, builder, options);
    validBytes.push(validLength);
    if (reason === undefined) continue;
    corruption = { path: segment.path, position: validLength, reason };
    break;
  }
  return { ...builder.build(files), validBytes, corruption };
}

async function walkSegment(
  disk: Disk,
  segment: SegmentFile,
  builder: SummaryBuilder,
  { checksCrc, yieldIfDue }: SummarizeOptions,
): Promise<{ readonly validLength: number; readonly reason: Message | undefined }> {
  let validLength = 0;
  try {
    for (const { batch, readAt } of readSegment(disk, segment)) {
      if (checksCrc && !(await isIntactChunked(batch, { readAt, position: validLength, yieldIfDue })))
        return { validLength, reason: corruptionMessage('lab.corruption.crcMismatch') };
      builder.add(batch);
      validLength += batch.size;
      const pause = yieldIfDue();
      if (pause !== undefined) await pause;
    }
  } catch (error) {
    if (!(error instanceof CorruptBatchError || error instanceof RangeError)) {
      throw error;
    }
    return {
      validLength,
      reason: error instanceof DecodeError ? error.description : verbatim(error.message),
    };
  }
  return {
    validLength,
    reason:
      validLength < segment.size
        ? corruptionMessage('lab.corruption.trailingBytes', { size: segment.size - validLength })
        : undefined,
  };
}

/** Yields a segment's batches as log recovery reads them. `SegmentScanner` would reject offsets that a broker accepts. */
function* readSegment(disk: Disk, { path, size }: SegmentFile) {
  using file = openSourceFile(disk, path);
  const readAt = (at: number, target: Buffer, length: number): number => file.read(at, target, 0, length);
  const walker = new BatchWalker(readAt, { position: 0, end: size, mode: 'contents', reusesBuffer: true });
  for (let batch = walker.next(); batch !== undefined; batch = walker.next()) yield { batch, readAt };
}

class SummaryBuilder {
  readonly #options: SummarizeOptions;
  readonly #transactions = new TransactionTracker();
  readonly #statusCounts = new Map<string, number>();
  #records = 0;
  /**
   * The log end offset. The newest segment determines it, even if an older one has higher offsets.
   * @see Kafka's `LogSegment.readNextOffset`
   */
  end = 0;

  constructor(options: SummarizeOptions) {
    this.#options = options;
  }

  add(batch: RecordBatch): void {
    const count = countRecords(batch);
    this.#options.onBatch?.(batch);
    this.#records += count;
    this.end = getLastOffset(batch) + 1;
    if (isLegacyFormat(batch) || !batch.isTransactional || batch.producerId < 0) {
      this.#count(batch.isControl && !isLegacyFormat(batch) ? 'control' : 'plain', count);
    } else if (batch.isControl) {
      this.#addControlBatch(batch, count);
    } else {
      this.#transactions.add(batch, count);
    }
  }

  build(files: PartitionSegments): Omit<PartitionScanSummary, 'validBytes' | 'corruption'> {
    const logStartOffset = Math.max(files.checkpointedLogStart, files.segments[0]?.baseOffset ?? 0);
    const logEndOffset = Math.max(this.end, logStartOffset);
    const firstUnstableOffset = Math.min(this.#transactions.firstUnstableOffset ?? Infinity, logEndOffset);
    for (const transaction of this.#transactions.open.values()) {
      this.#count('open', transaction.records);
      this.#options.onTransaction?.(transaction);
    }
    return {
      logStartOffset,
      logEndOffset,
      lastStableOffset: Math.max(firstUnstableOffset, logStartOffset),
      records: this.#records,
      statusCounts: Object.fromEntries([...this.#statusCounts].sort(([a], [b]) => (a < b ? -1 : 1))),
      openProducers: [...this.#transactions.open.keys()],
    };
  }

  #addControlBatch(batch: RecordBatch, count: number): void {
    const marker = readMarker(batch);
    if (marker === undefined) {
      this.#count('control', count);
      return;
    }
    this.#count(marker.type === 'COMMIT' ? 'marker-commit' : 'marker-abort', count);
    const ended = this.#transactions.add(batch, count, marker);
    if (ended === undefined) return;
    this.#count(ended.outcome, ended.records);
    this.#options.onTransaction?.(ended);
  }

  #count(status: string, records: number): void {
    if (records > 0) this.#statusCounts.set(status, (this.#statusCounts.get(status) ?? 0) + records);
  }
}

/**
 * Returns the number of records in a batch. Legacy compressed messages have no count field and must be decompressed.
 */
function countRecords(batch: RecordBatch): number {
  if (!isLegacyFormat(batch)) return batch.recordCount;
  return readBoundedLegacyRecords(new LegacyMessage(batch.bytes, batch.start)).length;
}
